/** Returns the turns of a case to what they were before a voided step. Call these after `syncTurns`. */
import { type Context, sql } from '#platform'
import { type CaseHistory, getAwaitedSides, getPendingAction, isChosen, isEffective, isOffice } from '#procedures'
import { type CaseDetail, toCaseHistory } from '../caseDetail.ts'
import { findMemberOnSide } from './parties.ts'
import type { VoidingPlan } from './stepHooks.ts'

interface Holder {
  side: string
  /** The member or the owner of the record that the answers name for the side. Null if the answers do not choose its holder. */
  holderId: string | null
}

function toHolder(defined: CaseDetail['defined'], life: CaseHistory, side: string): Holder {
  const definition = defined.sides[side]
  const chosen = isOffice(definition) && 'whose' in definition ? [life.answers[definition.whose]].find(isChosen) : undefined
  return { side, holderId: chosen?.organisationId ?? findMemberOnSide({ defined, life }, side)?.memberId ?? null }
}

/** Lists every side that the case has waited for, with its holder at that time. */
const listPastHolders = ({ defined, rows, county }: CaseDetail): Holder[] =>
  rows.flatMap((_row, n) => {
    const life = toCaseHistory(defined, rows.slice(0, n + 1), county)
    return [...getAwaitedSides(defined, life).keys()].map((side) => toHolder(defined, life, side))
  })

/**
 * Deletes the turns that only the voided step gave, because a turn gives read access, and emits `cases.case.unassigned` for each. The
 * caller's office keeps its access, and so do an office with a step that stands and a member who is still named.
 */
export async function deleteVoidedTurns(ctx: Context, { before, after }: VoidingPlan): Promise<void> {
  const { county, id, defined, life, rows, receivedBy } = after
  const personSides = Object.keys(defined.sides).filter((side) => !isOffice(defined.sides[side]))
  const kept = [...listPastHolders(after), ...personSides.map((side) => toHolder(defined, life, side))]
  const lost = listPastHolders(before).filter(({ side, holderId }) => !kept.some((one) => one.side === side && one.holderId === holderId))
  if (lost.length === 0) return
  const actingIds = [receivedBy, ctx.caller.post?.node.id ?? receivedBy, ...rows.filter(isEffective).flatMap(({ nodeId }) => nodeId ?? [])]
  const deleted = await ctx.query(sql<{ nodeId: string | null; path: string | null; personId: string | null }>`
    delete from cases.turn t using unnest(${lost.map(({ side }) => side)}::text[], ${lost.map(({ holderId }) => holderId)}::uuid[]) as l(side, holder_id)
    where t.county = ${county} and t.case_id = ${id} and t.side = l.side and t.done_on is not null and t.stands is not null
      and (l.holder_id is null or l.holder_id in (t.person_id, t.node_id, t.stands_in_for)) and (t.node_id = any(${actingIds}::uuid[])) is not true
    returning t.node_id, t.path, t.person_id`)
  for (const { nodeId, path, personId } of deleted)
    ctx.emit({ type: 'cases.case.unassigned', county, nodeId: nodeId ?? receivedBy, path: path ?? '', subjectId: id, data: { personId } })
}

/** Reopens the turns of the superiors to which the case had been escalated when the voided step was taken. */
export async function restoreEscalations(ctx: Context, { after: { county, id, defined, life }, entry }: VoidingPlan): Promise<void> {
  for (const side of getAwaitedSides(defined, life).keys())
    await ctx.query(sql`
      update cases.turn set done_on = null where county = ${county} and id in (
        select distinct on (node_id) id from cases.turn t
        where county = ${county} and case_id = ${id} and side = ${side} and raised and done_on >= ${entry.on}
          and stands = ${getPendingAction(defined, life, side).stands}
          and not exists (select from cases.turn o where (o.county, o.case_id, o.side, o.node_id) = (t.county, t.case_id, t.side, t.node_id) and o.done_on is null)
        order by node_id, since desc)`)
}
