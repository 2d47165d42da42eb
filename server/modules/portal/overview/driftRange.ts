/**
 * Chooses what a drift check compares. The nightly check covers the recent periods and a slice of the older months, so its cost does not
 * grow with history. The slice follows from the date; a night that is missed is made up in the next cycle.
 */
import { type Context, type RawBuilder, sql } from '#platform'
import { dayOf } from '#rules'
import { firstRetainedDay } from './records.ts'

/** Each night recounts about this many months' worth of older records, so a cycle takes four nights per year of history. */
const olderMonthsPerNight = 3

export interface DriftRange {
  /** Periods from this month on (YYYY-MM), including days and `now`, are recent. They are compared for every node. */
  firstRecentMonth: string
  /** The recent periods that have stored rows. */
  recentPeriods: string[]
  /** The older months whose sums are compared. */
  olderMonths: string[]
  /**
   * SQL: are the own counts of this node compared for all older months? The slice is by node, because records are indexed by node.
   * Absent in a complete check, which treats every period as recent.
   */
  includesNode?: (id: RawBuilder<unknown>) => RawBuilder<boolean>
}

export type DriftExtent = 'all' | 'nightly'

export async function getDriftRange(ctx: Context, extent: DriftExtent): Promise<DriftRange> {
  const firstRecentMonth = firstRetainedDay(ctx).slice(0, 7)
  const periods = await listStoredPeriods(ctx)
  const older = periods.filter((period) => period < firstRecentMonth && period.length === 7)
  const nights = Math.ceil(older.length / olderMonthsPerNight)
  if (extent === 'all' || nights <= 1) return { firstRecentMonth: '1900-01', recentPeriods: periods, olderMonths: [] }
  const tonight = (Date.parse(dayOf(ctx.now)) / 86_400_000) % nights
  return {
    firstRecentMonth,
    recentPeriods: periods.filter((period) => period >= firstRecentMonth),
    olderMonths: older.filter((_month, index) => index % nights === tonight),
    includesNode: (id) => sql<boolean>`abs(uuid_hash(${id}) % ${nights}::int) = ${tonight}::int`,
  }
}

/** The periods that have own counts or sums, in order. Takes one index lookup per period, where `distinct` would read every row. */
async function listStoredPeriods(ctx: Context): Promise<string[]> {
  const next = (after: RawBuilder<unknown>) => sql`least(
    (select min(period) from overview.own where period > ${after}), (select min(period) from overview.rollup where period > ${after}))`
  const rows = await ctx.query(sql<{ period: string }>`
    with recursive stored (period) as (
      select ${next(sql`''`)} union all select ${next(sql`stored.period`)} from stored where period is not null)
    select period from stored where period is not null`)
  return rows.map(({ period }) => period)
}
