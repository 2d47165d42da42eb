/** Hand-over (岗位交接): with one approval, a successor gets a post and its open tasks, and the predecessor's post ends. */
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { canBeHandedOver, handOverPost } from '#contract/portal/posts'
import { roles, rolesWith } from '#contract/roles'
import {
  type Context,
  defineHook,
  deleteNotifications,
  DomainError,
  handle,
  hashOf,
  isCurrentPostSql,
  leavesSoleApprover,
  type Node,
  type Notice,
  notify,
  type Post,
  requireApproval,
  type RouteHandler,
  type Services,
  sql,
  uuidFromHash,
  validationError,
} from '#platform'
import { dayOf, maskPhone } from '#rules'
import { endAndNotify, type PostRow, queryCurrentPosts } from './currentPosts.ts'
import { assertHasSuccessor } from './lastApprover.ts'
import { grantSinglePost, serializePost } from './posts.ts'
import { listOwnAccountIds } from './grantee.ts'

type HeldPost = Pick<PostRow, 'id' | 'accountId'>

/** Moves a module's open work that is stored with a post. Most tasks belong to the organisation, and reach the successor without this. */
export const postHandOverHook =
  defineHook<(ctx: Context, from: HeldPost, to: HeldPost, services: Services) => Promise<unknown>>('identity.postHandOver')

/**
 * Requests that any holder of the post can act on. Requests under separation of duties are not listed: the staffing check sends them to the
 * people who are eligible.
 */
const movableKinds = [
  'meetings.toCorrect',
  'reviews.toTally',
  'reviews.toAssess',
  'reviews.toClose',
  'reviews.toVerify',
  'members.toSeat',
  'identity.toSucceed',
]

/** Moves the requests that link to an organisation in the post's scope. */
async function moveRequests(ctx: Context, node: Node, from: HeldPost, to: HeldPost): Promise<void> {
  const requests = await ctx.query(sql<Notice>`
    select account_id, kind, title, body, because, href, once from platform.notification n
    where account_id = ${from.accountId} and kind = any(${movableKinds}::text[]) and exists (
      select from regexp_matches(n.href, '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}', 'g') linked
      join organisations.organisation o on o.id = linked[1]::uuid where starts_with(o.path, ${node.path}))`)
  await deleteNotifications(ctx, requests)
  await notify(
    ctx,
    requests.map((request) => ({ ...request, accountId: to.accountId })),
  )
}

const codeRemark = {
  zh: '交接后只剩一名管理员能登录的，由其直接为接任人发放激活码，不再复核。',
  en: ' If only one administrator can then sign in, they issue the successor’s activation code without a further approval.',
}

/** A second account would take the new number, so that the member's own account could never move to it. @throws DomainError INVALID */
async function assertNotMember(ctx: Context, { accountId }: HeldPost): Promise<void> {
  if ((await ctx.find(sql`select from platform.account where id = ${accountId} and subject_id is not null`)) === undefined) return
  throw validationError(
    'INVALID',
    'body.phone',
    '该人员是在册党员，请由所在支部在党员信息中修改手机号。同名的另一人接任的，请直接授予岗位。',
    'The holder is on the roster, so their branch changes their number. For another person of the same name, grant the role instead.',
  )
}

/**
 * Hands a post over as of today. Idempotent.
 * @throws DomainError NOT_FOUND, INVALID, SAME_PERSON, POSTS_SEPARATE, SUCCESSOR_NEEDED, AGREEMENT_NEEDED
 */
async function handOver(
  ctx: Context,
  services: Services,
  node: Node,
  postId: string,
  body: BodyOf<typeof handOverPost>,
): Promise<ReturnsOf<typeof handOverPost>> {
  const { role } = await ctx.get(
    sql<Pick<Post, 'role'>>`select role from platform.post where id = ${postId} and node_id = ${node.id} for update`,
  )
  const account = await services.identity.findAccount(ctx, body.phone)
  const [post] = await queryCurrentPosts(ctx, sql`p.id = ${postId}`, 1)
  const [held] = await queryCurrentPosts(
    ctx,
    sql`p.account_id = ${account?.id ?? null} and p.node_id = ${node.id} and p.role = ${role} and ${isCurrentPostSql}`,
    1,
  )
  if (post === undefined) {
    if (held === undefined) throw new DomainError('NOT_FOUND')
    return serializePost({ ...held, node })
  }
  if (!canBeHandedOver(role))
    throw validationError(
      'INVALID',
      'path.postId',
      '该岗位随本人身份确定，不能交接。请选择其他岗位。',
      'This role is personal and cannot be handed over. Select another role.',
    )
  if (post.accountId === account?.id)
    throw validationError(
      'INVALID',
      'body.phone',
      '这是现任人员的手机号，请填写接任人的手机号。',
      'This is the present holder’s number. Enter the successor’s.',
    )
  if (account === undefined && body.name === post.personName) await assertNotMember(ctx, post)
  const { id = uuidFromHash(hashOf([postId, 'successor'])), from = dayOf(ctx.now) } = held ?? {}
  const granted = await grantSinglePost(
    ctx,
    services,
    node,
    id,
    { ...body, role, from, until: null, checkName: true },
    async ({ accountId, name, remark }) => {
      // A successor who already approves here does not replace the lost second person.
      const [approving] = await queryCurrentPosts(
        ctx,
        sql`p.account_id = ${accountId} and p.node_id = ${node.id} and p.until_day is null and p.role = any(${rolesWith('agree:post')}::text[])`,
        1,
      )
      if (approving !== undefined) await assertHasSuccessor(ctx, services, { ...post, node })
      const needsCode = services.zone !== 'intranet' && !(await services.outgoing.canSend(ctx))
      const coversCode = needsCode && (await leavesSoleApprover(ctx, services, { ...post, node }))
      // The predecessor may approve, because an office with two administrators has no other second person.
      await requireApproval(ctx, services, {
        operation: handOverPost,
        needs: 'agree:post',
        node,
        about: {
          zh: `拟由${name}（${maskPhone(body.phone)}${remark.zh}）接替${post.personName}担任${node.name}的${roles[role].zh}，待办事项一并移交。${coversCode ? codeRemark.zh : ''}`,
          en: `${name} (${maskPhone(body.phone)}${remark.en}) succeeds ${post.personName} as ${roles[role].en.toLowerCase()} at ${node.name}, with the open tasks.${coversCode ? codeRemark.en : ''}`,
        },
        asked: { params: { organisationId: node.id, postId }, body },
        concerns: await listOwnAccountIds(ctx, node, accountId),
      })
    },
  )
  const successor = await ctx.get(sql<HeldPost>`select id, account_id from platform.post where id = ${id}`)
  await endAndNotify(ctx, services, node, post)
  await moveRequests(ctx, node, post, successor)
  for (const move of ctx.hooks.all(postHandOverHook)) await move(ctx, post, successor, services)
  return granted
}

export const handOverRoutes = (services: Services): RouteHandler[] => [
  handle(handOverPost, (ctx, { node, params, body }) => handOver(ctx, services, node, params.postId, body)),
]
