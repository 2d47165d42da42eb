/** Finds the office that answers a question. Every chain of offices ends at the top organisation. */
import { holds, isAgency, roleNames } from '#contract/roles'
import { countyAndAncestors } from '#modules/core/cases'
import { canSignInSql } from '#modules/core/staffing'
import { findPlaces } from '#modules/directory/agencies'
import { superiorPaths } from '#modules/directory/organisations'
import { type Context, type Node, type RawBuilder, sql, validationError, isUsablePostSql } from '#platform'

const answeringRoles = roleNames.filter((role) => holds(role, 'keep:register'))

/** SQL: the office has a post `p` that can answer, held by a person other than the asker. */
export const hasAnswererSql = (
  officeId: RawBuilder<unknown>,
  askerId: RawBuilder<unknown>,
  condition: RawBuilder<boolean> = sql`true`,
): RawBuilder<boolean> => sql`
  exists (select from platform.post p
    where p.node_id = ${officeId} and p.role = any(${answeringRoles}::text[]) and ${isUsablePostSql} and p.account_id <> ${askerId} and ${condition}
      and not exists (select from organisations.organisation o where o.id = p.node_id and o.dissolved_on is not null))`

const listIds = async (ctx: Context, query: RawBuilder<{ id: string }>): Promise<string[]> => (await ctx.query(query)).map(({ id }) => id)

/** At each level: the office for the same matter as `fromId`, the general office, then the government. Party committees come last. */
async function listAreaOffices(ctx: Context, areaCode: string, fromId: string | null): Promise<string[]> {
  const agencies = sql<{ id: string }>`
    select g.id from areas.area home join agencies.agency g on g.area_code = any(home.above || home.code)
    cross join lateral (select array(select matter from agencies.charge where agency_id = g.id) as matters) own
    where home.code = ${areaCode} and (g.kind <> 'DEPARTMENT' or 'ANY' = any(matters)
      or matters && array(select matter from agencies.charge where agency_id = ${fromId}))
    order by g.area_code desc, g.kind = 'GOVERNMENT', 'ANY' = any(matters), g.path`
  const committees = sql<{ id: string }>`
    select id from organisations.organisation
    where parent_id is null or kind = 'LOCAL_COMMITTEE' and county = any(${countyAndAncestors(areaCode.slice(0, 6))}::text[])
    order by length(path) desc`
  return [...(await listIds(ctx, agencies)), ...(await listIds(ctx, committees))]
}

/** Lists the ids of the offices above this one, nearest first. */
export async function listOfficesAbove(ctx: Context, { id, kind, path }: Node): Promise<string[]> {
  if (!isAgency({ kind }))
    return listIds(
      ctx,
      sql`select id from organisations.organisation where path = any(${superiorPaths(path)}::text[]) order by length(path) desc`,
    )
  const { areaCode } = await ctx.get(sql<{ areaCode: string }>`select area_code from agencies.agency where id = ${id}`)
  const offices = await listAreaOffices(ctx, areaCode, id)
  return offices.slice(offices.indexOf(id) + 1)
}

/** Lists the ids of the offices that may get the caller's question, nearest first. @throws DomainError INVALID for an unknown area */
export async function listOfficesForCaller(ctx: Context, areaCode: string | undefined): Promise<string[]> {
  const { post } = ctx.caller
  if (post !== null) {
    const above = await listOfficesAbove(ctx, post.node)
    // An officer's colleagues are the last resort, as at the top organisation.
    return answeringRoles.includes(post.role) ? [...above, post.node.id] : [post.node.id, ...above]
  }
  const area = await ctx.find<{ code: string }>(
    areaCode === undefined
      ? sql`select area_code as code from organisations.organisation where parent_id is null limit 1`
      : sql`select code from areas.area where code = ${areaCode}`,
  )
  if (area === undefined)
    throw validationError('INVALID', 'body.areaCode', '未找到该地区，请重新选择。', 'Unknown area. Choose another one.')
  return listAreaOffices(ctx, area.code, null)
}

/** Finds the first of these offices that can answer. One whose staff cannot sign in yet is the last choice. */
export async function findAnsweringOffice(
  ctx: Context,
  officeIds: readonly string[],
  askerId: string,
  canSendSms: boolean,
): Promise<Node | undefined> {
  const [office, asker] = [sql`office.id`, sql`${askerId}`]
  const first = sql<{ id: string }>`
    select id from unnest(${officeIds}::uuid[]) with ordinality office(id, distance) where ${hasAnswererSql(office, asker)}
    order by ${hasAnswererSql(office, asker, canSignInSql(ctx, canSendSms))} desc, distance limit 1`
  return (await findPlaces(ctx, await listIds(ctx, first)))[0]
}
