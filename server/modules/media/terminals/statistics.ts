/** Plays and minutes per programme and per terminal. */
import type { listPlayTotals } from '#contract/media/terminals'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type Context, listPage, matchesSearch, type Node, Scope, sql, validationError } from '#platform'
import { addDays, dayOf, momentOn } from '#rules'
import { inTreeOrder, matchesTerminal } from './terminals.ts'

type Totals = ReturnsOf<typeof listPlayTotals>

/**
 * Lists films by title, or terminals in the order of the tree. An unpaired terminal is listed only if it played in the period.
 * @throws DomainError INVALID
 */
export async function listTotals(ctx: Context, node: Node, query: QueryOf<typeof listPlayTotals>): Promise<Totals> {
  const { by, q, until = dayOf(ctx.now), from = addDays(until, -29) } = query
  if (from > until)
    throw validationError('INVALID', 'query.from', '开始日期不能晚于结束日期。', 'The first day must not be after the last.')
  const [start, end] = [from, addDays(until, 1)].map((day) => new Date(momentOn(day, '00:00')))
  const isInPeriod = sql`p.started_at >= ${start} and p.started_at < ${end}`
  const isInScope = new Scope(node.path).covers(sql`t.path`)
  const totals = sql`count(*)::int as plays, round(coalesce(sum(p.seconds), 0) / 60.0)::int as minutes`
  if (by !== 'FILM')
    return listPage(ctx, query, {
      ...inTreeOrder,
      columns: sql`t.id, t.name, o.short_name as organisation_name, total.plays, total.minutes`,
      from: sql`terminals.terminal t join organisations.organisation o on o.id = t.organisation_id,
        lateral (select ${totals} from terminals.play p where p.terminal_id = t.id and ${isInPeriod}) total`,
      where: sql`${isInScope} and ${matchesTerminal(q)} and (t.unpaired_at is null or total.plays > 0)`,
    })
  // The array makes PostgreSQL compare each title once, not once per play.
  const hasTitle =
    q === undefined
      ? sql`true`
      : sql`p.film_id = any(array(select id from terminals.film where ${matchesSearch({ texts: [sql`title`] }, q)}))`
  return listPage(ctx, query, {
    columns: sql`f.id, f.title as name, null as organisation_name, total.plays, total.minutes`,
    from: sql`terminals.film f join (
      select p.film_id, ${totals} from terminals.play p join terminals.terminal t on t.id = p.terminal_id
      where ${isInScope} and ${isInPeriod} and ${hasTitle} group by p.film_id) total on total.film_id = f.id`,
    where: sql`true`,
    order: [
      ['text', sql`f.title`],
      ['id', sql`f.id`],
    ],
    cursorRow: (id) => sql`terminals.film f where f.id = ${id}`,
  })
}
