/** Takes an organisation's open cases away from its former superiors, so that they neither decide them nor read what is added. */
import { type Context, type Node, type RawBuilder, sql } from '#platform'
import { isOffice } from '#procedures'
import { procedures } from '#procedures/definitions'
import { moveTurns } from './reassign.ts'

/** Lists, as `procedure side`, the sides that the owner's superior has, or else those that it gets by escalation. */
const listSides = (isSuperior: boolean): string[] =>
  procedures.flatMap(({ code, sides }) =>
    Object.entries(sides).flatMap(([name, side]) =>
      isOffice(side) && !('matter' in side) && !('whose' in side) && 'above' in side === isSuperior ? `${code} ${name}` : [],
    ),
  )

/** SQL: turn `t` in case `k` went to a superior of the owner. */
const isSuperiorsTurn = sql<boolean>`(k.procedure || ' ' || t.side = any(${listSides(true)}::text[])
  or (t.raised and k.procedure || ' ' || t.side = any(${listSides(false)}::text[])))`

/**
 * Gives the pending and the completed turns of former superiors to the new one. A later check finds the level that can decide.
 * @param isChanged SQL condition on the organisation `owner`
 */
export async function leaveFormerSuperiors(
  ctx: Context,
  isChanged: RawBuilder<unknown>,
  superior: Pick<Node, 'id' | 'path'>,
): Promise<void> {
  const former = await ctx.query(sql<{ nodeId: string; ids: string[] }>`
    select t.node_id, array_agg(t.id) as ids from organisations.organisation owner
    join cases.case k on k.received_by = owner.id and k.organisation_id = owner.id and k.closed_on is null
    join cases.turn t on t.county = k.county and t.case_id = k.id
    join organisations.organisation office on office.id = t.node_id
    where ${isChanged} and ${isSuperiorsTurn} and not starts_with(owner.path, office.path) group by 1 order by 1`)
  for (const { nodeId, ids } of former) await moveTurns(ctx, nodeId, superior, sql`id = any(${ids}::uuid[])`)
}
