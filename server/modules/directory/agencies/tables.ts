import { agencyKinds } from '#contract/roles'
import { type TableDefinition, nodeHandledBy, pastPath, areaHandledBy, areaSetting } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'agencies.agency',
    placement: 'reference',
    values: { kind: agencyKinds },
    open: 'the telephone of an office, not of a person',
    references: {
      id: nodeHandledBy('the change itself'),
      parent_id: nodeHandledBy('the change itself'),
      successor_id: nodeHandledBy('the change itself'),
      path: pastPath('agencies never move'),
      area_code: areaHandledBy('a retirement closes the agency'),
    },
  },
  { table: 'agencies.served_bounds', placement: 'reference', open: 'no persons', references: { area_code: areaSetting } },
  {
    table: 'agencies.charge',
    placement: 'reference',
    open: 'no persons',
    references: { agency_id: nodeHandledBy('the change itself'), area_code: areaSetting },
  },
]
