/** Membership predicates, record changes that need the superior's approval, and the posts tied to membership. Source: 党章 Art.4, 7, 9. */
import { putMember } from '#contract/directory/members'
import type { BodyOf, Operation } from '#contract/operation'
import { apart, holds, ofMembership, roles, type Permission, type Role } from '#contract/roles'
import { maskedNumberValues, smsContent } from '#contract/administration/smsTemplates'
import {
  type Context,
  DomainError,
  endPosts,
  requireApproval,
  type Node,
  type Post,
  Scope,
  type LocalizedText,
  type Services,
  sql,
  notifyAll,
  validationError,
} from '#platform'
import { endSeats } from '#modules/directory/organisations'
import { dayOf, maskPhone } from '#rules'

type MembershipFields = Pick<BodyOf<typeof putMember>, 'membership' | 'stage'>

/** The record before a change, as shown to the approver. */
export interface RecordedIdentity extends MembershipFields {
  name: string
  identityMasked: string
}
/** SQL: columns of members.member. */
export const recordedIdentityColumns = sql`name, identity_masked, stage, membership`

/** Checks both fields, because users who record a departure do not always update both. */
export const isMember = ({ membership, stage }: MembershipFields): boolean =>
  membership === 'NORMAL' && (stage === 'FULL' || stage === 'PROBATIONARY')
/**
 * Returns true if the branch has an active record of the person: a member or a candidate. False if either field shows a suspended or ended
 * membership.
 */
export const hasActiveRecord = (status: MembershipFields): boolean =>
  isMember(status) ||
  (status.stage !== 'FORMER' &&
    status.stage !== 'FULL' &&
    status.stage !== 'PROBATIONARY' &&
    ['NORMAL', 'NONE'].includes(status.membership))

/** A member's open accounts and their posts. */
export interface MemberAccounts {
  accounts: readonly string[]
  posts: readonly Post[]
}

export async function loadMemberAccounts(ctx: Context, { identity }: Services, memberId: string): Promise<MemberAccounts> {
  const rows = await ctx.query(
    sql<{ id: string }>`select id from platform.account where subject_id = ${memberId} and closed_at is null order by id`,
  )
  const accounts = rows.map(({ id }) => id)
  return { accounts, posts: (await Promise.all(accounts.map((id) => identity.posts(ctx, id)))).flat() }
}

/**
 * Requires approval for a new identity number, or a new name of a committee member, because the record could then describe another person.
 * @throws DomainError AGREEMENT_NEEDED
 */
export async function requireIdentityChangeApproval(
  ctx: Context,
  services: Services,
  branch: Node,
  memberId: string,
  before: RecordedIdentity,
  body: BodyOf<typeof putMember>,
  { identityMasked, phoneMasked }: { identityMasked: string; phoneMasked: string },
  { accounts }: MemberAccounts,
): Promise<void> {
  const what = {
    zh: `改为${body.name}，身份证号${identityMasked}，手机号${phoneMasked === '' ? '未填' : phoneMasked}`,
    en: `becomes ${body.name}, identity number ${identityMasked}, telephone ${phoneMasked === '' ? 'not given' : phoneMasked}`,
  }
  await requireSuperiorApproval(ctx, services, branch, before, { operation: putMember, memberId, body, what, accounts })
}

/**
 * Requires approval for a new sign-in phone number, because a wrong number gives another person access.
 * @throws DomainError AGREEMENT_NEEDED, ASK_SUPERIOR
 */
export async function requirePhoneChangeApproval(
  ctx: Context,
  services: Services,
  branch: Node,
  memberId: string,
  before: RecordedIdentity,
  body: BodyOf<typeof putMember>,
  { accounts, posts }: MemberAccounts,
): Promise<void> {
  // The new number's owner gets all of the account's posts.
  const protectedPost = findProtectedPost(ctx, branch, posts)
  if (protectedPost !== undefined) {
    const advice =
      protectedPost.node.parentId === null && holds(protectedPost.role, 'agree:post')
        ? { zh: '通过“岗位交接”将该岗位暂交他人，改号并登录后再交回', en: 'hand that role to a colleague until the new number is in use' }
        : { zh: '终止该岗位，再按新号码授予', en: 'end that post and give it to the new number' }
    const zh = `该人员兼任${protectedPost.node.name}的${roles[protectedPost.role].zh}，支部无权修改其登录手机号。请先由安全管理员${advice.zh}。`
    const en = `This person is also ${roles[protectedPost.role].en.toLowerCase()} at ${protectedPost.node.name}, so a branch cannot change the number they sign in with. Ask the security administrator to ${advice.en}.`
    throw validationError('ASK_SUPERIOR', 'body.phone', zh, en)
  }
  const phone = maskPhone(body.phone)
  const what = {
    zh: `登录手机号变更为${phone}，原号码失效`,
    en: `the sign-in number changes to ${phone} and the old number stops working`,
  }
  await requireSuperiorApproval(ctx, services, branch, before, { operation: putMember, memberId, body, what, accounts })
}

/**
 * Changes an account's phone number and ends all other access, because the old number may have belonged to another person. Notifies both
 * the old number and the account, in case it was the member's.
 */
export async function changeAccountPhone(
  ctx: Context,
  { identity, outgoing, forget }: Services,
  accountId: string,
  phone: string,
): Promise<void> {
  const content = smsContent('PHONE_MOVED', maskedNumberValues(phone))
  await outgoing.write(ctx, accountId, await identity.phoneOf(ctx, accountId), content, 86_400)
  await identity.movePhone(ctx, accountId, phone)
  await identity.shutOut(ctx, accountId)
  ctx.after(() => forget(accountId))
  await notifyAll(ctx, [accountId], {
    kind: 'members.phone',
    title: { zh: `您的登录手机号已变更为${maskPhone(phone)}`, en: `Your sign-in number is now ${maskPhone(phone)}` },
    body: {
      zh: `由${ctx.account.name}根据支部登记信息变更。如有误，请立即联系支部书记。`,
      en: `Changed by ${ctx.account.name} to match branch records. If this is incorrect, contact the secretary immediately.`,
    },
    because: { zh: '您的登录方式已变更。', en: 'Your sign-in details have changed.' },
    href: '/me',
    once: `members.phone:${ctx.now.toISOString()}`,
  })
}

