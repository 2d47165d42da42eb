/** A security administrator lists, suspends and resumes staff accounts, and resets their second factors. */
import type { z } from 'zod'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import * as contract from '#contract/portal/signInPolicy'
import { apart, isOffice, type Role, roles } from '#contract/roles'
import {
  auditWithAddress,
  type Context,
  domainError,
  DomainError,
  done,
  handle,
  handleAuditedRead,
  hasSecondFactorSql,
  isCurrentPostSql,
  isLastApproverAccount,
  isStaffPostSql,
  lastUsedOnSql,
  listPage,
  type RawBuilder,
  requireApproval,
  resetFactors,
  resumeAccount,
  type RouteHandler,
  type Services,
  sql,
  suspendAccount,
} from '#platform'
import { maskPhone } from '#rules'
import { notifyOwner } from './notifications.ts'

type Suspension = NonNullable<z.output<typeof contract.StaffAccount>['suspension']>

interface AccountRow {
  id: string
  name: string
  phoneSealed: Buffer
  isEnrolled: boolean
  lastUsedOn: string | null
  suspendedAt: string | null
  cause: Suspension['cause']
  reason: string
}

const isAtTop = (ctx: Context): boolean => ctx.post.node.parentId === null

const isStaffPostInScopeSql = (ctx: Context): RawBuilder<boolean> => sql<boolean>`${isStaffPostSql} and ${isCurrentPostSql}
  and ${isAtTop(ctx) ? sql`true` : sql`starts_with(identity.path_of(p.node_id), ${ctx.scope.path})`}`

/** SQL: is `a` a staff account in the caller's scope? The top also sees suspended accounts whose posts have ended, so that it can resume them. */
export const isListedAccountSql = (ctx: Context): RawBuilder<boolean> => sql<boolean>`a.closed_at is null and a.id in (
  select p.account_id from platform.post p where ${isStaffPostInScopeSql(ctx)}
  union select id from platform.account where suspended_at is not null and ${isAtTop(ctx)})`

async function listAccounts(
  ctx: Context,
  { hierarchy, secrets }: Services,
  query: QueryOf<typeof contract.listStaffAccounts>,
): Promise<ReturnsOf<typeof contract.listStaffAccounts>> {
  const subsets = { suspended: sql`a.suspended_at is not null`, unenrolled: sql`not ${hasSecondFactorSql}` }
  const { items: rows, ...page } = await listPage(ctx, query, {
    columns: sql<AccountRow>`a.id, a.name, a.phone_sealed, ${hasSecondFactorSql} as is_enrolled, ${lastUsedOnSql} as last_used_on, a.suspended_at,
      a.suspension_cause as cause, coalesce(a.suspension_reason, '') as reason`,
    from: sql`platform.account a`,
    where: isListedAccountSql(ctx),
    filters: { only: (only) => subsets[only] },
    search: { names: [sql`a.name`] },
    order: sql`a.name, a.id`,
  })
  const posts = await ctx.query(sql<{ accountId: string; role: Role; nodeId: string }>`
    select p.account_id, p.role, p.node_id from platform.post p
    where p.account_id = any(${rows.map(({ id }) => id)}::uuid[]) and ${isStaffPostInScopeSql(ctx)} order by p.granted_at, p.id`)
  const nodes = await hierarchy.findAll(ctx, new Set(posts.map(({ nodeId }) => nodeId)))
  const items = rows.map(({ id, name, phoneSealed, isEnrolled, lastUsedOn, suspendedAt, cause, reason }) => ({
    id,
    name,
    phone: maskPhone(secrets.open(phoneSealed)),
    posts: posts
      .filter(({ accountId }) => accountId === id)
      .map(({ role, nodeId }) => ({ role, organisationName: nodes.get(nodeId)?.name ?? '' })),
    hasSecondFactor: isEnrolled,
    lastUsedOn,
    suspension: suspendedAt === null ? null : { at: suspendedAt, cause, reason },
  }))
  return { ...page, items }
}

