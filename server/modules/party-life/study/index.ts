/** Study: packs for everybody, collective study that counts, one ledger per member (domain.md §1.7). */
import type { Module } from '#platform'
import { followGatherings } from './learned.ts'
import { routes } from './routes.ts'
import { seed } from './demo/seed.ts'
import { tables } from './tables.ts'

export { homeOf, myLedger, yearOf } from './ledger.ts'

export const study: Module = {
  name: 'study',
  tables,
  handlers: routes,
  projections: [followGatherings],
  seed,
}
