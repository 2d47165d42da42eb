/** Creates the agencies that every area has by law, with their usual names. Their heads add the contact details later. */
import { hash } from 'node:crypto'
import { isGrouping } from '#modules/directory/areas'
import { matters } from '#contract/directory/agencies'
import type { areaLevels } from '#contract/directory/areas'
import { type Context, type DemoPart, uuidFromHash, insert, type Services, sql } from '#platform'
import { syncRegister } from './syncRegister.ts'

type Level = (typeof areaLevels)[number]
type Matter = (typeof matters)[number]

/** Department names for counties and prefectures, and the provincial name where it differs. */
const departments: readonly [matter: Matter, name: string, provincial?: string][] = [
  ['ANY', '政务服务管理局'],
  ['CIVIL_AFFAIRS', '民政局', '民政厅'],
  ['DISABILITY', '残疾人联合会'],
  ['LABOUR', '人力资源和社会保障局', '人力资源和社会保障厅'],
  ['HEALTH_INSURANCE', '医疗保障局'],
  ['HEALTH', '卫生健康局', '卫生健康委员会'],
  ['EDUCATION', '教育体育局', '教育厅'],
  ['HOUSING', '住房和城乡建设局', '住房和城乡建设厅'],
  ['AGRICULTURE', '农业农村局', '农业农村厅'],
  ['LAND', '自然资源局', '自然资源厅'],
  ['POLICE', '公安局', '公安厅'],
  ['JUSTICE', '司法局', '司法厅'],
  ['VETERANS', '退役军人事务局', '退役军人事务厅'],
  ['MARKET', '市场监督管理局'],
  ['FINANCE', '财政局', '财政厅'],
  ['EMERGENCY', '应急管理局', '应急管理厅'],
  ['URBAN', '城市管理局', '城市管理执法监督局'],
  ['TRANSPORT', '交通运输局', '交通运输厅'],
  ['WATER', '水务局', '水利厅'],
  ['ENVIRONMENT', '生态环境局', '生态环境厅'],
  ['DISCIPLINE', '纪委监委信访室'],
]

const mainAgencyByLevel: Record<Level, readonly [kind: string, name: string]> = {
  PROVINCE: ['GOVERNMENT', '人民政府'],
  PREFECTURE: ['GOVERNMENT', '人民政府'],
  COUNTY: ['GOVERNMENT', '人民政府'],
  TOWNSHIP: ['SERVICE_CENTRE', '便民服务中心'],
  VILLAGE: ['STATION', '便民服务站'],
}

/** Returns the deterministic ID of an area's main agency, or of its department for a matter. */
export const agencyId = (areaCode: string, matter = ''): string => uuidFromHash(hash('sha256', `agency ${areaCode} ${matter}`, 'buffer'))

interface NewAgency {
  id: string
  name: string
  kind: string
  areaCode: string
  parentId: string | null
  path: string
  /** The matter that it is responsible for in its area. */
  matter: Matter | null
}

interface Area {
  code: string
  name: string
  level: Level
  above: string[]
}

function buildAgencies({ code, name, level, above }: Area, top: { path: string; areaCode: string }): NewAgency[] {
  if (isGrouping(code) && code !== top.areaCode) return []
  const [kind, suffix] = mainAgencyByLevel[level]
  const path = `${top.path}gov/${[...above, code].join('/')}/`
  const parent = code === top.areaCode ? undefined : above.findLast((each) => each === top.areaCode || !isGrouping(each))
  const own: NewAgency = {
    id: agencyId(code),
    name: `${name}${suffix}`,
    kind,
    areaCode: code,
    parentId: parent === undefined ? null : agencyId(parent),
    path,
    matter: kind === 'GOVERNMENT' ? null : 'ANY',
  }
  if (kind !== 'GOVERNMENT') return [own]
  const below = departments.map(([matter, usual, provincial = usual], n) => ({
    id: agencyId(code, matter),
    name: `${name}${level === 'PROVINCE' && !name.endsWith('市') ? provincial : usual}`,
    kind: 'DEPARTMENT',
    areaCode: code,
    parentId: own.id,
    path: `${path}d${n + 1}/`,
    matter,
  }))
  return [own, ...below]
}

/**
 * Seeds the agencies if areas exist and some matter has no agency anywhere: at the first start, or after a department is added to the list
 * above.
 */
export async function seedMissingAgencies(ctx: Context): Promise<void> {
  const { lacks } = await ctx.get(sql<{ lacks: boolean }>`
    select exists (select from areas.area) and exists (select unnest(${matters}::text[]) except select matter from agencies.charge) as lacks`)
  if (lacks) await seed(ctx)
}

/**
 * Creates the agencies of the served area (the top organisation's area and all below it): a government with departments for each province,
 * prefecture and county, a 便民服务中心 for each township, and a 便民服务站 for each village.
 * Their paths are below the top organisation, so one security administrator can grant posts in both trees. Idempotent; existing agencies
 * are kept, even outside the served area.
 */
export const seed = (ctx: Context): Promise<void> => createAgencies(ctx)

export async function seedPart(ctx: Context, _services: Services, { counties }: DemoPart): Promise<void> {
  const codes = counties.map((county) => county.padEnd(12, '0'))
  if (codes.length > 0) await createAgencies(ctx, codes)
}

/** As `seed`. @param within codes of parts of the served area; by default all of it */
export async function createAgencies(ctx: Context, within?: string | string[]): Promise<void> {
  const top = await ctx.find(
    sql<{ path: string; areaCode: string }>`select path, area_code from organisations.organisation where parent_id is null`,
  )
  if (top === undefined) return
  const areas = await ctx.query(sql<Area>`
    select code, short_name as name, level, above from areas.area where ${[within ?? top.areaCode].flat()}::text[] && (above || code) order by code`)
  if (areas.length === 0) return
  const rows = areas.flatMap((area) => buildAgencies(area, top))
  const agencies = rows.map(({ matter: _matter, ...agency }) => ({ ...agency, county: agency.areaCode.slice(0, 6) }))
  await ctx.query(sql`${insert('agencies.agency', agencies)} on conflict do nothing`)
  const charges = rows.flatMap(({ areaCode, matter, id }) => (matter === null ? [] : { areaCode, matter, agencyId: id }))
  await ctx.query(sql`${insert('agencies.charge', charges)} on conflict do nothing`)
  await syncRegister(ctx, [])
}
