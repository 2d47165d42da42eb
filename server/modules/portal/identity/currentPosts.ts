/** Lists current posts by organisation, finds them by phone number, and ends them. */
import type { z } from 'zod'
import * as contract from '#contract/portal/posts'
import { apart, type Role, roles } from '#contract/roles'
import { requestStaffingCheck } from '#modules/core/staffing'
import { canEndSubordinatePost } from '#modules/directory/members'
import { searchAgencies } from '#modules/directory/agencies'
import { searchOrganisations } from '#modules/directory/organisations'
import {
  rateLimit,
  type Context,
  DomainError,
  handle,
  type RouteHandler,
  handleAuditedRead,
  isId,
  requireApproval,
  type Node,
  pageBy,
  type RawBuilder,
  type Services,
  sql,
  notifyAll,
  invalidCursor,
  retractNotifications,
  successorNoticeKey,
  versionOf,
} from '#platform'
import { maskPhone } from '#rules'
import { assertHasSuccessor } from './lastApprover.ts'
import { findSecretaryWithoutPost, grantSecretaryPost } from './offices.ts'
import { grantSinglePost, branchRoles, listGrantableRoles, serializePost } from './posts.ts'
import { updateVacancyNotice } from './successors.ts'

export interface PostRow {
  id: string
  role: Role
  nodeId: string
  from: string
  until: string | null
  accountId: string
  personName: string
  sealed: Buffer
  plain: boolean
}

/** SQL: the post is a member's or a guest's. These sort after officers. */
const isMemberOrGuest = sql<boolean>`p.role in ('MEMBER', 'GUEST')`

/** Lists the posts `p` that have not ended, officers first. */
export const queryCurrentPosts = (ctx: Context, where: RawBuilder<unknown>, limit: number): Promise<PostRow[]> =>
  ctx.query(sql<PostRow>`
    select p.id, p.role, p.node_id, p.from_day as "from", p.until_day as until, p.account_id,
      a.name as "personName", a.phone_sealed as sealed, ${isMemberOrGuest} as plain
    from platform.post p join platform.account a on a.id = p.account_id
    where ${where} and (p.until_day is null or p.until_day >= platform.today()) order by ${isMemberOrGuest}, p.id limit ${limit}`)

/**
 * Checks whether the caller may end a post. A security administrator may end any. Others may end posts below their organisation except the
 * 三员, and assistants' posts at their own, but never a peer's. A member's post ends with the membership.
 * Source: GB/T 22239-2019 level 3 (三权分立), 党章 Art.4 (rights of members).
 */
function mayEnd({ post }: Context, role: Role, nodeId: string): boolean {
  if (post.role === 'SECURITY_ADMIN') return true
  if (role === 'MEMBER') return false
  return canEndSubordinatePost(post, role, nodeId) || (branchRoles.includes(role) && role !== 'BRANCH_SECRETARY')
}

const serializeCurrentPost = (ctx: Context, { secrets }: Services, node: Node, row: PostRow): z.output<typeof contract.HeldPost> => ({
  ...serializePost({ ...row, node }),
  personName: row.personName,
  phoneMasked: maskPhone(secrets.open(row.sealed)),
  mayEnd: mayEnd(ctx, row.role, row.nodeId),
  version: versionOf({ from: row.from, until: row.until }),
  takesTwo: apart.includes(row.role),
})

function cursorCondition(cursor: string | undefined): RawBuilder<unknown> {
  if (cursor === undefined) return sql`true`
  const [last, id = ''] = cursor.split('~')
  if (!isId(id)) throw invalidCursor()
  return sql`(${isMemberOrGuest}, p.id) > (${last === 'plain'}, ${id})`
}

async function listCurrentPosts(
  ctx: Context,
  services: Services,
  node: Node,
  { cursor, limit }: { cursor?: string | undefined; limit: number },
) {
  const rows = await queryCurrentPosts(ctx, sql`p.node_id = ${node.id} and ${cursorCondition(cursor)}`, limit + 1)
  const { items, next } = pageBy(rows, limit, (last) => `${last.plain ? 'plain' : 'office'}~${last.id}`)
  const secretary = await findSecretaryWithoutPost(ctx, node)
  return {
    organisationName: node.name,
    grantableRoles: listGrantableRoles(services, node),
    items: items.map((row) => serializeCurrentPost(ctx, services, node, row)),
    next,
    secretary,
  }
}

const formatPost = (node: Node, role: Role) => ({
  zh: `${node.name}的${roles[role].zh}`,
  en: `${roles[role].en.toLowerCase()} at ${node.name}`,
})

