/**
 * Separation of duties for records. A contributor is a person who wrote the record, marked another person's attendance or admitted a guest.
 * Contributors and absent members cannot confirm it. The branch's remaining confirmers are notified, or the superior's if there are none.
 */
import { holds, ofMembership, rolesWith } from '#contract/roles'
import { clearVacancies, formatStaffingNotice, listOpenVacancies, putVacancies, type StaffedWorkflow } from '#modules/core/staffing'
import {
  withAlternateApprovers,
  findNode,
  isCallerOnCommittee,
  type AlternateApprover,
  listAlternateApprovers,
} from '#modules/directory/organisations'
import {
  type Context,
  DomainError,
  type Contributors,
  type LocalizedText,
  type Node,
  sql,
  retractNotifications,
  notifyAll,
  isUsablePostSql,
} from '#platform'
import type { MeetingScope } from './scope.ts'
import { type ListRow, type StoredGathering, loadGathering } from './read.ts'
import { assertStepAllowed } from './states.ts'
import { updateGathering } from './steps.ts'

/** Returns the gathering's contributor accounts (`hands`) plus the caller. The gathering must be locked. */
export const contributorsWithCaller = (ctx: Context, { hands }: Pick<StoredGathering, 'hands'>): string[] => [
  ...new Set([...hands, ctx.account.id]),
]

type RecordAuthors = Pick<StoredGathering, 'id' | 'hands' | 'recorderAccountId'>

/** Returns the people who may not confirm: contributors, and absent members, who cannot know whether the record is right. */
const excludedConfirmers = ({ county }: MeetingScope, { id, hands, recorderAccountId }: RecordAuthors): Contributors => ({
  accounts: recorderAccountId === null ? hands : [...hands, recorderAccountId],
  subjects: sql`array(select r.member_id from meetings.attendance r
    where r.county = ${county} and r.gathering_id = ${id} and r.state in ('ABSENT', 'LEAVE', 'EXCUSED_LONG_TERM'))`,
})

/**
 * Returns whether the record was returned for correction and not yet rewritten. Always false for a dissolved branch, which cannot rewrite
 * it.
 */
export const isReturned = ({ ended }: MeetingScope, { recordHash }: Pick<StoredGathering, 'recordHash'>): boolean =>
  !ended && recordHash?.length === 0

/** Lists the people who can confirm the record now. */
export const confirmersOf = async (
  ctx: Context,
  branch: MeetingScope,
  gathering: RecordAuthors & Pick<StoredGathering, 'recordHash'>,
): Promise<AlternateApprover[]> =>
  isReturned(branch, gathering) ? [] : listAlternateApprovers(ctx, branch, 'confirm:gathering', excludedConfirmers(branch, gathering))

/** Returns whether the caller can confirm the record in their current post. */
export const mayConfirm = async (ctx: Context, branch: MeetingScope, confirmers: readonly AlternateApprover[]): Promise<boolean> => {
  const { account, post } = ctx.caller
  if (post === null || !holds(post.role, 'confirm:gathering') || !confirmers.some(({ accountId }) => accountId === account?.id))
    return false
  return !ofMembership.includes(post.role) || isCallerOnCommittee(ctx, branch.id)
}

/** Returns whether a record of the caller's own organisation awaits their confirmation. */
export async function awaitsCallerConfirmation(ctx: Context, { id, state, organisationId }: ListRow): Promise<boolean> {
  const { node } = ctx.post
  if (state !== 'DRAFT_MINUTES' || organisationId !== node.id) return false
  return mayConfirm(ctx, node, await confirmersOf(ctx, node, await loadGathering(ctx, node, id)))
}

/**
 * Returns the people who may not confirm this gathering, or none if it does not await confirmation. Locks the row before checking its
 * state, because the caller may be writing the record concurrently.
 */
export async function lockAndGetContributors(ctx: Context, branch: MeetingScope, gatheringId: string): Promise<Contributors> {
  const gathering = await ctx.find(sql<RecordAuthors & Pick<StoredGathering, 'state'>>`
    select id, state, hands, recorder_account_id from meetings.gathering
    where county = ${branch.county} and id = ${gatheringId} and organisation_id = ${branch.id} for update`)
  if (gathering?.state !== 'DRAFT_MINUTES') return {}
  return withAlternateApprovers(ctx, branch, 'confirm:gathering', excludedConfirmers(branch, gathering))
}

const source = 'minutes'

async function reportMissingConfirmer(ctx: Context, branch: MeetingScope, gathering: RecordAuthors): Promise<void> {
  const { accounts, subjects } = excludedConfirmers(branch, gathering)
  const { barredIds } = await ctx.get(sql<{ barredIds: string[] }>`select (${accounts}::uuid[] || ${subjects})::text[] as barred_ids`)
  const step = { name: 'confirm', place: branch, permission: 'confirm:gathering', barredIds, escalates: true } as const
  await putVacancies(ctx, source, { county: branch.county, id: gathering.id }, [step])
}

/** Names the missing post if no person can confirm the record. */
export const findMissingConfirmer = async (ctx: Context, gatheringId: string): Promise<LocalizedText | undefined> =>
  formatStaffingNotice(await listOpenVacancies(ctx, source, gatheringId))

