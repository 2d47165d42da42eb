/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter } from '#platform'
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
