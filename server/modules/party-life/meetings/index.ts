/** Gatherings: planned, announced, held, recorded, confirmed and archived. */
import { staffedWorkflowsHook } from '#modules/core/staffing'
import { openWorkHook } from '#modules/directory/organisations'
import { roomKindsHook } from '#modules/core/rooms'
import { lazySeed, type Module } from '#platform'
import { departureHooks, exemptionsProjection, rostersProjection, memberNamesProjection, getOpenMeetingWork } from './projections.ts'
import { listArchiveTasks } from './archiveTasks.ts'
import { measures } from './measures.ts'
import { qualityRules } from './quality.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { gatheringRoomKind, listVideoTasks } from './video.ts'
import { minutesStaffing } from './contributors.ts'
import { meetingsSubject } from './subject.ts'

export {
  type GatheringSummary,
  getGatheringSummaries,
  type ConfirmedSegment,
  listConfirmedSegments,
  getRecordStartDays,
  findLastAttendanceDay,
  listRecentlyConfirmed,
  listPassedResolutions,
  setDefaultYear,
  checkInEventType,
  recordEventTypes,
} from './confirmed.ts'
export { type GatheringUse, gatheringUseHook } from './dependentCases.ts'
export { type ConfirmedResolution, listResolutionsSince, listUnconfirmedGatherings } from './resolutions.ts'
export { isScheduledSql, listExpectedAttendees, type PlannedGathering, plannedGatherings } from './planned.ts'
export { confirmedStates, listCallerGatherings, listOwnGatheringIds, loadGathering as storedGathering } from './read.ts'
export { list as listGatherings, listOwn as listOwnGatherings } from './search.ts'
export { type Revision, revisionsOf } from './revisions.ts'
export { requestPendingConfirmations } from './contributors.ts'
export { admitGuest, findConfirmedRecord, listGuestAttendance, type GuestAttendance } from './floating.ts'
export { type FloatingPeople, floatingPeopleHook } from './floatingPeople.ts'
export {
  deleteImportedGathering,
  evaluateImportedGathering,
  findSameGathering,
  type ImportedGathering,
  insertImportedGathering,
  wasImportCorrected,
} from './imported.ts'
export { linkedReviewsHook } from './linkedReview.ts'
export { deriveGuestId } from './guests.ts'
export { refreshRosters } from './projections.ts'
export { type MeetingScope, getMeetingScope } from './scope.ts'
export { membersMarkedByOthersSince } from './hold.ts'
export { getVerifiedGathering as getGathering } from './meetingDetail.ts'
export { listConfirmedAttendance, findOnsiteAttendance, type GatheringStatus, getGatheringStatus } from './attendees.ts'

export const meetings: Module = {
  name: 'meetings',
  tables,
  handlers: routes,
  subjects: [meetingsSubject],
  hooks: [
    staffedWorkflowsHook.implement(minutesStaffing.source, minutesStaffing),
    openWorkHook.implement('meetings', getOpenMeetingWork),
    roomKindsHook.implement('gathering', gatheringRoomKind),
    ...departureHooks,
  ],
  qualityRules,
  tasks: async (ctx) => [...(await listVideoTasks(ctx)), ...(await listArchiveTasks(ctx))],
  measures,
  projections: [rostersProjection, memberNamesProjection, exemptionsProjection],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedPart: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: lazySeed(async () => (await import('./demo/photos.ts')).seedHistory),
}
export * from './deprecated.ts'
