/** Stores the national roster of an organisation, branch by branch, and restores the one that an import replaced. */
import { maxComparedPeople } from '#contract/membership/national'
import { type Context, type Node, put, Scope, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { getRosterReader, type SheetRow } from './cells.ts'
import { createRowMatcher, listBranches, listRosterRecords, tooManyRecordsError } from './records.ts'

const isWithin = (node: Node) => new Scope(node.path).covers(sql`path`)

/** Checks that an organisation is small enough for one comparison. @throws DomainError TOO_MANY_RECORDS */
export async function assertComparable(ctx: Context, node: Node): Promise<void> {
  const excess = await ctx.find(sql`select from members.member where ${isWithin(node)} offset ${maxComparedPeople} limit 1`)
  if (excess !== undefined) throw tooManyRecordsError(maxComparedPeople)
}

/** Checks whether a national roster is stored at or below an organisation. */
export const hasNationalRoster = async (ctx: Context, node: Node): Promise<boolean> =>
  (await ctx.find(sql`select from statistics.national where ${isWithin(node)} limit 1`)) !== undefined

export async function deleteNationalRoster(ctx: Context, node: Node): Promise<void> {
  await ctx.query(sql`delete from statistics.national where ${isWithin(node)}`)
}

/**
 * Replaces the national roster. Each row is stored under its member's branch, or else the branch it names, so that a secretary sees their
 * part of a committee's upload.
 * @param importId keeps the replaced rows for `restoreNationalRoster`
 * @returns per row, the id of the organisation that holds it
 */
export async function storeNationalRoster(
  ctx: Context,
  services: Services,
  node: Node,
  rows: readonly SheetRow[],
  importId: string | null,
): Promise<string[]> {
  const match = createRowMatcher(await listRosterRecords(ctx, services, node, maxComparedPeople))
  const findBranch = await getRosterReader(ctx).loadBranchFinder(ctx, node)
  const branchIds = new Map(
    [...new Set(rows.map(({ values }) => values.branch))].map((name) => [name, name ? findBranch(name) : undefined]),
  )
  if (importId === null) await deleteNationalRoster(ctx, node)
  const replaced = await ctx.query(sql<Pick<Node, 'county' | 'id' | 'path'>>`
    update statistics.national
    set previous_sealed = rows_sealed, previous_upload = jsonb_build_object('on_day', on_day, 'by_name', by_name, 'import_id', import_id)
    where ${isWithin(node)} returning county, organisation_id as id, path`)
  const nodes = new Map([...(await listBranches(ctx, node)), node, ...replaced].map((each) => [each.id, each]))
  const placed = rows.map((row) => ({ ...row, branchId: branchIds.get(row.values.branch) }))
  const holderIds = placed.map((row) => nodes.get(match(row).file?.branch.id ?? row.branchId ?? '')?.id ?? node.id)
  const rowsByNode = Map.groupBy(placed, (_, index) => holderIds[index])
  const upload = { onDay: dayOf(ctx.now), byName: ctx.account.name, importId }
  for (const { county, id, path } of nodes.values()) {
    const rowsSealed = services.secrets.seal(JSON.stringify(rowsByNode.get(id) ?? []))
    await ctx.query(put('statistics.national', ['county', 'organisationId'], [{ county, organisationId: id, path, rowsSealed, ...upload }]))
  }
  ctx.happened('statistics.national.uploaded', node, node.id, { rows: rows.length })
  return holderIds
}

/** Undoes an import wherever no later upload has replaced it. Only one earlier roster is kept. @returns the ids of those organisations */
export async function restoreNationalRoster(ctx: Context, node: Node, importId: string): Promise<Set<string>> {
  const isImported = sql`${isWithin(node)} and import_id = ${importId}`
  const deleted = await ctx.query(sql<{ id: string }>`
    delete from statistics.national where ${isImported} and previous_sealed is null returning organisation_id as id`)
  const restored = await ctx.query(sql<{ id: string }>`
    update statistics.national
    set rows_sealed = previous_sealed, on_day = (previous_upload ->> 'on_day')::date, by_name = previous_upload ->> 'by_name',
      import_id = (previous_upload ->> 'import_id')::uuid, previous_sealed = null, previous_upload = null
    where ${isImported} returning organisation_id as id`)
  const ids = new Set([...deleted, ...restored].map(({ id }) => id))
  if (ids.size > 0) ctx.happened('statistics.national.dropped', node, node.id)
  return ids
}
