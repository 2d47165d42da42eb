import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'study.pack', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'study.collective', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'study.learned', placement: 'distributed', by: 'county' },
  { table: 'study.question', placement: 'distributed', by: 'county' },
]
