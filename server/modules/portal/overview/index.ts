/** Precomputed counts (rollups) for dashboards, and the activity feed. */
import { lazySeed, type Module } from '#platform'
import { jobs } from './reconcile.ts'
import { rollupsProjection } from './projection.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export { type AreaWithNeighbours, findAreaLedBy, getAreaWithNeighbours, visibleReportCounts } from './areas.ts'
export { listCurrentChildren } from './children.ts'
export { countsOf, sumMeasures, twelveMonthsTo } from './counts.ts'
export { type IncidentCounts, incidentCountsHook } from './incidents.ts'
export { type Drift, findDrift } from './reconcile.ts'
export { readReportCounts } from './reportCounts.ts'
export { placesOf } from './places.ts'
export { registerMeasures, rollupsName } from './records.ts'

export const overview: Module = {
  name: 'overview',
  tables,
  handlers: routes,
  projections: [rollupsProjection],
  jobs,
  seed: lazySeed(async () => (await import('./demo/seed.ts')).seed),
  seedPart: lazySeed(async () => (await import('./demo/seed.ts')).seedPart),
  seedHistory: lazySeed(async () => (await import('./demo/seed.ts')).seedHistory),
}
export * from './deprecated.ts'
