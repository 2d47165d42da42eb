/** Builds a gathering's roster when the notice is sent, and again when it starts. Existing replies and marks are preserved. */
import { isCommittee } from '#contract/roles'
import { rosterOf } from '#modules/directory/members'
import { seatsOf } from '#modules/directory/organisations'
import { type Context, type Node, sql } from '#platform'
import { dayOf, isCommitteeMeeting } from '#rules'
import { getExemptionsOn } from './exemptions.ts'
import { floatingPeople } from './floatingPeople.ts'
import type { StoredGathering } from './read.ts'
import { deriveGuestId } from './guests.ts'

/**
 * Lists the members expected on a day: seat holders for a committee meeting or any gathering of a higher committee, the group for a group
 * meeting, otherwise the whole branch. Planning does not allow these kinds to be mixed.
 */
export async function listExpectedMembers(
  ctx: Context,
  organisation: Node,
  { segments, groupId }: Pick<StoredGathering, 'segments' | 'groupId'>,
  day: string,
) {
  const kinds = new Set(segments.map((segment) => segment.kind))
  if (kinds.has('GROUP_MEETING') && groupId !== null) return rosterOf(ctx, organisation, { groupId, day })
  const all = await rosterOf(ctx, organisation, { day })
  if (!kinds.has('COMMITTEE_MEETING') && !isCommittee(organisation)) return all
  const seats = await seatsOf(ctx, [organisation.id], day)
  return all.filter((member) => seats.some((seat) => seat.memberId === member.memberId))
}

/** Lists the floating members whom a gathering expects on a day. A committee meeting expects none. */
export const listFloatingGuests = async (
  ctx: Context,
  organisation: Node,
  { segments, groupId }: Pick<StoredGathering, 'segments' | 'groupId'>,
  day: string,
): Promise<{ memberId: string; name: string }[]> =>
  isCommitteeMeeting(segments) ? [] : floatingPeople(ctx).guestsOf(ctx, organisation, groupId, day)

/** SQL condition: the row has no reply or mark yet. Includes members excused automatically, whose absence or exemption may have ended. */
const hasNoResponse = sql<boolean>`(known.coming_at is null and (known.state = 'EXPECTED' or (known.state = 'EXCUSED_LONG_TERM' and known.leave_reason is not null)))`

/**
 * Updates the roster to the members of a day: adds new members, removes those who left, and preserves replies and marks. Members exempted
 * for the year (MEET-EXEMPT) are excused but still count as expected.
 * @param on the day the gathering was held, or today for a future one
 */
export async function snapshotRoster(ctx: Context, organisation: Node, gathering: StoredGathering, on = dayOf(ctx.now)): Promise<void> {
  const members = await listExpectedMembers(ctx, organisation, gathering, on)
  const ids = members.map((member) => member.memberId)
  const exempt = new Map(await getExemptionsOn(ctx, organisation, dayOf(new Date(gathering.plannedStart))))
  // Floating members who take part at a host are excused at home (FLOW-LIFE).
  for (const id of await floatingPeople(ctx).awayFrom(ctx, organisation, on)) if (!exempt.has(id)) exempt.set(id, 'FLOATING')
  const flowIn = (await listFloatingGuests(ctx, organisation, gathering, on)).filter(({ memberId }) => !ids.includes(memberId))
  const flowInIds = flowIn.map(({ memberId }) => memberId)
  const guests = gathering.guests
    .map(({ id, memberId, ...guest }) => ({ ...guest, id: memberId ?? deriveGuestId(`${gathering.id} ${id}`) }))
    .filter(({ id }) => !ids.includes(id))
  const guestIds = guests.map(({ id }) => id)
  await ctx.query(sql`
    delete from meetings.attendance where county = ${gathering.county} and gathering_id = ${gathering.id}
      and not (member_id = any(${ids}::uuid[])) and not (member_id = any(${guestIds}::uuid[]))
      and (capacity in ('MEMBER', 'PROBATIONARY', 'OBSERVER', 'LEADER') or (capacity = 'FLOW_IN' and state = 'EXPECTED'))
      and not (member_id = any(${flowInIds}::uuid[])) and state not in ('PRESENT_ONSITE', 'PRESENT_ONLINE')`)
  // A person who attended but was not a member on that day stays on the roster without being counted.
  await ctx.query(sql`
    update meetings.attendance set has_vote = false, expected = false where county = ${gathering.county} and gathering_id = ${gathering.id}
      and capacity in ('MEMBER', 'PROBATIONARY') and not (member_id = any(${ids}::uuid[]))`)
  await ctx.query(sql`
    insert into meetings.attendance as known (county, gathering_id, member_id, name, capacity, has_vote, expected, state, leave_reason)
    select ${gathering.county}, ${gathering.id}::uuid, m.id, m.name, m.capacity, m.has_vote, true,
      case when m.exempt is null then 'EXPECTED' else 'EXCUSED_LONG_TERM' end, m.exempt
    from unnest(${ids}::uuid[], ${members.map((m) => m.name)}::text[], ${members.map((m) => (m.probationary ? 'PROBATIONARY' : 'MEMBER'))}::text[],
      ${members.map((m) => m.hasVote)}::bool[], ${members.map((m) => exempt.get(m.memberId) ?? null)}::text[]) as m(id, name, capacity, has_vote, exempt)
    union all
    select ${gathering.county}, ${gathering.id}::uuid, g.id, g.name, g.capacity, false, false, 'EXPECTED', null
    from unnest(${guestIds}::uuid[], ${guests.map((g) => g.name)}::text[], ${guests.map((g) => g.capacity)}::text[]) as g(id, name, capacity)
    where g.id <> all(${flowInIds}::uuid[])
    union all
    select ${gathering.county}, ${gathering.id}::uuid, f.id, f.name, 'FLOW_IN', false, true, 'EXPECTED', null
    from unnest(${flowInIds}::uuid[], ${flowIn.map(({ name }) => name)}::text[]) as f(id, name)
    on conflict (county, gathering_id, member_id) do update set name = excluded.name, capacity = excluded.capacity, has_vote = excluded.has_vote,
      expected = excluded.expected,
      state = case when ${hasNoResponse} then excluded.state else known.state end,
      leave_reason = case when ${hasNoResponse} then excluded.leave_reason else known.leave_reason end`)
}
