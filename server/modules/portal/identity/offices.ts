/**
 * Keeps posts in line with registered offices. Registering a branch secretary creates a prefilled request for the post, which a
 * security administrator grants. After an election on the platform the post is granted at once, because two people have already
 * acted (docs/adr/0037).
 */
import { randomUUID } from 'node:crypto'
import type { z } from 'zod'
import type { Post as PostShape } from '#contract/portal/identity'
import { putOffice } from '#contract/portal/posts'
import { roles } from '#contract/roles'
import { getMemberPhone } from '#modules/directory/members'
import { type ElectionHandover, type CommitteeSeat, seatsOf } from '#modules/directory/organisations'
import {
  findAccountsBySubject,
  domainError,
  type Context,
  DomainError,
  requireApproval,
  type Node,
  notify,
  type Post,
  type Projection,
  type Services,
  sql,
  retractNotifications,
  notifyAll,
} from '#platform'
import { formatDayWithYear, dayOf, maskPhone } from '#rules'
import { checkNewPost } from '#modules/directory/persons'
import { ensureMemberPosts } from './phoneNumbers.ts'
import { serializePost, assertSeparationOfDuties } from './posts.ts'
import { kindsWithSecretary, updateVacancyNotice } from './successors.ts'
import { listOwnAccountIds } from './grantee.ts'

const role = 'BRANCH_SECRETARY'

const secretaryOf = async (ctx: Context, node: Node): Promise<CommitteeSeat | undefined> =>
  kindsWithSecretary.includes(node.kind) ? (await seatsOf(ctx, [node.id])).find((seat) => seat.role === '书记') : undefined

/** Finds the registered secretary if they lack the post. `asked` is true while an approval request is pending. */
export async function findSecretaryWithoutPost(
  ctx: Context,
  node: Node,
): Promise<{ memberId: string; name: string; asked: boolean } | null> {
  const seat = await secretaryOf(ctx, node)
  if (seat === undefined) return null
  const { held, asked } = await ctx.get(sql<{ held: boolean; asked: boolean }>`
    select exists (select from platform.post p join platform.account a on a.id = p.account_id where p.node_id = ${node.id} and p.role = ${role}
        and a.subject_id = ${seat.memberId} and (p.until_day is null or p.until_day >= platform.today())) as held,
      exists (select from platform.agreement g where g.county = ${node.county} and g.node_id = ${node.id} and g.operation = ${putOffice.id}
        and g.state = 'ASKED' and g.good_until > ${ctx.now}) as asked`)
  return held ? null : { memberId: seat.memberId, name: seat.name, asked }
}

/**
 * Returns the member's account id, and creates the account from their recorded phone number if needed.
 * @throws DomainError PHONE_NEEDED
 */
async function ensureMemberAccount(ctx: Context, services: Services, { memberId, name }: CommitteeSeat): Promise<string> {
  const { identity, secrets } = services
  const existingId = (await findAccountsBySubject(ctx, [memberId])).get(memberId)
  if (existingId !== undefined) return existingId
  const { phone, organisationId } = await getMemberPhone(ctx, secrets, memberId)
  // If the number already has an account, do not link it: a member record does not prove who owns it.
  const createdId = phone === null ? undefined : await identity.openAccount(ctx, { name, phone, subjectId: memberId })
  if (createdId !== undefined) {
    await ensureMemberPosts(ctx, services, createdId, memberId, organisationId)
    return createdId
  }
  throw domainError(
    'PHONE_NEEDED',
    `${name}尚未开通登录，请先在党员信息中填写${name}本人的手机号；该号码已绑定其他账号的，请联系安全管理员直接授予岗位。`,
    `${name} cannot sign in yet. Add their own mobile number to their member record. If it belongs to another account, ask the security administrator to grant the role directly.`,
  )
}

/** Lists the members who hold the secretary post but none of these seats. */
const listFormerSecretaries = (
  ctx: Context,
  node: Node,
  seats: readonly CommitteeSeat[],
): Promise<{ postId: string; accountId: string; name: string }[]> =>
  ctx.query(sql<{ postId: string; accountId: string; name: string }>`
    select p.id as "postId", a.id as "accountId", a.name from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${node.id} and p.role = ${role} and (p.until_day is null or p.until_day >= platform.today())
      and a.subject_id is not null and a.subject_id <> all(${seats.map(({ memberId }) => memberId)}::uuid[]) order by a.name, p.id`)

/**
 * Grants the post to the registered secretary after a security administrator approves, and ends the predecessor's post.
 * @param isElected skips approval: the superior has just approved the election and verified the phone number
 * @throws DomainError NOT_FOUND if the member is not the secretary, PHONE_NEEDED, POSTS_SEPARATE, AGREEMENT_NEEDED
 */
