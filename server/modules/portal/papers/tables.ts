import { yearbookForms, yearbookStates } from '#contract/portal/papers'
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'papers.yearbook',
    placement: 'distributed',
    by: 'county',
    values: { form: yearbookForms, state: yearbookStates },
    open: 'who asked for it, never shown',
  },
  { table: 'papers.feed', placement: 'local', open: 'found by keyed hash before anybody is known' },
]
