import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'transfers.transfer', placement: 'distributed', by: 'county', open: 'ids only, read together with its case' },
]
