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
import { dayOf, maskPhone } from '#rules'
import { ensureMemberPosts } from './phoneNumbers.ts'
import { serializePost, assertSeparationOfDuties } from './posts.ts'
import { kindsWithSecretary, updateVacancyNotice } from './successors.ts'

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
    `${name}还不能登录：请先在党员信息里填上${name}本人的手机号；这个号码已经有别的账号，就请安全管理员直接授予岗位。`,
    `${name} cannot sign in yet: enter their own telephone number in the member's record first. If that number has an account already, the security administrator gives the post directly.`,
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
        zh: `授予${seat.name}（${phone}）${node.name}的支部书记岗位：文件登记的书记，自${seat.from}任职。${names.length === 0 ? '' : `${names.join('、')}的支部书记岗位同时结束。`}`,
        en: `${seat.name} (${phone}) is to have the post of branch secretary at ${node.name}: registered by document as its secretary from ${seat.from}.${names.length === 0 ? '' : ` That of ${names.join(', ')} ends in the same moment.`}`,
      },
      beside: { zh: '号码是支部登记的，请先向本人核对。', en: 'The branch wrote the number down: check it with them first.' },
      asked: { params: { organisationId: node.id, memberId } },
      concerns: [accountId],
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
  const because = { zh: '您的岗位有变化。', en: 'Your posts have changed.' }
  await notify(ctx, [
    {
      accountId,
      kind: 'identity.toBegin',
      title: { zh: `您担任${node.name}的${roles[role].zh}`, en: `You are ${roles[role].en.toLowerCase()} at ${node.name}` },
      body: { zh: '先安排支部的下一次活动。', en: 'Arrange the next gathering of the branch first.' },
      because,
      href: '/meetings/plan',
      once: gettingStartedKey(node.id),
      insteadOf: seatedKey(node),
    },
    ...former.map((one) => ({
      accountId: one.accountId,
      kind: 'identity.post',
      title: { zh: `您不再担任${node.name}的${roles[role].zh}`, en: `You are no longer ${roles[role].en.toLowerCase()} at ${node.name}` },
      body: { zh: '新书记已经接手。谢谢您。', en: 'The new secretary has taken over. Thank you.' },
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
    title: { zh: `您担任${node.name}的${roles.RECORDER.zh}`, en: `You are ${roles.RECORDER.en.toLowerCase()} at ${node.name}` },
    body: { zh: '您是组织委员，支部的记录由您来记。', en: 'Your seat in the committee keeps the records of the branch.' },
    because: { zh: '您的岗位有变化。', en: 'Your posts have changed.' },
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
    title: { zh: `您是${node.name}的书记`, en: `You are the secretary of ${node.name}` },
    body: {
      zh: '已按文件登记。安全管理员授予岗位后，您就能安排活动、确认记录，到时会告诉您。',
      en: 'A document says so. Once the security administrator has given you the post you can arrange gatherings and confirm records; you will be told.',
    },
    because: { zh: '登记的是您本人的情况。', en: 'It is about you.' },
    href: '/me',
    once: seatedKey(node),
  })
}
