import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'registers.entry',
    placement: 'distributed',
    by: 'county',
    open: 'shared resources; only work details of people',
  },
]
