/**
 * Choice providers (`among: { found }`) for community procedures: communities, units that can be called, and resources that match a need.
 */
import { agencyId, placeName, placesWithin } from '#modules/directory/agencies'
import { withGeographicCounty } from '#modules/directory/organisations'
import { type Context, matchesSearch, type Node, type RawBuilder, sql, validationError } from '#platform'
import type { Found } from '#procedures'
import { procedures } from '#procedures/definitions'
import type { SelectableEntry } from '#modules/directory/registers'
import type { ChoiceProvider, ChoiceSearch } from './choiceProviders.ts'
import { listBranchChoices, listCommitteeChoices } from './transferChoices.ts'

const maxChoices = 100

const matchesChoice = ({ id, q = '' }: ChoiceSearch, key: RawBuilder<unknown>, text: RawBuilder<unknown>) =>
  id === undefined ? matchesSearch({ names: [text] }, q) : sql`${key} = ${id}`

/**
 * SQL: true if organisation `o` leads a village, community or township, or did until it was dissolved. It must be the highest one in that area, and not belong to a
 * company or school.
 */
export const leadsOrLedLocalArea = sql`o.area_code not like '%000000'
  and (o.sector in ('RURAL', 'COMMUNITY') or (o.sector = 'GOV' and o.kind in ('GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE')))
  and not exists (select from organisations.organisation p where p.id = o.parent_id and p.area_code = o.area_code)`

export const leadsLocalArea = sql`o.dissolved_on is null and ${leadsOrLedLocalArea}`

export const isLocalLeader = async (ctx: Context, { id }: Node): Promise<boolean> =>
  (await ctx.find(sql`select from organisations.organisation o where o.id = ${id} and ${leadsLocalArea}`)) !== undefined

/** @throws DomainError INVALID unless the organisation leads a village, community or township */
export async function assertLocalLeader(ctx: Context, node: Node): Promise<void> {
  if (await isLocalLeader(ctx, node)) return
  const en =
    'The party organisation of a community, village or township begins this. If yours is one, ask your superior to correct its area and sector.'
  throw validationError(
    'INVALID',
    'body.procedure',
    '该事项仅限社区（村）或乡镇党组织发起。如本组织属于此类，请联系上级在“更正基本信息”中核对行政区划和所属领域。',
    en,
  )
}

const localProcedureCodes = procedures.filter((defined) => defined.local).map(({ code }) => code)

/**
 * SQL: true if case `k` was opened by this area, by its township, or by an area within it.
 * @param area code of a village, community or township
 */
export function belongsToLocalArea(area: string): RawBuilder<unknown> {
  const township = `${area.slice(0, 9)}000`
  return sql`k.county = ${area.slice(0, 6)} and k.procedure = any(${localProcedureCodes}::text[]) and exists (
    select from organisations.organisation o where o.id = k.organisation_id
      and ${area === township ? sql`starts_with(o.area_code, ${area.slice(0, 9)})` : sql`o.area_code in (${area}, ${township})`})`
}

/**
 * Lists the communities of the caller's county. A search by name covers all counties, because people may work in one and live in another.
 */
const listCommunityChoices: ChoiceProvider = (ctx, search) => {
  const { county = '', path = '' } = search.from ?? {}
  return ctx.query(sql<SelectableEntry>`
    select o.id as "entryId", o.short_name as name, o.id as organisation_id, s.name as "organisationName"
    from organisations.organisation o join organisations.organisation s on s.id = o.parent_id
    where ${leadsLocalArea} and o.area_code not like '%000' and ${matchesChoice(search, sql`o.id`, sql`o.name`)}
      and ${(search.q ?? search.id) === undefined ? sql`o.county = ${county}` : sql`true`}
    order by starts_with(${path}, o.path) desc, o.county = ${county} desc, o.area_code limit ${maxChoices}`)
}

/** Lists the units with an active co-building agreement here or below, then the county's departments except discipline inspection. */
const listUnitChoices: ChoiceProvider = async (ctx, search) => {
  if (search.from === undefined) return []
  const county = `${(await withGeographicCounty(ctx, search.from)).county}000000`
  const rows = await ctx.query(sql<SelectableEntry & { agreed: boolean }>`
    select u.id as "entryId", ${placeName(sql`u.id`)} as name, u.id as organisation_id, '' as "organisationName", bool_or(u.agreed) as agreed from (
      select organisation_id as id, true as agreed from cases.case
      where procedure = 'co-building' and state = 'AGREED' and about_id in (${placesWithin(search.from)})
        and not exists (select from organisations.organisation o where o.id = organisation_id and o.dissolved_on is not null)
      union all select id, false from agencies.agency
      where parent_id = ${agencyId(county)} and kind = 'DEPARTMENT' and closed_on is null and id <> ${agencyId(county, 'DISCIPLINE')}) u
    where u.id <> ${search.from.id} and ${matchesChoice(search, sql`u.id`, placeName(sql`u.id`))} group by u.id order by agreed desc, name limit ${maxChoices}`)
  return rows.map(({ agreed, ...unit }) => ({
    ...unit,
    reason: agreed ? { zh: '共建单位', en: 'Partner unit' } : { zh: '部门', en: 'Department' },
  }))
}

const areaCodeOf = (id: unknown) =>
  sql`(select area_code from organisations.organisation where id = ${id} union all select area_code from agencies.agency where id = ${id})`

const distances = [
  { zh: '本社区', en: 'in this community' },
  { zh: '本乡镇', en: 'in this township' },
  { zh: '本县市', en: 'in this county' },
] as const

/** Lists the county's resources, ranked by kind, then time, then distance. Poor matches are included, with the reason. */
const listResourceChoices: ChoiceProvider = async (ctx, search) => {
  const { from, answers: { kind = '', time = '', day = null } = {} } = search
  if (from === undefined) return []
  const rows = await ctx.query(sql<SelectableEntry & { fits: boolean; free: boolean; distance: 0 | 1 | 2 }>`
    select e.id as "entryId", e.name, e.organisation_id, ${placeName(sql`e.organisation_id`)} as "organisationName", e.answers ->> 'kind' = ${kind} as fits,
      jsonb_exists(e.answers -> 'times', ${time}) and coalesce(e.until_on >= ${day}::date, true) as free,
      case when there.area_code = here.area_code and here.area_code not like '%000' then 0
        when left(there.area_code, 9) = left(here.area_code, 9) then 1 else 2 end as distance
    from registers.entry e, ${areaCodeOf(from.id)} here, lateral ${areaCodeOf(sql`e.organisation_id`)} there
    where e.county = ${from.county} and e.register = 'resources' and e.latest and not e.gone and coalesce(e.until_on >= platform.today(), true)
      and ${matchesChoice(search, sql`e.id`, sql`e.found_by || ${placeName(sql`e.organisation_id`)}`)}
    order by fits desc, free desc, distance, e.name limit ${maxChoices}`)
  return rows.map(({ fits, free, distance, ...resource }) => {
    const parts = [
      fits ? { zh: '类别匹配', en: 'category matches' } : { zh: '类别不符', en: 'different category' },
      free ? { zh: '时间匹配', en: 'available' } : { zh: '时间不符', en: 'unavailable' },
      distances[distance],
    ]
    return { ...resource, reason: { zh: parts.map(({ zh }) => zh).join('，'), en: parts.map(({ en }) => en).join(', ') } }
  })
}

export const builtInChoiceProviders = {
  communities: listCommunityChoices,
  units: listUnitChoices,
  resources: listResourceChoices,
  committees: listCommitteeChoices,
  branches: listBranchChoices,
} satisfies Partial<Record<Found, ChoiceProvider>>
