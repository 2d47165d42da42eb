import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'registers.entry',
    placement: 'distributed',
    by: 'county',
    open: 'shared resources; only work details of people',
  },
]
