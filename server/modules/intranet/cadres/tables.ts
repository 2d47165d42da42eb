import { ages, paperClasses } from '#contract/intranet/dossier'
import { factKinds, levels, openingKinds, purposes, sexes, unitKinds } from '#contract/intranet/personnel'
import { type TableDefinition, nodeHistory, personHandledBy, personHistory, postHolder, areaHistory, staysOnMerge } from '#platform'

const byCounty = { placement: 'distributed', by: 'county' } as const

export const tables: TableDefinition[] = [
  {
    table: 'cadres.file',
    ...byCounty,
    values: { sex: sexes },
    sealed: [{ column: 'identity_sealed', hash: { column: 'identity_hash', kind: 'identity' } }],
    references: {
      node_id: nodeHistory,
      member_id: staysOnMerge(
        personHandledBy('a cadre file has its own procedures, and does not depend on the membership'),
        'records are merged on the extranet',
      ),
      identity_hash: personHandledBy('a cadre file has its own procedures, and does not depend on the membership'),
    },
  },
  {
    table: 'cadres.unit',
    ...byCounty,
    values: { kind: unitKinds, level: levels },
    references: { node_id: nodeHistory, area_code: areaHistory },
  },
  { table: 'cadres.position', ...byCounty, values: { level: levels }, references: { node_id: nodeHistory } },
  {
    table: 'cadres.fact',
    ...byCounty,
    values: { kind: factKinds },
    sealed: [{ column: 'answers_sealed' }],
    references: { node_id: nodeHistory },
  },
  { table: 'cadres.wording', ...byCounty, sealed: [{ column: 'answers_sealed' }] },
  { table: 'cadres.paper', ...byCounty, values: { class: paperClasses }, references: { node_id: nodeHistory } },
  { table: 'cadres.scan', ...byCounty, files: { unheld: { file_id: 'generated' } } },
  { table: 'cadres.portrait', ...byCounty },
  { table: 'cadres.ruling', ...byCounty, values: { age: ages }, references: { node_id: nodeHistory } },
  { table: 'cadres.look', ...byCounty, values: { purpose: purposes }, references: { node_id: nodeHistory, account_id: personHistory } },
  { table: 'cadres.imported_form', ...byCounty },
  { table: 'cadres.staged_photo', ...byCounty },
  {
    table: 'cadres.summary',
    ...byCounty,
    references: {
      node_id: nodeHistory,
      member_id: staysOnMerge(
        personHandledBy('a cadre file has its own procedures, and does not depend on the membership'),
        'records are merged on the extranet',
      ),
    },
  },
  { table: 'cadres.saved_search', ...byCounty, references: { node_id: nodeHistory } },
  { table: 'cadres.opening', ...byCounty, values: { kind: openingKinds }, references: { node_id: nodeHistory, account_id: postHolder } },
]