export async function grantSecretaryPost(
  ctx: Context,
  services: Services,
  node: Node,
  memberId: string,
  isElected = false,
): Promise<z.output<typeof PostShape>> {
  const { identity } = services
  const seat = await secretaryOf(ctx, node)
  if (seat?.memberId !== memberId) throw new DomainError('NOT_FOUND')
  const accountId = await ensureMemberAccount(ctx, services, seat)
  const posts = await identity.posts(ctx, accountId)
  const existing = posts.find((post) => post.role === role && post.node.id === node.id)
  if (existing !== undefined) return serializePost(existing)
  assertSeparationOfDuties(posts, role)
  await checkNewPost(ctx, accountId, role)
  const former = await listFormerSecretaries(
    ctx,
    node,
    (await seatsOf(ctx, [node.id])).filter((each) => each.role === '书记' || each.role === '副书记'),
  )
  const names = former.map(({ name }) => name)
  const phone = maskPhone(await identity.phoneOf(ctx, accountId))
  if (!isElected)
    await requireApproval(ctx, services, {
      operation: putOffice,
      needs: 'grant:post',
      node,
      about: {
        zh: `授予${seat.name}（${phone}）${node.name}的支部书记岗位：依据任职文件，自${formatDayWithYear(seat.from).zh}起任职。${names.length === 0 ? '' : `${names.join('、')}的支部书记岗位同时终止。`}`,
        en: `Grant ${seat.name} (${phone}) the branch secretary role at ${node.name}, as appointed from ${seat.from}.${names.length === 0 ? '' : ` This ends the role for ${names.join(', ')}.`}`,
      },
      beside: { zh: '该手机号由支部登记，请先向本人核实。', en: 'The branch entered this number. Verify it with the holder first.' },
      asked: { params: { organisationId: node.id, memberId } },
      concerns: await listOwnAccountIds(ctx, node, accountId),
    })
  const post: Post = { id: randomUUID(), role, node, from: dayOf(ctx.now), until: null }
  await identity.putPost(ctx, { ...post, accountId, nodeId: node.id })
  for (const { postId } of former) await identity.endPost(ctx, postId)
  await updateVacancyNotice(ctx, node)
  ctx.audit({ operation: putOffice.id, county: node.county, subjectId: accountId, rows: 1 + former.length })
  ctx.after(() => services.forget())
  await notifySecretaryChange(ctx, post, accountId, former)
  return serializePost(post)
}

const gettingStartedKey = (nodeId: string) => `identity.toBegin:${nodeId}`

/** Retracts a new secretary's getting-started notification once the branch plans a gathering. */
export const gettingStartedProjection: Projection = {
  name: 'identity.takeBackFirstSteps',
  listens: ['meetings.gathering.planned'],
  apply: (ctx, events) => retractNotifications(ctx, [...new Set(events.map(({ nodeId }) => gettingStartedKey(nodeId)))]),
  async reset() {},
}

async function notifySecretaryChange(
  ctx: Context,
  { id, node }: Post,
  accountId: string,
  former: readonly { accountId: string }[],
): Promise<void> {
  const because = { zh: '您的岗位已变更。', en: 'Your roles have changed.' }
  await notify(ctx, [
    {
      accountId,
      kind: 'identity.toBegin',
      title: { zh: `您已担任${node.name}的${roles[role].zh}`, en: `You are now ${roles[role].en.toLowerCase()} at ${node.name}` },
      body: { zh: '请及时安排支部组织生活。', en: 'Please schedule the branch’s next meeting.' },
      because,
      href: '/meetings/plan',
      once: gettingStartedKey(node.id),
      insteadOf: seatedKey(node),
    },
    ...former.map((one) => ({
      accountId: one.accountId,
      kind: 'identity.post',
      title: { zh: `您不再担任${node.name}的${roles[role].zh}`, en: `You are no longer ${roles[role].en.toLowerCase()} at ${node.name}` },
      body: { zh: '新任书记已到岗，感谢您的付出。', en: 'The new secretary has taken over. Thank you.' },
      because,
      href: '/me',
      once: `identity.putOffice:${id}`,
    })),
  ])
}

const seatedKey = ({ id }: Node) => `identity.seated:${id}`

/** Swallows domain errors except PROOF_NEEDED, so that a failed grant does not undo the document. The branch page offers a retry. */
function ignoreGrantError(error: unknown): void {
  if (!(error instanceof DomainError) || error.code === 'PROOF_NEEDED') throw error
}

