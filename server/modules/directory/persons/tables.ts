import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'persons.person',
    placement: 'local',
    open: 'numbers are sealed; found by keyed hash, and by the id that an account or a case holds',
    sealed: [{ column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } }],
  },
]
