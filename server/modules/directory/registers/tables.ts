import { type TableDefinition, nodeHandledBy, personHistory } from '#platform'
import { ownerReference } from './references.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'registers.entry',
    placement: 'distributed',
    by: 'county',
    open: 'shared resources; the routes guard and audit restricted registers, to which offices outside their scope add awards',
    references: {
      organisation_id: ownerReference,
      id: nodeHandledBy('the entry of an agency has its id, and ends with it'),
      account_id: personHistory,
    },
  },
]
