import { baseKinds } from '#contract/directory/maps'
import { type TableDefinition, areaSetting } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'maps.base',
    placement: 'reference',
    open: 'no persons',
    values: { kind: baseKinds },
    sealed: [{ column: 'address_sealed' }],
    references: { area_code: areaSetting },
  },
  { table: 'maps.boundary', placement: 'reference', open: 'no persons', references: { area_code: areaSetting } },
]
