/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter, type RawBuilder, sql } from '#platform'
import { floatingPeopleHook } from './floatingPeople.ts'

/** @deprecated Use `MeetingScope`. */
export type { MeetingScope as Reach } from './scope.ts'
/** @deprecated Use `floatingPeopleHook` in `Module.hooks`. */
export const provideFloatingPeople = legacyHookSetter(floatingPeopleHook)
/** @deprecated Use `ConfirmedResolution`. */
export type { ConfirmedResolution as Resolved } from './resolutions.ts'
/** @deprecated Use `listResolutionsSince`. */
export { listResolutionsSince as resolvedSince } from './resolutions.ts'
/** @deprecated Use `listUnconfirmedGatherings`. */
export { listUnconfirmedGatherings as stillToMeet } from './resolutions.ts'
/** @deprecated Use `findOnsiteAttendance`. */
export { findOnsiteAttendance as inTheRoom } from './attendees.ts'
/** @deprecated Use `listPassedResolutions`. */
export { listPassedResolutions as passedSince } from './confirmed.ts'
/** @deprecated Use `findLastAttendanceDay`. */
export { findLastAttendanceDay as lastAttended } from './confirmed.ts'
/** @deprecated Use `listExpectedAttendees`. */
export { listExpectedAttendees as awaitedAt } from './planned.ts'
/** @deprecated Use `listConfirmedSegments`. */
export { listConfirmedSegments as heldSegments } from './confirmed.ts'
/** @deprecated Use `getRecordStartDays`. */
export { getRecordStartDays as recordsFrom } from './confirmed.ts'
/** @deprecated Use `getMeetingScope`. */
export { getMeetingScope as reachOf } from './scope.ts'
/** @deprecated Use `deriveGuestId`. */
export { deriveGuestId as idWithoutRecord } from './guests.ts'
/** @deprecated Use `getGatheringStatus`. */
export { getGatheringStatus as standingOf } from './attendees.ts'
/** @deprecated Use `listCallerGatherings`. */
export { listCallerGatherings as listMine } from './read.ts'
/** @deprecated Use `findConfirmedRecord`. */
export { findConfirmedRecord as findRecord } from './floating.ts'
/** @deprecated Use `listGuestAttendance`. */
export { listGuestAttendance as guestsAt } from './floating.ts'
/** @deprecated Use `GuestAttendance`. */
export type { GuestAttendance as GuestThere } from './floating.ts'
/** @deprecated Use `refreshRosters`. */
export { refreshRosters as keepRostersOf } from './projections.ts'
/** @deprecated Use `GatheringStatus`. */
export type { GatheringStatus as Standing } from './attendees.ts'
/** @deprecated Use `listConfirmedAttendance`. */
export { listConfirmedAttendance as attendedOf } from './attendees.ts'
/** @deprecated Use `checkInEventType`. */
export { checkInEventType as signedIn } from './confirmed.ts'
/** @deprecated Use `ConfirmedSegment`. */
export type { ConfirmedSegment as HeldSegment } from './confirmed.ts'
/** @deprecated Use `GatheringSummary`. */
export type { GatheringSummary as AboutGathering } from './confirmed.ts'
/** @deprecated Use `getGatheringSummaries`. */
export { getGatheringSummaries as aboutGatherings } from './confirmed.ts'
/** @deprecated Use `listRecentlyConfirmed`. */
export { listRecentlyConfirmed as lastConfirmed } from './confirmed.ts'
/** @deprecated Use `requestPendingConfirmations`. */
export { requestPendingConfirmations as askConfirmers } from './contributors.ts'
/** @deprecated Use `membersMarkedByOthersSince`. */
export { membersMarkedByOthersSince as wordsOfOthersSince } from './hold.ts'
/** @deprecated Use `listOwnGatheringIds`. */
export { listOwnGatheringIds as listOwn } from './read.ts'

/** @deprecated Use `getMeetingScope`. */
export { getMeetingScope as hallOf } from './scope.ts'

/** @param among a relation (county, organisation id), or undefined for all */
const amongSql = (among?: RawBuilder<unknown>): RawBuilder<unknown> =>
  among === undefined ? sql`true` : sql`(g.county, g.organisation_id) in (${among})`

/** SQL: meetings begun and people present, by organisation and day. @deprecated Use the overview's measures. */
export const heldByDay = (from: string, among?: RawBuilder<unknown>): RawBuilder<unknown> => sql`
  select g.county, g.organisation_id, to_char(g.held_on, 'YYYY-MM-DD') as period, count(*)::int as gatherings,
    sum((select count(*) from meetings.attendance a where a.county = g.county and a.gathering_id = g.id
      and a.state in ('PRESENT_ONSITE', 'PRESENT_ONLINE')))::int as sign_ins
  from meetings.gathering g
  where g.held_on >= ${from} and g.state in ('IN_PROGRESS', 'DRAFT_MINUTES', 'CONFIRMED', 'ARCHIVED') and ${amongSql(among)}
  group by 1, 2, 3`

/** SQL: confirmed meetings and their attendance, by organisation and month. @deprecated Use the overview's measures. */
export function heldByMonth(among?: RawBuilder<unknown>): RawBuilder<unknown> {
  const confirmed = sql`g.state in ('CONFIRMED', 'ARCHIVED') and ${amongSql(among)}`
  return sql`
    select county, organisation_id, to_char(held_on, 'YYYY-MM') as period, sum(gatherings)::int as gatherings, sum(expected)::int as expected,
      sum(present)::int as present, (count(*) filter (where kind = 'GENERAL_MEETING'))::int as general_meetings,
      (count(*) filter (where kind = 'COMMITTEE_MEETING'))::int as committee_meetings,
      (count(*) filter (where kind = 'GROUP_MEETING'))::int as group_meetings, (count(*) filter (where kind = 'PARTY_LECTURE'))::int as party_lectures,
      (count(*) filter (where kind = 'THEME_DAY'))::int as theme_days, (count(*) filter (where kind = 'ORG_LIFE_MEETING'))::int as org_life_meetings,
      (count(*) filter (where kind = 'DEMOCRATIC_REVIEW'))::int as democratic_reviews
    from (
      select g.county, g.organisation_id, g.held_on, 1 as gatherings, g.expected, g.present, null as kind from meetings.gathering g where ${confirmed}
      union all
      select g.county, g.organisation_id, g.held_on, 0, 0, 0, s.kind
      from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id where ${confirmed} and s.valid) held
    group by 1, 2, 3`
}
