/**
 * Query fragments for fetching one page from millions of cases. PostgreSQL treats county and id as independent, so it underestimates every
 * join of turns and cases a hundredfold, and then reads and sorts all rows. It also cannot tell a common prefix (李) from a rare one
 * (李阿香). These fragments therefore fix the query plan, using `offset 0` as an optimisation fence (ADR 0028).
 */
import { placesWithin } from '#modules/directory/agencies'
import { areaCodePrefix } from '#modules/directory/areas'
import { isAgency } from '#contract/roles'
import { type Context, type Node, type RawBuilder, Scope, sql } from '#platform'

/**
 * SQL: joins case `k` to each turn `t` with a nested loop, keeping the order of the turns.
 * @param condition a condition on `k`
 */
export const joinCase = (condition: RawBuilder<unknown> = sql`true`) =>
  sql`cross join lateral (select * from cases.case k where k.county = t.county and k.id = t.case_id and ${condition} offset 0) k`

/**
 * SQL: true if case `k` has a turn `t` that matches the condition. Reads only that case's turns, because the planner estimates one row for
 * a path range that contains thousands.
 */
export const hasTurn = (condition: RawBuilder<unknown>) =>
  sql`exists (select from (select * from cases.turn t where t.county = k.county and t.case_id = k.id offset 0) t where ${condition} offset 0)`

/** SQL: true if this office or a lower one took part in case `k`. */
export const hasTurnWithin = ({ path }: Pick<Node, 'path'>) => hasTurn(new Scope(path).covers(sql`t.path`))

/** If a name matches more cases than this, other offices' cases are filtered out before any case is read. */
const frequentNameThreshold = 20

/**
 * Finds cases by name prefix, within the office's county, prefecture or province, among those that it or a lower office took part in. Reads
 * the newest matches from the indexes until the page is full.
 * @param page `day` and `id` are the cursor
 * @param loadPage loads a page, plus one extra row if any, of the cases `k` that match a condition
 */
export async function findCasesByName<Row>(
  ctx: Context,
  node: Node,
  name: string,
  { day = 'infinity', id = node.id, limit }: { day: string | undefined; id: string | undefined; limit: number },
  loadPage: (condition: RawBuilder<unknown>) => Promise<Row[]>,
): Promise<Row[]> {
  // Branches of a prefecture's organs can be in any county.
  const stem = node.county.endsWith('00') && !isAgency(node) ? '' : areaCodePrefix(`${node.county}000000`)
  const [first, last] = [stem.padEnd(6, '0'), stem.padEnd(6, '9')]
  // A government's offices handle nearly every case in its area, so filtering by office would not help.
  const offices =
    node.kind === 'GOVERNMENT'
      ? sql`null`
      : sql`case when cases.is_frequent(${first}, ${last}, ${name}, ${frequentNameThreshold}) then array(${placesWithin(node)}) end`
  const rows: Row[] = []
  for (let batchSize = limit + 5, from = { day, id }; rows.length <= limit; batchSize *= 4) {
    const named = await ctx.query(sql<typeof from>`
      select id, day from cases.named(${first}, ${last}, ${name}, ${offices}, ${from.day}::date, ${from.id}::uuid, ${batchSize})`)
    rows.push(...(await loadPage(sql`k.id = any(${named.map((one) => one.id)}::uuid[]) and ${hasTurnWithin(node)}`)))
    if (named.length < batchSize) break
    from = named.at(-1) ?? from
  }
  return rows
}