/** The top administrator has no superior, so an approver (审批人) may also decide on their record. @param posts those of the member */
export const getApproverPermission = (posts: readonly Post[]): Permission =>
  posts.some(({ role, node }) => node.parentId === null && holds(role, 'change:organisation')) ? 'agree:record' : 'change:organisation'

interface ProposedChange {
  operation: Operation
  memberId: string
  body: unknown
  what: LocalizedText
  accounts: readonly string[]
}

/** @throws DomainError AGREEMENT_NEEDED */
export async function requireSuperiorApproval(
  ctx: Context,
  services: Services,
  { id, path, county, name }: Node,
  before: Pick<RecordedIdentity, 'name' | 'identityMasked'>,
  { operation, memberId, body, what, accounts }: ProposedChange,
): Promise<void> {
  const posts = (await Promise.all(accounts.map((accountId) => services.identity.posts(ctx, accountId)))).flat()
  await requireApproval(ctx, services, {
    operation,
    needs: getApproverPermission(posts),
    node: { id, path, county },
    about: {
      zh: `${name}的${before.name}（${before.identityMasked}）：${what.zh}。请对照批准文件。`,
      en: `${before.name} (${before.identityMasked}) of ${name}: ${what.en}. Check against the approval document.`,
    },
    asked: { params: { organisationId: id, memberId }, body },
    concerns: accounts,
  })
}

const notifyMembershipEnded = (ctx: Context, branch: Node, accounts: readonly string[]): Promise<unknown> =>
  notifyAll(ctx, accounts, {
    kind: 'members.left',
    title: { zh: '您的党籍状态已变更', en: 'Your membership status has changed' },
    body: {
      zh: `${branch.name}已登记您不再具有党员身份，相关岗位同时终止。如有异议，请向上级党组织提出。`,
      en: `${branch.name} has recorded the end of your membership and roles. To object, contact the superior organisation.`,
    },
    because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
    href: '/me',
    once: `members.left:${dayOf(ctx.now)}`,
  })

/**
 * Aligns posts with membership. A former member immediately loses all posts and seats. A new or restored member gets the MEMBER post, which
 * gives access to the branch's activities. Source: 党章 Art.4 (rights of members).
 */
export async function syncMembershipPosts(
  ctx: Context,
  services: Services,
  branch: Node,
  memberId: string,
  input: MembershipFields,
  { accounts, posts }: MemberAccounts,
  shouldNotify = true,
): Promise<void> {
  if (!isMember(input)) await endSeats(ctx, [memberId], branch.path, null, dayOf(ctx.now))
  const [first] = accounts
  if (first === undefined) return
  ctx.after(() => {
    for (const id of accounts) services.forget(id)
  })
  if (!isMember(input)) {
    if (shouldNotify && posts.length > 0) await notifyMembershipEnded(ctx, branch, accounts)
    return endPosts(ctx, [memberId])
  }
  if (posts.some(({ role }) => role === 'MEMBER')) return
  await services.identity.putPost(ctx, { accountId: first, role: 'MEMBER', nodeId: branch.id })
}

/**
 * Returns true if the holder of `own` may end another post in their scope. It must be at a lower node, and not a system, security or audit
 * administrator (三员).
 */
export const canEndSubordinatePost = (own: Post, role: Role, nodeId: string): boolean => !apart.includes(role) && nodeId !== own.node.id

/** Returns true if the post ends with the membership, regardless of who records that. */
const endsWithMembership = ({ role, node }: Post, branch: Node): boolean =>
  ofMembership.includes(role) || new Scope(branch.path).contains(node.path)

/**
 * A branch must not remove its superiors or the platform's administrators from office. The authority that granted such a post must end it
 * first.
 */
const mayEnd = ({ post, scope }: Context, { role, node }: Post): boolean =>
  holds(post.role, 'end:post') && scope.contains(node.path) && canEndSubordinatePost(post, role, node.id)

/** Finds a post that does not end with the membership and that the caller may not end. */
const findProtectedPost = (ctx: Context, branch: Node, posts: readonly Post[]): Post | undefined =>
  posts.find((post) => !endsWithMembership(post, branch) && !mayEnd(ctx, post))

const askSuperiorError = ({ role, node }: Post) =>
  new DomainError('ASK_SUPERIOR', {
    status: 409,
    sentence: {
      zh: `该人员兼任${node.name}的${roles[role].zh}。请先由${apart.includes(role) || node.parentId === null ? '安全管理员' : '上级党组织'}终止该岗位，再变更党籍状态。`,
      en: `This person is also ${roles[role].en.toLowerCase()} at ${node.name}. Ask the ${apart.includes(role) || node.parentId === null ? 'security administrator' : 'superior organisation'} to end that role first.`,
    },
    fields: [{ path: 'body.membership', message: '请先终止岗位 / end the role first' }],
  })

/** @throws DomainError ASK_SUPERIOR if the member has a post that does not end with the membership and that the caller may not end */
export function assertNoProtectedPost(ctx: Context, branch: Node, { posts }: MemberAccounts): void {
  const protectedPost = findProtectedPost(ctx, branch, posts)
  if (protectedPost !== undefined) throw askSuperiorError(protectedPost)
}
