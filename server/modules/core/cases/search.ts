/**
 * Ways to one page among millions of cases. PostgreSQL takes county and id for independent, so it expects a hundredth of the rows from every join of turns and
 * cases, and reads all to sort them; nor can it tell 李 from 李阿香. So the ways are laid down here, and `offset 0` keeps it to them (ADR 0028).
 */
import { placesWithin } from '#modules/directory/agencies'
import { prefixOf } from '#modules/directory/areas'
import { isAgency } from '#contract/roles'
import { type Context, type Node, type RawBuilder, Scope, sql } from '#platform'

/** SQL: joins the case `k` to each turn `t`, one after another in the order of the turns. @param which a condition on `k` */
export const withCase = (which: RawBuilder<unknown> = sql`true`) =>
  sql`cross join lateral (select * from cases.case k where k.county = t.county and k.id = t.case_id and ${which} offset 0) k`

/** SQL: has the case `k` a turn `t` of which this holds? Asked of each case that was found otherwise, among its own turns: a range of paths looks like one row, and holds thousands. */
export const hadHand = (which: RawBuilder<unknown>) =>
  sql`exists (select from (select * from cases.turn t where t.county = k.county and t.case_id = k.id offset 0) t where ${which} offset 0)`

/** SQL: had this office, or one below it, a hand in the case `k`? */
export const hadHandWithin = ({ path }: Pick<Node, 'path'>) => hadHand(new Scope(path).covers(sql`t.path`))

/** With more cases of a name than this, those of other offices are left out before any is read. */
const mostRead = 20

/**
 * Cases by the beginning of a name, among those of its county, prefecture or province that this office or one below it had a hand in. Indexes give the newest
 * of that name; they are read until the page is full.
 * @param page `day` and `id`: where it goes on
 * @param newest gives a page, and one more where there is, of the cases `k` of which a condition holds
 */
export async function findNamed<Row>(
  ctx: Context,
  node: Node,
  name: string,
  { day = 'infinity', id = node.id, limit }: { day: string | undefined; id: string | undefined; limit: number },
  newest: (which: RawBuilder<unknown>) => Promise<Row[]>,
): Promise<Row[]> {
  // Branches of a prefecture's organs may lie anywhere.
  const stem = node.county.endsWith('00') && !isAgency(node) ? '' : prefixOf(`${node.county}000000`)
  const [first, last] = [stem.padEnd(6, '0'), stem.padEnd(6, '9')]
  // Below a government nearly every case of its area is handled.
  const offices =
    node.kind === 'GOVERNMENT'
      ? sql`null`
      : sql`case when cases.is_frequent(${first}, ${last}, ${name}, ${mostRead}) then array(${placesWithin(node)}) end`
  const rows: Row[] = []
  for (let most = limit + 5, from = { day, id }; rows.length <= limit; most *= 4) {
    const named = await ctx.query(sql<typeof from>`
      select id, day from cases.named(${first}, ${last}, ${name}, ${offices}, ${from.day}::date, ${from.id}::uuid, ${most})`)
    rows.push(...(await newest(sql`k.id = any(${named.map((one) => one.id)}::uuid[]) and ${hadHandWithin(node)}`)))
    if (named.length < most) break
    from = named.at(-1) ?? from
  }
  return rows
}
