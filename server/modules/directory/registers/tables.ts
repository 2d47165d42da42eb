import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'registers.entry',
    placement: 'distributed',
    by: 'county',
    open: 'what organisations have and offer others: of people only what they do at work',
  },
]
