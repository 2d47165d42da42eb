/** The rules for granting a post (`../posts.ts`), applied to many proposals with a fixed number of queries. */
import { randomUUID } from 'node:crypto'
import { apart, holds, innerRoles, isAgency, type Role, roles } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import { listMemberLinks, type MemberLink } from '#modules/directory/members'
import { isTopAdministrator } from '#modules/directory/organisations'
import { type Context, type Node, type Post, type Services, sql } from '#platform'
import { describeDeceasedHolder, listDeceasedIds } from '#modules/directory/persons'
import { findRoleNodeError, findSeparationError } from '../posts.ts'

export interface PostProposal {
  node: Node
  role: Role
  name: string
  /** Eleven digits. */
  phone: string
  /** If absent, the proposal is linked to the member in scope with this name and phone number, provided there is exactly one. */
  memberId?: string | null
}

export interface ProposalResult {
  /** `unchanged`: the post is held or proposed already, or an approver left it out. */
  outcome: 'added' | 'unchanged' | 'failed'
  /** Always present when it failed; for `unchanged` only when the user should know why. */
  message: Words | null
}

/** A result with the account and member record that the proposal refers to. */
export interface CheckedProposal extends ProposalResult {
  holder: Holder
  member: MemberLink | undefined
}

/** An existing account, or the one that granting would create. */
export interface Holder {
  id: string
  name: string
  subjectId: string | null
  isNew: boolean
  posts: { role: Role; nodeId: string }[]
}

/** An earlier proposal for the same number. */
export interface EarlierProposal {
  phone: string
  name: string
  role: Role
  nodeId: string
  isExcluded: boolean
}

const messages = {
  intranet: { zh: '该岗位只能在内网授予。', en: 'This role can only be granted on the intranet.' },
  ended: { zh: '该组织已撤销，不能授予岗位。', en: 'This organisation has been dissolved.' },
  noMember: {
    zh: '此人不是本范围内的在册党员，请核对党员信息。',
    en: 'This person is not a current member here. Check the member’s record.',
  },
  phoneTaken: {
    zh: '该手机号已由另一人使用。请填写本人的手机号；确为同一人的，请由安全管理员单独授予。',
    en: 'Another person uses this mobile number. Enter the holder’s own number, or ask the security administrator to grant the role individually.',
  },
  excluded: {
    zh: '该岗位此前已被审批人排除，本次不再提交。如需授予，请由安全管理员单独办理。',
    en: 'An approver previously excluded this role, so it is not resubmitted. The security administrator can grant it individually.',
  },
}

/** Returns why this post cannot propose the role at the node, or undefined if it can. A user cannot propose a post above their own. */
export function findProposerProblem(post: Post, { node, role }: Pick<PostProposal, 'node' | 'role'>): Words | undefined {
  if (!node.path.startsWith(post.node.path)) return { zh: `${node.name}不在您的管理范围内。`, en: `${node.name} is outside your scope.` }
  if (post.role === 'SECURITY_ADMIN') return undefined
  const isReserved = apart.includes(role) || role === 'EXCHANGE_OFFICER' || (holds(role, 'agree:change') && post.role !== 'ORG_DEPARTMENT')
  if (isAgency(node) ? isTopAdministrator(post) : holds(post.role, 'propose:post') && !isReserved) return undefined
  return {
    zh: `您无权提交“${roles[role].zh}”岗位，请联系上级党组织或安全管理员办理。`,
    en: `You cannot propose the role “${roles[role].en}”. Contact the parent organisation or the security administrator.`,
  }
}

