/** A member's own reply to a notice: they will attend, or they request leave. */
import { domainError, type Context, type Node, sql } from '#platform'
import { notifyRecordKeepers } from './notice.ts'
import { loadGathering } from './read.ts'
import { assertStepAllowed } from './states.ts'
import { notOnRosterError, notYoursError } from './steps.ts'

const alreadyCheckedInError = () =>
  domainError(
    'WRONG_STATE',
    '您已签到，无法请假。如签到有误，请联系记录人。',
    'You have checked in and cannot request leave. If this is a mistake, contact the recorder.',
  )

interface OwnAttendance {
  name: string
  state: string
  reason: string | null
  note: string
}

/**
 * Records a leave request and notifies the secretary and recorder. Idempotent.
 * @throws DomainError NOT_YOURS, WRONG_STATE, NOT_ON_ROSTER
 */
export async function requestLeave(
  ctx: Context,
  organisation: Node,
  gatheringId: string,
  memberId: string,
  { reason, note }: { reason: string; note: string },
): Promise<void> {
  const { county, id: nodeId, path } = organisation
  if (ctx.account.subjectId !== memberId) throw notYoursError()
  const gathering = await loadGathering(ctx, organisation, gatheringId)
  assertStepAllowed('leave', gathering.state)
  const attendance = await ctx.find(sql<OwnAttendance>`
    select name, state, leave_reason as reason, leave_note as note from meetings.attendance
    where county = ${county} and gathering_id = ${gatheringId} and member_id = ${memberId} for update`)
  if (attendance === undefined) throw notOnRosterError()
  if (attendance.state === 'PRESENT_ONSITE' || attendance.state === 'PRESENT_ONLINE') throw alreadyCheckedInError()
  if (attendance.state === 'LEAVE' && attendance.reason === reason && attendance.note === note) return
  await ctx.query(sql`
    update meetings.attendance set state = 'LEAVE', leave_reason = ${reason}, leave_note = ${note}, coming_at = null, confirmed_by = 'SELF', confirmed_at = platform.now()
    where county = ${county} and gathering_id = ${gatheringId} and member_id = ${memberId}`)
  await notifyRecordKeepers(ctx, organisation, gatheringId, {
    kind: 'meetings.leave',
    title: { zh: `${attendance.name}请假：${gathering.title}`, en: `Leave request from ${attendance.name}: ${gathering.title}` },
    body: { zh: note, en: note },
    once: `meetings.leave:${gatheringId}:${memberId}`,
  })
  // The event omits the reason, because it may reveal an illness.
  ctx.emit({ type: 'meetings.attendance.leaveAsked', county, nodeId, path, subjectId: memberId, data: { gatheringId } })
  ctx.audit({ operation: 'meetings.askLeave', county, subjectId: memberId, rows: 1 })
}

/**
 * Records that the caller will attend, and cancels any leave. Idempotent.
 * @throws DomainError NOT_YOURS, WRONG_STATE, NOT_ON_ROSTER
 */
export async function acceptNotice(ctx: Context, organisation: Node, gatheringId: string, memberId: string): Promise<void> {
  const { county, id: nodeId, path } = organisation
  if (ctx.account.subjectId !== memberId) throw notYoursError()
  const gathering = await loadGathering(ctx, organisation, gatheringId)
  const attendance = await ctx.find(sql<{ state: string; coming: boolean }>`
    select state, coming_at is not null as coming from meetings.attendance
    where county = ${county} and gathering_id = ${gatheringId} and member_id = ${memberId} for update`)
  if (attendance === undefined) throw notOnRosterError()
  if (attendance.coming && attendance.state === 'EXPECTED') return
  assertStepAllowed('answer', gathering.state)
  await ctx.query(sql`
    update meetings.attendance set state = 'EXPECTED', leave_reason = null, leave_note = '', coming_at = platform.now(), confirmed_by = null, confirmed_at = null
    where county = ${county} and gathering_id = ${gatheringId} and member_id = ${memberId}`)
  ctx.emit({ type: 'meetings.attendance.coming', county, nodeId, path, subjectId: memberId, data: { gatheringId } })
  ctx.audit({ operation: 'meetings.answerNotice', county, subjectId: memberId, rows: 1 })
}
