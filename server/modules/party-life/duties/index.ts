/** Duties: what the rules ask of an organisation in a period, computed from what is on record. */
import type { Module } from '#platform'
import { followRecords } from './projections.ts'
import { jobs } from './jobs.ts'
import { measures } from './read.ts'
import { recomputeAll } from './recompute.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export { list as listDuties, sumYear, type YearBelow } from './read.ts'
export { dutiesOfYear } from './year.ts'

export const duties: Module = {
  name: 'duties',
  tables,
  handlers: routes,
  measures,
  projections: [followRecords],
  jobs: () => jobs,
  seed: recomputeAll,
}
