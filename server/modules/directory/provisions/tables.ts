import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'provisions.provision', placement: 'reference', open: 'no persons but who asked for it, in office' },
  { table: 'provisions.confirmation', placement: 'reference', open: 'no persons but the officer who confirmed' },
]
