/**
 * Admission (发展党员): validation, deadlines, documents and member record updates for the 25 steps in procedures/membership/admission.ts.
 */
import { caseStepsHook } from '#modules/core/cases'
import { followingMoves } from '#modules/directory/organisations'
import type { Module } from '#platform'
import { follow, followOthers } from './projections.ts'
import { tasksOf } from './read.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { ofAdmissions } from './steps.ts'
import { tables } from './tables.ts'

export const admission: Module = {
  name: 'admission',
  tables,
  handlers: routes,
  projections: [followOthers, followingMoves('admission', ['admission.way'])],
  tasks: tasksOf,
  hooks: [caseStepsHook.implement('admission', ofAdmissions)],
  seed,
  jobs: (services) => [follow(services)],
}
