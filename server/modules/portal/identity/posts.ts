/** Grants posts with separation of duties: users cannot grant posts to themselves, and the three administrators (三员) hold no other role. */
import type { z } from 'zod'
import type { Post as PostShape } from '#contract/portal/identity'
import { grantPost } from '#contract/portal/posts'
import type { BodyOf } from '#contract/operation'
import { apart, innerRoles, isAgency, isCommittee, type Role, roleNames, roles } from '#contract/roles'
import { requestStaffingCheck } from '#modules/core/staffing'
import { hasMembers } from '#modules/directory/members'
import { directlyBelow } from '#modules/directory/organisations'
import {
  assertUnchanged,
  domainError,
  type Context,
  DomainError,
  requireApproval,
  type Node,
  type Post,
  type LocalizedText,
  type Services,
  sql,
  notifyAll,
  validationError,
} from '#platform'
import { dayOf, formatDayWithYear, maskPhone } from '#rules'
import { branchKinds } from '#rules/branches'
import { assertLiving } from './deceasedHolders.ts'
import { identifyGrantee, saveGrantee, listOwnAccountIds } from './grantee.ts'
import { assertHasSuccessor } from './lastApprover.ts'
import { ensureMemberPosts } from './phoneNumbers.ts'
import { updateVacancyNotice } from './successors.ts'

export function roleNameAt(role: Role, node: Pick<Node, 'kind'>): LocalizedText {
  // At a committee, the GUEST role means a seat on that committee.
  const { zh, en } = role === 'GUEST' && isCommittee(node) ? { zh: '班子成员', en: 'Committee member' } : roles[role]
  return { zh, en }
}

export function serializePost(post: Post): z.output<typeof PostShape> {
  return {
    id: post.id,
    role: post.role,
    roleName: roleNameAt(post.role, post.node),
    organisationId: post.node.id,
    organisationName: post.node.name,
    organisationKind: post.node.kind,
    ...(post.node.parentId === null && !isAgency(post.node) ? { atTop: true } : {}),
    county: post.node.county,
    from: post.from,
    until: post.until,
  }
}

/** Checks whether one person may not hold both roles. MEMBER is compatible with every role. */
const rolesConflict = (one: Role, other: Role) =>
  one !== other && one !== 'MEMBER' && other !== 'MEMBER' && (apart.includes(one) || apart.includes(other))

const invalidDatesMessage = '岗位的截止日期不能早于起始日期 / a role cannot end before it begins'

const branchAndGroupKinds = [...branchKinds, 'GROUP']
export const branchRoles: readonly Role[] = ['BRANCH_SECRETARY', 'RECORDER', 'GROUP_LEADER', 'MEMBER', 'GUEST']

/** Agencies have only these roles, and these roles exist only at agencies. */
const agencyRoles: readonly Role[] = ['AGENCY_HEAD', 'CASE_OFFICER']

/** Kinds without subordinate organisations, where administrator roles make no sense. */
const leafKinds = ['BRANCH', 'JOINT_BRANCH', 'TEMP_BRANCH', 'GROUP']

/** Returns why this role cannot be held at this node, or undefined if it can. */
export function findRoleNodeError(node: Node, role: Role): LocalizedText | undefined {
  if (isAgency(node) === agencyRoles.includes(role) && (!leafKinds.includes(node.kind) || branchRoles.includes(role))) return undefined
  const [instead, orElse] = isAgency(node)
    ? ['请选择办事机构岗位', 'select an agency role']
    : agencyRoles.includes(role)
      ? ['该岗位仅限办事机构授予', 'this role is for government agencies only']
      : ['请选择支部岗位，或切换至上级党组织授予', 'select a branch role, or grant it at a parent organisation']
  const zh = `${node.name}未设${roles[role].zh}岗位，${instead}。`
  const en = `There is no ${roles[role].en.toLowerCase()} at ${node.name}; ${orElse}.`
  return { zh, en }
}

/** Lists the roles that can be granted at a node in this zone. */
export const listGrantableRoles = ({ zone }: Services, node: Node): Role[] =>
  roleNames.filter((role) => (zone === 'intranet' || !innerRoles.includes(role)) && findRoleNodeError(node, role) === undefined)

const hasBranches = async (ctx: Context, organisationId: string): Promise<boolean> =>
  (await ctx.find(sql`select from (${directlyBelow([organisationId])}) o where o.kind <> 'GROUP' limit 1`)) !== undefined

