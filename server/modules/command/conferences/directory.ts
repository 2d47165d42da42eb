/** The directory (通讯录): the agencies in a post's jurisdiction, and for a party post also its own subtree of party organisations. */
import type { listDirectoryUnits } from '#contract/command/conferences'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { isAgency } from '#contract/roles'
import { findJurisdiction, withinArea } from '#modules/command/jurisdictions'
import { organisationDisplayOrder, searchOrganisations } from '#modules/directory/organisations'
import { type Context, matchesSearch, type RawBuilder, Scope, sql } from '#platform'
import { loadUnits } from './units.ts'

/** The most units returned for one level, and for a search. */
const limits = { level: 300, search: 50 }

/** SQL conditions for the rows of `agencies.agency` and `organisations.organisation` that the caller's directory contains. */
interface Extent {
  agencies: RawBuilder<unknown>
  organisations: RawBuilder<unknown>
  /** The highest agency among them. */
  topAgency: RawBuilder<unknown>
}

async function getExtent(ctx: Context): Promise<Extent> {
  const { node } = ctx.post
  const area = await findJurisdiction(ctx)
  const subtree = new Scope(node.path).covers(sql`path`)
  // Agency paths lie below the top party organisation, so a party post gets agencies only through its area.
  const ownAgencies = isAgency(node) ? subtree : sql`false`
  return {
    agencies: sql`closed_on is null and ${area === undefined ? ownAgencies : withinArea(sql`area_code`, area.code)}`,
    organisations: isAgency(node) ? sql`false` : sql`dissolved_on is null and kind <> 'GROUP' and ${subtree}`,
    topAgency: area === undefined ? sql`id = ${node.id}` : sql`area_code = ${area.code} and kind <> 'DEPARTMENT'`,
  }
}

const listAgencies = (ctx: Context, { agencies }: Extent, where: RawBuilder<unknown>, limit: number) =>
  ctx.query(sql<{ id: string }>`
    select id from agencies.agency where ${agencies} and ${where} order by kind = 'STATION', kind = 'DEPARTMENT', length(path), path limit ${limit}`)

const listOrganisations = (ctx: Context, { organisations }: Extent, where: RawBuilder<unknown>, limit: number) =>
  ctx.query(sql<{ id: string }>`
    select id from organisations.organisation where ${organisations} and ${where} order by ${organisationDisplayOrder} limit ${limit}`)

async function search(ctx: Context, extent: Extent, q: string, limit: number) {
  const agencies = await listAgencies(ctx, extent, matchesSearch({ names: [sql`name`] }, q), limit)
  if (isAgency(ctx.post.node)) return agencies
  const { items } = await searchOrganisations(ctx, new Scope(ctx.post.node.path), { q, limit })
  return [...items.filter(({ kind }) => kind !== 'GROUP'), ...agencies]
}

/** Lists one level of the directory, or searches it. A `parentId` outside the directory has no units. */
export async function listDirectory(
  ctx: Context,
  { parentId, q }: QueryOf<typeof listDirectoryUnits>,
): Promise<ReturnsOf<typeof listDirectoryUnits>> {
  const extent = await getExtent(ctx)
  const limit = q === undefined ? limits.level : limits.search
  const below = parentId === undefined ? undefined : sql`parent_id = ${parentId}`
  const rows =
    q === undefined
      ? [
          ...(await listOrganisations(ctx, extent, below ?? sql`id = ${ctx.post.node.id}`, limit + 1)),
          ...(await listAgencies(ctx, extent, below ?? extent.topAgency, limit + 1)),
        ]
      : await search(ctx, extent, q, limit + 1)
  const ids = rows.slice(0, limit).map(({ id }) => id)
  const units = await loadUnits(ctx, ids)
  return { items: units.map(({ accountIds: _accountIds, ...unit }) => unit), isTruncated: rows.length > limit }
}
