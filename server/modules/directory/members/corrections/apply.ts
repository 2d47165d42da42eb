/** Applies a planned correction to the member's record, affiliations and ledger, and to what followed from the change. */
import { correctMemberChange } from '#contract/directory/memberChanges'
import { randomUUID } from 'node:crypto'
import { endSeats } from '#modules/directory/organisations'
import {
  addJob,
  type Consequence,
  type Context,
  joinSentences,
  describeConsequences,
  hashOfMatter,
  type Job,
  listPostHolders,
  markConsequencesUndone,
  movePosts,
  type Node,
  notifyAll,
  rejectApprovals,
  type Services,
  sql,
  undoConsequences,
  update,
} from '#platform'
import { dayOf } from '#rules'
import { deleteStay, endStay, moveStayStart, setAffiliation } from '../affiliation.ts'
import { withTreeScope } from '../branchScope.ts'
import { assertNoSecondRecord, memberCountDelta, saveStatus } from '../change.ts'
import { fitDay } from '../departureDay.ts'
import { restoreSuspension, voidLaterSuspension } from '../laterSuspension.ts'
import { amendLedgerEntry, recordStageEnd, type StoredEntry, undoStageEnd, type Voiding, voidLedgerEntries } from '../ledger.ts'
import { hasActiveRecord, loadMemberAccounts, syncMembershipPosts } from '../membership.ts'
import { endBranchOffices } from '../offices.ts'
import { encryptPersonalNumbers } from '../personalNumbers.ts'
import { recountBranch } from '../tallies.ts'
import { entriesOf, isMove, matterOf } from './changes.ts'
import { describeWrongDocuments } from './documents.ts'
import { summarize } from './effects.ts'
import type { LaterSuspension, Plan } from './plan.ts'
import { findLostGroupId, followRecord, restoreGroup, stayAt, undoDeparture } from './stays.ts'

export interface Correction extends Voiding {
  /** The data that was erased when the member left the province. */
  erased?: { identityNumber: string; phone: string | null; address: string } | undefined
}

/** The record was a double entry, or belongs in another branch. Like that of a person who applies again, it gives up its numbers. */
async function voidRegistration(ctx: Context, services: Services, { member, status, home }: Plan): Promise<void> {
  const { county, memberId } = member
  const after = { ...member, ...status }
  await ctx.query(sql`delete from members.affiliation where county = ${county} and member_id = ${memberId}`)
  await saveStatus(ctx, home, memberId, after)
  await syncMembershipPosts(ctx, services, home, memberId, after, await loadMemberAccounts(ctx, services, memberId), false)
  await ctx.query(
    sql`update members.member set former_sealed = identity_sealed, group_id = null where county = ${county} and id = ${memberId}`,
  )
  const { identityMasked: _masked, ...placeholders } = encryptPersonalNumbers(services.secrets, randomUUID(), null)
  await ctx.query(update('members.member', { county, id: memberId }, placeholders))
  await ctx.query(sql`update platform.account set subject_id = null where subject_id = ${memberId}`)
}

/** Closes the gap between a departure and the change that took it back. */
async function voidPair(ctx: Context, { member, change: { entry, arrival } }: Plan, until: string): Promise<void> {
  if (arrival !== undefined) await deleteStay(ctx, arrival, arrival.on, until)
  await undoDeparture(ctx, entry, until)
  const groupId = await findLostGroupId(ctx, entry, until)
  if (groupId !== undefined && hasActiveRecord(member)) await restoreGroup(ctx, entry, groupId)
}

/** Continues the stay that the end of a membership cut short, until the suspension that it had voided. */
async function returnToSuspension(ctx: Context, { member, change: { entry }, branch }: Plan, suspension: LaterSuspension): Promise<void> {
  await undoDeparture(ctx, entry)
  await followRecord(ctx, entry, branch, suspension.branch)
  await restoreSuspension(ctx, suspension.entry, member.joinedOn)
}

async function voidStatusChange(ctx: Context, services: Services, plan: Plan): Promise<void> {
  const { member, change, suspension, status, branch, home } = plan
  const { entry } = change
  const { county, memberId } = member
  const after = { ...member, ...status }
  if (member.stage === 'FORMER' && after.stage !== 'FORMER') await assertNoSecondRecord(ctx, county, memberId)
  if (hasActiveRecord(member) && !hasActiveRecord(after)) await deleteStay(ctx, entry, entry.on)
  if (!hasActiveRecord(member) && hasActiveRecord(after)) {
    await undoDeparture(ctx, entry)
    await followRecord(ctx, entry, branch, home)
    await restoreGroup(ctx, member)
  }
  if (suspension !== undefined) await returnToSuspension(ctx, plan, suspension)
  if (status.stage !== undefined) await undoStageEnd(ctx, member, status.stage)
  await saveStatus(ctx, home, memberId, after)
  if (memberCountDelta(member, after) !== 0)
    await syncMembershipPosts(ctx, services, home, memberId, after, await loadMemberAccounts(ctx, services, memberId))
}

