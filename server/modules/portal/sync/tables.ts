import { keeps, outcomes } from '#contract/portal/sync'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'sync.act',
    placement: 'distributed',
    by: 'account_id',
    values: { outcome: outcomes },
    open: 'receipts hold no content; written by whoever delivers, read by account',
  },
  {
    table: 'sync.conflict',
    placement: 'distributed',
    by: 'county',
    values: { kept: keeps },
    open: 'written by who may not read it, a member; read by organisation inside the scope',
  },
  {
    table: 'sync.package',
    placement: 'distributed',
    by: 'account_id',
    open: 'holds no content; written by whoever carries it, read by author',
  },
  { table: 'sync.change', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'sync.revision', placement: 'local', open: 'no persons' },
]
