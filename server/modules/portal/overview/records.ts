/** What the rollups must say, computed from the records: the one definition that settling, filling and reconciling share. */
import { signedIn } from '#modules/party-life/meetings'
import { type Context, type Counted, type Module, type RawBuilder, sql, unreadOf } from '#platform'
import { addMonths, dayOf } from '#rules'

/** Name of the projection that keeps the rollups. */
export const rollupsName = 'overview.rollups'

/** The first day that has a row of its own: a month is compared with the one before it, day by day. */
export const firstDayKept = (ctx: Context): string => `${addMonths(`${dayOf(ctx.now).slice(0, 7)}-01`, -1).slice(0, 7)}-01`

export type Span = Counted['span']

/** Numbers of one organisation over one period, by measure; what is 0 is left out. */
export type Numbers = Record<string, number>

/** Sign-ins that are on record and whose events are not read yet, as numbers below 0: they are added when they are read. */
const signInsToCome: Counted = {
  span: 'day',
  rows: (among, since) => sql`
    select e.county, e.node_id as organisation_id, e.data ->> 'heldOn' as period, 'signIns' as measure, -1 as value
    from (${unreadOf(rollupsName, signedIn)}) e
    where e.data ->> 'heldOn' >= ${since} and ${among === undefined ? sql`true` : sql`(e.county, e.node_id) in (${among})`}`,
}

const sources: Counted[] = [signInsToCome]

/** Takes in what all modules count; called once, where the modules are put together. */
export function countAll(modules: readonly Module[]): void {
  sources.push(...modules.flatMap(({ measures }) => measures ?? []))
}

/**
 * SQL: every row of `overview.own` as it should be: `county`, `organisation_id`, `period`, `numbers`.
 * @param spans only these spans · @param among a relation (county, organisation_id), undefined for all organisations
 * @param firstMonth earlier months are not asked for, and may come out wrong
 */
export function recorded(ctx: Context, spans: readonly Span[], among?: RawBuilder<unknown>, firstMonth = '1900-01'): RawBuilder<unknown> {
  const since = (span: Span) => (span === 'day' ? firstDayKept(ctx) : `${firstMonth}-01`)
  const parts = sources
    .filter(({ span }) => spans.includes(span))
    .map((counted) => sql`select county, organisation_id, period, measure, value from (${counted.rows(among, since(counted.span))}) source`)
  return together(sql`
    select county, organisation_id, period collate "C" as period, measure, sum(value)::int as value from (${sql.join(parts, sql` union all `)}) part
    group by 1, 2, 3, 4`)
}

/** SQL: rows of one measure each, as one row for each organisation and period: `numbers`, without those that are 0. */
export const together = (rows: RawBuilder<unknown>): RawBuilder<unknown> => sql`
  select county, organisation_id, period, jsonb_object_agg(measure, value) as numbers from (${rows}) r where value <> 0 group by 1, 2, 3`
