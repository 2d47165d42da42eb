/** Finds the organisation that an operator names, and defines what belongs to it. */
import type { Kind } from '#modules/directory/organisations'
import { type Context, type Node, type RawBuilder, Scope, sql } from '#platform'

export interface Organisation extends Omit<Node, 'ended'> {
  kind: Kind
  areaCode: string
  /** It is the committee of its area, so the area's agencies belong to it. */
  leadsArea: boolean
}

/** @param reference an id, code or name; default: the top organisation @throws Error unless exactly one matches */
export async function getNamedOrganisation(ctx: Context, reference?: string): Promise<Organisation> {
  const matches =
    reference === undefined ? sql`o.parent_id is null` : sql`${reference} in (o.id::text, o.org_code, o.name_full, o.name, o.short_name)`
  const found = await ctx.query(sql<Organisation>`
    select o.id, o.name_full as name, o.kind, o.path, o.county, o.parent_id, o.area_code,
      p.id is null or o.kind = 'LOCAL_COMMITTEE' or (
        o.kind in ('GRASSROOTS_COMMITTEE', 'WORK_COMMITTEE') and p.kind = 'LOCAL_COMMITTEE' and exists (
          select from areas.area a where a.code = o.area_code and a.level = 'TOWNSHIP' and strpos(o.name_full, a.short_name) > 0)) as leads_area
    from organisations.organisation o left join organisations.organisation p on p.id = o.parent_id
    where o.dissolved_on is null and ${matches} limit 20`)
  const [first] = found
  if (first === undefined)
    throw new Error(
      reference === undefined
        ? '平台尚未初始化，请先运行 npm run setup / this installation has no organisation yet; run npm run setup'
        : `找不到党组织“${reference}”，请填写全称 / no organisation is called ${reference}; give its full name`,
    )
  if (found.length === 1) return first
  const choices = found.map(({ id, name }) => `  ${id} ${name}`).join('\n')
  throw new Error(`有多个“${reference}”，请改填编号 / several organisations have this name; give one of these ids:\n${choices}`)
}

/** SQL: the `with` clause of the row filters. A complaint that went to an office outside the subtree stays with that office. */
export const subtreeSetsSql = ({ path, areaCode, leadsArea }: Organisation): RawBuilder<unknown> => sql`
  with own_areas as (select code from areas.area where ${leadsArea} and ${areaCode} = any(above || code)),
  own_nodes as (
    select id from organisations.organisation where ${new Scope(path).covers(sql`path`)}
    union all select id from agencies.agency where area_code in (table own_areas)),
  own_members as (select id from members.member where left_on is null and organisation_id in (table own_nodes)),
  own_cases as (
    select id from cases.case k
    where (organisation_id in (table own_nodes) or (organisation_id is null and area_code in (table own_areas)))
      and (procedure <> 'complaint' or not exists (
        select from cases.turn u where u.county = k.county and u.case_id = k.id and u.node_id not in (table own_nodes)))),
  own_applicants as (select applicant_id from cases.case where id in (table own_cases)),
  own_accounts as (
    select account_id from platform.post where node_id in (table own_nodes)
    union select id from platform.account where subject_id in (table own_members)
    union select id from platform.account where person_id in (table own_applicants))`
