/** Reads the totals of an organisation and its descendants with a few index lookups. */
import { listMonths, monthsOfPeriod } from '#contract/data/periods'
import { type Context, sql } from '#platform'
import type { MeasureCounts } from './records.ts'

/**
 * Reads subtree totals, keyed by `id period`. A missing key means all zeros.
 * @param withCases also reads the rollups per procedure, of which there are many
 */
export async function countsOf(
  ctx: Context,
  nodes: readonly { id: string; county: string }[],
  periods: readonly string[],
  withCases = false,
): Promise<Map<string, MeasureCounts>> {
  // Join on (county, id) pairs. With two separate lists, PostgreSQL would look up every combination.
  const rows = await ctx.query(sql<{ key: string; numbers: MeasureCounts }>`
    select o.id || ' ' || t.period as key, t.numbers
    from (select distinct * from unnest(${nodes.map(({ county }) => county)}::text[], ${nodes.map(({ id }) => id)}::uuid[]) as u(county, id)) o
    cross join lateral (
      select period, numbers::json from overview.own where county = o.county and organisation_id = o.id and period = any(${periods}::text[]) and numbers <> '{}'
      union all select period, json_object_agg(measure, value) from overview.rollup
      where county = o.county and organisation_id = o.id and period = any(${periods}::text[]) and (${withCases} or not starts_with(measure, 'cases.'))
      group by period) t`)
  const counts = new Map<string, MeasureCounts>()
  for (const { key, numbers } of rows) {
    const sums = counts.get(key)
    if (sums === undefined) counts.set(key, numbers)
    else for (const [measure, value] of Object.entries(numbers)) sums[measure] = (sums[measure] ?? 0) + value
  }
  return counts
}

/**
 * Adds up chosen measures of subtrees over a range of months, or reads their current values if both ends are `now`.
 * @param measures names, or SQL `like` patterns
 * @returns the counts by node id, or with `byMonth` by `id month`. A missing key means all zeros
 */
export async function sumMeasures(
  ctx: Context,
  nodes: readonly { id: string; county: string }[],
  measures: readonly string[],
  { from, until, byMonth = false }: { from: string; until: string; byMonth?: boolean },
): Promise<Map<string, MeasureCounts>> {
  const inRange = sql`county = o.county and organisation_id = o.id and period between ${from} and ${until} and length(period) = ${from.length}`
  const rows = await ctx.query(sql<{ key: string; numbers: MeasureCounts }>`
    select key, json_object_agg(measure, value) as numbers from (
      select ${byMonth ? sql`o.id || ' ' || t.period` : sql`o.id::text`} as key, t.measure, sum(t.value) as value
      from (select distinct * from unnest(${nodes.map(({ county }) => county)}::text[], ${nodes.map(({ id }) => id)}::uuid[]) as u(county, id)) o
      cross join lateral (
        select period, n.key collate "C" as measure, n.value::int from overview.own, jsonb_each(numbers) n where ${inRange} and n.key like any(${measures}::text[])
        union all select period, measure, value from overview.rollup where ${inRange} and measure like any(${measures}::text[]) offset 0) t
      group by 1, 2) sums
    group by key`)
  return new Map(rows.map(({ key, numbers }) => [key, numbers]))
}

/** Adds up one organisation's counts for several periods, from `countsOf`. */
export function sumPeriods(counts: ReadonlyMap<string, MeasureCounts>, id: string, periods: readonly string[]): MeasureCounts {
  const sums: MeasureCounts = {}
  for (const period of periods)
    for (const [measure, value] of Object.entries(counts.get(`${id} ${period}`) ?? {})) sums[measure] = (sums[measure] ?? 0) + value
  return sums
}

/** Returns the twelve months up to this one (`2026-03`), oldest first. */
export const twelveMonthsTo = (month: string): string[] => listMonths(monthsOfPeriod('LAST_12_MONTHS', month))
