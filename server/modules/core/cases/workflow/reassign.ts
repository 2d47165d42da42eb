/** Moves a closed agency's turns to its successor: pending ones, with unchanged deadlines, and completed ones. */
import { type Context, type RawBuilder, sql } from '#platform'

/** @param condition SQL condition on the closed agency `g` */
export async function reassignToSuccessor(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  const closed = await ctx.query(sql<{ id: string; into: string; path: string }>`
    select g.id, s.id as "into", s.path from agencies.agency g join agencies.agency s on s.id = g.successor_id where ${condition}`)
  for (const { id, into, path } of closed) {
    const waiting = await ctx.query(sql<{ county: string; caseId: string }>`
      with moved as (
        update cases.turn t set node_id = ${into}, path = ${path},
          first = first and not exists (select from cases.turn b where b.county = t.county and b.case_id = t.case_id and b.node_id = ${into} and b.first)
        where node_id = ${id} and (county, case_id) in (
          select county, case_id from cases.turn where node_id = ${id} and first
          union select county, case_id from cases.turn where node_id = ${id} and done_on is null)
        returning county, case_id, done_on)
      select distinct county, case_id from moved where done_on is null`)
    for (const { county, caseId } of waiting) ctx.emit({ type: 'cases.case.raised', county, nodeId: into, path, subjectId: caseId })
  }
}

/** Moves the turns that were assigned to an agency while it was being closed. */
export const reassignRemainingTurns = (ctx: Context): Promise<void> =>
  reassignToSuccessor(ctx, sql`exists (select from cases.turn t where t.node_id = g.id and t.done_on is null)`)
