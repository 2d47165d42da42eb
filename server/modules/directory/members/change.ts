/** Membership changes (党员变动): how a decision updates a member's record and the ledger behind the yearly statistics. */
import { type memberChanges, standingItems } from '#contract/directory/members'
import { findNode } from '#modules/directory/organisations'
import { domainError, type Context, DomainError, type Node, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { keepUntilSuccessor, listLastApproverPosts } from './deceasedApprovers.ts'
import { setAffiliation, correctBranchSince } from './affiliation.ts'
import { checkDates } from './dates.ts'
import { fitDay } from './departureDay.ts'
import { voidLaterSuspension } from './laterSuspension.ts'
import { type MemberLedgerEntry, recordMemberChange, recordStageEnd, undoStageEnd } from './ledger.ts'
import { lockMemberStatus, type MemberStatus as OnFile } from './currentStatus.ts'
import {
  loadMemberAccounts,
  hasActiveRecord,
  isMember,
  type MemberAccounts,
  assertNoProtectedPost,
  syncMembershipPosts,
} from './membership.ts'
import { withEndedOfficesRecorded } from './offices.ts'
import { recountBranch } from './tallies.ts'
import { recordMemberDeath, withdrawMemberDeath } from './deaths.ts'

type Kind = (typeof memberChanges)[number]

const isCandidate = (m: OnFile) => hasActiveRecord(m) && !isMember(m)
const isOnProbation = (m: OnFile) => isMember(m) && m.stage === 'PROBATIONARY'
const isSuspended = (m: OnFile) => m.membership === 'SUSPENDED' && m.stage !== 'FORMER'
const hasMembership = (m: OnFile) => isMember(m) || isSuspended(m)
const terminated = (): Partial<OnFile> => ({ stage: 'FORMER', membership: 'TERMINATED' })
const inContact = { contact: 'IN_CONTACT', lostContactSince: null } as const

/** The precondition and effect of each decision. The four status axes (stage, membership, contact, mobility) are independent. */
const decisions = {
  ADMITTED: [isCandidate, (on) => ({ stage: 'PROBATIONARY', membership: 'NORMAL', joinedOn: on, fullMemberOn: null })],
  MADE_FULL: [isOnProbation, (on) => ({ stage: 'FULL', fullMemberOn: on })],
  DISQUALIFIED: [isOnProbation, terminated],
  SUSPENDED: [isMember, () => ({ membership: 'SUSPENDED' })],
  RESTORED: [isSuspended, () => ({ membership: 'NORMAL', ...inContact })],
  DIED: [(m) => hasMembership(m) || isCandidate(m), terminated],
  RESIGNED: [hasMembership, terminated],
  REMOVED: [hasMembership, terminated],
  OTHER_END: [hasMembership, terminated],
  CORRECTED_IN: [
    (m) => m.stage === 'FORMER',
    (_on, m) => ({ stage: m.fullMemberOn === null ? 'PROBATIONARY' : 'FULL', membership: 'NORMAL' }),
  ],
  LOST_CONTACT: [(m) => hasMembership(m) && m.contact === 'IN_CONTACT', (on) => ({ contact: 'LOST_CONTACT', lostContactSince: on })],
  FOUND: [(m) => hasMembership(m) && m.contact === 'LOST_CONTACT', () => inContact],
  ABROAD: [(m) => hasMembership(m) && m.mobility === 'RESIDENT', () => ({ mobility: 'ABROAD' })],
  BACK: [(m) => hasMembership(m) && m.mobility === 'ABROAD', () => ({ mobility: 'RESIDENT' })],
} satisfies Partial<Record<Kind, [can: (m: OnFile) => boolean, does: (on: string, m: OnFile) => Partial<OnFile>]>>

export interface Decision {
  kind: keyof typeof decisions
  /**
   * The legal date (Asia/Shanghai), not after today. For admission it is the day of the branch meeting; for full membership, the end of
   * probation.
   */
  on: string
  /** Title or number of the supporting document. */
  paper: string
  /** The case that decided it. */
  caseId?: string
  /** For full membership approved after its legal date: the member had no vote before this day. */
  approvedOn?: string
}

/** Returns true if the decision applies to a member in this status. */
export const isDecisionApplicable = (kind: Decision['kind'] | 'RIGHTS_REST', member: OnFile): boolean =>
  kind === 'RIGHTS_REST' ? hasMembership(member) : decisions[kind][0](member)

async function lockMember(ctx: Context, county: string, memberId: string): Promise<OnFile> {
  const member = await lockMemberStatus(ctx, county, memberId)
  if (member === undefined) throw new DomainError('NOT_FOUND')
  return member
}

const notApplicableError = ({ name }: OnFile) =>
  domainError(
    'KIND_NOT_APPLICABLE',
    `${name}当前的党籍状态不支持此变更，请核对党员信息。`,
    `The current status of ${name} does not allow this change. Check the member record.`,
  )

async function branchOf(ctx: Context, { organisationId }: OnFile): Promise<Node> {
  const branch = await findNode(ctx, organisationId)
  if (branch === undefined) throw new DomainError('NOT_FOUND')
  return branch
}

/** Stores a status and recounts the branch. Writes no ledger entry. */
export async function saveStatus(ctx: Context, { county, id: nodeId, path }: Node, memberId: string, m: OnFile): Promise<void> {
  await ctx.query(sql`
    update members.member set stage = ${m.stage}, membership = ${m.membership}, joined_on = ${m.joinedOn}, full_member_on = ${m.fullMemberOn},
      contact = ${m.contact}, lost_contact_since = ${m.lostContactSince}, mobility = ${m.mobility},
      flow_destination = case when ${m.mobility === 'RESIDENT'} then '' else flow_destination end, content_hash = ''::bytea, version = version + 1
    where county = ${county} and id = ${memberId}`)
  if (hasActiveRecord(m) || isSuspended(m)) await withdrawMemberDeath(ctx, memberId)
  await recountBranch(ctx, county, nodeId, path)
  ctx.emit({ type: 'members.member.changed', county, nodeId, path, subjectId: memberId })
}

/**
 * Applies a status change to the record, affiliation, posts, counts and ledger. Every change of membership status must use it. If the
 * day contradicts the member's history, the ledger keeps it beside the day that is used, and data quality reports the entry.
 * @param agree the approval check, run after all other checks pass
 * @throws DomainError DATES_DISAGREE, ASK_SUPERIOR
 */
export async function applyStatusChange(
  ctx: Context,
  services: Services,
  [before, after]: [OnFile, OnFile],
  { kind, on, paper, caseId }: Pick<MemberLedgerEntry, 'kind' | 'on' | 'caseId'> & { paper: string },
  agree?: (person: MemberAccounts) => Promise<void>,
): Promise<void> {
  checkDates(after, dayOf(ctx.now))
  const branch = await branchOf(ctx, before)
  const [{ county }, { memberId }] = [branch, before]
  if (!hasActiveRecord(before) && (hasActiveRecord(after) || hasMembership(after))) await assertNoSecondRecord(ctx, county, memberId)
  const person = await loadMemberAccounts(ctx, services, memberId)
  const gain = memberCountDelta(before, after)
  // The last approver's post cannot be ended first, and a branch may not end it. It stays until a successor is appointed.
  const keptPosts = kind === 'DIED' ? await listLastApproverPosts(ctx, services, person.posts) : []
  if (gain < 0) assertNoProtectedPost(ctx, branch, { ...person, posts: person.posts.filter((post) => !keptPosts.includes(post)) })
  await agree?.(person)
  const suspension = isSuspended(before) && after.stage === 'FORMER' ? await voidLaterSuspension(ctx, county, memberId, on) : undefined
  const stay = { county, memberId, organisationId: suspension?.organisationId ?? branch.id }
  const isEnd = suspension !== undefined || (hasActiveRecord(before) && !hasActiveRecord(after))
  const fitted =
    isEnd || gain !== 0 ? await fitDay(ctx, stay, { kind: gain > 0 ? 'arrival' : 'end', on, joinedOn: before.joinedOn }) : undefined
  const { on: day = on, organisationId = branch.id, registration } = fitted ?? {}
  // The member's group may have been dissolved while they were off the roster.
  if (!hasActiveRecord(before))
    await ctx.query(sql`update members.member set group_id = null where county = ${county} and id = ${memberId}`)
  await saveStatus(ctx, branch, memberId, after)
  await recordStageEnd(ctx, { county, memberId, on: day }, before.stage, after.stage)
  if (kind === 'ADMITTED') await backdateAffiliation(ctx, branch, memberId, day)
  else if (isEnd || hasActiveRecord(after) !== hasActiveRecord(before))
    await setAffiliation(ctx, county, memberId, hasActiveRecord(after) ? { organisationId: branch.id, groupId: null } : null, day)
  if (gain !== 0)
    await withEndedOfficesRecorded(ctx, [memberId], branch.path, async () => {
      await syncMembershipPosts(ctx, services, branch, memberId, after, person, kind !== 'DIED')
      for (const post of keptPosts) await keepUntilSuccessor(ctx, services, post)
    })
  const status = Object.fromEntries(standingItems.flatMap((item) => (before[item] === after[item] ? [] : [[item, before[item]]])))
  const entry = { county, memberId, organisationId, on: day, kind, gain: suspension?.gain ?? gain, paper, caseId }
  await recordMemberChange(ctx, { ...entry, replaced: { status, registration, suspension }, enteredOn: day === on ? null : on })
  if (kind === 'DIED') await recordMemberDeath(ctx, county, memberId)
  ctx.audit({ operation: 'members.putStanding', county, subjectId: memberId, rows: 1 })
}

/**
 * A person may have only one active record.
 * @throws DomainError KIND_NOT_APPLICABLE if they have applied again and have a new record
 */
export async function assertNoSecondRecord(ctx: Context, county: string, memberId: string): Promise<void> {
  const old = await ctx.find(sql`select from members.member where county = ${county} and id = ${memberId} and former_sealed is not null`)
  if (old === undefined) return
  throw domainError(
    'KIND_NOT_APPLICABLE',
    '该人员已重新申请入党，或本条登记已撤销。请先终止其新的申请或登记，并在本条党员信息中补填身份证号，再办理恢复。',
    'This person has reapplied, or this registration was voided. End their newer record and re-enter the identity number in this one before restoring it.',
  )
}

/** The change in the member count: 1, 0 or -1. */
export const memberCountDelta = (before: OnFile, after: OnFile): number => Number(isMember(after)) - Number(isMember(before))

/**
 * Applies a decision about a member. Requests no approval, because the calling procedure has already obtained it.
 * @throws DomainError NOT_FOUND, KIND_NOT_APPLICABLE if it does not fit the current status, DATES_DISAGREE, ASK_SUPERIOR
 */
export async function changeMemberStatus(
  ctx: Context,
  services: Services,
  county: string,
  memberId: string,
  decision: Decision,
): Promise<void> {
  const { kind, on, approvedOn = on } = decision
  const before = await lockMember(ctx, county, memberId)
  const [applies, effect] = decisions[kind]
  if (!applies(before)) throw notApplicableError(before)
  if (on > dayOf(ctx.now))
    throw domainError(
      'DATES_DISAGREE',
      '未到所填日期，请于当日或之后办理。',
      'This date is in the future. Try again on or after that date.',
    )
  await applyStatusChange(ctx, services, [before, { ...before, ...effect(on, before) }], decision)
  if (kind === 'MADE_FULL' && approvedOn > on) await recordRightsSuspension(ctx, county, memberId, on, addDays(approvedOn, -1))
}

/** Records a period without voting rights. It ends the period running on `from`, so it can restore rights early. Later periods stay. */
export async function recordRightsSuspension(ctx: Context, county: string, memberId: string, from: string, until: string): Promise<void> {
  const matchesMember = sql`county = ${county} and member_id = ${memberId}`
  await ctx.query(sql`delete from members.rest where ${matchesMember} and from_day = ${from}`)
  await ctx.query(
    sql`update members.rest set until_day = ${from}::date - 1 where ${matchesMember} and from_day < ${from} and until_day >= ${from}`,
  )
  await ctx.query(sql`insert into members.rest (county, member_id, from_day, until_day) values (${county}, ${memberId}, ${from}, ${until})`)
}

/**
 * Suspends the rights to vote and be elected, from `from` to `until` inclusive. The reason is not stored here.
 * @throws DomainError NOT_FOUND
 */
export async function suspendVotingRights(ctx: Context, county: string, memberId: string, from: string, until: string): Promise<void> {
  const member = await lockMember(ctx, county, memberId)
  await recordRightsSuspension(ctx, county, memberId, from, until)
  await ctx.query(sql`
    update members.member m set rights_suspended_until = (select max(until_day) from members.rest r where r.county = m.county and r.member_id = m.id)
    where county = ${county} and id = ${memberId}`)
  await saveStatus(ctx, await branchOf(ctx, member), memberId, member)
  ctx.audit({ operation: 'members.putStanding', county, subjectId: memberId, rows: 1 })
}

/** Backdates the affiliation if the person was registered only after the meeting that admitted them. */
async function backdateAffiliation(ctx: Context, { county, id }: Node, memberId: string, day: string): Promise<void> {
  const was = await ctx.find(sql`
    select from members.affiliation where county = ${county} and member_id = ${memberId} and organisation_id = ${id} and valid_from <= ${day}::date`)
  if (was === undefined) await correctBranchSince(ctx, county, memberId, id, day)
}

/**
 * Sets the pre-admission stage of an applicant, or of a former member who applies again, from the document's date. Idempotent.
 * @throws DomainError NOT_FOUND, KIND_NOT_APPLICABLE for a member
 */
export async function setStage(
  ctx: Context,
  county: string,
  memberId: string,
  stage: 'APPLICANT' | 'ACTIVIST' | 'DEVELOPMENT_TARGET',
  on: string,
): Promise<void> {
  const before = await lockMember(ctx, county, memberId)
  if (hasMembership(before)) throw notApplicableError(before)
  if (before.stage === stage && hasActiveRecord(before)) return
  const branch = await branchOf(ctx, before)
  await saveStatus(ctx, branch, memberId, { ...before, stage, membership: 'NONE' })
  await recordStageEnd(ctx, { county, memberId, on }, before.stage, stage)
  if (!hasActiveRecord(before)) await setAffiliation(ctx, county, memberId, { organisationId: branch.id, groupId: null }, dayOf(ctx.now))
}

/** Returns a candidate to the stage before a `setStage` that was a mistake. @throws DomainError NOT_FOUND, KIND_NOT_APPLICABLE */
export async function restoreStage(ctx: Context, county: string, memberId: string, stage: 'APPLICANT' | 'ACTIVIST'): Promise<void> {
  const before = await lockMember(ctx, county, memberId)
  if (hasMembership(before) || !hasActiveRecord(before)) throw notApplicableError(before)
  await saveStatus(ctx, await branchOf(ctx, before), memberId, { ...before, stage })
  await undoStageEnd(ctx, { county, memberId }, stage)
}
