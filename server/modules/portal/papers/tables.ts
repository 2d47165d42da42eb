import { exportStates } from '#contract/portal/exports'
import { yearbookForms, yearbookStates } from '#contract/portal/papers'
import { type TableDefinition, nodeHandledBy, nodeHistory, postHolder, ownData, personHistory } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'papers.yearbook',
    placement: 'distributed',
    by: 'county',
    values: { form: yearbookForms, state: yearbookStates },
    open: 'stores the requester, who is never shown',
    files: { unheld: { file_id: 'generated' } },
    references: { organisation_id: nodeHistory, account_id: personHistory },
  },
  {
    table: 'papers.export',
    placement: 'distributed',
    by: 'account_id',
    values: { state: exportStates },
    sealed: [{ column: 'key_sealed' }],
    open: 'read by account',
    references: { organisation_id: nodeHistory, account_id: postHolder },
  },
  {
    table: 'papers.feed',
    placement: 'local',
    open: 'looked up by keyed hash before authentication',
    references: { organisation_id: nodeHandledBy('needs a current post'), account_id: ownData },
  },
]
