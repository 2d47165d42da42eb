import type { Placement } from '#platform'

export const tables: Placement[] = [
  {
    table: 'registers.entry',
    placement: 'distributed',
    by: 'county',
    open: 'what organisations have and offer others: of people only what they do at work',
  },
]
