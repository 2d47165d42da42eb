/** Satisfaction and response rates. A rating counts for the agency that received the case, in the month the case closed. */
import { monthOf } from '#modules/core/cases'
import type { ReturnsOf } from '#contract/operation'
import { type countRatings, isBad, ratingLevels, ratingReasons } from '#contract/public-services/ratings'
import { type Context, type Counted, hiddenAmong, mayShow, type Node, sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { type Asked, endedAt, numbersOf, type Place, placeAsked, placesBelow } from './places.ts'
import { isRated, lastDayOf } from './served.ts'

type Numbers = ReturnsOf<typeof countRatings>
type Given = NonNullable<Numbers['all']['given']>

/** Defines the counters `ratings.closed`, `ratings.excluded`, `ratings.<level>`, `ratings.good.<reason>` and `ratings.bad.<reason>`. */
export const ofRatings: Counted = {
  span: 'month',
  rows: (among, since) => sql`
    select g.county, g.id as organisation_id, to_char(g.month, 'YYYY-MM') as period, 'ratings.' || m.name as measure, g.value from (
      select p.county, p.id, ${monthOf(sql`k.closed_on`)} as month, r.level, r.reasons, r.excluded, count(*) as value
      from ${endedAt(among, since)} left join ratings.rating r on r.county = k.county and r.id = k.id
      where ${isRated} group by 1, 2, 3, 4, 5, 6) g
    cross join lateral (
      select 'closed' union all select case when g.excluded then 'excluded' else g.level end where g.level is not null
      union all select case when g.level = any(${ratingLevels.filter(isBad)}::text[]) then 'bad.' else 'good.' end || reason
      from unnest(g.reasons) reason where not g.excluded) m(name)`,
}

function givenIn(numbers: Readonly<Record<string, number>>): Given {
  const of = (name: string) => numbers[`ratings.${name}`] ?? 0
  const sum = (levels: readonly string[]) => levels.reduce((total, level) => total + of(level), 0)
  return {
    rated: sum(ratingLevels),
    satisfied: sum(ratingLevels.filter((level) => !isBad(level))),
    levels: Object.fromEntries(ratingLevels.map((level) => [level, of(level)])) as Given['levels'],
    reasons: Object.fromEntries(
      ratingReasons.map((each) => [each, { good: of(`good.${each}`), bad: of(`bad.${each}`) }]),
    ) as Given['reasons'],
  }
}

/**
 * Returns the publication day of a month's statistics. It is after rating has closed, because changing totals would reveal each new rating.
 * One extra day lets the counters catch up.
 */
const publishedOn = (month: string): string => addDays(lastDayOf(month), 2)

function lastPublished(today: string): string {
  let month = today.slice(0, 7)
  while (publishedOn(month) > today) month = addMonths(`${month}-01`, -1).slice(0, 7)
  return month
}

export async function count(ctx: Context, node: Node, asked: Asked): Promise<Numbers> {
  const today = dayOf(ctx.now)
  const { place, line, trail, month } = await placeAsked(ctx, node, { ...asked, month: asked.month ?? lastPublished(today) })
  const isPublished = publishedOn(month) <= today
  const around = await placesBelow(ctx, line)
  const numbers = await numbersOf(ctx, [...line, ...around], month)
  const closed = (each: Place) => numbers(each)['ratings.closed'] ?? 0
  const excluded = (each: Place) => numbers(each)['ratings.excluded'] ?? 0
  // Count excluded ratings too, so that a later successful appeal does not reveal a hidden agency.
  const rated = (each: Place) => givenIn(numbers(each)).rated + excluded(each)
  const below = ({ id }: Place) => around.filter((each) => each.parentId === id && closed(each) > 0)
  // Decide from the province downwards, so that the same agencies are hidden for every reader.
  const hidden = new Set([line[0] ?? place].flatMap((top) => (mayShow(rated(top)) ? [] : [top.id])))
  for (const above of line) {
    const cells = below(above).map((each) => ({ id: each.id, count: rated(each) }))
    for (const id of hiddenAmong(!hidden.has(above.id), rated(above), cells)) hidden.add(id)
  }
  const figures = (each: Place): Numbers['all'] => ({
    id: each.id,
    name: each.name,
    closed: closed(each),
    excluded: excluded(each),
    given: !isPublished || hidden.has(each.id) || !mayShow(rated(each) - excluded(each)) ? null : givenIn(numbers(each)),
  })
  return { month, publishedOn: publishedOn(month), trail, all: figures(place), below: below(place).map(figures) }
}
