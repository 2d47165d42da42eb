/** Telling the members, beginning, calling the roll. */
import type * as contract from '#contract/party-life/attendance'
import type { BodyOf } from '#contract/operation'
import { domainError, type Context, type DomainError, relation, sql, validationError } from '#platform'
import { dayOf, isAhead } from '#rules'
import type { MeetingScope } from './scope.ts'
import { tellRoster } from './notice.ts'
import { snapshotRoster } from './roster.ts'
import { rollChanged } from './record.ts'
import { heldOn, rosterRows, stored } from './read.ts'
import { assertMay } from './states.ts'
import { set } from './steps.ts'

/** Tells the members. Telling twice tells nobody twice. */
export async function sendNotice(ctx: Context, organisation: MeetingScope, id: string): Promise<void> {
  const gathering = await stored(ctx, organisation, id, true)
  if (gathering.state === 'NOTIFIED') return
  assertMay('notify', gathering.state)
  await snapshotRoster(ctx, organisation, gathering)
  // Nobody is invited to what is over; a phone that was long without a network may still send it.
  if (dayOf(new Date(gathering.plannedStart)) >= dayOf(ctx.now)) await tellRoster(ctx, organisation, id)
  await set(ctx, gathering, { state: 'NOTIFIED' })
  ctx.happened('meetings.gathering.notified', organisation, id)
}

/** A phone's clock may be ahead by this much; a gathering of tomorrow does not begin today. */
const clockMayBeAheadMilliseconds = 3_600_000

/** Fixes the roster of the day and opens roll-call and sign-in. */
export async function start(ctx: Context, organisation: MeetingScope, id: string, at: string): Promise<void> {
  const gathering = await stored(ctx, organisation, id, true)
  if (gathering.state === 'IN_PROGRESS') return
  assertMay('start', gathering.state)
  if (Date.parse(at) > ctx.now.getTime() + clockMayBeAheadMilliseconds) {
    throw validationError('INVALID', 'body.at', '开始时间不能在将来。', 'The start lies in the future.')
  }
  await snapshotRoster(ctx, organisation, gathering, heldOn(at))
  await set(ctx, gathering, { state: 'IN_PROGRESS', actualStart: at, heldOn: heldOn(at) })
  ctx.happened('meetings.gathering.started', organisation, id, { data: { title: gathering.title } })
}

/**
 * It had not begun: back to the plan, with every answer to the notice. Whoever was marked would be forgotten, so they stand in the way.
 * @throws DomainError WRONG_STATE naming them
 */
export async function takeBackStart(ctx: Context, organisation: MeetingScope, id: string): Promise<void> {
  const { county } = organisation
  const gathering = await stored(ctx, organisation, id, true)
  if (isAhead(gathering.state)) return
  assertMay('takeBack', gathering.state)
  const marked = (await rosterRows(ctx, county, id)).filter(({ state }) => state.startsWith('PRESENT') || state === 'ABSENT')
  if (marked.length > 0) throw alreadyMarked(marked.map(({ name }) => name))
  // Whoever was told of nothing finds nothing among their gatherings.
  if (gathering.told === null) {
    await ctx.query(sql`
      delete from meetings.attendance where county = ${county} and gathering_id = ${id} and state in ('EXPECTED', 'EXCUSED_LONG_TERM')`)
  }
  await set(ctx, gathering, { state: gathering.told === null ? 'PLANNED' : 'NOTIFIED', actualStart: null, heldOn: null })
  ctx.happened('meetings.gathering.startTakenBack', organisation, id)
}

function alreadyMarked(names: readonly string[]): DomainError {
  const few = names.slice(0, 3)
  return domainError(
    'WRONG_STATE',
    `已经记了${names.length}人到会或缺席（${few.join('、')}${names.length > few.length ? '等' : ''}），收回会丢掉这些记录。确实还没有开始，请先在名单上改回“未点”。`,
    `${names.length} are marked as present or absent already (${few.join(', ')}${names.length > few.length ? ' and others' : ''}), and that would be lost. If it really has not begun, set them back to “not called” first.`,
  )
}

/** Roll-call by the recorder. Once the record is written its resolutions are judged again. @throws DomainError NOT_ON_ROSTER naming the row */
export async function callRoll(
  ctx: Context,
  organisation: MeetingScope,
  id: string,
  rows: BodyOf<typeof contract.putAttendance>['rows'],
): Promise<void> {
  const { county } = organisation
  const gathering = await stored(ctx, organisation, id, true)
  assertMay('callRoll', gathering.state)
  const known = new Set((await rosterRows(ctx, county, id)).map((row) => row.memberId))
  const stranger = rows.findIndex((row) => !known.has(row.memberId))
  if (stranger >= 0) {
    throw validationError(
      'NOT_ON_ROSTER',
      `body.rows.${stranger}.memberId`,
      '这个人不在本次应到名单上。',
      'This person is not on the roster.',
    )
  }
  // The last word for each person in the request holds.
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
  // Marking oneself is a word about oneself, as signing in is. Once the record is written, it decides whether that one is valid.
  const ofOthers = changed.some(({ memberId }) => memberId !== ctx.account.subjectId || gathering.state === 'DRAFT_MINUTES')
  await rollChanged(ctx, organisation, gathering, ofOthers)
  ctx.happened('meetings.gathering.rollCalled', organisation, id, { data: { rows: last.length } })
}

/** Clocks of devices are known to a second; nobody sees another's word sooner after it than this. */
const clockMilliseconds = 2000

/** Members about whom somebody else than the caller has said a word after this moment, so that it cannot have been seen then. */
export async function wordsOfOthersSince(
  ctx: Context,
  { county, id, roster }: { county: string; id: string; roster: readonly { memberId: string; confirmedAt: string | null }[] },
  moment: string,
): Promise<ReadonlySet<string>> {
  const from = Date.parse(moment) + clockMilliseconds
  const since = roster.flatMap(({ memberId, confirmedAt }) => (confirmedAt !== null && Date.parse(confirmedAt) > from ? [memberId] : []))
  if (since.length === 0) return new Set()
  const rows = await ctx.query(sql<{ memberId: string }>`
    select member_id from meetings.attendance where county = ${county} and gathering_id = ${id}
      and member_id = any(${since}::uuid[]) and (confirmed_by <> 'RECORDER' or marked_by is distinct from ${ctx.account.id})`)
  return new Set(rows.map(({ memberId }) => memberId))
}
