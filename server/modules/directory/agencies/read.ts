/** Reads agencies, and finds the agency responsible for a matter in an area. */
import { actsAsCounty, areaKeySql, currentAreaSql, isGrouping } from '#modules/directory/areas'
import type { ReturnsOf } from '#contract/operation'
import { areaLevels } from '#contract/directory/areas'
import type * as contract from '#contract/directory/agencies'
import { type Context, DomainError, opaqueArray, type RawBuilder, relation, sql } from '#platform'

type Agency = ReturnsOf<typeof contract.getAgency>['departments'][number]

const queryAgencies = (ctx: Context, clauses: RawBuilder<unknown>): Promise<Agency[]> =>
  ctx.query(sql<Agency>`
    select g.id, g.name, g.kind, a.level, g.area_code, a.short_name as "areaName", g.address, g.phone, g.hours,
      array(select c.matter from agencies.charge c where c.agency_id = g.id and c.area_code = g.area_code order by c.matter) as matters
    from agencies.agency g join areas.area a on a.code = g.area_code ${clauses}`)

export const findAgency = async (ctx: Context, id: string): Promise<Agency | undefined> =>
  (await queryAgencies(ctx, sql`where g.id = ${id}`))[0]

/**
 * Lists the responsible agency at each level, nearest first: the one assigned to the matter, or else the office for general matters
 * (`ANY`).
 */
export const listResponsibleAgencies = (ctx: Context, area: string, matter: string): Promise<Agency[]> =>
  queryAgencies(
    ctx,
    sql`
    where g.id in (select distinct on (c.area_code) c.agency_id from agencies.charge c
      where c.area_code = any(select unnest(above || code) from areas.area where code = ${currentAreaSql(area)}) and c.matter in (${matter}, 'ANY')
      order by c.area_code, c.matter = 'ANY') order by a.code desc`,
  )

/** @throws DomainError NOT_FOUND */
export async function getAgencySummary(ctx: Context, id: string): Promise<Agency> {
  const [agency] = await queryAgencies(ctx, sql`where g.id = ${id}`)
  if (agency === undefined) throw new DomainError('NOT_FOUND')
  return agency
}

/**
 * Returns the code of the area that an agency serves.
 * @throws DomainError NOT_FOUND
 */
export const getAgencyAreaCode = async (ctx: Context, id: string): Promise<string> =>
  (await ctx.get(sql<{ areaCode: string }>`select area_code from agencies.agency where id = ${id}`)).areaCode

/**
 * Loads an agency with its departments and stations.
 * @throws DomainError NOT_FOUND
 */
export async function getAgencyDetail(ctx: Context, id: string): Promise<ReturnsOf<typeof contract.getAgency>> {
  const [agency, below, alsoFor] = await Promise.all([
    getAgencySummary(ctx, id),
    queryAgencies(
      ctx,
      sql`where g.parent_id = ${id} and g.kind in ('DEPARTMENT', 'STATION') and g.closed_on is null order by length(g.path), g.path`,
    ),
    ctx.query(sql<{ code: string; name: string }>`
      select a.code, a.short_name as name from agencies.agency g join agencies.agency s on s.id = g.successor_id join areas.area a on a.code = g.area_code
      where s.id = ${id} and g.kind = s.kind and g.area_code <> s.area_code order by a.code`),
  ])
  const ofKind = (wanted: Agency['kind']) => below.filter(({ kind }) => kind === wanted)
  return { ...agency, departments: ofKind('DEPARTMENT'), stations: ofKind('STATION'), alsoFor }
}

/** Updates agencies' names and contact details from their register entries. */
export const updateAgencyContacts = (ctx: Context, contacts: readonly Pick<Agency, 'id' | 'name' | 'address' | 'phone' | 'hours'>[]) =>
  ctx.query(sql`
    update agencies.agency g set name = c.name, address = c.address, phone = c.phone, hours = c.hours,
      version = g.version + ((g.name, g.address, g.phone, g.hours) <> (c.name, c.address, c.phone, c.hours))::int
    from ${relation('agencies.agency', contacts)} c where g.id = c.id`)

/** An agency that is responsible for a matter in an area. */
export interface Office {
  id: string
  path: string
  name: string
}

/**
 * Returns the responsible office in an area for each requested matter and level, in order; undefined if there is none. The matter
 * `GOVERNMENT` selects the government itself.
 * If a level has no government, the level above does its work. The top agency handles levels above the served area, unless the head of that
 * level must decide.
 */
export async function officesFor(
  ctx: Context,
  area: string,
  wanted: readonly { matter: string; level: string; head?: true }[],
): Promise<(Office | undefined)[]> {
  const [matters, levels] = [wanted.map(({ matter }) => matter), wanted.map(({ level }) => level)].map((list) => opaqueArray(list, 'text'))
  const rows = await ctx.query(sql<Office & { n: number }>`
    select w.n::int, g.id, g.path, g.name
    from unnest(${matters}, ${levels}) with ordinality as w(matter, level, n)
    join areas.area own on own.code = ${areaKeySql(area)} join areas.area a on a.code = any(own.above || own.code)
      and (a.level = w.level or (w.level = 'COUNTY' and ${actsAsCounty('a')})
        or (w.level = 'PREFECTURE' and a.level = 'PROVINCE' and ${isGrouping(area.slice(0, 4).padEnd(12, '0'))}::boolean))
    join lateral (select g.id, g.path, g.name from agencies.charge c join agencies.agency d on d.id = c.agency_id
      join agencies.agency g on g.id = case when w.matter = 'GOVERNMENT' and d.kind = 'DEPARTMENT' then d.parent_id else d.id end
      where c.area_code = a.code and c.matter in (w.matter, 'ANY') order by c.matter = 'ANY' limit 1) g on true`)
  const top =
    rows.length === wanted.length
      ? undefined
      : await ctx.find(sql<Office & { level: string }>`
        select g.id, g.path, g.name, a.level from agencies.agency g join areas.area a on a.code = g.area_code
        where g.parent_id is null and g.area_code = any(select unnest(above || code) from areas.area where code = ${area}) order by a.code limit 1`)
  const depthOf = (level: string) => (areaLevels as readonly string[]).indexOf(level)
  return wanted.map(({ level, head }, i) => {
    const isAboveTop = top !== undefined && head !== true && depthOf(level) < depthOf(top.level)
    const found = rows.find(({ n }) => n === i + 1) ?? (isAboveTop ? top : undefined)
    return found === undefined ? undefined : { id: found.id, path: found.path, name: found.name }
  })
}
