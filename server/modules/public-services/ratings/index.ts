/** Ratings (好差评): applicants' ratings of public services, and the estimated savings from trips they did not have to make. */
import { caseStepsHook } from '#modules/core/cases'
import type { Module } from '#platform'
import { followCases, jobs } from './links.ts'
import { ofRatings } from './statistics.ts'
import { ofOrders } from './order.ts'
import { routes } from './routes.ts'
import { ofSavings } from './savings.ts'
import { tables } from './tables.ts'

export const ratings: Module = {
  name: 'ratings',
  tables,
  handlers: routes,
  projections: [followCases],
  measures: [ofRatings, ofSavings],
  hooks: [caseStepsHook.implement('bad-review', ofOrders)],
  jobs,
}
