/** Training centre 培训中心: needs, the yearly plan, and each class's learners, timetable, exam, certificates and evaluation. */
import { needKinds } from '#contract/education/planning'
import { lessonAttendances, lessonModes } from '#contract/education/timetable'
import { caseStepsHook } from '#modules/core/cases'
import { roomKindsHook } from '#modules/core/rooms'
import {
  lazySeed,
  type Module,
  nodeDerived,
  nodeHandledBy,
  nodeHistory,
  pastPath,
  nodeReference,
  sql,
  personHistory,
  personHandledBy,
  staysOnMerge,
  withMergeRules,
} from '#platform'
import { classHooks } from './classes/classHooks.ts'
import { enrolmentHooks } from './classes/enrolmentHooks.ts'
import { closeExpiredAttemptsJob } from './exams/attempts.ts'
import { lessonRoomKind } from './lessons/video.ts'
import { computeNeedsJob } from './planning/computeNeeds.ts'
import { routes } from './routes.ts'
import { trainingTasks } from './tasks.ts'

/** Follows the case of its class, which has moved by then if it is open. */
const withClass = nodeReference({
  on: ['merged'],
  policy: 'follow',
  isLive: ({ id }) => sql`not exists (select from cases.case k where k.id = t.class_id and k.received_by = ${id})`,
})

export const training: Module = {
  name: 'training',
  tables: [
    {
      table: 'training.class',
      placement: 'local',
      open: 'no persons',
      references: { quotas: nodeHandledBy('a merged unit’s places count for its successor') },
    },
    {
      table: 'training.lesson',
      placement: 'local',
      open: 'read across organisations to find clashes',
      values: { mode: lessonModes },
      references: { organisation_id: withClass },
    },
    {
      table: 'training.attendance',
      placement: 'local',
      values: { state: lessonAttendances },
      references: { member_id: withMergeRules(personHistory, { policy: 'follow', isSame: sql`o.lesson_id = t.lesson_id` }) },
    },
    { table: 'training.exam', placement: 'local', open: 'no persons and no keys', references: { organisation_id: withClass } },
    {
      table: 'training.attempt',
      placement: 'local',
      references: { member_id: withMergeRules(personHistory, { policy: 'follow', isSame: sql`o.class_id = t.class_id` }) },
    },
    { table: 'training.feedback', placement: 'local', open: 'totals without names; written by learners' },
    {
      table: 'training.respondent',
      placement: 'local',
      references: { member_id: withMergeRules(personHistory, { policy: 'follow', isSame: sql`o.class_id = t.class_id` }) },
    },
    {
      table: 'training.need',
      placement: 'local',
      values: { kind: needKinds },
      references: { member_id: staysOnMerge(personHandledBy('read together with the current roster'), 'computed again') },
    },
    {
      table: 'training.computation',
      placement: 'local',
      open: 'no persons',
      references: { organisation_id: nodeDerived, last_path: pastPath('the cursor of a running job') },
    },
    {
      table: 'training.plan_item',
      placement: 'local',
      open: 'no persons',
      references: { organisation_id: nodeHistory, quotas: nodeHistory },
    },
  ],
  handlers: routes,
  hooks: [
    caseStepsHook.implement('training-class', classHooks),
    caseStepsHook.implement('enrolment', enrolmentHooks),
    roomKindsHook.implement('lesson', lessonRoomKind),
  ],
  tasks: trainingTasks,
  jobs: (services) => [computeNeedsJob(services), closeExpiredAttemptsJob],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
