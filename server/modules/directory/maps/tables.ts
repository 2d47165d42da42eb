import { baseKinds } from '#contract/directory/maps'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'maps.base', placement: 'reference', open: 'no persons', values: { kind: baseKinds }, sealed: [{ column: 'address_sealed' }] },
  { table: 'maps.boundary', placement: 'reference', open: 'no persons' },
]
