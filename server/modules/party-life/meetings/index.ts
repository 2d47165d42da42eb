/** Gatherings: planned, announced, held, recorded, confirmed and archived. */
import { openWorkHook } from '#modules/directory/organisations'
import { roomKindsHook } from '#modules/core/rooms'
import type { Module } from '#platform'
import { cancelAfterEnd, followOrganisations, keepRosters, openAt } from './projections.ts'
import { measures } from './measures.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'
import { ofGatherings, toJoin } from './video.ts'

export {
  type AboutGathering,
  aboutGatherings,
  type HeldSegment,
  heldSegments,
  recordsFrom,
  lastAttended,
  lastConfirmed,
  passedSince,
  signedIn,
} from './confirmed.ts'
export { type Resolved, resolvedSince, stillToMeet } from './resolved.ts'
export { awaitedAt, type PlannedGathering, plannedGatherings } from './planned.ts'
export { listMine, listOwn, stored as storedGathering } from './read.ts'
export { list as listGatherings, listOwn as listOwnGatherings } from './search.ts'
export { type Revision, revisionsOf } from './revisions.ts'
export { askConfirmers } from './contributors.ts'
export { admitGuest, findRecord, guestsAt, type GuestThere } from './floating.ts'
export { type FloatingPeople, floatingPeopleHook } from './floatingPeople.ts'
export { idWithoutRecord } from './guests.ts'
export { keepRostersOf } from './projections.ts'
export { type MeetingScope, reachOf } from './scope.ts'
export { wordsOfOthersSince } from './hold.ts'
export { read as getGathering } from './meetingDetail.ts'
export { attendedOf, inTheRoom, type Standing, standingOf } from './attendees.ts'

export const meetings: Module = {
  name: 'meetings',
  tables,
  handlers: routes,
  hooks: [openWorkHook.implement('meetings', openAt), roomKindsHook.implement('gathering', ofGatherings)],
  tasks: toJoin,
  measures,
  projections: [followOrganisations, cancelAfterEnd, keepRosters],
  seed,
}
export * from './deprecated.ts'
