import { keeps, outcomes } from '#contract/portal/sync'
import { type TableDefinition, nodeHistory, personHistory } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'sync.act',
    placement: 'distributed',
    by: 'account_id',
    values: { outcome: outcomes },
    open: 'receipts hold no content; written by the delivering user, read by account',
    references: { account_id: personHistory },
  },
  {
    table: 'sync.conflict',
    placement: 'distributed',
    by: 'county',
    values: { kept: keeps },
    open: 'written by members who may not read it; read by organisation within the scope',
    files: { held: ['mine', 'theirs'] },
    references: { organisation_id: nodeHistory, account_id: personHistory, settled_by: personHistory },
  },
  {
    table: 'sync.package',
    placement: 'distributed',
    by: 'account_id',
    open: 'holds no content; written by the carrier, read by author',
    references: { account_id: personHistory, carried_by: personHistory },
  },
  { table: 'sync.change', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'sync.revision', placement: 'local', open: 'no persons' },
]
