/** Study: courses and assignments, credited collective study, and one ledger per member. */
import { caseStepsHook } from '#modules/core/cases'
import { holderAccessHook } from '#modules/media/library'
import { lazySeed, type Module } from '#platform'
import { assignmentTasks } from './assignments.ts'
import { broadcastChangeTasks } from './broadcastTasks.ts'
import { completionsProjection, creditCompletionsJob } from './completions.ts'
import { outdatedQuizTasks } from './outdatedQuizzes.ts'
import { mayReadPacks } from './packs.ts'
import { studyCreditsProjection } from './credits.ts'
import { packReviewHooks } from './review.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'
import { educationSubject } from './subject.ts'
import { deleteUnusedPagesJob } from './documents/upload.ts'

export { searchCourses } from './search.ts'
export { calculateBranchLedgers, homeOf, myLedger, yearOf } from './ledger.ts'
export { findOfferedPackIds, isOffered, publishedHereOrAbove } from './packs.ts'
/** @public */
export { getPackTitles } from './packs.ts'
export { type HoursUndo, type ImportedHours, listImportedHours, putImportedHours, revertImportedHours } from './imported.ts'
export { findCompleted } from './progress.ts'
export { publishBundledPack } from './bundledPacks.ts'
export { selectSeats } from './seats.ts'
export { isRevokedEnrolment, listAttendedClasses } from './training.ts'

export const study: Module = {
  name: 'study',
  tables,
  handlers: routes,
  subjects: [educationSubject],
  hooks: [caseStepsHook.implement('study-pack', packReviewHooks), holderAccessHook.implement('study', mayReadPacks)],
  tasks: async (ctx, keys) =>
    (await Promise.all([assignmentTasks, outdatedQuizTasks, broadcastChangeTasks].map((list) => list(ctx, keys)))).flat(),
  projections: [studyCreditsProjection, completionsProjection],
  jobs: () => [creditCompletionsJob, deleteUnusedPagesJob],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
