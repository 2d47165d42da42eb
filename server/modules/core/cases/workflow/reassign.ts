/** Moves turns from one office to another, with unchanged deadlines. */
import { type Context, type Node, type RawBuilder, sql } from '#platform'

/**
 * Gives an office's turns in some cases to another office, and tells that office of the pending ones. Idempotent.
 * @param isOfCases SQL condition on the turn
 */
export async function moveTurns(
  ctx: Context,
  fromId: string,
  into: Pick<Node, 'id' | 'path'>,
  isOfCases: RawBuilder<unknown>,
): Promise<void> {
  const waiting = await ctx.query(sql<{ county: string; caseId: string }>`
    with moved as (
      update cases.turn t set node_id = ${into.id}, path = ${into.path},
        first = first and not exists (select from cases.turn b where b.county = t.county and b.case_id = t.case_id and b.node_id = ${into.id} and b.first)
      where node_id = ${fromId} and ${isOfCases} returning county, case_id, done_on)
    select distinct county, case_id from moved where done_on is null`)
  for (const { county, caseId } of waiting)
    ctx.emit({ type: 'cases.case.raised', county, nodeId: into.id, path: into.path, subjectId: caseId })
}

/**
 * Gives a closed agency's open and closed cases to its successor. They stay counted where they were received.
 * @param condition SQL condition on the closed agency `g`
 */
export async function reassignToSuccessor(ctx: Context, condition: RawBuilder<unknown>): Promise<void> {
  const closed = await ctx.query(sql<{ fromId: string; id: string; path: string }>`
    select g.id as from_id, s.id, s.path from agencies.agency g join agencies.agency s on s.id = g.successor_id where ${condition}`)
  for (const { fromId, ...successor } of closed) {
    const isOfAgency = sql`(county, case_id) in (
      select county, case_id from cases.turn where node_id = ${fromId} and first
      union select county, case_id from cases.turn where node_id = ${fromId} and done_on is null)`
    await moveTurns(ctx, fromId, successor, isOfAgency)
  }
}

/** Moves the turns that were assigned to an agency while it was being closed. */
export const reassignRemainingTurns = (ctx: Context): Promise<void> =>
  reassignToSuccessor(ctx, sql`exists (select from cases.turn t where t.node_id = g.id and t.done_on is null)`)
