/** Study: packs for all members, credited collective study, and one ledger per member. */
import { caseStepsHook } from '#modules/core/cases'
import type { Module } from '#platform'
import { studyCreditsProjection } from './credits.ts'
import { packReviewHooks } from './review.ts'
import { routes } from './routes.ts'
import { seedHistory } from './demo/history.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'

export { homeOf, myLedger, yearOf } from './ledger.ts'

export const study: Module = {
  name: 'study',
  tables,
  handlers: routes,
  hooks: [caseStepsHook.implement('study-pack', packReviewHooks)],
  projections: [studyCreditsProjection],
  seed,
  seedHistory,
}
