/** Where the installation is: its province, and the area that its top organisation serves. */
import type { ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/directory/provisions'
import { type Context, sql } from '#platform'

type Region = ReturnsOf<typeof contract.getRegion>
type Area = Region['divisions'][number]

/** 北京, 天津, 上海 and 重庆: their prefecture level only groups the districts. */
const municipalities = ['11', '12', '31', '50']

const selectAreas = sql<Area>`select code, name, short_name, children from areas.area`

/** The two-digit code and the name of the installation's province. Yunnan while no areas are loaded, as in releases before set-up existed. */
export async function getProvince(ctx: Context): Promise<{ code: string; name: string }> {
  const found = await ctx.find(sql<{ code: string; name: string }>`
    select left(code, 2) as code, name from areas.area where level = 'PROVINCE' order by code limit 1`)
  return found ?? { code: '53', name: '云南省' }
}

/** The province, its divisions and the served area. */
export async function getRegion(ctx: Context): Promise<Region> {
  const province = await getProvince(ctx)
  const level = municipalities.includes(province.code) ? 'COUNTY' : 'PREFECTURE'
  const divisions = await ctx.query(sql<Area>`${selectAreas} where level = ${level} order by code`)
  const served = await ctx.find(sql<Area>`
    ${selectAreas} where code in (select area_code from organisations.organisation where parent_id is null) order by code limit 1`)
  return { province, served: served ?? null, divisions }
}
