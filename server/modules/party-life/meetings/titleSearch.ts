/** Finds gatherings by words in their title, week by week, through the index `gathering_search`. */
import { isBelowCounty } from '#modules/directory/organisations'
import { listIndexedParts, matchesSearch, type Node, type RawBuilder, sql } from '#platform'

/** The expression of `gathering_search`. PostgreSQL uses the index only for exactly this expression. */
const indexedKeys = sql`meetings.search_keys(g.planned_start, platform.grams(g.title) || array[left(g.path, 18), left(g.path, 27), left(g.path, 36)])`

/** Characters of one level of a path. */
const levelLength = 9

/** True for the tree's first four levels. A lower organisation has so few gatherings that reading them all is faster than the index. */
export const usesTitleIndex = ({ path }: Node): boolean => path.length <= 4 * levelLength

/** SQL condition: the title of gathering `g` matches the search. Where the index's pairs select the rows, it is as strict as `matchesIndexed`. */
export function titleContains(node: Node, text: string, usesIndex: boolean): RawBuilder<boolean> {
  const parts = usesIndex && !isBelowCounty(node) ? listIndexedParts(text) : []
  const hasParts = parts.map((part) => sql`position(lower(${part}) in lower(g.title)) > 0`)
  return sql`(${sql.join([...hasParts, matchesSearch({ texts: [sql`g.title`] }, text)], sql` and `)})`
}

/**
 * SQL: relation `w` with the `start` of each week that has a gathering, in order. PostgreSQL computes only the weeks that a query reads.
 * @param period conditions on the planned start of gathering `g`
 */
export function weeksWithGatherings(period: readonly RawBuilder<boolean>[], order: 'newest' | 'soonest'): RawBuilder<unknown> {
  const [direction, isBeyondWeek] =
    order === 'newest' ? [sql`desc`, sql`g.planned_start < w.start`] : [sql`asc`, sql`g.planned_start >= w.start + interval '168 hours'`]
  const firstWeek = (conditions: readonly RawBuilder<unknown>[]) => sql`(
    select meetings.week_start(g.planned_start) from meetings.gathering g where ${sql.join([sql`true`, ...conditions], sql` and `)}
    order by g.planned_start ${direction} limit 1)`
  return sql`(
    with recursive w (start) as (select ${firstWeek(period)} union all select ${firstWeek([...period, isBeyondWeek])} from w where w.start is not null)
    select start from w where start is not null) w`
}

/**
 * SQL: relation `g` with the gatherings of week `w` that the index finds for `text` in the node's subtree. Some may not match, so the
 * caller must still filter by scope and `titleContains`. `offset 0` keeps the planner from choosing the index of another condition.
 * @param node one for which `usesTitleIndex` is true
 */
export function candidatesInWeek(node: Node, text: string): RawBuilder<unknown> {
  // A part of a county has so few gatherings that single characters select them.
  const pairs = listIndexedParts(text).map((part) => sql`platform.sought(${part})`)
  const grams = isBelowCounty(node) ? sql`${text.match(/[\u3400-\u9fff]/g) ?? []}::text[]` : sql.join(pairs, sql` || `)
  const terms = sql`${grams} || ${node.path.length === levelLength ? [] : [node.path]}::text[]`
  return sql`(select * from meetings.gathering g where ${indexedKeys} @> meetings.search_keys(w.start, ${terms}) offset 0) g`
}
