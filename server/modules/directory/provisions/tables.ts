import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'provisions.provision', placement: 'reference', open: 'no persons except the requesting officer' },
  { table: 'provisions.confirmation', placement: 'reference', open: 'no persons but the officer who confirmed' },
]
