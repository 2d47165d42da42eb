import { type TableDefinition, nodeDerived, nodeHistory, pastPath, personHistory, staysOnMerge } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'statistics.closed',
    placement: 'distributed',
    by: 'county',
    open: 'organisations, and the officer who locked their year',
    references: { stood: pastPath('where the organisation was at the end of that year'), organisation_id: nodeHistory },
  },
  {
    table: 'statistics.person',
    placement: 'distributed',
    by: 'county',
    references: { organisation_id: nodeHistory, member_id: staysOnMerge(personHistory, 'a locked year') },
  },
  { table: 'statistics.count', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeDerived } },
  {
    table: 'statistics.national',
    placement: 'distributed',
    by: 'county',
    sealed: [{ column: 'rows_sealed' }, { column: 'previous_sealed' }],
    references: { organisation_id: nodeHistory },
  },
]
