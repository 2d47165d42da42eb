import { type TableDefinition, nodePath, sql, personHandledBy } from '#platform'
import { newBranchReference } from './projections.ts'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'transfers.transfer',
    placement: 'distributed',
    by: 'county',
    open: 'ids only, read together with its case',
    references: {
      branch_id: newBranchReference,
      to_path: nodePath,
      from_path: { to: 'path', rules: [{ on: ['merged'], policy: 'follow', isLive: () => sql`t.is_open` }] },
      member_id: personHandledBy('transfers.followOthers ends the transfer'),
    },
  },
]
