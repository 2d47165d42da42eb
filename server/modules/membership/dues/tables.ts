import { entryKinds, uses, ways } from '#contract/membership/dues'
import { type TableDefinition, nodeHistory, nodePath, nodeReference } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'dues.book',
    placement: 'distributed',
    by: 'county',
    open: 'ids of officers; read by members and by those below',
    references: { organisation_id: nodeHistory },
  },
  { table: 'dues.assessment', placement: 'distributed', by: 'county', sealed: [{ column: 'sealed' }] },
  {
    table: 'dues.entry',
    placement: 'distributed',
    by: 'county',
    values: { kind: entryKinds, way: ways, use: uses },
    references: {
      organisation_id: nodeReference({ on: ['merged'], policy: 'follow', path: 'path' }),
      other_id: nodeReference({ on: ['merged'], policy: 'follow', path: 'other_path' }),
      other_path: nodePath,
    },
  },
  { table: 'dues.letter', placement: 'distributed', by: 'county' },
  { table: 'dues.opening', placement: 'distributed', by: 'county', sealed: [{ column: 'sealed' }] },
  {
    table: 'dues.order',
    placement: 'distributed',
    by: 'county',
    references: { organisation_id: nodeReference({ on: ['merged'], policy: 'follow', path: 'path' }) },
  },
  {
    table: 'dues.publication',
    placement: 'distributed',
    by: 'county',
    open: 'sums that were published to the members below',
    references: { organisation_id: nodeHistory },
  },
]
