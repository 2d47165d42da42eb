/**
 * Government services (政务服务): the item catalogue, and the rules it adds to the case engine for applications, mandates and life events.
 */
import { caseStepsHook } from '#modules/core/cases'
import type { Module } from '#platform'
import { ofApplications, ofMandates } from './application.ts'
import { ofComplaints } from './complaints.ts'
import { refuseErasing } from './earlier.ts'
import { advanceLives, tellLives } from './lifeEvents.ts'
import { ofHomeVisits, roundToGo } from './homeVisits.ts'
import { routes } from './routes.ts'
import { keepHeld } from './versions.ts'

export { getServiceReadiness } from './directory.ts'
export { findItemVersion, itemPlanner, listLatestItems, lockCatalogue, nextVersion, writeItems } from './editItems.ts'
export { common as commonItems, latestOf } from './find.ts'
export { putPastCases, undoPastSheet } from './pastCases.ts'

export const services: Module = {
  name: 'services',
  tables: [
    { table: 'services.version', placement: 'reference', open: 'no persons but who asked for it, in office' },
    { table: 'services.catalogue_confirmation', placement: 'reference', open: 'no persons but who confirmed it, in office' },
    { table: 'services.past_sheet', placement: 'reference', open: 'no persons but who brought it in, in office' },
  ],
  whileOpen: keepHeld,
  handlers: routes,
  projections: [tellLives],
  tasks: roundToGo,
  jobs: (lent) => [advanceLives(lent)],
  hooks: [
    ...['service', 'life'].map((kind) => caseStepsHook.implement(kind, ofApplications)),
    caseStepsHook.implement('past', { erased: refuseErasing }),
    caseStepsHook.implement('mandate', ofMandates),
    caseStepsHook.implement('home-visit', ofHomeVisits),
    caseStepsHook.implement('service-complaint', ofComplaints),
  ],
}