/** SQL: a person who still holds an office has been asked to confirm the record of gathering `g`. */
const isWithOfficer = sql`exists (
  select from platform.notification n join platform.post p on p.account_id = n.account_id join organisations.organisation o on o.id = p.node_id
  where n.once = 'meetings.toConfirm:' || g.id and n.kind like '%.to%' and ${isUsablePostSql}
    and p.role = any(${rolesWith('confirm:gathering')}::text[]) and starts_with(g.path, o.path))`

export const minutesStaffing: StaffedWorkflow = {
  source,
  selectAffected: (changed) => sql`
    select county, id from meetings.gathering g where state = 'DRAFT_MINUTES' and starts_with(path, ${changed?.path ?? ''})
      and (organisation_id = ${changed?.id ?? null} or not ${isWithOfficer})`,
  async recheck(ctx, _services, { county, id }) {
    const draft = await ctx.find(sql<{ organisationId: string }>`
      select organisation_id from meetings.gathering where county = ${county} and id = ${id} and state = 'DRAFT_MINUTES' for update`)
    const branch = draft && (await findNode(ctx, draft.organisationId))
    return branch === undefined ? clearVacancies(ctx, source, id) : notifyConfirmers(ctx, branch, await loadGathering(ctx, branch, id))
  },
}

/** Notifies each current confirmer once and retracts the requests sent to others. Does nothing while the record is returned. */
export async function notifyConfirmers(ctx: Context, branch: MeetingScope, gathering: StoredGathering): Promise<void> {
  if (isReturned(branch, gathering)) return
  const confirmers = await confirmersOf(ctx, branch, gathering)
  await (confirmers.length === 0 ? reportMissingConfirmer(ctx, branch, gathering) : clearVacancies(ctx, source, gathering.id))
  await retractNotifications(ctx, [correctionRequestKey(gathering.id)])
  await retractNotifications(
    ctx,
    [confirmRequestKey(gathering.id)],
    confirmers.map(({ accountId }) => accountId),
  )
  await notifyAll(ctx, confirmers, {
    kind: 'meetings.toConfirm',
    title: { zh: `会议记录待确认：${gathering.title}`, en: `Minutes to confirm: ${gathering.title}` },
    body: { zh: `${branch.name}已提交会议记录，请审核确认。`, en: `${branch.name} has submitted minutes for confirmation.` },
    because: {
      zh: '会议记录须由未参与记录的人员确认。',
      en: 'Minutes must be confirmed by someone who did not edit them.',
    },
    href: `/meetings/${branch.id}/${gathering.id}`,
    once: confirmRequestKey(gathering.id),
  })
}

/** Notifies the confirmers of all unconfirmed records in these branches. For records that were inserted directly, without notifications. */
export async function requestPendingConfirmations(ctx: Context, branches: readonly Node[]): Promise<void> {
  for (const branch of branches) {
    const waiting = await ctx.query(sql<{ id: string }>`
      select id from meetings.gathering where county = ${branch.county} and organisation_id = ${branch.id} and state = 'DRAFT_MINUTES'`)
    for (const { id } of waiting) await notifyConfirmers(ctx, branch, await loadGathering(ctx, branch, id))
  }
}

/** Deduplication keys of the notifications. */
const confirmRequestKey = (gatheringId: string) => `meetings.toConfirm:${gatheringId}`
const correctionRequestKey = (gatheringId: string) => `meetings.toCorrect:${gatheringId}`

/** Retracts all requests to confirm or correct the record. */
export async function retractRecordRequests(ctx: Context, gatheringId: string): Promise<void> {
  await retractNotifications(ctx, [confirmRequestKey(gatheringId), correctionRequestKey(gatheringId)])
  await clearVacancies(ctx, source, gatheringId)
}

/**
 * Returns the record to its author with a reason. It cannot be confirmed until it is rewritten. Idempotent.
 * @throws DomainError WRONG_STATE, STALE_VERSION
 */
export async function returnRecord(
  ctx: Context,
  branch: MeetingScope,
  id: string,
  { reason, version }: { reason: string; version: number },
): Promise<void> {
  const gathering = await loadGathering(ctx, branch, id, true)
  if (isReturned(branch, gathering) && version < gathering.version) return
  assertStepAllowed('giveBack', gathering.state)
  if (version !== gathering.version) throw new DomainError('STALE_VERSION')
  // Clearing the hash lets the author resubmit the same content if they find it correct.
  await updateGathering(ctx, gathering, { recordHash: Buffer.alloc(0) })
  await retractRecordRequests(ctx, id)
  const { name } = ctx.account
  if (gathering.recorderAccountId !== null) {
    await notifyAll(ctx, [gathering.recorderAccountId], {
      kind: 'meetings.toCorrect',
      title: { zh: `会议记录待修改：${gathering.title}`, en: `Minutes to revise: ${gathering.title}` },
      body: { zh: `${name}：${reason}`, en: `${name}: ${reason}` },
      because: { zh: '您提交的会议记录已被退回。', en: 'Your minutes were returned.' },
      href: `/meetings/${branch.id}/${id}/record`,
      once: correctionRequestKey(id),
    })
  }
  ctx.happened('meetings.gathering.givenBack', branch, id)
}