/** Grants the recorder post to the 组织委员. Throws if they cannot sign in or are one of the 三员. */
async function grantRecorderPost(ctx: Context, services: Services, node: Node, seat: CommitteeSeat): Promise<void> {
  const accountId = await ensureMemberAccount(ctx, services, seat)
  const posts = await services.identity.posts(ctx, accountId)
  if (posts.some((post) => post.role === 'RECORDER' && post.node.id === node.id)) return
  assertSeparationOfDuties(posts, 'RECORDER')
  const postId = await services.identity.putPost(ctx, { accountId, role: 'RECORDER', nodeId: node.id })
  ctx.audit({ operation: putOffice.id, county: node.county, subjectId: accountId, rows: 1 })
  await notifyAll(ctx, [accountId], {
    kind: 'identity.post',
    title: { zh: `您已担任${node.name}的${roles.RECORDER.zh}`, en: `You are now ${roles.RECORDER.en.toLowerCase()} at ${node.name}` },
    body: { zh: '您作为组织委员，负责支部会议记录。', en: 'As the committee’s organisation officer, you keep the branch’s minutes.' },
    because: { zh: '您的岗位已变更。', en: 'Your roles have changed.' },
    href: '/me',
    once: `identity.putOffice:${postId}`,
  })
}

/**
 * After an election, grants posts to the winners whose phone numbers were verified. Outgoing officers lose their posts even if a successor
 * cannot sign in yet.
 */
async function transferPostsAfterElection(
  ctx: Context,
  services: Services,
  node: Node,
  { outgoing, vouched }: ElectionHandover,
): Promise<void> {
  const seats = await seatsOf(ctx, [node.id])
  const leaders = seats.filter((seat) => seat.role === '书记' || seat.role === '副书记')
  const secretary = leaders.find((seat) => seat.role === '书记' && vouched.includes(seat.memberId))
  if (secretary !== undefined) await grantSecretaryPost(ctx, services, node, secretary.memberId, true).catch(ignoreGrantError)
  const leaversOf = (from: readonly CommitteeSeat[]) => outgoing.filter(({ memberId }) => !from.some((seat) => seat.memberId === memberId))
  // Also match by name, because a post may belong to an account that is not linked to the member record.
  const former = await ctx.query(sql<{ id: string }>`
    select p.id from platform.post p join platform.account a on a.id = p.account_id
    where p.node_id = ${node.id} and (p.until_day is null or p.until_day >= platform.today()) and exists (
      select from jsonb_to_recordset(${JSON.stringify([...leaversOf(leaders).map((seat) => ({ ...seat, post: role })), ...leaversOf(seats).map((seat) => ({ ...seat, post: 'RECORDER' }))])}::jsonb)
        as s("memberId" uuid, name text, post text)
      where p.role = s.post and (a.subject_id = s."memberId" or (a.subject_id is null and a.name = s.name)))`)
  for (const { id } of former) await services.identity.endPost(ctx, id)
  const recorder = seats.find((seat) => seat.role === '组织委员' && vouched.includes(seat.memberId))
  if (recorder !== undefined) await grantRecorderPost(ctx, services, node, recorder).catch(ignoreGrantError)
  await updateVacancyNotice(ctx, node)
}

/**
 * Requests the post for a newly registered secretary. After an election, transfers the posts instead, and requests none for an unverified
 * number.
 */
export async function syncPostsWithOffices(ctx: Context, services: Services, node: Node, elected?: ElectionHandover): Promise<void> {
  if (elected !== undefined && kindsWithSecretary.includes(node.kind)) return transferPostsAfterElection(ctx, services, node, elected)
  const secretary = await findSecretaryWithoutPost(ctx, node)
  if (secretary === null) return
  await grantSecretaryPost(ctx, services, node, secretary.memberId).catch(ignoreGrantError)
  const accountId = (await findAccountsBySubject(ctx, [secretary.memberId])).get(secretary.memberId)
  if (accountId === undefined) return
  await notifyAll(ctx, [accountId], {
    kind: 'identity.post',
    title: { zh: `您已登记为${node.name}书记`, en: `You are registered as secretary of ${node.name}` },
    body: {
      zh: '已按任职文件登记。安全管理员授予岗位后，即可发起组织生活、确认会议记录，请留意通知。',
      en: 'Your appointment is registered. You will be notified when the security administrator grants the role, and can then schedule meetings and confirm minutes.',
    },
    because: { zh: '该登记涉及您本人。', en: 'This record concerns you.' },
    href: '/me',
    once: seatedKey(node),
  })
}
