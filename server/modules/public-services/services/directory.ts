/** The top administrators' view of the agencies: their staff, where their cases go, and whether the services are ready. */
import { isStaffed, receiverOf, staffOf } from '#modules/directory/agencies'
import { actsAsCounty } from '#modules/directory/areas'
import { agenciesWithStranded } from '#modules/core/cases'
import type * as contract from '#contract/directory/directory'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { type Context, invalidCursor, matchesSearch, sql } from '#platform'
import { itemsOn } from '#procedures/definitions'
import { dayOf } from '#rules'

type Directory = ReturnsOf<typeof contract.listDirectory>

const hasStaff = isStaffed(sql`g.id`)
const views = { staffed: hasStaff, unstaffed: sql`not ${hasStaff}`, waiting: sql`g.id in (${agenciesWithStranded})` }

/**
 * Lists open agencies by area code. In each area the government or centre comes before its departments.
 * @throws DomainError INVALID for an invalid cursor
 */
export async function listDirectory(
  ctx: Context,
  { q, kind, view, id, cursor = '0', limit }: QueryOf<typeof contract.listDirectory>,
): Promise<Directory> {
  if (!/^\d{1,6}$/.test(cursor)) throw invalidCursor()
  const conditions = [
    sql`g.closed_on is null`,
    matchesSearch({ names: [sql`g.name`, sql`area.name`] }, q),
    ...(kind === undefined ? [] : [sql`g.kind = ${kind}`]),
    ...(view === undefined ? [] : [views[view]]),
    ...(id === undefined ? [] : [sql`g.id = ${id}`]),
  ]
  const matching = sql`from agencies.agency g join areas.area area on area.code = g.area_code where ${sql.join(conditions, sql` and `)}`
  const order = sql`order by g.area_code, length(g.path), g.path`
  const { total } = await ctx.get(sql<{ total: number }>`select count(*)::int as total ${matching}`)
  const items = await ctx.query(sql<Directory['items'][number]>`
    select g.id, g.name, g.kind, g.level, g.area_code, g.area_name, g.address, g.phone, g.hours, g.version,
      array(select c.matter from agencies.charge c where c.agency_id = g.id and c.area_code = g.area_code order by c.matter) as matters,
      (select coalesce(json_agg(json_build_object('name', a.name, 'isHead', staff.role = 'AGENCY_HEAD') order by staff.role, a.name), '[]')
        ${staffOf(sql`g.id`)}) as staff,
      (select json_build_object('id', r.id, 'name', r.name) from (${receiverOf(sql`g.id`)}) r) as receiver
    from (select g.*, area.level, area.short_name as area_name ${matching} ${order} limit ${limit} offset ${Number(cursor)}) g ${order}`)
  const end = Number(cursor) + limit
  return { items, total, next: end < total ? String(end) : null }
}

/** SQL: whether every area of a level has an office for general matters whose cases reach staff. */
const allHaveReceiver = (level: 'COUNTY' | 'TOWNSHIP') => {
  const offices = sql`
    from agencies.charge general join areas.area area on area.code = general.area_code where general.matter = 'ANY' and ${level === 'COUNTY' ? actsAsCounty('area') : sql`area.level = ${level}`}`
  return sql`exists (select ${offices}) and not exists (select ${offices} and not exists (${receiverOf(sql`general.agency_id`)}))`
}

/** Returns the counts for the set-up checklist. */
export async function getServiceReadiness(ctx: Context): Promise<ReturnsOf<typeof contract.getServiceReadiness>> {
  const counts = await ctx.get(sql<Omit<ReturnsOf<typeof contract.getServiceReadiness>, 'items'>>`
    select (select count(*)::int from agencies.agency where closed_on is null) as agencies,
      (select count(*)::int from agencies.agency g where closed_on is null and ${hasStaff}) as staffed_agencies,
      (select count(distinct id)::int from (${agenciesWithStranded}) waiting) as agencies_with_waiting_cases,
      ${allHaveReceiver('COUNTY')} as reports_have_receiver, ${allHaveReceiver('TOWNSHIP')} as applications_have_receiver,
      exists (select from services.version) as catalogue_amended, exists (select from services.catalogue_confirmation) as catalogue_confirmed`)
  return { ...counts, items: itemsOn(dayOf(ctx.now)).filter(({ status, example }) => status === 'IN_USE' && example !== true).length }
}
