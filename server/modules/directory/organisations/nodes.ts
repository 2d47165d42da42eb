/** Lookup of organisations as hierarchy nodes, for the platform and other modules. */
import { type Context, type Node, type RawBuilder, sql } from '#platform'
import type { Kind } from './kinds.ts'
import { isWithin, superiorPaths } from './paths.ts'

/** Loads organisations as nodes with their short names, including dissolved ones. Unknown IDs are skipped. */
export function findNodes(ctx: Context, ids: readonly string[]): Promise<Node[]> {
  return ctx.query(sql<Node>`
    select id, path, county, short_name as name, kind, parent_id, dissolved_on is not null as ended
    from organisations.organisation where id = any(${ids}::uuid[])`)
}

/** Like `findNodes`, for one ID. */
export const findNode = async (ctx: Context, id: string): Promise<Node | undefined> => (await findNodes(ctx, [id]))[0]

/** SQL: the short name of an organisation. */
export const nameOf = (id: RawBuilder<unknown>) =>
  sql<string>`(select named.short_name from organisations.organisation named where named.id = ${id})`

/** Maps IDs to short names. Unknown IDs are skipped. */
export async function namesOf(ctx: Context, ids: readonly string[]): Promise<Map<string, string>> {
  if (ids.length === 0) return new Map()
  const rows = await ctx.query(sql<{ id: string; name: string }>`
    select id, short_name as name from organisations.organisation where id = any(${ids}::uuid[])`)
  return new Map(rows.map((row) => [row.id, row.name]))
}

export interface Superior {
  id: string
  name: string
  kind: Kind
  path: string
  county: string
}

/** Loads all ancestors of these paths, keyed by path, with their names today or on `asOf`. */
export async function superiorsOf(ctx: Context, paths: readonly string[], asOf?: string): Promise<Map<string, Superior>> {
  const wanted = [...new Set(paths.flatMap(superiorPaths))]
  if (wanted.length === 0) return new Map()
  const query: RawBuilder<Superior> =
    asOf === undefined
      ? sql`select id, short_name as name, kind, path, county from organisations.organisation where path = any(${wanted}::text[])`
      : sql`
          select o.id, a.short_name as name, coalesce(a.former_kind, o.kind) as kind, a.path, o.county from organisations.affiliation a
          join organisations.organisation o on o.id = a.organisation_id
          where a.path = any(${wanted}::text[]) and a.valid_from <= ${asOf} and (a.valid_to is null or a.valid_to > ${asOf})`
  return new Map((await ctx.query(query)).map((row) => [row.path, row]))
}

/** Picks the ancestors of one path from the result of `superiorsOf`, root first. */
export const ancestorsOf = (path: string, superiors: ReadonlyMap<string, Superior>): Superior[] =>
  superiorPaths(path).flatMap((above) => superiors.get(above) ?? [])

/** Formats the names of the organisations between a node and a descendant path, as a breadcrumb. */
export const formatBreadcrumbBetween = (node: Pick<Node, 'path'>, path: string, superiors: ReadonlyMap<string, Superior>): string =>
  ancestorsOf(path, superiors)
    .filter((superior) => superior.path.length > node.path.length)
    .map(({ name }) => name)
    .join(' › ')

/** Lists the active organisations of the given kinds in a subtree, ordered by path. Used for per-organisation counters and duties. */
export function listNodes(ctx: Context, path: string, ofKinds: readonly Kind[]): Promise<(Node & { establishedOn: string })[]> {
  return ctx.query(sql<Node & { establishedOn: string }>`
    select id, path, county, short_name as name, kind, parent_id, false as ended, established_on
    from organisations.organisation o
    where ${isWithin(sql`path`, path)} and kind = any(${ofKinds}::text[]) and dissolved_on is null order by path`)
}

/** True for a part of a county, such as a township or a branch. */
export const isBelowCounty = ({ kind, county, parentId }: Node): boolean =>
  parentId !== null && kind !== 'LOCAL_COMMITTEE' && !county.endsWith('00')
