/**
 * Transfers (组织关系转接) to another branch in any county (docs/adr/0035). The MEMBER post moves with the member. Group, offices and seats
 * belong to the old branch and end. The member and both branches are notified.
 */
import { randomUUID } from 'node:crypto'
import type { transferMember } from '#contract/directory/members'
import type { BodyOf } from '#contract/operation'
import { endSeats, findNode } from '#modules/directory/organisations'
import {
  type Context,
  DomainError,
  endPosts,
  listPostHolders,
  movePosts,
  type Node,
  notify,
  type LocalizedText,
  type Services,
  sql,
  validationError,
} from '#platform'
import { formatDayWithYear, dayOf } from '#rules'
import { endStay, lastDayInOtherBranch } from './affiliation.ts'
import { assertNoPendingDecision, withBranchScope, type Branch } from './branchScope.ts'
import { amendRepeatedTransfer } from './corrections/request.ts'
import { findDayConflict, fitDay } from './departureDay.ts'
import { isRestructuring, isWholesale, listLedgerEntries, recordMemberChange, type AssumedRegistration } from './ledger.ts'
import { loadMemberAccounts, assertNoProtectedPost } from './membership.ts'
import { endBranchOffices, withEndedOfficesRecorded } from './offices.ts'
import { recountBranch } from './tallies.ts'
import { holdsMembers, noDirectMembersError } from './write.ts'

interface DepartingMember {
  id: string
  name: string
  accountId: string | null
  /** 1 if the person is counted as a member, otherwise 0. */
  gain: number
  /** False for a suspended or former member. Only their record moves. */
  isInFile: boolean
  on: string
  groupId: string | null
}

interface TransferOptions {
  /**
   * The first day in the new branch, Asia/Shanghai. For a member who joined the old branch after that day, their arrival day is used, and
   * the ledger keeps both.
   */
  on: string
  /** Title or number of the supporting document. */
  paper?: string
  /** The case that decided it. */
  caseId?: string
  /** The member moves to where they live or work, and so stops being a floating member. */
  settles?: true
}

/** SQL: the day on which member `m` last joined their branch or its roster. A change of group does not count. */
const earliestTransferDaySql = sql`greatest(
  (select min(a.valid_from) from members.affiliation a where a.county = m.county and a.member_id = m.id and a.organisation_id = m.organisation_id
    and a.valid_from >= ${lastDayInOtherBranch(sql`m.county`, sql`m.id`, sql`m.organisation_id`)}),
  (select max(c.on_day) from members.change c where c.county = m.county and c.member_id = m.id and (c.gain <> 0 or c.kind = 'MOVED_IN')))`

/**
 * Ends the members' affiliations, offices and seats in a branch, and moves their records.
 * @param to null for a destination outside the province
 */
async function leaveBranch(
  ctx: Context,
  from: Branch,
  to: Branch | null,
  memberIds: readonly string[] | null,
  move: TransferOptions,
): Promise<DepartingMember[]> {
  const { county } = from
  const { on: day, paper = '', caseId, settles = false } = move
  const chosen = memberIds === null ? sql`` : sql`and m.id = any(${memberIds}::uuid[])`
  const locked = await ctx.query(sql<{ id: string; joinedOn: string | null }>`
    select id, joined_on from members.member m where m.county = ${county} and m.organisation_id = ${from.id} ${chosen} order by id for update`)
  const ids = locked.map(({ id }) => id)
  if (ids.length === 0) return []
  const isEntered = !isWholesale(move)
  const registrations = new Map<string, AssumedRegistration | undefined>()
  for (const { id: memberId, joinedOn } of isEntered ? locked : []) {
    const { registration } = await fitDay(ctx, { county, memberId, organisationId: from.id }, { kind: 'move', on: day, joinedOn })
    registrations.set(memberId, registration)
  }
  const people = await ctx.query(sql<DepartingMember>`
    select m.id, m.name, m.group_id, (m.stage in ('FULL', 'PROBATIONARY') and m.membership = 'NORMAL')::int as gain,
      (select a.id from platform.account a where a.subject_id = m.id and a.closed_at is null limit 1) as "accountId",
      exists (select from members.affiliation where county = m.county and member_id = m.id and valid_to is null) as "isInFile",
      greatest(${day}::date, ${earliestTransferDaySql}) as "on"
    from members.member m where m.county = ${county} and m.id = any(${ids}::uuid[]) order by m.pinyin, m.id`)
  for (const { id: memberId, on, gain, groupId } of people.filter(({ isInFile }) => isInFile)) {
    const stay = { county, memberId, organisationId: from.id }
    await endStay(ctx, stay, on)
    await recordMemberChange(ctx, {
      ...stay,
      on,
      kind: 'MOVED_OUT',
      gain: -gain,
      otherId: to?.id ?? null,
      paper,
      caseId,
      replaced: { groupId, registration: registrations.get(memberId) },
      enteredOn: isEntered && on !== day ? day : null,
    })
  }
  await ctx.query(
    sql`select members.rehome(${county}, ${ids}::uuid[], ${to?.county ?? null}, ${to?.id ?? null}, ${to?.path ?? null}, ${day})`,
  )
  const endOffices = async () => {
    if (memberIds !== null) await endBranchOffices(ctx, from.id, ids)
    await endSeats(ctx, ids, from.path, to?.path ?? null, day)
    if (to === null) await endPosts(ctx, ids)
  }
  const isVoidable = isEntered ? ids.length === 1 : isRestructuring(move)
  await withEndedOfficesRecorded(ctx, isVoidable ? ids : [], from.path, endOffices)
  await recountBranch(ctx, county, from.id, from.path)
  const at = to ?? from
  for (const { id: subjectId, on } of people) {
    const data = { from: from.id, fromCounty: county, on, outside: to === null, settles: settles || to?.county !== county }
    ctx.emit({ type: 'members.member.transferred', county: at.county, nodeId: at.id, path: at.path, subjectId, data })
  }
  return people
}

