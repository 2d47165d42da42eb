import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

/** See docs/adr/0007-rollups.md for the design. */
export const tables: TableDefinition[] = [
  { table: 'overview.place', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'overview.own', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'overview.rollup', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'overview.happening', placement: 'local', open: 'no persons' },
  { table: 'overview.happening_at', placement: 'local', open: 'no persons' },
  { table: 'overview.drift', placement: 'distributed', by: 'county', values: { what: ['place', 'own', 'sum'] }, open: 'no persons' },
]
