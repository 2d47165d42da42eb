/** Reading agencies, and finding who answers for a matter in a place. */
import type { ReturnsOf } from '#contract/operation'
import type * as contract from '#contract/agencies'
import { type Context, DomainError, type RawBuilder, relation, sql } from '#platform'
import { successorOf } from './nodes.ts'

type Agency = ReturnsOf<typeof contract.getAgency>['departments'][number]

const read = (ctx: Context, which: RawBuilder<unknown>): Promise<Agency[]> =>
  ctx.query(sql<Agency>`
    select g.id, g.name, g.kind, a.level, g.area_code, a.short_name as "areaName", g.address, g.phone, g.hours,
      array(select c.matter from agencies.charge c where c.agency_id = g.id order by c.matter) as matters
    from agencies.agency g join areas.area a on a.code = g.area_code ${which}`)

/** Who answers, the nearest first: at each level whoever has the matter, else whoever takes what nobody else answers for. */
export const listAnswering = (ctx: Context, area: string, matter: string): Promise<Agency[]> =>
  read(
    ctx,
    sql`
    join lateral (select c.agency_id from agencies.charge c where c.area_code = a.code and c.matter in (${matter}, 'ANY')
      order by c.matter = 'ANY' limit 1) c on c.agency_id = g.id
    where a.code = any(select unnest(above || code) from areas.area where code = ${area}) and g.closed_on is null order by a.code desc`,
  )

/** @throws DomainError NOT_FOUND */
export async function find(ctx: Context, id: string): Promise<Agency> {
  const [agency] = await read(ctx, sql`where g.id = ${id}`)
  if (agency === undefined) throw new DomainError('NOT_FOUND')
  return agency
}

/** The place for which an agency works. @throws DomainError NOT_FOUND */
export const areaOf = async (ctx: Context, id: string): Promise<string> =>
  (await ctx.get(sql<{ areaCode: string }>`select area_code from agencies.agency where id = ${id}`)).areaCode

/** With the departments of its place. @throws DomainError NOT_FOUND */
export async function get(ctx: Context, id: string): Promise<ReturnsOf<typeof contract.getAgency>> {
  const [agency, departments] = await Promise.all([
    find(ctx, id),
    read(ctx, sql`where g.parent_id = ${id} and g.kind = 'DEPARTMENT' and g.closed_on is null order by length(g.path), g.path`),
  ])
  return { ...agency, departments }
}

/** What agencies say of themselves, as their register has it. */
export const sayOfAgencies = (ctx: Context, cards: readonly Pick<Agency, 'id' | 'name' | 'address' | 'phone' | 'hours'>[]) =>
  ctx.query(sql`
    update agencies.agency g set name = c.name, address = c.address, phone = c.phone, hours = c.hours
    from ${relation('agencies.agency', cards)} c where g.id = c.id`)

/** An office that answers for something in a place. */
export interface Office {
  id: string
  path: string
  name: string
}

/**
 * Who answers for each of these in a place, in order; undefined where nobody does. The matter `GOVERNMENT` asks for the government of the place itself.
 * Where all that would are closed, the office above does.
 */
export async function officesFor(
  ctx: Context,
  area: string,
  wanted: readonly { matter: string; level: string }[],
): Promise<(Office | undefined)[]> {
  const rows = await ctx.query(sql<Office & { n: number; ended: boolean }>`
    select w.n::int, g.id, g.path, g.name, g.ended
    from unnest(${wanted.map(({ matter }) => matter)}::text[], ${wanted.map(({ level }) => level)}::text[]) with ordinality as w(matter, level, n)
    join areas.area own on own.code = ${area} join areas.area a on a.code = any(own.above || own.code) and a.level = w.level
    join lateral (select g.id, g.path, g.name, g.closed_on is not null as ended from agencies.charge c join agencies.agency d on d.id = c.agency_id
      join agencies.agency g on g.id = case when w.matter = 'GOVERNMENT' and d.kind = 'DEPARTMENT' then d.parent_id else d.id end
      where c.area_code = a.code and c.matter in (w.matter, 'ANY') order by ended, c.matter = 'ANY' limit 1) g on true`)
  const offices = await Promise.all(rows.map((row) => successorOf(ctx, row)))
  return wanted.map((_, i) => {
    const found = offices[rows.findIndex(({ n }) => n === i + 1)]
    return found === undefined ? undefined : { id: found.id, path: found.path, name: found.name }
  })
}
