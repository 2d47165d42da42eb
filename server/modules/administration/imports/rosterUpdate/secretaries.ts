/** Finds the secretaries whom a file names in place of the recorded ones, and hands them the seat and the post. */
import { isCommittee } from '#contract/roles'
import type { Words } from '#contract/vocabulary'
import type { MemberStatus } from '#modules/directory/members'
import { seatsOf } from '#modules/directory/organisations'
import { replaceOfficeHolder } from '#modules/portal/identity'
import { type Context, domainError, type Node } from '#platform'
import { dayOf, maskPhone } from '#rules'
import type { ImportRun } from '../definition.ts'
import type { PlaceDirectory } from '../kinds/postsPlaces.ts'
import { listLeaderPosts } from '../kinds/rosterDuplicates.ts'
import { listRunningTermIds, replaceSecretarySeat } from '../kinds/rosterSeats.ts'
import { affectsPost, type Change, createChange, dateFrom } from './comparison.ts'
import type { Finding } from './findings.ts'

const contestedNote = { zh: '名册中该组织有多名书记，只能勾选一人', en: 'The file names several secretaries here. Select only one' }
const promotionNote = { zh: '本人的支部记录人岗位同时终止', en: 'Their own role as branch recorder ends' }

function describeHandover(node: Node, phone: string | null, outgoing: readonly string[]): Words[] {
  const number =
    phone === null
      ? { zh: '无手机号，暂不授予岗位', en: 'no role without a mobile number' }
      : { zh: maskPhone(phone), en: maskPhone(phone) }
  const ends = { zh: `${outgoing.join('、')}的职务和岗位同时终止`, en: `This ends the office and role of ${outgoing.join(', ')}` }
  return [
    { zh: `任${node.name}书记（${number.zh}）`, en: `Secretary of ${node.name} (${number.en})` },
    ...(outgoing.length > 0 ? [ends] : []),
  ]
}

/** Lists the changes of secretary. Deputies hold the same post as a branch's secretary, and keep it. */
export async function listSecretaryChanges(
  ctx: Context,
  run: ImportRun,
  findings: readonly Finding[],
  directory: PlaceDirectory,
): Promise<Change[]> {
  const claims = findings.flatMap(({ subject, titles, changes }) => titles.map((title) => ({ ...title, subject, changes })))
  const byNode = Map.groupBy(claims, ({ nodeId }) => nodeId)
  const nodeIds = [...byNode.keys()]
  const seats = Map.groupBy(await seatsOf(ctx, nodeIds), ({ organisationId }) => organisationId)
  const posts = Map.groupBy(await listLeaderPosts(ctx, nodeIds), ({ nodeId }) => nodeId)
  const withTerm = await listRunningTermIds(ctx, nodeIds)
  const listed = new Set(findings.flatMap(({ subject }) => subject.memberId ?? []))
  return claims.flatMap(({ nodeId, isDeputy, roles, phone, since, subject, changes }) => {
    const node = directory.get(nodeId)
    // A committee's own secretary is registered by its superior.
    if (isDeputy || node === undefined || !node.path.startsWith(run.node.path) || node.id === ctx.post.node.id) return []
    const [ownSeats = [], ownPosts = [], ownClaims = []] = [seats.get(nodeId), posts.get(nodeId), byNode.get(nodeId)]
    const isHeldBy = (post: (typeof ownPosts)[number], person: { memberId: string | null; name: string }) =>
      post.memberId === null ? post.name === person.name : post.memberId === person.memberId
    const seat = ownSeats.find(({ role }) => role === '书记')
    const needsSeat = withTerm.has(nodeId) && seat?.memberId !== subject.memberId
    const needsPost = phone !== null && !ownPosts.some((post) => post.role === roles[0] && isHeldBy(post, subject))
    const deputies = [
      ...ownSeats.filter(({ role }) => role === '副书记'),
      ...ownClaims.filter((claim) => claim.isDeputy).map((claim) => claim.subject),
    ]
    const outgoing = ownPosts.filter((post) => {
      if (isHeldBy(post, subject) || (post.role !== 'COMMITTEE_ADMIN' && deputies.some((deputy) => isHeldBy(post, deputy)))) return false
      if (seat !== undefined && isHeldBy(post, seat)) return roles.includes(post.role)
      // Without a seat on file, the predecessor is known only by the post.
      return post.role === 'BRANCH_SECRETARY' && (listed.has(post.memberId ?? '') || (seat === undefined && needsPost))
    })
    if (!needsSeat && !needsPost && outgoing.length === 0) return []
    const superseded = ownPosts.filter((post) => phone !== null && post.role === 'RECORDER' && isHeldBy(post, subject))
    const predecessors = [...(needsSeat && seat ? [seat] : []), ...outgoing]
    const names = [...new Set(predecessors.map(({ name }) => name))]
    const isContested = ownClaims.some((claim) => !claim.isDeputy && claim.subject !== subject)
    // A seated secretary without the post may have had it ended or refused on purpose.
    const isNew = needsSeat || (needsPost && seat === undefined)
    return createChange('SECRETARY', subject, {
      ...dateFrom(since, dayOf(ctx.now)),
      actions: ['APPOINTED'],
      targetId: nodeId,
      office: { roles, phone, outgoingPostIds: [...outgoing, ...superseded].map(({ id }) => id) },
      predecessorIds: predecessors.flatMap(({ memberId }) => memberId ?? []),
      selected:
        isNew &&
        !isContested &&
        names.length <= 1 &&
        changes.every((change) => change.selected || (change.kind === 'DETAIL' && !affectsPost(change))),
      notes: [
        ...describeHandover(node, phone, names),
        ...(superseded.length > 0 ? [promotionNote] : []),
        ...(isContested ? [contestedNote] : []),
      ],
    })
  })
}

/** Seats a secretary from the day of the change. Posts change today. @throws DomainError WRONG_STATE */
export async function appointSecretary(
  ctx: Context,
  run: ImportRun,
  node: Node,
  member: MemberStatus & { branch: Node },
  { on, office }: Change,
): Promise<void> {
  const { memberId, name, branch, stage, membership } = member
  if (office === undefined || stage !== 'FULL' || membership !== 'NORMAL' || !branch.path.startsWith(node.path))
    throw domainError(
      'WRONG_STATE',
      `${name}不是${node.name}的正式党员，请同时勾选其转正或支部调整。`,
      `${name} is not a full member of ${node.name}. Select their full membership or move too.`,
    )
  const { roles, phone, outgoingPostIds } = office
  if (phone === null && isCommittee(node))
    throw domainError(
      'WRONG_STATE',
      `请先补填${name}的手机号，以便接任党委管理员。`,
      `Add the mobile number of ${name}, who takes over the committee’s administration.`,
    )
  await replaceSecretarySeat(ctx, node, { memberId, name }, on)
  await replaceOfficeHolder(
    ctx,
    run.services,
    node,
    phone === null ? [] : roles.map((role) => ({ node, role, name, phone, memberId })),
    outgoingPostIds,
  )
}
