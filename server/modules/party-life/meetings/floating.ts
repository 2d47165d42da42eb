/** Admits guests from other branches to a gathering, and reports their attendance once the record is confirmed. */
import { type Context, sql } from '#platform'
import type { Guest } from './floatingPeople.ts'
import type { MeetingScope } from './scope.ts'
import { onAttendanceChanged } from './record.ts'
import { loadGathering } from './read.ts'
import { assertStepAllowed } from './states.ts'

/**
 * Marks a guest as present without a vote, whether or not they are assigned here. An unidentified guest is only an observer. A person
 * already on the roster keeps their capacity. Idempotent.
 * @param proved true if the guest's own phone proved their presence; otherwise the caller becomes a contributor to the record
 * @returns false if the record is already confirmed and cannot be changed
 * @throws DomainError NOT_FOUND, WRONG_STATE if the gathering has not started
 */
export async function admitGuest(
  ctx: Context,
  branch: MeetingScope,
  gatheringId: string,
  guest: Guest & { capacity: 'FLOW_IN' | 'OBSERVER' },
  at: string,
  proved: boolean,
): Promise<boolean> {
  const { county } = branch
  const gathering = await loadGathering(ctx, branch, gatheringId, true)
  if (gathering.state === 'CONFIRMED' || gathering.state === 'ARCHIVED') return false
  assertStepAllowed('callRoll', gathering.state)
  const rows = await ctx.query(sql`
    insert into meetings.attendance as known (county, gathering_id, member_id, name, capacity, has_vote, expected, state, confirmed_by, device_at, confirmed_at)
    values (${county}, ${gatheringId}, ${guest.memberId}, ${guest.name}, ${guest.capacity}, false, false, 'PRESENT_ONSITE', 'HOST_ORG', ${at}, platform.now())
    on conflict (county, gathering_id, member_id) do update set state = excluded.state, leave_reason = null, confirmed_by = excluded.confirmed_by,
      device_at = excluded.device_at, confirmed_at = excluded.confirmed_at
    where (known.capacity = excluded.capacity or excluded.capacity = 'FLOW_IN') and known.state not in ('PRESENT_ONSITE', 'PRESENT_ONLINE') returning member_id`)
  if (rows.length === 0) return true
  await onAttendanceChanged(ctx, branch, gathering, !proved)
  ctx.happened('meetings.gathering.rollCalled', branch, gatheringId, { data: { rows: 1 } })
  return true
}

/** The fields of a confirmed record that other modules copy. */
export interface ConfirmedRecord {
  county: string
  gatheringId: string
  organisationId: string
  path: string
  title: string
  heldOn: string
  /** Valid segments only. */
  kinds: string[]
  recorderName: string
}
export interface GuestAttendance extends ConfirmedRecord, Guest {
  attendance: 'PRESENT' | 'LEAVE' | 'ABSENT'
}

const recordColumns = sql`g.county, g.id as "gatheringId", g.organisation_id, g.path, g.title, g.held_on, g.recorder_name,
  array(select s.kind from meetings.segment s where s.county = g.county and s.gathering_id = g.id and s.valid order by s.place) as kinds`
const isConfirmed = sql`g.state in ('CONFIRMED', 'ARCHIVED')`

/** Finds a gathering's record. Returns undefined until it is confirmed. */
export const findConfirmedRecord = (ctx: Context, county: string, gatheringId: string): Promise<ConfirmedRecord | undefined> =>
  ctx.find(
    sql<ConfirmedRecord>`select ${recordColumns} from meetings.gathering g where g.county = ${county} and g.id = ${gatheringId} and ${isConfirmed}`,
  )

/** Lists the floating guests of a gathering with their attendance. Empty until it is confirmed. */
export const listGuestAttendance = (ctx: Context, county: string, gatheringId: string): Promise<GuestAttendance[]> =>
  ctx.query(sql<GuestAttendance>`
    select ${recordColumns}, a.member_id, a.name, case when a.state in ('PRESENT_ONSITE', 'PRESENT_ONLINE') then 'PRESENT'
      when a.state in ('LEAVE', 'EXCUSED_LONG_TERM') then 'LEAVE' else 'ABSENT' end as attendance
    from meetings.gathering g join meetings.attendance a on a.county = g.county and a.gathering_id = g.id and a.capacity = 'FLOW_IN'
    where g.county = ${county} and g.id = ${gatheringId} and ${isConfirmed}`)
