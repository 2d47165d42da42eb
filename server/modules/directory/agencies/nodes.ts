/** Agencies as hierarchy nodes, which can have posts just like organisations. A "place" here is an organisation or an agency. */
import { isAgency } from '#contract/roles'
import { findNodes, nameOf, superiorPaths } from '#modules/directory/organisations'
import { type Context, matchesSearch, type Node, opaqueArray, type RawBuilder, Scope, sql } from '#platform'

/** Loads party organisations and government agencies by ID. Unknown IDs are skipped. */
export async function findPlaces(ctx: Context, ids: readonly string[]): Promise<Node[]> {
  const organisations = await findNodes(ctx, ids)
  if (organisations.length === ids.length) return organisations
  const agencies = await ctx.query(sql<Node>`
    select id, path, county, name, kind, parent_id, closed_on is not null as ended from agencies.agency where id = any(${ids}::uuid[])`)
  return [...organisations, ...agencies]
}

/** Lists an agency's open ancestors, nearest first. Returns undefined for a party organisation, whose ancestors are not agencies. */
export async function agenciesAbove(ctx: Context, path: string): Promise<Pick<Node, 'id' | 'name' | 'path'>[] | undefined> {
  const rows = await ctx.query(sql<Pick<Node, 'id' | 'name' | 'path'>>`
    select id, name, path from agencies.agency where path = any(${opaqueArray([...superiorPaths(path), path], 'text')})
      and (closed_on is null or path = ${path}) order by length(path) desc`)
  return rows[0]?.path === path ? rows.slice(1) : undefined
}

/** Returns the successor of a closed agency, or else the node itself. */
export const successorOf = async (
  ctx: Context,
  place: Pick<Node, 'id' | 'name' | 'path' | 'ended'>,
): Promise<Pick<Node, 'id' | 'name' | 'path'>> =>
  (place.ended
    ? await ctx.find(sql<Pick<Node, 'id' | 'name' | 'path'>>`
      select s.id, s.name, s.path from agencies.agency g join agencies.agency s on s.id = g.successor_id where g.id = ${place.id}`)
    : undefined) ?? place

/** SQL: an array of the selected offices and of all that were merged into them. */
export const withPredecessors = (selectIds: RawBuilder<unknown>): RawBuilder<string[]> => sql`array(
  with recursive office(id) as (${selectIds} union select earlier.id from office, lateral (
    select organisation_id as id from organisations.change where other_id = office.id and kind = 'MERGE'
    union all select id from agencies.agency where successor_id = office.id) earlier)
  select id from office)`

/** SQL: an array of one office and of all that were merged into it. */
export const withPredecessorIds = (id: string): RawBuilder<string[]> => withPredecessors(sql`select ${id}::uuid`)

/** Returns the path that covers a node's audience. A department addresses all offices and stations below its government. */
export const audiencePathOf = (path: string): string => path.replace(/(?<=\/)d\d{1,6}\/$/, '')

/** SQL: the short name of a party organisation, or the name of an agency. */
export const placeName = (id: RawBuilder<unknown>) =>
  sql<string>`coalesce(${nameOf(id)}, (select g.name from agencies.agency g where g.id = ${id}))`

/** Finds active nodes by name in the subtree of an organisation or agency. */
export async function findPlacesNamed(ctx: Context, place: Pick<Node, 'kind' | 'path'>, names: readonly string[]): Promise<Node[]> {
  const [table, name] = isAgency(place) ? [sql`agencies.agency`, sql`name`] : [sql`organisations.organisation`, sql`short_name`]
  const named = await ctx.query(sql<{ id: string }>`
    select id from ${table} where ${new Scope(place.path).covers(sql`path`)} and ${name} = any(${[...new Set(names)]}::text[])`)
  const places = await findPlaces(
    ctx,
    named.map(({ id }) => id),
  )
  return places.filter(({ ended }) => !ended)
}

/** SQL: `id` and `county` of all organisations and agencies, including closed ones. */
export const selectAllPlaces = sql`select id, county from organisations.organisation union all select id, county from agencies.agency`

/** SQL: the IDs of a node and its descendants in the same tree (party or agency), including closed ones. */
export const placesWithin = (place: Pick<Node, 'kind' | 'path'>): RawBuilder<unknown> =>
  sql`select id from ${isAgency(place) ? sql`agencies.agency` : sql`organisations.organisation`} where ${new Scope(place.path).covers(sql`path`)}`

/** SQL: `county` and `organisation_id` of the agencies of one county. */
export const agenciesOf = (county: string): RawBuilder<unknown> =>
  sql`select county, id as organisation_id from agencies.agency where county = ${county}`

/**
 * SQL: the ancestors of agencies, in the format that `placesOf` uses for organisations. Agencies never move.
 * @param among a relation of IDs, or undefined for all
 */
export const selectAgencyAncestry = (among: RawBuilder<unknown> | undefined): RawBuilder<unknown> => sql`
  with recursive climbed as (
    select county, id as organisation_id, parent_id as above, array[id] as adds_to, array[county] as adds_to_counties
    from agencies.agency where ${among === undefined ? sql`true` : sql`id in (${among})`}
    union all
    select c.county, c.organisation_id, g.parent_id, array_prepend(g.id, c.adds_to), array_prepend(g.county, c.adds_to_counties)
    from climbed c join agencies.agency g on g.id = c.above)
  select county, organisation_id, '' as since, null::text as until, adds_to, adds_to_counties from climbed where above is null`

/** Searches open agencies in a scope by part of the name, highest level first. `trail` names the areas above each agency's area. */
export const searchAgencies = (ctx: Context, scope: Scope, text: string, limit: number) =>
  ctx.query(sql<{ id: string; name: string; trail: string }>`
    select g.id, g.name, (select string_agg(a.short_name, ' › ' order by a.code) from areas.area a, areas.area own
      where own.code = g.area_code and a.code = any(own.above)) as trail
    from agencies.agency g where ${scope.covers(sql`g.path`)} and ${matchesSearch({ names: [sql`g.name`] }, text)} and g.closed_on is null
    order by length(g.path), g.path limit ${limit}`)
