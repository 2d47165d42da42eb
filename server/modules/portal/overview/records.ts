/** Computes the expected counts from the source records. Incremental updates, rebuilds and reconciliation all use this definition. */
import { checkInEventType } from '#modules/party-life/meetings'
import { type Context, type MeasureSource, type Module, type RawBuilder, sql, unreadEventsSql } from '#platform'
import { addMonths, dayOf } from '#rules'

export const rollupsName = 'overview.rollups'

/** Returns the first day of last month. Daily rows are kept from then on, to compare the two months day by day. */
export const firstRetainedDay = (ctx: Context): string => `${addMonths(`${dayOf(ctx.now).slice(0, 7)}-01`, -1).slice(0, 7)}-01`

export type Span = MeasureSource['span']

/** One organisation's counts for one period, by measure. Zeros are omitted. */
export type MeasureCounts = Record<string, number>

/** Subtracts meeting check-ins (the `signIns` measure) whose events are unprocessed, because the projection will add them later. */
const pendingCheckIns: MeasureSource = {
  span: 'day',
  rows: (nodes, since) => sql`
    select e.county, e.node_id as organisation_id, e.data ->> 'heldOn' as period, 'signIns' as measure, -1 as value
    from (${unreadEventsSql(rollupsName, checkInEventType)}) e
    where e.data ->> 'heldOn' >= ${since} and ${nodes === undefined ? sql`true` : sql`(e.county, e.node_id) in (${nodes})`}`,
}

const sources: MeasureSource[] = [pendingCheckIns]

/** Registers the measures of all modules. Called once, in server/modules.ts. */
export function registerMeasures(modules: readonly Module[]): void {
  sources.push(...modules.flatMap(({ measures }) => measures ?? []))
}

/**
 * SQL: the expected rows of `overview.own` (`county`, `organisation_id`, `period`, `numbers`).
 * That table has each organisation's own counts, without its subtree. Each module defines what it counts in `Module.measures`.
 * @param spans the kinds of period to compute: `now` (current state), `month` or `day`
 * @param nodes a relation (county, organisation_id), or undefined for all organisations
 * @param firstMonth the first month needed, as YYYY-MM. Ignore rows for earlier months, because a source may omit its part of them
 * @param periods only these periods. At the turn of a month, duties change in months that lie more than a year apart
 */
export function expectedCounts(
  ctx: Context,
  spans: readonly Span[],
  nodes?: RawBuilder<unknown>,
  firstMonth = '1900-01',
  periods?: readonly string[],
): RawBuilder<unknown> {
  const since = (span: Span) => (span === 'day' ? firstRetainedDay(ctx) : `${firstMonth}-01`)
  const isWanted = periods === undefined ? sql`true` : sql`period = any(${periods}::text[])`
  const parts = sources
    .filter(({ span }) => spans.includes(span))
    .map(
      (source) =>
        sql`select county, organisation_id, period, measure, value from (${source.rows(nodes, since(source.span))}) source where ${isWanted}`,
    )
  return groupMeasures(sql`
    select county, organisation_id, period collate "C" as period, measure, sum(value)::int as value from (${sql.join(parts, sql` union all `)}) part
    group by 1, 2, 3, 4`)
}

/** SQL: groups per-measure rows into one `numbers` object per organisation and period, omitting zeros. */
export const groupMeasures = (rows: RawBuilder<unknown>): RawBuilder<unknown> => sql`
  select county, organisation_id, period, jsonb_object_agg(measure, value) as numbers from (${rows}) r where value <> 0 group by 1, 2, 3`
