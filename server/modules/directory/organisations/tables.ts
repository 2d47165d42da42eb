import { changeKinds, datePrecisions, organisationKinds, sectors, unitSituations } from '#contract/directory/organisations'
import { type TableDefinition, nodeHandledBy, nodeHistory, pastPath, personHistory, personHandledBy, areaHandledBy } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'organisations.organisation',
    master: 'extranet',
    placement: 'reference',
    values: { kind: organisationKinds, sector: sectors, unit_situation: unitSituations, established_precision: datePrecisions },
    open: 'the office contact of an organisation, not of a person',
    references: {
      id: nodeHandledBy('the change itself'),
      parent_id: nodeHandledBy('the change itself'),
      path: pastPath('the change itself'),
      leader_id: personHandledBy('read together with the current roster'),
      area_code: areaHandledBy('a retirement gives it the code of the successor'),
    },
  },
  {
    table: 'organisations.affiliation',
    master: 'extranet',
    placement: 'reference',
    open: 'no persons',
    references: { organisation_id: nodeHistory, parent_id: nodeHistory, path: pastPath('history') },
  },
  {
    table: 'organisations.term',
    master: 'extranet',
    placement: 'reference',
    open: 'office holders are public',
    references: { organisation_id: nodeHistory, seats: personHandledBy('endSeats ends the seat of a member who leaves') },
  },
  {
    table: 'organisations.change',
    placement: 'reference',
    values: { kind: [...changeKinds, 'VOIDED'] },
    open: 'documents of decisions, scoped by organisation',
    references: {
      organisation_id: nodeHistory,
      other_id: nodeHistory,
      content: nodeHistory,
      replaced: nodeHistory,
      by_account: personHistory,
    },
  },
  { table: 'organisations.go_live', placement: 'reference', open: 'no persons', references: { organisation_id: nodeHistory } },
  {
    table: 'organisations.exception',
    master: 'extranet',
    placement: 'reference',
    open: 'decisions, scoped by organisation',
    references: { organisation_id: nodeHistory },
  },
]
