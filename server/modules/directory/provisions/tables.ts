import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'provisions.provision', placement: 'reference', open: 'no persons except the requesting officer' },
  { table: 'provisions.confirmation', placement: 'reference', open: 'no persons but the officer who confirmed' },
]
