import type { Placement } from '#platform'

export const tables: Placement[] = [
  { table: 'provisions.provision', placement: 'reference', open: 'no persons but who asked for it, in office' },
  { table: 'provisions.confirmation', placement: 'reference', open: 'no persons but the officer who confirmed' },
]
