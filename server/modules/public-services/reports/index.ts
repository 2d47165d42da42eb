/**
 * Residents' issue reports (随手拍), from submission to confirmation. Each is a case; this module adds its location, unit and tracking
 * tokens.
 */
import { caseStepsHook } from '#modules/core/cases'
import type { Module } from '#platform'
import { forgetOld, forgetUnused, tellHolders } from './jobs.ts'
import { measures } from './measures.ts'
import { followClosings } from './row.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { ofComplaints, ofReports } from './steps.ts'
import { tables } from './tables.ts'
import { toUnseal } from './unseal.ts'
import { ofWhistles } from './whistle.ts'

export { bookOf } from './routingRules.ts'
export { attach, fileReport, type Sent } from './submit.ts'
export { answer, follow } from './track.ts'
export { sendLink } from './jobs.ts'
export { countedAt as reportsCountedAt, countSeen, figuresOf as reportFiguresOf } from './measures.ts'
export { isOfMonth } from './statistics.ts'
export { findArea, isCentre } from './places.ts'
export { isShownIn, type PublicReport, readPublic } from './public.ts'
export { dueAt, rowOf, stateWords } from './row.ts'
export { storyOf } from './timeline.ts'
export { hashOfSecret, type Keys, type Reporter, seeing, type Token, unsigned } from './tokens.ts'

export const reports: Module = {
  name: 'reports',
  tables,
  handlers: routes,
  projections: [followClosings],
  tasks: toUnseal,
  measures,
  hooks: [
    caseStepsHook.implement('report', ofReports),
    caseStepsHook.implement('whistle', ofWhistles),
    caseStepsHook.implement('complaint', ofComplaints),
  ],
  jobs: (services) => [tellHolders(services), forgetOld, forgetUnused],
  seed,
}