/** Checks whether the post's scope is wider than one branch. Such a grant needs a second approver. */
const exceedsOneBranch = async (ctx: Context, role: Role, { id, kind }: Node): Promise<boolean> =>
  !branchRoles.includes(role) || !branchAndGroupKinds.includes(kind) || (await hasBranches(ctx, id))

/**
 * Returns the grantee: the typed name and number, or the holder of a post in the caller's scope.
 * @throws DomainError NOT_FOUND
 */
async function resolveGrantee(
  ctx: Context,
  { identity, hierarchy }: Services,
  { name = '', phone = '', holderOf }: BodyOf<typeof grantPost>,
): Promise<{ name: string; phone: string }> {
  if (holderOf === undefined) return { name, phone }
  const holder = await ctx.get(sql<{ id: string; name: string; nodeId: string }>`
    select a.id, a.name, p.node_id from platform.post p join platform.account a on a.id = p.account_id where p.id = ${holderOf}`)
  const at = await hierarchy.find(ctx, holder.nodeId)
  if (at === undefined || !ctx.scope.contains(at.path)) throw new DomainError('NOT_FOUND')
  return { name: holder.name, phone: await identity.phoneOf(ctx, holder.id) }
}

/**
 * Grants a post, or changes its dates.
 * @param approve replaces the usual approval; called after all checks
 * @throws DomainError INVALID, SAME_PERSON, POSTS_SEPARATE, ID_TAKEN, SUCCESSOR_NEEDED, AGREEMENT_NEEDED
 */
export async function grantSinglePost(
  ctx: Context,
  services: Services,
  node: Node,
  postId: string,
  body: BodyOf<typeof grantPost>,
  approve?: (grantee: { accountId: string; name: string; remark: LocalizedText }) => Promise<void>,
): Promise<z.output<typeof PostShape>> {
  const { role, from, until } = body
  if (services.zone !== 'intranet' && innerRoles.includes(role))
    throw validationError('INVALID', 'body.role', '该岗位只能在内网授予。', 'This role can only be granted on the intranet.')
  const { name, phone } = await resolveGrantee(ctx, services, body)
  if (until !== null && until < from) throw new DomainError('INVALID', { fields: [{ path: 'body.until', message: invalidDatesMessage }] })
  const { identity } = services
  // Link the account to the branch's member record, if any, so that the post ends with the membership.
  const branch = { ...node, id: (node.kind === 'GROUP' ? node.parentId : null) ?? node.id }
  const grantee = await identifyGrantee(ctx, services, branch, { name, phone }, body.checkName)
  const { accountId, subjectId, linksOtherName } = grantee
  if (accountId === ctx.account.id) throw selfGrantError()
  const read = () =>
    ctx.find(
      sql<Pick<typeof body, 'from' | 'until'>>`select from_day as "from", until_day as until from platform.post where id = ${postId}`,
    )
  await assertUnchanged(ctx, { key: `post ${postId}`, version: body.version, read, next: { from, until } })
  const existingPosts = await ctx.query(sql<{
    id: string
    accountId: string
    nodeId: string
    role: Role
    from: string
    until: string | null
  }>`
    select id, account_id, node_id, role, from_day as "from", until_day as until from platform.post
    where id = ${postId} or (account_id = ${accountId} and (until_day is null or until_day >= platform.today()))`)
  const before = existingPosts.find((post) => post.id === postId)
  if (before !== undefined && (before.accountId !== accountId || before.nodeId !== node.id || before.role !== role))
    throw new DomainError('ID_TAKEN')
  if (before === undefined) await assertLiving(ctx, grantee)
  const misplaced = findRoleNodeError(node, role)
  if (misplaced !== undefined) throw new DomainError('INVALID', { fields: roleField(misplaced) })
  assertSeparationOfDuties(
    existingPosts.filter((post) => post.id !== postId && post.accountId === accountId),
    role,
  )
  // A non-member needs approval, because the number could be the granter's second phone. A branch without members has no data to protect
  // yet.
  const isOutsider =
    subjectId === null &&
    (existingPosts.some((post) => post.accountId === accountId && post.nodeId !== node.id) || (await hasMembers(ctx, branch)))
  if (before !== undefined) await assertDatesLeaveApprover(ctx, services, { ...before, node }, body)
  // Show the approver the account's name, not the typed name.
  let unproven = subjectId === null ? { zh: '，姓名未经核实', en: ', name unverified' } : { zh: '', en: '' }
  if (linksOtherName) unproven = { zh: `，该账号将关联党员${name}`, en: `, to be linked to the member ${name}` }
  // An account that matches the roster is saved first, so that the approval recognises the same person under another number.
  const matchesRoster = subjectId !== null && !linksOtherName
  if (matchesRoster) await saveGrantee(ctx, services, grantee, phone)
  if (approve !== undefined) await approve({ accountId, name: grantee.name, remark: unproven })
  // A change of dates needs approval too: it can revive an ended post, or end one of the 三员.
  else if (
    (before?.from !== from || before.until !== until) &&
    (isOutsider || linksOtherName || (await exceedsOneBranch(ctx, role, node)))
  ) {
    await requireApproval(ctx, services, {
      operation: grantPost,
      needs: 'agree:post',
      node,
      about: {
        zh: `拟由${grantee.name}（${maskPhone(phone)}${unproven.zh}）担任${node.name}的${roles[role].zh}，${from}${until === null ? '起' : `至${until}`}。`,
        en: `Appoint ${grantee.name} (${maskPhone(phone)}${unproven.en}) as ${roles[role].en.toLowerCase()} at ${node.name}, from ${from}${until === null ? '' : ` to ${until}`}.`,
      },
      asked: { params: { organisationId: node.id, postId }, body },
      matter: [node.id, services.secrets.lookup('phone', phone).toString('hex'), role],
      concerns: await listOwnAccountIds(ctx, node, accountId),
    })
  }
  if (!matchesRoster) await saveGrantee(ctx, services, grantee, phone)
  await identity.putPost(ctx, { id: postId, accountId, role, nodeId: node.id, from, until })
  await requestStaffingCheck(ctx, node)
  if (role === 'BRANCH_SECRETARY') await updateVacancyNotice(ctx, node)
  if (subjectId !== null) await ensureMemberPosts(ctx, services, accountId, subjectId, branch.id)
  ctx.emit({ type: 'identity.post.granted', county: node.county, nodeId: node.id, path: node.path, subjectId: accountId })
  ctx.audit({ operation: 'identity.grantPost', county: node.county, subjectId: accountId, rows: 1 })
  ctx.after(() => services.forget(accountId))
  const { zh, en } = roles[role]
  await notifyAll(ctx, [accountId], {
    kind: 'identity.post',
    title: { zh: `您已担任${node.name}的${zh}`, en: `You are now ${en.toLowerCase()} at ${node.name}` },
    body: {
      zh: `自${formatDayWithYear(from).zh}起生效，经办人：${ctx.account.name}。`,
      en: `Effective ${from}. Processed by ${ctx.account.name}.`,
    },
    because: { zh: '您的岗位已变更。', en: 'Your roles have changed.' },
    href: '/me',
    once: `identity.grantPost:${postId}:${from}:${until ?? ''}`,
  })
  return serializePost({ id: postId, role, node, from, until })
}

