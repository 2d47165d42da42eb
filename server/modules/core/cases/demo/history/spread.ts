/** Spreads demo cases over the province and over the last twelve months. */
import { type Context, sql } from '#platform'
import { addDays, type SeededRandom } from '#rules'

export interface DemoVillage {
  code: string
  name: string
  countyName: string
  /** Relative number of cases; 1 for an ordinary county. */
  weight: number
  /** True where the demo users work. */
  isHome: boolean
}

const homeVillages = ['532530102201', '532301102006', '530602104206']

/** Lists one village of each county, and one of each township in the demo users' counties. */
export async function listDemoVillages(ctx: Context): Promise<DemoVillage[]> {
  const counties = homeVillages.map((code) => code.slice(0, 6))
  const villages = await ctx.query(sql<Omit<DemoVillage, 'weight'>>`
    select distinct on (part) v.code, v.short_name as name, c.short_name as county_name, v.code = any(${homeVillages}::text[]) as is_home
    from agencies.agency g join areas.area v on v.code = g.area_code join areas.area c on c.code = g.county || '000000'
    cross join left(v.code, case when g.county = any(${counties}::text[]) then 9 else 6 end) part
    where g.kind = 'STATION' order by part, is_home desc, v.code`)
  return villages.map((village) => {
    const usual = counties.includes(village.code.slice(0, 6)) ? 0.3 : village.countyName.endsWith('县') ? 1 : 1.5
    return { ...village, weight: village.isHome ? 5 : usual }
  })
}

/** Returns about `count` days of the last year, up to today. They become more frequent over time, with a dip in February. */
export const spreadOverYear = (today: string, count: number, random: SeededRandom): string[] =>
  Array.from({ length: Math.round(count) }, (_, n) => {
    const share = (n + random.throw()) / Math.round(count)
    return addDays(today, -Math.floor(380 * (0.72 * share + 0.28 * share ** 2)))
  }).filter((day) => day.slice(5, 7) !== '02' || random.permille(750))
