/** An office without staff receives no cases. The next staffed office, its stand-in, receives them instead. */
import { type Permission, permissionsOf } from '#contract/roles'
import { type Context, type Contributors, isContributorSql, type RawBuilder, sql, isAccountInUseSql } from '#platform'
import type { Office } from './read.ts'

/** Whether a materialised path is that of an agency and not of a party organisation. */
const isAgencyPath = (path: string): boolean => path.includes('/gov/')

/** SQL: `from` and `where` for the current heads and case officers `staff` of an agency, with their accounts `a`. */
export const staffOf = (agencyId: RawBuilder<unknown>): RawBuilder<unknown> => sql`
  from platform.post staff join platform.account a on a.id = staff.account_id and ${isAccountInUseSql(sql`staff.role`)}
  where staff.node_id = ${agencyId} and staff.role in ('AGENCY_HEAD', 'CASE_OFFICER')
    and staff.from_day <= platform.today() and (staff.until_day is null or staff.until_day >= platform.today())`

/**
 * SQL: whether an agency has a current head, or a case officer where that role holds the permission.
 * @param excluded people who do not count
 */
export const isStaffed = (
  agencyId: RawBuilder<unknown>,
  permission: RawBuilder<unknown> = sql`'take:case'`,
  excluded?: Contributors,
): RawBuilder<boolean> => sql<boolean>`
  exists (select ${staffOf(agencyId)}
    and (staff.role = 'AGENCY_HEAD' or ${permission} = any(${permissionsOf('CASE_OFFICER', true)}::text[]))
    and ${excluded === undefined ? sql`true` : sql`not ${isContributorSql(excluded)}`})`

/**
 * SQL: `id`, `path` and `name` of the office that takes the cases of an agency; no row when no level is staffed.
 *
 * The first staffed one of: the agency itself; then for its area and each area above, the office for the same matter, the office for general
 * matters (`ANY`), the government. A discipline office neither has a stand-in nor is one, because only it may read its complaints.
 *
 * `offset 0` makes PostgreSQL read the agency's matters once, and each candidate's rank once.
 */
export const receiverOf = (agencyId: RawBuilder<unknown>, permission?: RawBuilder<unknown>, excluded?: Contributors) => sql<Office>`
  select ranked.id, ranked.path, ranked.name from (
    select candidate.id, candidate.path, candidate.name, candidate.area_code, case
      when candidate.id = origin.id then 0
      when 'DISCIPLINE' = any(own.matters) then null
      when candidate.kind = 'GOVERNMENT' then 3
      when origin.kind = 'GOVERNMENT' and candidate.area_code = origin.area_code then null
      else (select min(case when matter = 'ANY' then 2 else 1 end) from agencies.charge
        where agency_id = candidate.id and (matter = 'ANY' or matter = any(own.matters))) end as rank
    from agencies.agency origin join areas.area home on home.code = origin.area_code
    cross join lateral (select array(select matter from agencies.charge where agency_id = origin.id) as matters offset 0) own
    join agencies.agency candidate on candidate.area_code = any(home.above || home.code) and candidate.closed_on is null
    where origin.id = ${agencyId} offset 0) ranked
  where ranked.rank is not null and ${isStaffed(sql`ranked.id`, permission, excluded)}
  order by ranked.area_code desc, ranked.rank, ranked.path limit 1`

/**
 * The office that takes a case in place of an agency at which no post holds the permission.
 * @param excluded people who may not handle this case
 * @returns undefined when the agency is staffed, when no level is, and for a party organisation
 */
export async function findStandIn(
  ctx: Context,
  office: Pick<Office, 'id' | 'path'>,
  permission: Permission = 'take:case',
  excluded?: Contributors,
): Promise<Office | undefined> {
  if (!isAgencyPath(office.path)) return undefined
  const [id, needed] = [sql`${office.id}::uuid`, sql`${permission}::text`]
  const { staffed } = await ctx.get(sql<{ staffed: boolean }>`select ${isStaffed(id, needed)} as staffed`)
  return staffed ? undefined : ctx.find(receiverOf(id, needed, excluded))
}
