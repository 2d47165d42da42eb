import { type TableDefinition, nodeDerived, nodeHistory } from '#platform'

// `open` gives the reason why a table needs no row-level security.

/** See docs/adr/0007-rollups.md for the design. */
export const tables: TableDefinition[] = [
  {
    table: 'overview.place',
    placement: 'distributed',
    by: 'county',
    open: 'no persons',
    references: { organisation_id: nodeDerived, adds_to: nodeDerived },
  },
  { table: 'overview.own', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeDerived } },
  { table: 'overview.rollup', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeDerived } },
  { table: 'overview.happening', placement: 'local', open: 'no persons', references: { organisation_id: nodeHistory } },
  { table: 'overview.happening_at', placement: 'local', open: 'no persons', references: { organisation_id: nodeHistory } },
  {
    table: 'overview.drift',
    placement: 'distributed',
    by: 'county',
    values: { what: ['place', 'own', 'sum'] },
    open: 'no persons',
    references: { organisation_id: nodeHistory },
  },
]
