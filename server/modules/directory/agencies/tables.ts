import { agencyKinds } from '#contract/roles'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'agencies.agency', placement: 'reference', values: { kind: agencyKinds }, open: 'the telephone of an office, not of a person' },
  { table: 'agencies.served_bounds', placement: 'reference', open: 'no persons' },
  { table: 'agencies.charge', placement: 'reference', open: 'no persons' },
]
