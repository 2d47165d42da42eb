/** Satisfaction and response rates. A rating counts for the agency that received the case, in the month the case closed. */
import { monthStartSql } from '#modules/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { type countRatings, isBad, ratingLevels, ratingReasons } from '#contract/public-services/ratings'
import { type Context, type MeasureSource, chooseHiddenCells, mayShowCount, type Node, sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { type StatisticsQuery, casesClosedSince, loadCounters, type AgencyNode, resolveAgency, listChildAgencies } from './agencies.ts'
import { isRatable, lastRatingDay } from './ratable.ts'

type RatingStatistics = ReturnsOf<typeof countRatings>
type RatingTotals = NonNullable<RatingStatistics['all']['given']>

/**
 * Defines the counters `ratings.closed`, `ratings.excluded`, `ratings.<level>`, `ratings.good.<reason>` and `ratings.bad.<reason>`.
 * A rating by receipt counts only as `ratings.receipt.<level>` or `ratings.receipt.excluded`.
 */
export const ratingCounters: MeasureSource = {
  span: 'month',
  rows: (among, since) => sql`
    select g.county, g.id as organisation_id, to_char(g.month, 'YYYY-MM') as period, 'ratings.' || m.name as measure, g.value from (
      select p.county, p.id, ${monthStartSql(sql`k.closed_on`)} as month, r.level, r.reasons, r.excluded, r.by_receipt, count(*) as value
      from ${casesClosedSince(among, since)} left join ratings.rating r on r.county = k.county and r.id = k.id
      where ${isRatable} group by 1, 2, 3, 4, 5, 6, 7) g
    cross join lateral (
      select 'closed'
      union all select case when g.by_receipt then 'receipt.' else '' end || case when g.excluded then 'excluded' else g.level end
      where g.level is not null
      union all select case when g.level = any(${ratingLevels.filter(isBad)}::text[]) then 'bad.' else 'good.' end || reason
      from unnest(g.reasons) reason where not g.excluded and not g.by_receipt) m(name)`,
}

function sumRatings(counters: Readonly<Record<string, number>>, prefix: string): RatingTotals {
  const of = (name: string) => counters[`${prefix}.${name}`] ?? 0
  const sum = (levels: readonly string[]) => levels.reduce((total, level) => total + of(level), 0)
  return {
    rated: sum(ratingLevels),
    satisfied: sum(ratingLevels.filter((level) => !isBad(level))),
    levels: Object.fromEntries(ratingLevels.map((level) => [level, of(level)])) as RatingTotals['levels'],
    reasons: Object.fromEntries(
      ratingReasons.map((each) => [each, { good: of(`good.${each}`), bad: of(`bad.${each}`) }]),
    ) as RatingTotals['reasons'],
  }
}

/**
 * Returns the publication day of a month's statistics. It is after rating has closed, because changing totals would reveal each new rating.
 * One extra day lets the counters catch up.
 */
const publishedOn = (month: string): string => addDays(lastRatingDay(month), 2)

function lastPublishedMonth(today: string): string {
  let month = today.slice(0, 7)
  while (publishedOn(month) > today) month = addMonths(`${month}-01`, -1).slice(0, 7)
  return month
}

export async function getRatingStatistics(ctx: Context, node: Node, query: StatisticsQuery): Promise<RatingStatistics> {
  const today = dayOf(ctx.now)
  const { place, line, trail, month } = await resolveAgency(ctx, node, { ...query, month: query.month ?? lastPublishedMonth(today) })
  const isPublished = publishedOn(month) <= today
  const children = await listChildAgencies(ctx, line)
  const counters = await loadCounters(ctx, [...line, ...children], month)
  const closed = (each: AgencyNode) => counters(each)['ratings.closed'] ?? 0
  const excluded = (each: AgencyNode, prefix: string) => counters(each)[`${prefix}.excluded`] ?? 0
  const below = ({ id }: AgencyNode) => children.filter((each) => each.parentId === id && closed(each) > 0)
  /** Returns a look-up for the totals of the counters with this prefix. It gives null where they are hidden. */
  function visibleTotals(prefix: string): (each: AgencyNode) => RatingTotals | null {
    const totals = (each: AgencyNode) => sumRatings(counters(each), prefix)
    // Count excluded ratings too, so that a later successful appeal does not reveal a hidden agency.
    const rated = (each: AgencyNode) => totals(each).rated + excluded(each, prefix)
    // Decide from the province downwards, so that the same agencies are hidden for every reader.
    const hidden = new Set([line[0] ?? place].flatMap((top) => (mayShowCount(rated(top)) ? [] : [top.id])))
    for (const above of line) {
      const cells = below(above).map((each) => ({ id: each.id, count: rated(each) }))
      for (const id of chooseHiddenCells(!hidden.has(above.id), rated(above), cells)) hidden.add(id)
    }
    return (each) => (!isPublished || hidden.has(each.id) || !mayShowCount(totals(each).rated) ? null : totals(each))
  }
  const [given, givenByReceipt] = [visibleTotals('ratings'), visibleTotals('ratings.receipt')]
  function figures(each: AgencyNode): RatingStatistics['all'] {
    const receipts = givenByReceipt(each)
    return {
      id: each.id,
      name: each.name,
      closed: closed(each),
      excluded: excluded(each, 'ratings'),
      given: given(each),
      byReceipt: receipts && { rated: receipts.rated, satisfied: receipts.satisfied, excluded: excluded(each, 'ratings.receipt') },
    }
  }
  return { month, publishedOn: publishedOn(month), trail, all: figures(place), below: below(place).map(figures) }
}
