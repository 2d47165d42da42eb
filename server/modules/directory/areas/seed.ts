/** Loads the areas of one province. */
import { type Context, type DemoPart, insert, type Services, sql } from '#platform'
import { readDivisions } from './division.ts'
import { shortName, toPinyin } from './names.ts'

/** Yunnan, where the demo is set. */
const demoProvince = '53'

/**
 * Stores the areas in one statement; running it again changes nothing.
 * @param counties six-digit codes of the counties whose townships and villages are wanted; by default all
 * @param province the first two digits of its code
 * @throws Error when there is no such province
 */
export async function putAreas(ctx: Context, counties?: readonly string[], province: string = demoProvince): Promise<void> {
  const all = await readDivisions(province)
  if (all.length === 0) throw new Error(`没有代码为 ${province} 的省份 / there is no province with the code ${province}`)
  const areas = all.filter(({ code }) => code.endsWith('000000') || (counties?.includes(code.slice(0, 6)) ?? true))
  const children = Map.groupBy(areas, (area) => area.parentCode)
  const rows = areas.map((area) => {
    const short = shortName(area.name)
    return { ...area, shortName: short, children: children.get(area.code)?.length ?? 0, ...toPinyin(short) }
  })
  await ctx.query(sql`${insert('areas.area', rows)} on conflict (code) do nothing`)
}

/** Adds the townships and villages of counties that were stored without them. */
export async function seedPart(ctx: Context, _services: Services, { counties }: DemoPart): Promise<void> {
  if (counties.length === 0) return
  await putAreas(ctx, counties)
  await ctx.query(sql`
    update areas.area a set children = (select count(*) from areas.area c where c.parent_code = a.code)
    where code = any(${counties.map((county) => county.padEnd(12, '0'))}::text[])`)
}
