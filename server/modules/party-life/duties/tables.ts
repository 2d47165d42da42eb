import { dutyStates } from '#contract/party-life/duties'
import { type TableDefinition, nodeDerived, nodeHistory, personHistory } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'duties.duty',
    placement: 'distributed',
    by: 'county',
    values: { state: dutyStates },
    open: 'no persons',
    references: { organisation_id: nodeDerived },
  },
  {
    table: 'duties.reminder',
    placement: 'distributed',
    by: 'county',
    open: 'names only the sending official, read together with duties.duty',
    references: { organisation_id: nodeHistory, sent_by: personHistory },
  },
  { table: 'duties.last_year', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeDerived } },
  { table: 'duties.outlook', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeDerived } },
]
