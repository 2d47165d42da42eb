/** Widens an office's case list to the levels below it in the same tree (party or agency). */
import { findPlaces, placesWithin } from '#modules/directory/agencies'
import { holds, isOffice } from '#contract/roles'
import { type Context, type Node, type RawBuilder, Scope, sql } from '#platform'
import { isOfOrganisation } from '#procedures'
import { proceduresForRole } from '#procedures/definitions'
import { caseKindSql } from './measures.ts'
import { hasTurn } from './search.ts'
import { mayReadProcedure } from './workflow/parties.ts'

/** Stands for any office other than the caller's. */
const lowerOffice = { id: '' }

/** A government's offices handle nearly every case in its area, so its list reads the newest cases instead of all their turns. */
export const handlesMostCases = ({ kind }: Pick<Node, 'kind'>): boolean => kind === 'GOVERNMENT'

/** SQL: true if this office took part in case `k`, or a lower one did and the caller may open the case there. */
export function isReadableWithin(ctx: Context, node: Node): RawBuilder<unknown> {
  const supervises = holds(ctx.post.role, 'read:overview')
  const codes = proceduresForRole(ctx.post.role)
    .filter((defined) => isOffice(ctx.post.role) && defined.sealed !== true && (supervises || !isOfOrganisation(defined)))
    .filter((defined) => mayReadProcedure(ctx, defined, lowerOffice))
    .map(({ code }) => code)
  const tookPart = handlesMostCases(node)
    ? hasTurn(sql`t.first and ${new Scope(node.path).covers(sql`t.path`)}`)
    : sql`(k.county, k.id) in (select t.county, t.case_id from cases.turn t where t.first and t.node_id in (${placesWithin(node)}))`
  return sql`${tookPart} and (${caseKindSql} = any(${codes}::text[]) or ${hasTurn(sql`t.node_id = ${node.id}`)})`
}

/** Adds the receiving office's name, and the office at which to open each case: this one if it took part, or else a lower one. */
export async function addOffices<Row extends { id: string; county: string; receivedBy: string }>(
  ctx: Context,
  node: Node,
  rows: Row[],
): Promise<(Row & { openAt: string | undefined; receivedByName: string | undefined })[]> {
  const turns = await ctx.query(sql<{ caseId: string; nodeId: string }>`
    select t.case_id, t.node_id from cases.turn t
    where t.county = any(${rows.map(({ county }) => county)}::text[]) and t.case_id = any(${rows.map(({ id }) => id)}::uuid[])
      and t.node_id in (${placesWithin(node)}) order by t.node_id = ${node.id} desc, t.since, t.node_id`)
  const places = await findPlaces(
    ctx,
    rows.map(({ receivedBy }) => receivedBy),
  )
  return rows.map((row) => ({
    ...row,
    openAt: turns.find(({ caseId }) => caseId === row.id)?.nodeId,
    receivedByName: places.find(({ id }) => id === row.receivedBy)?.name,
  }))
}
