/** The moves of a batch, as the checks of its cases see them. */
import { type Context, type Node, sql } from '#platform'
import type { Move } from '#rules/appointment'

export const batchItemStages = ['PLANNED', 'ISSUING', 'DONE'] as const

/**
 * Lists the other moves that are expected together with this person's.
 * @param stage `PLANNED` gives the open moves of the batch. `ISSUING` gives those that the running transaction carries out, so that two
 *   people can swap full positions.
 */
export const listCompanionMoves = (ctx: Context, { county }: Node, caseId: string, stage: 'PLANNED' | 'ISSUING'): Promise<Move[]> =>
  ctx.query(sql<Move>`
    select other.cadre_id as holder_id, other.position_id as seat_id, other.keeps, other.leaves_position_id as leaves_seat_id
    from appointments.batch_item own join appointments.batch_item other using (county, batch_id)
    where own.county = ${county} and own.case_id = ${caseId} and other.case_id <> own.case_id and other.stage = ${stage}
      and not exists (select from cases.case k where k.county = other.county and k.id = other.case_id and k.closed_on is not null)
    order by other.seq`)

/** Notes that a case has changed the person's file. Does nothing for a case outside a batch. */
export const markItemDone = (ctx: Context, { county }: Node, caseId: string): Promise<unknown> =>
  ctx.query(sql`update appointments.batch_item set stage = 'DONE' where county = ${county} and case_id = ${caseId}`)

/** Notes that the change to the person's file was voided. Does nothing for a case outside a batch. */
export const markItemPlanned = (ctx: Context, { county }: Node, caseId: string): Promise<unknown> =>
  ctx.query(sql`update appointments.batch_item set stage = 'PLANNED' where county = ${county} and case_id = ${caseId}`)

/** Lists the ids of the other cases of a batch that have appointed a person to one of these positions. */
export async function listDoneCompanions(
  ctx: Context,
  { county }: Node,
  caseId: string,
  positionIds: readonly string[],
): Promise<string[]> {
  const items = await ctx.query(sql<{ caseId: string }>`
    select other.case_id from appointments.batch_item own join appointments.batch_item other using (county, batch_id)
    where own.county = ${county} and own.case_id = ${caseId} and other.case_id <> own.case_id and other.stage = 'DONE'
      and other.position_id = any(${positionIds}::uuid[])
    order by other.seq`)
  return items.map((item) => item.caseId)
}