/** SQL: a relation `p` of these people and their days. */
const daysOf = (people: readonly DepartingMember[]) =>
  sql`unnest(${people.map(({ id }) => id)}::uuid[], ${people.map(({ on }) => on)}::date[]) as p(id, day)`

/**
 * Transfers members to a branch in any county and keeps their affiliation history. The caller must invalidate cached sessions afterwards.
 * @param memberIds null for all members, when the branch has ended
 * @returns the number of members moved from `from`
 */
export async function transferMembersToBranch(
  ctx: Context,
  from: Branch,
  to: Branch,
  memberIds: readonly string[] | null,
  move: TransferOptions,
): Promise<number> {
  const people = await withBranchScope(ctx, from, (branchCtx) => leaveBranch(branchCtx, from, to, memberIds, move))
  const { county, id: organisationId } = to
  const active = people.filter(({ isInFile }) => isInFile)
  await ctx.query(sql`
    insert into members.affiliation (county, member_id, organisation_id, valid_from, said) select ${county}, id, ${to.id}, day, true from ${daysOf(active)}`)
  for (const { id: memberId, on, gain } of active)
    await recordMemberChange(ctx, {
      county,
      memberId,
      organisationId,
      on,
      kind: 'MOVED_IN',
      gain,
      otherId: from.id,
      paper: move.paper ?? '',
      caseId: move.caseId,
    })
  await withBranchScope(ctx, to, (branchCtx) => recountBranch(branchCtx, county, to.id, to.path))
  if (people.length === 0) return 0
  const ids = people.map(({ id }) => id)
  await movePosts(ctx, ids, 'MEMBER', from.id, to.id, move.on)
  await notifyTransfer(ctx, from, to, people, move.on)
  return people.length
}

/**
 * Transfers a member to another province or the army. No active record remains here, so their posts end and their account is unlinked; it
 * can be linked again if they return. The caller must invalidate cached sessions afterwards.
 * @param name the destination's name
 * @returns false if the member did not belong to `from`
 * @throws DomainError ASK_SUPERIOR if they have a post that the caller may not end
 */
export async function transferOut(
  ctx: Context,
  services: Services,
  from: Node,
  memberId: string,
  name: string,
  move: TransferOptions,
): Promise<boolean> {
  assertNoProtectedPost(ctx, from, await loadMemberAccounts(ctx, services, memberId))
  const people = await withBranchScope(ctx, from, (branchCtx) => leaveBranch(branchCtx, from, null, [memberId], move))
  if (people.length === 0) return false
  await notifyTransfer(ctx, from, { name }, people, move.on)
  await ctx.query(sql`update platform.account set subject_id = null where subject_id = ${memberId}`)
  return true
}

