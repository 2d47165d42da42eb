/** Lists outgoing and incoming floating members. */
import type * as contract from '#contract/party-life/floating'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type Context, listPage, matchesSearch, type Node, Scope, sql } from '#platform'
import { addMonths, dayOf, floatStates } from '#rules'
import { isAbsenceOver, serializeRegistrationRows, registrationRows } from './rows.ts'

/** Removes the empty levels from an area code. Levels end after 2, 4, 6 and 9 digits, so 532500 gives 5325 and 532530 stays whole. */
const areaPrefix = (code: string): string =>
  code.slice(
    0,
    [0, 2, 4, 6, 9].find((digits) => /^0*$/.test(code.slice(digits))),
  )

export async function list(
  ctx: Context,
  node: Node,
  query: QueryOf<typeof contract.listFloating>,
): Promise<ReturnsOf<typeof contract.listFloating>> {
  const scope = new Scope(node.path)
  const today = dayOf(ctx.now)
  const inScope =
    query.side === 'OUT'
      ? scope.covers(sql`r.path`)
      : sql<boolean>`(${scope.covers(sql`r.host_path`)} or ${scope.covers(sql`r.branch_path`)})`
  // Registrations that wait for this side or have an overdue deadline come first.
  const waitingState = query.side === 'OUT' ? 'REGISTERED_OUT' : 'REPORTED_IN'
  const late = sql`(r.state = ${waitingState} or exists (select from jsonb_each_text(r.clocks) c where c.value < ${today}))::int`
  const isMatch = sql`${inScope} and ${query.all === 'true' ? sql`true` : sql`not ${isAbsenceOver}`}
    and ${query.areaCode === undefined ? sql`true` : sql`starts_with(r.area_code, ${areaPrefix(query.areaCode)})`}
    and ${query.fromCode === undefined ? sql`true` : sql`r.county = ${query.fromCode}`}
    and ${matchesSearch({ names: [sql`r.name`, sql`r.unit`, sql`r.place`] }, query.q)}`
  const hasState = query.state === undefined ? sql`true` : sql`r.state = ${query.state}`
  const hasDeadline = sql`${query.clock === undefined ? sql`true` : sql`r.clocks ->> ${query.clock} < ${addMonths(today, 1)}`}
    and ${query.overdue === undefined ? sql`true` : sql`not ${isAbsenceOver} and r.clocks ->> ${query.overdue} < ${today}`}`
  const page = await listPage(ctx, query, {
    ...registrationRows,
    where: sql`${isMatch} and ${hasState} and ${hasDeadline}`,
    order: [
      ['integer', sql`1 - ${late}`],
      ['day', sql`r.out_on`],
      ['id', sql`r.id`],
    ],
  })
  const [items, counts, overdueCounts] = await Promise.all([
    serializeRegistrationRows(ctx, page.items),
    ctx.query(sql<{ state: (typeof floatStates)[number]; n: number }>`
      select r.state, count(*)::int as n from floating.registration r where ${isMatch} and ${hasDeadline} group by 1`),
    ctx.query(sql<{ ruleId: string; n: number }>`
      select c.key as "ruleId", count(*)::int as n from floating.registration r cross join lateral jsonb_each_text(r.clocks) c
      where ${isMatch} and ${hasState} and not ${isAbsenceOver} and c.value < ${today} group by 1 order by 1`),
  ])
  const zeroCounts = Object.fromEntries(floatStates.map((each) => [each, 0])) as Record<(typeof floatStates)[number], number>
  return {
    items,
    next: page.next,
    counts: counts.reduce((sofar, row) => ({ ...sofar, [row.state]: row.n }), zeroCounts),
    late: Object.fromEntries(overdueCounts.map(({ ruleId, n }) => [ruleId, n])),
  }
}
