import { dutyStates } from '#contract/party-life/duties'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'duties.duty', placement: 'distributed', by: 'county', values: { state: dutyStates }, open: 'no persons' },
  {
    table: 'duties.reminder',
    placement: 'distributed',
    by: 'county',
    open: 'names only the sending official, read together with duties.duty',
  },
  { table: 'duties.last_year', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'duties.outlook', placement: 'distributed', by: 'county', open: 'no persons' },
]
