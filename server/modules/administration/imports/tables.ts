import { importKinds, importStates } from '#contract/administration/imports'
import { type TableDefinition, nodeHistory, postHolder } from '#platform'
import { chunkPhases } from './chunks.ts'

export const tables: TableDefinition[] = [
  {
    table: 'imports.import',
    placement: 'local',
    open: 'read by the account of the uploader only; the content of the file is sealed',
    values: { kind: importKinds, state: importStates },
    sealed: [{ column: 'layout_sealed' }],
    references: { node_id: nodeHistory, account_id: postHolder },
  },
  { table: 'imports.comparison', placement: 'local', open: 'encrypted; read only through its import', sealed: [{ column: 'sealed' }] },
  { table: 'imports.source', placement: 'local', open: 'encrypted; read only through its import', sealed: [{ column: 'sealed' }] },
  {
    table: 'imports.chunk',
    placement: 'local',
    open: 'encrypted; read only through its import',
    values: { phase: chunkPhases },
    sealed: [{ column: 'rows_sealed' }, { column: 'keys_sealed' }, { column: 'results_sealed' }],
  },
]
