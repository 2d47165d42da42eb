import { type TableDefinition, nodePath, sql, personHandledBy, withMergeRules } from '#platform'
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
      member_id: withMergeRules(personHandledBy('transfers.followOthers ends the transfer'), {
        policy: 'block',
        isLive: () => sql`t.is_open`,
        obstacle: { zh: '正在转接组织关系，请先办结或撤回。', en: 'It has an open transfer. Complete or withdraw it first.' },
      }),
    },
  },
]
