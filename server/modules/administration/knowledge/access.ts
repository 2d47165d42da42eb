/** Who may read and edit a document. No path is stored: access follows today's tree, so moves and mergers apply at once. */
import { holds, isAgency } from '#contract/roles'
import { countyAndAncestors } from '#modules/core/cases'
import { placesWithin, withPredecessors, withPredecessorIds } from '#modules/directory/agencies'
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, type Node, type RawBuilder, sql } from '#platform'

/** SQL: the state of document `d` today. */
export const stateSql = sql`case when d.is_withdrawn then 'WITHDRAWN' when d.effective_from > platform.today() then 'FUTURE'
  when d.effective_until < platform.today() then 'EXPIRED' else 'IN_FORCE' end`

/** SQL: document `d` is in force today. Unlike `stateSql`, the planner can estimate it. */
export const isInForceSql = sql`(not d.is_withdrawn and d.effective_from <= (select platform.today())
  and (d.effective_until is null or d.effective_until >= (select platform.today())))`

/** SQL: an array of this office and of those whose documents and questions it has inherited. */
export const ownOfficeIds = ({ id }: Node): RawBuilder<string[]> => withPredecessorIds(id)

/** A department addresses all agencies in its area. Internal documents never cross between the party and the government. */
const selectIssuersFor = (node: Node): RawBuilder<unknown> =>
  isAgency(node)
    ? sql`select g.id from agencies.agency own join areas.area home on home.code = own.area_code
        join agencies.agency g on g.area_code = any(home.above || home.code) where own.id = ${node.id}`
    : sql`select id from organisations.organisation where path = any(${[...superiorPaths(node.path), node.path]}::text[])`

/**
 * Loads the SQL condition that document `d` is in force and addressed to the caller.
 * @param county whose public documents count; default: that of the post, or else of the top organisation
 */
export async function loadReadCondition(ctx: Context, county = ctx.caller.post?.node.county): Promise<RawBuilder<boolean>> {
  const { post } = ctx.caller
  const { issuerIds, topCounties } = await ctx.get(sql<{ issuerIds: string[]; topCounties: string[] }>`
    select ${post === null ? sql`'{}'` : withPredecessors(selectIssuersFor(post.node))}::text[] as issuer_ids,
      array(select county from organisations.organisation where parent_id is null) as top_counties`)
  const audiences = ['PUBLIC']
  if (post !== null && holds(post.role, 'handle:content', true)) audiences.push('MEMBERS', 'STAFF')
  else if (post !== null && holds(post.role, 'read:gathering')) audiences.push('MEMBERS')
  const counties = [...topCounties, ...(county === undefined ? [] : countyAndAncestors(county))]
  return sql`(${isInForceSql} and (d.audience = 'PUBLIC' and d.public_county = any(${counties}::text[])
    or d.organisation_id = any(${issuerIds}::uuid[]) and d.audience = any(${audiences}::text[])))`
}

const managesOfficeSql = ({ caller: { post } }: Context, officeId: RawBuilder<unknown>): RawBuilder<boolean> =>
  post === null || !holds(post.role, 'keep:register')
    ? sql`false`
    : sql`(${officeId} = any(${ownOfficeIds(post.node)})
        or exists (select from (${placesWithin(post.node)}) below where below.id = ${officeId}))`

/** SQL: the caller may edit document `d`. Superiors may too, so that a dissolved office's documents can be withdrawn. */
export const canEditSql = (ctx: Context): RawBuilder<boolean> => managesOfficeSql(ctx, sql`d.organisation_id`)

/** SQL: document `d` was withdrawn by the caller's office or a lower one. */
export const canRestoreSql = (ctx: Context): RawBuilder<boolean> =>
  sql`(d.is_withdrawn and ${managesOfficeSql(ctx, sql`coalesce(d.withdrawn_by, d.organisation_id)`)})`