/** @param to has no ID if it is outside the province */
async function notifyTransfer(
  ctx: Context,
  from: Branch,
  to: { id?: string; name: string },
  people: readonly DepartingMember[],
  day: string,
): Promise<void> {
  // A merger also moves the records of candidates and former members, whom its preview does not count.
  const members = people.filter(({ isInFile, gain }) => isInFile && gain !== 0)
  const names = (members.length > 0 ? members : people).map(({ name }) => name)
  const message: LocalizedText = {
    zh: `${names.join('、')}自${formatDayWithYear(day).zh}起由${from.name}转至${to.name}。`,
    en: `From ${day} on ${names.join(', ')} belong${names.length === 1 ? 's' : ''} to ${to.name}, no longer to ${from.name}.`,
  }
  const once = `members.transferred:${randomUUID()}`
  const common = { kind: 'members.transferred', once }
  const own = people.flatMap(({ accountId }) => accountId ?? [])
  const offices = async (nodeId: string | undefined) =>
    nodeId === undefined ? [] : (await listPostHolders(ctx, nodeId, ['BRANCH_SECRETARY', 'RECORDER'])).filter((id) => !own.includes(id))
  const [old, next] = [await offices(from.id), await offices(to.id)]
  await notify(ctx, [
    ...own.map((accountId) => ({
      ...common,
      accountId,
      title: { zh: `您的组织关系已转至${to.name}`, en: `Your membership has been transferred to ${to.name}` },
      body: {
        zh: `自${formatDayWithYear(day).zh}起，您由${from.name}转至${to.name}参加组织生活。如有疑问，请联系上级党组织。`,
        en: `From ${day}, you attend meetings at ${to.name} instead of ${from.name}. Contact the superior organisation with any questions.`,
      },
      because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
      href: '/me',
    })),
    ...old.map((accountId) => ({
      ...common,
      accountId,
      title: { zh: `${names.length}名党员转出${from.name}`, en: `Members transferred from ${from.name}: ${names.length}` },
      body: message,
      because: { zh: `您负责${from.name}。`, en: `You manage ${from.name}.` },
      href: '/meetings',
    })),
    ...next.map((accountId) => ({
      ...common,
      accountId,
      title: { zh: `${names.length}名党员转入${to.name}`, en: `Members transferred to ${to.name}: ${names.length}` },
      body: message,
      because: { zh: `您负责${to.name}。`, en: `You manage ${to.name}.` },
      href: '/meetings',
    })),
  ])
}

/**
 * Checks a transfer that is dated before the member's first recorded day in the branch (`came`). If that day is only assumed, the limit is
 * the joining date or a later entry.
 * @throws DomainError DATES_DISAGREE, which names the earliest possible day
 */
async function assertMovableBefore(
  ctx: Context,
  from: Node,
  { memberId, joinedOn, came }: { memberId: string; joinedOn: string | null; came: string },
  since: string,
): Promise<void> {
  const entries = await listLedgerEntries(ctx, [from.county], memberId)
  const findConflict = (on: string) => findDayConflict(entries, { kind: 'move', on, joinedOn })
  const isAssumed = entries.some((entry) => entry.isAssumed)
  if (isAssumed && findConflict(since) === undefined) return
  const limit = isAssumed ? findConflict(joinedOn ?? since)?.on : came
  const [zh, en] =
    limit === undefined
      ? [`不得早于入党日期（${joinedOn}）`, `the member did not join the Party until ${joinedOn}`]
      : [`不得早于党员转入${from.name}的日期（${limit}）`, `the member did not join ${from.name} until ${limit}`]
  throw validationError('DATES_DISAGREE', 'body.since', zh, en)
}

/**
 * Transfers one member, for a caller above both branches. Idempotent; sent again with another day, it corrects the day.
 * @returns the member's new branch
 * @throws DomainError NOT_FOUND, KIND_NOT_APPLICABLE, DATES_DISAGREE, WRONG_STATE
 */
export async function transferOne(
  ctx: Context,
  services: Services,
  node: Node,
  memberId: string,
  { branchId, since }: BodyOf<typeof transferMember>,
): Promise<Node> {
  const to = await findNode(ctx, branchId)
  if (to === undefined || !ctx.scope.contains(to.path)) throw new DomainError('NOT_FOUND')
  const member = await ctx.get(sql<{ organisationId: string; joinedOn: string | null; came: string | null }>`
    select m.organisation_id, m.joined_on,
      (select ${earliestTransferDaySql} from members.affiliation o where o.county = m.county and o.member_id = m.id and o.valid_to is null) as came
    from members.member m where m.id = ${memberId} and ${ctx.scope.covers(sql`m.path`)} for update`)
  if (member.organisationId === to.id) {
    await amendRepeatedTransfer(ctx, services, to, memberId, since)
    return to
  }
  const from = await findNode(ctx, member.organisationId)
  if (from === undefined || !from.path.startsWith(node.path)) throw new DomainError('NOT_FOUND')
  if (!holdsMembers(to.kind)) throw noDirectMembersError(to.name)
  if (to.ended) throw new DomainError('ENDED')
  if (since > dayOf(ctx.now)) throw validationError('DATES_DISAGREE', 'body.since', '日期不能晚于今天', 'the date cannot be in the future')
  if (member.came !== null && since < member.came) await assertMovableBefore(ctx, from, { ...member, memberId, came: member.came }, since)
  await assertNoPendingDecision(ctx, from, memberId)
  await transferMembersToBranch(ctx, from, to, [memberId], { on: since })
  ctx.audit({ operation: 'members.transferMember', county: from.county, subjectId: memberId, rows: 1 })
  ctx.after(() => services.forget())
  return to
}
