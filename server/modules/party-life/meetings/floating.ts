/** Guests from other branches at a meeting, and what is told of them once its record is confirmed. */
import { type Context, sql } from '#platform'
import type { Guest } from './floatingPeople.ts'
import type { MeetingScope } from './scope.ts'
import { rollChanged } from './record.ts'
import { stored } from './read.ts'
import { assertMay } from './states.ts'

/**
 * A guest at the door is there: on the roster without a vote, whether assigned here or not; whoever is known by their own word only sits in. Whoever is
 * expected anyway, at home or invited, is there as what they are. Twice is once.
 * @param proved by the guest's own phone, as a sign-in is; otherwise it is the word of whoever stood at the door
 * @returns false when the record is confirmed already and can no longer be changed
 * @throws DomainError NOT_FOUND, WRONG_STATE before it has begun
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
  const gathering = await stored(ctx, branch, gatheringId, true)
  if (gathering.state === 'CONFIRMED' || gathering.state === 'ARCHIVED') return false
  assertMay('callRoll', gathering.state)
  const rows = await ctx.query(sql`
    insert into meetings.attendance as known (county, gathering_id, member_id, name, capacity, has_vote, expected, state, confirmed_by, device_at, confirmed_at)
    values (${county}, ${gatheringId}, ${guest.memberId}, ${guest.name}, ${guest.capacity}, false, false, 'PRESENT_ONSITE', 'HOST_ORG', ${at}, platform.now())
    on conflict (county, gathering_id, member_id) do update set state = excluded.state, leave_reason = null, confirmed_by = excluded.confirmed_by,
      device_at = excluded.device_at, confirmed_at = excluded.confirmed_at
    where (known.capacity = excluded.capacity or excluded.capacity = 'FLOW_IN') and known.state not in ('PRESENT_ONSITE', 'PRESENT_ONLINE') returning member_id`)
  if (rows.length === 0) return true
  await rollChanged(ctx, branch, gathering, !proved)
  ctx.happened('meetings.gathering.rollCalled', branch, gatheringId, { data: { rows: 1 } })
  return true
}

/** A confirmed record, as far as others keep what was done there. */
export interface RecordHeld {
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
export interface GuestThere extends RecordHeld, Guest {
  attendance: 'PRESENT' | 'LEAVE' | 'ABSENT'
}

const held = sql`g.county, g.id as "gatheringId", g.organisation_id, g.path, g.title, g.held_on, g.recorder_name,
  array(select s.kind from meetings.segment s where s.county = g.county and s.gathering_id = g.id and s.valid order by s.place) as kinds`
const isConfirmed = sql`g.state in ('CONFIRMED', 'ARCHIVED')`

/** The record of a gathering once it is confirmed, or undefined. */
export const findRecord = (ctx: Context, county: string, gatheringId: string): Promise<RecordHeld | undefined> =>
  ctx.find(
    sql<RecordHeld>`select ${held} from meetings.gathering g where g.county = ${county} and g.id = ${gatheringId} and ${isConfirmed}`,
  )

/** The guests of a confirmed gathering and whether they were there; none while it is not confirmed. */
export const guestsAt = (ctx: Context, county: string, gatheringId: string): Promise<GuestThere[]> =>
  ctx.query(sql<GuestThere>`
    select ${held}, a.member_id, a.name, case when a.state in ('PRESENT_ONSITE', 'PRESENT_ONLINE') then 'PRESENT'
      when a.state in ('LEAVE', 'EXCUSED_LONG_TERM') then 'LEAVE' else 'ABSENT' end as attendance
    from meetings.gathering g join meetings.attendance a on a.county = g.county and a.gathering_id = g.id and a.capacity = 'FLOW_IN'
    where g.county = ${county} and g.id = ${gatheringId} and ${isConfirmed}`)
