import { agencyKinds } from '#contract/roles'
import type { Placement } from '#platform'

export const tables: Placement[] = [
  { table: 'agencies.agency', placement: 'reference', values: { kind: agencyKinds }, open: 'the telephone of an office, not of a person' },
  { table: 'agencies.served_bounds', placement: 'reference', open: 'no persons' },
  { table: 'agencies.charge', placement: 'reference', open: 'no persons' },
]
