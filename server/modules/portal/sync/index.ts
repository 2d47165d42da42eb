/** Offline support: queued commands and their receipts, conflicts, relayed packages and the offline snapshot. */
import type { Module } from '#platform'
import { changesProjection } from './changes.ts'
import { routes } from './routes.ts'
import { tables } from './tables.ts'

export const sync: Module = {
  name: 'sync',
  tables,
  handlers: routes,
  projections: [changesProjection],
}
