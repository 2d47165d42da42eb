import { baseKinds } from '#contract/directory/maps'
import type { Placement } from '#platform'

export const tables: Placement[] = [
  { table: 'maps.base', placement: 'reference', open: 'no persons', values: { kind: baseKinds }, sealed: [{ column: 'address_sealed' }] },
  { table: 'maps.boundary', placement: 'reference', open: 'no persons' },
]
