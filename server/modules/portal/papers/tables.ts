import { yearbookForms, yearbookStates } from '#contract/portal/papers'
import type { Placement } from '#platform'

export const tables: Placement[] = [
  {
    table: 'papers.yearbook',
    placement: 'distributed',
    by: 'county',
    values: { form: yearbookForms, state: yearbookStates },
    open: 'who asked for it, never shown',
  },
  { table: 'papers.feed', placement: 'local', open: 'found by keyed hash before anybody is known' },
]
