/** Steps for holding a gathering: send the notice, start, and take the roll call. */
import type * as contract from '#contract/party-life/attendance'
import type { BodyOf } from '#contract/operation'
import { domainError, type Context, type DomainError, relation, sql, validationError } from '#platform'
import { dayOf, isGatheringUpcoming } from '#rules'
import type { MeetingScope } from './scope.ts'
import { notifyRoster } from './notice.ts'
import { snapshotRoster } from './roster.ts'
import { onAttendanceChanged } from './record.ts'
import { heldOn, rosterRows, loadGathering } from './read.ts'
import { assertStepAllowed } from './states.ts'
import { updateGathering } from './steps.ts'

/** Builds the roster and sends the notice. Idempotent. */
export async function sendNotice(ctx: Context, organisation: MeetingScope, id: string): Promise<void> {
  const gathering = await loadGathering(ctx, organisation, id, true)
  if (gathering.state === 'NOTIFIED') return
  assertStepAllowed('notify', gathering.state)
  await snapshotRoster(ctx, organisation, gathering)
  // Send no notice for a past gathering. A phone that was offline for a long time may still request one.
  if (dayOf(new Date(gathering.plannedStart)) >= dayOf(ctx.now)) await notifyRoster(ctx, organisation, id)
  await updateGathering(ctx, gathering, { state: 'NOTIFIED' })
  ctx.happened('meetings.gathering.notified', organisation, id)
}

/** Allowed clock skew of a phone. A start time further in the future is rejected. */
const maxClockSkewMs = 3_600_000

/** Starts a gathering: builds the roster for that day and opens roll call and check-in. */
export async function startGathering(ctx: Context, organisation: MeetingScope, id: string, at: string): Promise<void> {
  const gathering = await loadGathering(ctx, organisation, id, true)
  if (gathering.state === 'IN_PROGRESS') return
  assertStepAllowed('start', gathering.state)
  if (Date.parse(at) > ctx.now.getTime() + maxClockSkewMs) {
    throw validationError('INVALID', 'body.at', '开始时间不能晚于当前时间。', 'The start time cannot be in the future.')
  }
  await snapshotRoster(ctx, organisation, gathering, heldOn(at))
  await updateGathering(ctx, gathering, { state: 'IN_PROGRESS', actualStart: at, heldOn: heldOn(at) })
  ctx.happened('meetings.gathering.started', organisation, id, { data: { title: gathering.title } })
}

/**
 * Undoes a start and keeps the replies to the notice. Not allowed once a member is marked present or absent, because the mark would be
 * lost.
 * @throws DomainError WRONG_STATE with the names of the marked members
 */
export async function undoStart(ctx: Context, organisation: MeetingScope, id: string): Promise<void> {
  const { county } = organisation
  const gathering = await loadGathering(ctx, organisation, id, true)
  if (isGatheringUpcoming(gathering.state)) return
  assertStepAllowed('takeBack', gathering.state)
  const marked = (await rosterRows(ctx, county, id)).filter(({ state }) => state.startsWith('PRESENT') || state === 'ABSENT')
  if (marked.length > 0) throw alreadyMarkedError(marked.map(({ name }) => name))
  // If no notice was sent, remove the roster so that the gathering does not appear in members' lists.
  if (gathering.told === null) {
    await ctx.query(sql`
      delete from meetings.attendance where county = ${county} and gathering_id = ${id} and state in ('EXPECTED', 'EXCUSED_LONG_TERM')`)
  }
  await updateGathering(ctx, gathering, { state: gathering.told === null ? 'PLANNED' : 'NOTIFIED', actualStart: null, heldOn: null })
  ctx.happened('meetings.gathering.startTakenBack', organisation, id)
}

function alreadyMarkedError(names: readonly string[]): DomainError {
  const firstNames = names.slice(0, 3)
  return domainError(
    'WRONG_STATE',
    `已登记${names.length}人考勤（${firstNames.join('、')}${names.length > firstNames.length ? '等' : ''}）。如需撤销开始，请先清除考勤记录。`,
    `Attendance is recorded for ${names.length} (${firstNames.join(', ')}${names.length > firstNames.length ? ' and others' : ''}). Clear it before undoing the start.`,
  )
}

/**
 * Stores the recorder's roll call. If the record is already written, re-evaluates its resolutions.
 * @throws DomainError NOT_ON_ROSTER with the path of the row
 */
export async function recordRollCall(
  ctx: Context,
  organisation: MeetingScope,
  id: string,
  rows: BodyOf<typeof contract.putAttendance>['rows'],
): Promise<void> {
  const { county } = organisation
  const gathering = await loadGathering(ctx, organisation, id, true)
  assertStepAllowed('callRoll', gathering.state)
  const rosterIds = new Set((await rosterRows(ctx, county, id)).map((row) => row.memberId))
  const unknownIndex = rows.findIndex((row) => !rosterIds.has(row.memberId))
  if (unknownIndex >= 0) {
    throw validationError(
      'NOT_ON_ROSTER',
      `body.rows.${unknownIndex}.memberId`,
      '该人员不在应到名单中。',
      'This person is not on the roster.',
    )
  }
  // If a person appears more than once, the last row wins.
  const last = [...new Map(rows.map((row) => [row.memberId, row])).values()].map((row) => ({
    ...row,
    leaveReason: row.state === 'LEAVE' ? (row.leaveReason ?? 'OTHER') : null,
  }))
  const changed = await ctx.query(sql<{ memberId: string }>`
    update meetings.attendance a set state = r.state, leave_reason = r.leave_reason, confirmed_by = case when r.state = 'EXPECTED' then null else 'RECORDER' end,
      device_at = r.device_at, confirmed_at = case when r.state = 'EXPECTED' then null else platform.now() end, marked_by = ${ctx.account.id}
    from ${relation('meetings.attendance', last)} r
    where a.county = ${county} and a.gathering_id = ${id} and a.member_id = r.member_id
      and (a.state, a.leave_reason) is distinct from (r.state, r.leave_reason) returning a.member_id`)
  // Marking only oneself is like checking in and does not make the caller a contributor. It does once the record is written, because it can
  // then change the verdict.
  const isContributor = changed.some(({ memberId }) => memberId !== ctx.account.subjectId || gathering.state === 'DRAFT_MINUTES')
  await onAttendanceChanged(ctx, organisation, gathering, isContributor)
  ctx.happened('meetings.gathering.rollCalled', organisation, id, { data: { rows: last.length } })
}

/** Tolerance for device clocks, which are accurate to about a second. A user cannot see another person's change faster than this. */
const clockToleranceMs = 2000

/** Returns the members whose attendance another person changed after `moment`. The caller cannot have seen those changes at that time. */
export async function membersMarkedByOthersSince(
  ctx: Context,
  { county, id, roster }: { county: string; id: string; roster: readonly { memberId: string; confirmedAt: string | null }[] },
  moment: string,
): Promise<ReadonlySet<string>> {
  const from = Date.parse(moment) + clockToleranceMs
  const since = roster.flatMap(({ memberId, confirmedAt }) => (confirmedAt !== null && Date.parse(confirmedAt) > from ? [memberId] : []))
  if (since.length === 0) return new Set()
  const rows = await ctx.query(sql<{ memberId: string }>`
    select member_id from meetings.attendance where county = ${county} and gathering_id = ${id}
      and member_id = any(${since}::uuid[]) and (confirmed_by <> 'RECORDER' or marked_by is distinct from ${ctx.account.id})`)
  return new Set(rows.map(({ memberId }) => memberId))
}