/** Brings the record back from the other branch. Offices that the member got there end. */
async function returnFromBranch(ctx: Context, { member: { memberId }, change: { entry, arrival }, branch, home }: Plan): Promise<void> {
  const today = dayOf(ctx.now)
  if (arrival !== undefined) await deleteStay(ctx, arrival, arrival.on)
  await ctx.query(
    sql`select members.rehome(${home.county}, ${[memberId]}::uuid[], ${branch.county}, ${branch.id}, ${branch.path}, ${today})`,
  )
  await endBranchOffices(ctx, home.id, [memberId])
  await endSeats(ctx, [memberId], home.path, branch.path, today)
  await movePosts(ctx, [memberId], 'MEMBER', home.id, branch.id, today)
  await recountBranch(ctx, home.county, home.id, home.path)
  // As with any transfer, a floating registration and its pass cannot follow to another county.
  const data = { from: home.id, fromCounty: home.county, on: entry.on, outside: false, settles: home.county !== branch.county }
  ctx.emit({ type: 'members.member.transferred', county: branch.county, nodeId: branch.id, path: branch.path, subjectId: memberId, data })
}

async function voidMove(ctx: Context, services: Services, plan: Plan, { erased }: Correction): Promise<void> {
  const { member, change, branch } = plan
  const { memberId } = member
  if (erased === undefined) await returnFromBranch(ctx, plan)
  else {
    await ctx.query(sql`select members.restore_stub(${member.county}, ${memberId})`)
    const numbers = encryptPersonalNumbers(services.secrets, erased.identityNumber, erased.phone)
    await ctx.query(update('members.member', { county: member.county, id: memberId }, { ...numbers, address: erased.address }))
  }
  await undoDeparture(ctx, change.entry)
  await restoreGroup(ctx, stayAt(branch, memberId), change.entry.replaced?.groupId)
  await saveStatus(ctx, branch, memberId, member)
}

async function amendMove(ctx: Context, { member, change }: Plan, on: string, voiding: Voiding): Promise<void> {
  const { entry, arrival } = change
  // The stay in the new branch is open, so the old one is only lengthened or shortened.
  await undoDeparture(ctx, entry, on > entry.on ? on : entry.on)
  const ownIds = entriesOf(change).map(({ id }) => id)
  const { registration } = await fitDay(ctx, entry, { kind: 'move', on, joinedOn: member.joinedOn }, ownIds)
  await endStay(ctx, entry, on)
  await amendLedgerEntry(ctx, entry, { ...entry, on, replaced: { ...entry.replaced, registration, isDayUnknown: undefined } }, voiding)
  if (arrival === undefined) return
  await moveStayStart(ctx, arrival, arrival.on, on)
  await amendLedgerEntry(ctx, arrival, { ...arrival, on }, voiding)
}

/** The values of an entry that depend on its day. */
type DayValues = Pick<StoredEntry, 'organisationId' | 'gain' | 'replaced'>

/** Ends the member's open stay on the corrected day. */
async function endStayOn(ctx: Context, { member, change, suspension }: Plan, branch: Node, on: string): Promise<DayValues> {
  const { entry, earlierStatus } = change
  const stay = stayAt(branch, member.memberId)
  const { organisationId, registration } = await fitDay(ctx, stay, { kind: 'end', on, joinedOn: member.joinedOn }, [entry.id])
  await setAffiliation(ctx, member.county, member.memberId, null, on)
  const replaced = { status: earlierStatus, registration, suspension: suspension?.entry }
  return { organisationId, gain: (suspension?.entry ?? entry).gain, replaced }
}

/** Moves the day on which a member left the roster. The new day can be on the other side of their suspension. */
async function amendDeparture(ctx: Context, plan: Plan, on: string): Promise<DayValues> {
  const { member, change, suspension, branch, home } = plan
  if (suspension?.action === 'restore') {
    await returnToSuspension(ctx, plan, suspension)
    return { organisationId: home.id, gain: 0, replaced: { status: change.earlierStatus } }
  }
  if (suspension?.action === 'void') {
    await voidLaterSuspension(ctx, suspension.entry.county, member.memberId, on)
    return endStayOn(ctx, plan, suspension.branch, on)
  }
  await undoDeparture(ctx, change.entry)
  return endStayOn(ctx, plan, await followRecord(ctx, change.entry, branch, suspension?.branch ?? home, on), on)
}

