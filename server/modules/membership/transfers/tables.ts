import type { Placement } from '#platform'

export const tables: Placement[] = [
  { table: 'transfers.transfer', placement: 'distributed', by: 'county', open: 'ids only, read beside its case' },
]
