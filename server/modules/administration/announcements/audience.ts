/** Resolves an audience to organisations. The count before sending and the delivery use the same query. */
import type { countAnnouncementAudience } from '#contract/administration/announcements'
import type { ReturnsOf } from '#contract/operation'
import { isOffice, ofMembership } from '#contract/roles'
import { canSignInSql } from '#modules/core/staffing'
import { findNodes, type Kind } from '#modules/directory/organisations'
import { type Context, type Node, type RawBuilder, Scope, sql, validationError, isUsablePostSql } from '#platform'
import { branchKinds } from '#rules/branches'
import type { Audience } from './rows.ts'

const kindsWithSecretary: readonly Kind[] = ['GENERAL_BRANCH', ...branchKinds]

/** Where each post is expected. A notice to secretaries lists a branch that has none as unstaffed, but leaves a committee out. */
const kindsByRole: Record<Audience['roles'][number], readonly Kind[]> = {
  ORG_DEPARTMENT: ['LOCAL_COMMITTEE'],
  COMMITTEE_ADMIN: ['WORK_COMMITTEE', 'PARTY_GROUP', 'GRASSROOTS_COMMITTEE'],
  BRANCH_SECRETARY: kindsWithSecretary,
  RECORDER: kindsWithSecretary,
  MEMBER: kindsWithSecretary,
  GUEST: kindsWithSecretary,
}

/** SQL: does an account hold one of these roles at the organisation `o` today? */
const hasHolderSql = (roles: readonly string[], condition: RawBuilder<boolean> = sql`true`): RawBuilder<boolean> =>
  sql<boolean>`exists (select from platform.post p where p.node_id = o.id and p.role = any(${roles}::text[]) and ${isUsablePostSql} and ${condition})`

/** SQL: can an account sign for the organisation `o` today? @param canSignIn SQL condition on its post `p` */
export const hasSignerSql = ({ roles }: Audience, canSignIn: RawBuilder<boolean>): RawBuilder<boolean> =>
  hasHolderSql(roles.filter(isOffice), canSignIn)

function isAddressedSql(roles: Audience['roles'], chosenIds: readonly string[] = []): RawBuilder<unknown> {
  if (roles.length === 0) return sql`false`
  const kinds = roles.flatMap((role) => kindsByRole[role])
  return sql`(o.kind = any(${kinds}::text[]) or o.id = any(${chosenIds}::uuid[]) or ${hasHolderSql(roles)})`
}

/** Returns SQL for the audience's organisations as `id` and `must_sign`. They are always inside the sender's present subtree. */
export async function resolveAudience(ctx: Context, sender: Node, audience: Audience): Promise<{ query: RawBuilder<unknown> }> {
  const { organisationIds, includesBelow, kinds, roles } = audience
  const subtrees = (await findNodes(ctx, organisationIds)).map(({ path }) => new Scope(path).covers(sql`o.path`))
  const isChosen = includesBelow ? sql.join([sql`false`, ...subtrees], sql` or `) : sql`o.id = any(${organisationIds}::uuid[])`
  const isDefault = includesBelow ? sql`true` : sql`o.id = ${sender.id} or o.parent_id = ${sender.id}`
  const mustSign = sql`(o.id <> ${sender.id} and ${isAddressedSql(roles.filter(isOffice), includesBelow ? [] : organisationIds)})`
  return {
    query: sql`
      select o.id, ${mustSign} as must_sign from organisations.organisation o
      where ${new Scope(sender.path).covers(sql`o.path`)} and (${organisationIds.length === 0 ? isDefault : isChosen})
        and o.dissolved_on is null and o.kind <> 'GROUP' and ${kinds.length === 0 ? sql`true` : sql`o.kind = any(${kinds}::text[])`}
        and (${mustSign} or ${isAddressedSql(roles.filter((role) => ofMembership.includes(role)))})`,
  }
}

/** @throws DomainError INVALID if a chosen organisation is missing, dissolved or outside the caller's scope */
export async function assertAudienceInScope(ctx: Context, { organisationIds }: Audience): Promise<void> {
  const allowed = (await findNodes(ctx, organisationIds)).filter(({ path, ended }) => !ended && ctx.scope.contains(path))
  const index = organisationIds.findIndex((id) => !allowed.some((node) => node.id === id.toLowerCase()))
  if (index < 0) return
  throw validationError(
    'INVALID',
    `body.audience.organisationIds.${index}`,
    `第 ${index + 1} 个接收组织已撤销或不在管理范围内，请移除。`,
    `Organisation ${index + 1} is dissolved or outside your scope. Remove it.`,
  )
}

/** Checks whether the audience has at least one organisation. */
export async function hasRecipients(ctx: Context, sender: Node, audience: Audience): Promise<boolean> {
  const { query } = await resolveAudience(ctx, sender, audience)
  return (await ctx.find(sql`${query} limit 1`)) !== undefined
}

/** @throws DomainError INVALID if no organisation matches */
export async function assertHasRecipients(ctx: Context, audience: Audience): Promise<void> {
  if (await hasRecipients(ctx, ctx.post.node, audience)) return
  throw validationError(
    'INVALID',
    'body.audience',
    '没有符合条件的接收组织，请调整接收组织、组织类型或接收岗位。',
    'No organisation matches. Change the organisations, kinds or posts.',
  )
}

/** Counts the organisations that would receive an announcement now. @throws DomainError INVALID */
export async function countAudience(
  ctx: Context,
  audience: Audience,
  canSendSms: boolean,
): Promise<ReturnsOf<typeof countAnnouncementAudience>> {
  await assertAudienceInScope(ctx, audience)
  const { query } = await resolveAudience(ctx, ctx.post.node, audience)
  return ctx.get(sql<ReturnsOf<typeof countAnnouncementAudience>>`
    select count(*)::int as organisations, count(*) filter (where must_sign)::int as signing,
      count(*) filter (where must_sign and not ${hasSignerSql(audience, canSignInSql(ctx, canSendSms))})::int as unstaffed
    from (${query}) o`)
}