const askSuperiorError = () =>
  new DomainError('ASK_SUPERIOR', {
    status: 403,
    sentence: {
      zh: '同级岗位须由上级党组织或安全管理员终止，平台管理岗位须由安全管理员终止；党员岗位随组织关系保留。',
      en: 'Roles at your level are ended by the parent organisation or the security administrator, and platform roles by the security administrator. The member role follows membership.',
    },
  })

/**
 * Ends a post and notifies its holder.
 * @throws DomainError NOT_FOUND, ASK_SUPERIOR, SUCCESSOR_NEEDED, AGREEMENT_NEEDED for the 三员
 */
async function endCurrentPost(ctx: Context, services: Services, node: Node, postId: string) {
  const [post] = await queryCurrentPosts(ctx, sql`p.id = ${postId} and p.node_id = ${node.id}`, 1)
  if (post === undefined) throw new DomainError('NOT_FOUND')
  if (!mayEnd(ctx, post.role, node.id)) throw askSuperiorError()
  const { accountId, personName, role } = post
  await assertHasSuccessor(ctx, services, { ...post, node })
  const name = formatPost(node, role)
  if (apart.includes(role)) {
    await requireApproval(ctx, services, {
      operation: contract.endPost,
      needs: 'agree:post',
      node,
      about: { zh: `${personName}不再担任${name.zh}。`, en: `${personName} is no longer ${name.en}.` },
      asked: { params: { organisationId: node.id, postId } },
      concerns: [accountId],
    })
  }
  await endAndNotify(ctx, services, node, post)
  return { done: true as const }
}

/** Ends a post that has passed all checks, notifies its holder, and has its open work reassigned. */
export async function endAndNotify(ctx: Context, services: Services, node: Node, { id: postId, accountId, role }: PostRow): Promise<void> {
  const name = formatPost(node, role)
  await services.identity.endPost(ctx, postId)
  await requestStaffingCheck(ctx, node)
  await retractNotifications(ctx, [successorNoticeKey(postId)])
  if (role === 'BRANCH_SECRETARY') await updateVacancyNotice(ctx, node)
  ctx.audit({ operation: 'identity.endPost', county: node.county, subjectId: accountId, rows: 1 })
  ctx.after(() => services.forget(accountId))
  await notifyAll(ctx, [accountId], {
    kind: 'identity.post',
    title: { zh: `您不再担任${name.zh}`, en: `You are no longer ${name.en}` },
    body: {
      zh: `经办人：${ctx.account.name}。如有疑问，请联系上级党组织。`,
      en: `Processed by ${ctx.account.name}. Contact the parent organisation with any questions.`,
    },
    because: { zh: '您的岗位已变更。', en: 'Your roles have changed.' },
    href: '/me',
    once: `identity.endPost:${postId}`,
  })
}

/** Daily limit of phone number lookups per security administrator. */
const maxLookupsPerDay = 200

async function findPostsByPhone(ctx: Context, services: Services, phone: string) {
  const { identity, secrets } = services
  await rateLimit(ctx, 'posts-of', secrets.passing('account', ctx.account.id), maxLookupsPerDay, 86_400)
  const account = await identity.findAccount(ctx, phone)
  const rows = account === undefined ? [] : await queryCurrentPosts(ctx, sql`p.account_id = ${account.id}`, 200)
  const nodes = await services.hierarchy.findAll(ctx, new Set(rows.map(({ nodeId }) => nodeId)))
  const items = rows.flatMap((row) => {
    const node = nodes.get(row.nodeId)
    return node !== undefined && ctx.scope.contains(node.path) ? [serializeCurrentPost(ctx, services, node, row)] : []
  })
  ctx.audit({ operation: 'identity.findPostsOf', county: ctx.post.node.county, subjectId: account?.id ?? null, rows: items.length })
  return { items }
}

export const postRoutes = (services: Services): RouteHandler[] => [
  handle(contract.grantPost, (ctx, { params, body, node }) => grantSinglePost(ctx, services, node, params.postId, body)),
  handle(contract.putOffice, (ctx, { node, params }) => grantSecretaryPost(ctx, services, node, params.memberId)),
  handleAuditedRead(contract.listPosts, services, (ctx, { node, query }) => listCurrentPosts(ctx, services, node, query)),
  handle(contract.endPost, (ctx, { node, params }) => endCurrentPost(ctx, services, node, params.postId)),
  handle(contract.findPostsOf, (ctx, { body }) => findPostsByPhone(ctx, services, body.phone)),
  handle(contract.findPlaces, async (ctx, { query }) => {
    const { items } = await searchOrganisations(ctx, ctx.scope, { q: query.q, limit: 20 })
    const agencies = await searchAgencies(ctx, ctx.scope, query.q, 20 - Math.min(items.length, 10))
    return { items: [...items.slice(0, 20 - agencies.length).map(({ id, name, trail }) => ({ id, name, trail })), ...agencies] }
  }),
]