/** Accounts by number and by member id, with their current posts. A closed account keeps its number and matches nobody. */
async function loadHolders(ctx: Context, { secrets }: Services, hashes: readonly Buffer[], memberIds: readonly string[]) {
  const rows = await ctx.query(sql<Omit<Holder, 'isNew'> & { phoneSealed: Buffer; isClosed: boolean }>`
    select a.id, a.name, a.subject_id, a.phone_sealed, a.closed_at is not null as is_closed,
      (select coalesce(jsonb_agg(jsonb_build_object('role', p.role, 'nodeId', p.node_id)), '[]') from platform.post p
        where p.account_id = a.id and (p.until_day is null or p.until_day >= platform.today())) as posts
    from platform.account a where a.phone_hash = any(${hashes}::bytea[]) or (a.subject_id = any(${memberIds}::uuid[]) and a.closed_at is null)`)
  const byPhone = new Map<string, Holder>()
  const byMember = new Map<string, Holder>()
  for (const { phoneSealed, isClosed, ...account } of rows) {
    const holder = { ...account, ...(isClosed && { name: '', subjectId: null }), isNew: false }
    byPhone.set(secrets.open(phoneSealed), holder)
    if (holder.subjectId !== null) byMember.set(holder.subjectId, holder)
  }
  return { byPhone, byMember }
}

/**
 * Checks proposals in order: an accepted row counts for the rows after it. Writes nothing.
 * @param findProblem a further rule of the caller, who is either the proposer or the approver
 */
export async function checkProposals(
  ctx: Context,
  services: Services,
  proposals: readonly PostProposal[],
  findProblem: (proposal: PostProposal, holder: Holder) => Words | undefined,
  earlier: readonly EarlierProposal[] = [],
): Promise<CheckedProposal[]> {
  if (proposals.length === 0) return []
  const hashes = proposals.flatMap(({ phone }) => services.secrets.lookups('phone', phone))
  const members = await listMemberLinks(
    ctx,
    services.secrets,
    hashes,
    proposals.flatMap(({ memberId }) => memberId ?? []),
  )
  const membersById = new Map(members.map((member) => [member.id, member]))
  const membersByName = Map.groupBy(members, ({ name, phone }) => `${name} ${phone}`)
  const { byPhone, byMember } = await loadHolders(ctx, services, hashes, [...membersById.keys()])
  const deceasedIds = await listDeceasedIds(ctx, [...membersById.keys(), ...[...byPhone.values()].map(({ id }) => id)])
  const earlierByPhone = Map.groupBy(earlier, ({ phone }) => phone)

  return proposals.map((proposal): CheckedProposal => {
    const { node, role, name, phone, memberId = null } = proposal
    const namesakes = membersByName.get(`${name} ${phone}`) ?? []
    const member = memberId === null ? (namesakes.length === 1 ? namesakes[0] : undefined) : membersById.get(memberId)
    const ownAccount = byMember.get(member?.id ?? '')
    const holder = ownAccount ?? byPhone.get(phone) ?? { id: randomUUID(), name, subjectId: null, isNew: true, posts: [] }
    const result = (outcome: ProposalResult['outcome'], message: Words | null = null) => ({ outcome, message, holder, member })

    if (services.zone !== 'intranet' && innerRoles.includes(role)) return result('failed', messages.intranet)
    if (node.ended) return result('failed', messages.ended)
    const placeError = findRoleNodeError(node, role)
    if (placeError !== undefined) return result('failed', placeError)
    if (memberId !== null && member === undefined) return result('failed', messages.noMember)
    const before = earlierByPhone.get(phone) ?? []
    const pending = before.filter(({ isExcluded }) => !isExcluded)
    const isOtherMember = member !== undefined && holder.subjectId !== null
    if (ownAccount === undefined && (isOtherMember || [holder, ...pending].some((other) => other.name !== name)))
      return result('failed', messages.phoneTaken)
    const isSame = (post: { role: Role; nodeId: string }) => post.role === role && post.nodeId === node.id
    if (holder.posts.some(isSame) || pending.some(isSame)) return result('unchanged')
    if (deceasedIds.has(holder.id) || deceasedIds.has(member?.id ?? '')) return result('failed', describeDeceasedHolder(name))
    if (before.some((other) => isSame(other) && other.name === name)) return result('unchanged', messages.excluded)
    const problem = findProblem(proposal, holder) ?? findSeparationError([...holder.posts, ...pending], role)
    if (problem !== undefined) return result('failed', problem)

    holder.posts.push({ role, nodeId: node.id })
    if (ownAccount === undefined) byPhone.set(phone, holder)
    if (member !== undefined) byMember.set(member.id, Object.assign(holder, { subjectId: member.id }))
    return result('added')
  })
}