/** Gets another person's account whose staff posts are all in the caller's scope. @throws DomainError NOT_FOUND, SAME_PERSON, ASK_SUPERIOR */
async function getManagedAccount(ctx: Context, { identity }: Services, accountId: string): Promise<{ id: string; name: string }> {
  const account = await ctx.find(sql<{ id: string; name: string }>`
    select a.id, a.name from platform.account a where a.id = ${accountId} and ${isListedAccountSql(ctx)}`)
  if (account === undefined) throw new DomainError('NOT_FOUND')
  if (account.id === ctx.account.id)
    throw domainError(
      'SAME_PERSON',
      '不能对本人账号办理，请联系其他安全管理员。',
      'This is your own account. Ask another security administrator.',
    )
  if ((await identity.posts(ctx, account.id)).some(({ role, node }) => isOffice(role) && !ctx.scope.contains(node.path)))
    throw domainError(
      'ASK_SUPERIOR',
      '该人员在您的管理范围外还有岗位，请联系上级安全管理员办理。',
      'This person also has a role outside your scope. Ask a higher security administrator.',
    )
  return account
}

async function suspend(ctx: Context, services: Services, accountId: string, reason: string): Promise<void> {
  const { id, name } = await getManagedAccount(ctx, services, accountId)
  if (await isLastApproverAccount(ctx, services, id))
    throw domainError(
      'SUCCESSOR_NEEDED',
      `停用${name}后将无人授予岗位或复核，请先安排接任人。`,
      `Without ${name}, roles could not be granted or changes approved. Appoint a successor first.`,
    )
  // The 三员 check each other, so a suspension needs two people, like the end of their posts.
  const role = (await services.identity.posts(ctx, id)).find((post) => apart.includes(post.role))?.role
  if (role !== undefined)
    await requireApproval(ctx, services, {
      operation: contract.suspendAccount,
      needs: 'agree:post',
      node: ctx.post.node,
      about: {
        zh: `停用${roles[role].zh}${name}的账号。原因：${reason}`,
        en: `Suspend the ${roles[role].en.toLowerCase()} ${name}. Reason: ${reason}`,
      },
      asked: { params: { accountId: id }, body: { reason } },
      concerns: [id],
    })
  await suspendAccount(ctx, services, id, { cause: 'ADMINISTRATOR', reason })
}

async function resetWithApproval(ctx: Context, services: Services, accountId: string, reason: string): Promise<void> {
  const { id, name } = await getManagedAccount(ctx, services, accountId)
  const phone = maskPhone(await services.identity.phoneOf(ctx, id))
  await requireApproval(ctx, services, {
    operation: contract.resetFactors,
    needs: 'agree:post',
    node: ctx.post.node,
    about: {
      zh: `重置${name}（${phone}）的两步验证。原因：${reason}`,
      en: `Reset the second factors of ${name} (${phone}). Reason: ${reason}`,
    },
    asked: { params: { accountId: id }, body: { reason } },
    concerns: [id],
  })
  await resetFactors(ctx, id)
  auditWithAddress(ctx, contract.resetFactors.id, id, { detail: reason })
  await notifyOwner(ctx, id, { zh: '您的两步验证已重置', en: 'Your second factors were reset' })
  ctx.after(() => services.forget(id))
}

export const staffAccountRoutes = (services: Services): RouteHandler[] => [
  handleAuditedRead(contract.listStaffAccounts, services, (ctx, { query }) => listAccounts(ctx, services, query)),
  handle(contract.suspendAccount, (ctx, { params, body }) => done(suspend(ctx, services, params.accountId, body.reason))),
  handle(contract.resumeAccount, async (ctx, { params }) => {
    const { id } = await getManagedAccount(ctx, services, params.accountId)
    return done(resumeAccount(ctx, services, id))
  }),
  handle(contract.resetFactors, (ctx, { params, body }) => done(resetWithApproval(ctx, services, params.accountId, body.reason))),
]
