/** Takes an organisation's open cases away from its former superiors, so that they neither decide them nor read what is added. */
import { type Context, type Node, type RawBuilder, sql } from '#platform'
import { isOffice, isOfOrganisation } from '#procedures'
import { procedures } from '#procedures/definitions'
import { moveTurns } from './reassign.ts'

/** The sides that depend on the organisation that received a case: its own, or the one that a person has addressed it to. */
const receiverSides = procedures.flatMap((defined) => {
  const offices = Object.entries(defined.sides).flatMap(([name, side]) =>
    isOffice(side) ? [{ key: `${defined.code} ${name}`, side }] : [],
  )
  return isOfOrganisation(defined)
    ? offices.filter(({ side }) => !('matter' in side) && !('whose' in side))
    : offices.slice(0, 1).filter(({ side }) => 'whose' in side && defined.watchedBy === undefined)
})
const allKeys = receiverSides.map(({ key }) => key)
const superiorKeys = receiverSides.flatMap(({ key, side }) => ('above' in side ? key : []))

/** SQL: turn `t` in case `k` went to a superior of the receiver, by its side or by escalation. */
const isSuperiorsTurn = sql<boolean>`k.procedure || ' ' || t.side = any(case when t.raised then ${allKeys}::text[] else ${superiorKeys}::text[] end)`

/**
 * Gives the pending and the completed turns of former superiors to the new one. A later check finds the level that can decide.
 * @param isChanged SQL condition on the case `k` and its organisation `receiver`
 * @param path SQL: where its work is now
 */
export async function leaveFormerSuperiors(
  ctx: Context,
  isChanged: RawBuilder<unknown>,
  path: RawBuilder<unknown>,
  superior: Pick<Node, 'id' | 'path'>,
): Promise<void> {
  const former = await ctx.query(sql<{ nodeId: string; ids: string[] }>`
    select t.node_id, array_agg(t.id) as ids from organisations.organisation receiver
    join cases.case k on k.received_by = receiver.id and coalesce(k.organisation_id, receiver.id) = receiver.id and k.closed_on is null
    join cases.turn t on t.county = k.county and t.case_id = k.id
    join organisations.organisation office on office.id = t.node_id
    where ${isChanged} and ${isSuperiorsTurn} and not starts_with(${path}, office.path) group by 1 order by 1`)
  for (const { nodeId, ids } of former) await moveTurns(ctx, nodeId, superior, sql`id = any(${ids}::uuid[])`)
}
