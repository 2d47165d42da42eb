import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'statistics.closed', placement: 'distributed', by: 'county', open: 'organisations, and the officer who locked their year' },
  { table: 'statistics.person', placement: 'distributed', by: 'county' },
  { table: 'statistics.count', placement: 'distributed', by: 'county', open: 'no persons' },
  {
    table: 'statistics.national',
    placement: 'distributed',
    by: 'county',
    sealed: [{ column: 'rows_sealed' }, { column: 'previous_sealed' }],
  },
]
