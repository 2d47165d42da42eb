/** Year-end assessments (年终考核): scoring schemes, expert panels, video sessions and results. */
import { caseStepsHook } from '#modules/core/cases'
import { calendarEntriesHook } from '#modules/portal/papers'
import { lazySeed, type Module } from '#platform'
import { roomKindsHook } from '#modules/core/rooms'
import { departureHooks } from './departures.ts'
import { assessmentAppealHooks } from './results/appeal.ts'
import { memberNamesProjection } from './appraisal/memberNames.ts'
import { appraisalRoutes } from './appraisal/routes.ts'
import { appraisalTasks } from './appraisal/tasks.ts'
import { assessmentRectificationHooks } from './results/rectification.ts'
import { sessionReminderJob } from './panels/announce.ts'
import { calendarEntries } from './panels/myAssessments.ts'
import { panelRoutes } from './panels/routes.ts'
import { panelTasks } from './panels/tasks.ts'
import { resultRoutes } from './results/routes.ts'
import { resultTasks } from './results/tasks.ts'
import { schemeTasks } from './scheme/comments.ts'
import { routes } from './routes.ts'
import { schemeRoutes } from './scheme/routes.ts'
import { sessionRoomKind } from './sessions/room.ts'
import { sessionRoutes } from './sessions/routes.ts'
import { sessionTasks } from './sessions/tasks.ts'
import { tables } from './tables.ts'

export const assessments: Module = {
  name: 'assessments',
  tables,
  handlers: (services) => [
    ...routes(),
    ...schemeRoutes(),
    ...panelRoutes(services),
    ...sessionRoutes(services),
    ...resultRoutes(services),
    ...appraisalRoutes(services),
  ],
  tasks: async (ctx) =>
    (await Promise.all([schemeTasks(ctx), panelTasks(ctx), sessionTasks(ctx), resultTasks(ctx), appraisalTasks(ctx)])).flat(),
  hooks: [
    ...departureHooks,
    calendarEntriesHook.implement(calendarEntries),
    roomKindsHook.implement('session', sessionRoomKind),
    caseStepsHook.implement('assessment-appeal', assessmentAppealHooks),
    caseStepsHook.implement('assessment-mending', assessmentRectificationHooks),
  ],
  jobs: () => [sessionReminderJob],
  projections: [memberNamesProjection],
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedTour: lazySeed(async () => (await import('./demo/history.ts')).seedTour),
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
