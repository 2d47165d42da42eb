import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  { table: 'transfers.transfer', placement: 'distributed', by: 'county', open: 'ids only, read together with its case' },
]
