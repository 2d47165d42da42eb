import { ages, paperClasses } from '#contract/intranet/dossier'
import { factKinds, levels, openingKinds, purposes, sexes, unitKinds } from '#contract/intranet/personnel'
import type { TableDefinition } from '#platform'

const byCounty = { placement: 'distributed', by: 'county' } as const

export const tables: TableDefinition[] = [
  {
    table: 'cadres.file',
    ...byCounty,
    values: { sex: sexes },
    sealed: [{ column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } }],
  },
  { table: 'cadres.unit', ...byCounty, values: { kind: unitKinds, level: levels } },
  { table: 'cadres.position', ...byCounty, values: { level: levels } },
  { table: 'cadres.fact', ...byCounty, values: { kind: factKinds }, sealed: [{ column: 'answers_sealed' }] },
  { table: 'cadres.wording', ...byCounty, sealed: [{ column: 'answers_sealed' }] },
  { table: 'cadres.paper', ...byCounty, values: { class: paperClasses } },
  { table: 'cadres.scan', ...byCounty, files: { unheld: { file_id: 'generated' } } },
  { table: 'cadres.portrait', ...byCounty },
  { table: 'cadres.ruling', ...byCounty, values: { age: ages } },
  { table: 'cadres.look', ...byCounty, values: { purpose: purposes } },
  { table: 'cadres.imported_form', ...byCounty },
  { table: 'cadres.staged_photo', ...byCounty },
  { table: 'cadres.summary', ...byCounty },
  { table: 'cadres.saved_search', ...byCounty },
  { table: 'cadres.opening', ...byCounty, values: { kind: openingKinds } },
]
