/** Deletes an open case when the import that created it is undone. */
import { type Context, type Node, sql } from '#platform'

/** The caller checks that no step was taken since the import. @param owner the organisation at which the case is counted */
export async function deleteOpenCase(ctx: Context, owner: Pick<Node, 'id' | 'county' | 'path'>, id: string): Promise<void> {
  const { county, path } = owner
  // Delete the turns last, or row-level security would hide the other rows.
  for (const table of ['cases.concerned', 'cases.entry', 'cases.turn'])
    await ctx.query(sql`delete from ${sql.table(table)} where county = ${county} and case_id = ${id}`)
  const { since } = await ctx.get(
    sql<{ since: string }>`delete from cases.case where county = ${county} and id = ${id} returning opened_on as since`,
  )
  // The overview recounts a case's former owner.
  ctx.emit({
    type: 'cases.owner.changed',
    county,
    nodeId: owner.id,
    path,
    subjectId: id,
    data: { countedAt: { county, organisationId: owner.id, since } },
  })
}
