import { changeKinds, datePrecisions, organisationKinds, sectors, unitSituations } from '#contract/directory/organisations'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'organisations.organisation',
    master: 'extranet',
    placement: 'reference',
    values: { kind: organisationKinds, sector: sectors, unit_situation: unitSituations, established_precision: datePrecisions },
    open: 'the office contact of an organisation, not of a person',
  },
  { table: 'organisations.affiliation', master: 'extranet', placement: 'reference', open: 'no persons' },
  { table: 'organisations.term', master: 'extranet', placement: 'reference', open: 'office holders are public' },
  {
    table: 'organisations.change',
    placement: 'reference',
    values: { kind: changeKinds },
    open: 'documents of decisions, scoped by organisation',
  },
  { table: 'organisations.go_live', placement: 'reference', open: 'no persons' },
  { table: 'organisations.exception', master: 'extranet', placement: 'reference', open: 'decisions, scoped by organisation' },
]