async function amendStatusChange(ctx: Context, plan: Plan, on: string, voiding: Voiding): Promise<void> {
  const { member, change, suspension, status, home } = plan
  const { entry, earlierStatus } = change
  const wasActive = hasActiveRecord({ ...member, ...earlierStatus })
  if (!wasActive && hasActiveRecord(member)) await moveStayStart(ctx, entry, entry.on, on)
  const isDeparture = suspension !== undefined || (wasActive && !hasActiveRecord(member))
  const amended = { ...entry, on, ...(isDeparture && (await amendDeparture(ctx, plan, on))) }
  if (earlierStatus.stage !== undefined) {
    await undoStageEnd(ctx, member, earlierStatus.stage)
    await recordStageEnd(ctx, { ...member, on }, earlierStatus.stage, member.stage)
  }
  await amendLedgerEntry(ctx, entry, amended, voiding)
  await saveStatus(ctx, home, member.memberId, { ...member, ...status })
}

async function correctRecord(ctx: Context, services: Services, plan: Plan, correction: Correction): Promise<void> {
  const { change, counterChange, needlessMoves, on } = plan
  if (on !== undefined) return (isMove(change) ? amendMove : amendStatusChange)(ctx, plan, on, correction)
  await voidLedgerEntries(ctx, [change, counterChange ?? [], needlessMoves].flat().flatMap(entriesOf), correction)
  if (change.isRegistration) return voidRegistration(ctx, services, plan)
  if (counterChange !== undefined) return voidPair(ctx, plan, counterChange.entry.on)
  return isMove(change) ? voidMove(ctx, services, plan, correction) : voidStatusChange(ctx, services, plan)
}

/** Tells the member and the officers of both branches, who were told of the change. */
async function notifyOfCorrection(
  ctx: Context,
  plan: Plan,
  accounts: readonly string[],
  branches: readonly Node[],
  { correctionId }: Voiding,
) {
  const title = {
    zh: `${plan.member.name}的一项变动记录已${plan.on === undefined ? '撤销' : '更正'}`,
    en: `A change for ${plan.member.name} was ${plan.on === undefined ? 'voided' : 'corrected'}`,
  }
  const notice = { kind: 'members.corrected', title, once: `members.corrected:${correctionId}` }
  await notifyAll(ctx, accounts, {
    ...notice,
    body: joinSentences([
      summarize(plan),
      ...describeWrongDocuments(plan.documents),
      ...describeConsequences(ctx, plan.consequences, 'subject'),
    ]),
    because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
    href: '/me',
  })
  for (const { id, name } of branches) {
    const officers = await listPostHolders(ctx, id, ['BRANCH_SECRETARY', 'RECORDER'])
    await notifyAll(
      ctx,
      officers.filter((officer) => officer !== ctx.account.id && !accounts.includes(officer)),
      {
        ...notice,
        body: joinSentences([summarize(plan), ...describeWrongDocuments(plan.documents), ...plan.followUps]),
        because: { zh: `您负责${name}。`, en: `You manage ${name}.` },
        href: '/member-changes',
      },
    )
  }
}

const undoJobName = 'members.undoConsequences'

/** Marks a member's consequences as undone, and queues the job that restores their records. */
export async function queueConsequenceUndo(ctx: Context, memberId: string, consequences: readonly Consequence[]): Promise<void> {
  if (consequences.length === 0) return
  const ids = consequences.map(({ id }) => id)
  await markConsequencesUndone(ctx, ids)
  await addJob(ctx, undoJobName, { memberId, ids })
}

/** Applies a plan that has no obstacle. The caller must have locked the member and obtained any approval. */
export const applyCorrection = (outer: Context, services: Services, plan: Plan, correction: Correction): Promise<void> =>
  withTreeScope(outer, async (ctx) => {
    const { member, change, on = change.entry.on, consequences } = plan
    const { memberId } = member
    const { accounts } = await loadMemberAccounts(ctx, services, memberId)
    for (const document of plan.documents) await document.revoke(ctx)
    await correctRecord(ctx, services, plan, correction)
    await plan.sourceCase?.correct(ctx, correction.reason)
    await rejectApprovals(ctx, sql`t.matter = ${hashOfMatter(correctMemberChange, matterOf(change.entry))}`, '该记录已另行撤销或更正。')
    await queueConsequenceUndo(ctx, memberId, consequences)
    const branches = [...new Map([plan.branch, plan.otherBranch ?? plan.home, plan.home].map((node) => [node.id, node])).values()]
    const data = { since: on < change.entry.on ? on : change.entry.on }
    for (const branch of branches) ctx.happened('members.member.corrected', branch, memberId, { data })
    await notifyOfCorrection(ctx, plan, accounts, branches, correction)
    ctx.after(() => services.forget())
  })

/** Restores what a voided change had ended. Its event then applies the departure that remains, if only the day was corrected. */
export const undoConsequencesJob = (services: Services): Job => ({
  name: undoJobName,
  async work(ctx, { memberId, ids }) {
    await undoConsequences(ctx, services, ids as string[])
    const member = await ctx.find(sql<{ county: string; nodeId: string; path: string; subjectId: string }>`
      select county, organisation_id as node_id, path, id as subject_id from members.member where id = ${memberId}`)
    if (member !== undefined) ctx.emit({ type: 'members.member.changed', ...member })
  },
})