/** @throws DomainError SUCCESSOR_NEEDED if the new dates suspend or shorten the last approver's post */
async function assertDatesLeaveApprover(
  ctx: Context,
  services: Services,
  before: Post,
  { from, until }: Pick<Post, 'from' | 'until'>,
): Promise<void> {
  const today = dayOf(ctx.now)
  if (before.until !== null && before.until < today) return
  if (from > today && from > before.from) await assertHasSuccessor(ctx, services, before)
  if (until !== null && (before.until === null || until < before.until)) await assertHasSuccessor(ctx, services, before, until)
}

const selfGrantError = () =>
  domainError(
    'SAME_PERSON',
    '不能为本人授予岗位，请由另一名安全管理员办理。',
    'You cannot grant yourself a role. Ask another security administrator.',
  )

const roleField = ({ zh, en }: LocalizedText) => [{ path: 'body.role', message: `${zh} / ${en}` }]

/** @throws DomainError POSTS_SEPARATE if the holder of these posts cannot have this role */
export function assertSeparationOfDuties(posts: readonly { role: Role }[], newRole: Role): void {
  const sentence = findSeparationError(posts, newRole)
  if (sentence !== undefined) throw new DomainError('POSTS_SEPARATE', { sentence, fields: roleField(sentence) })
}

/** Returns why the holder of these posts cannot have this role, or undefined if they can. */
export function findSeparationError(posts: readonly { role: Role }[], newRole: Role): LocalizedText | undefined {
  const conflictingRole = posts.find((post) => rolesConflict(post.role, newRole))?.role
  if (conflictingRole === undefined) return undefined
  return {
    zh: `该人员已是${roles[conflictingRole].zh}，不能兼任${roles[newRole].zh}：系统、安全、审计三员相互独立，且不得兼任业务岗位。`,
    en: `This person is ${roles[conflictingRole].en.toLowerCase()} already and cannot be ${roles[newRole].en.toLowerCase()} as well.`,
  }
}
