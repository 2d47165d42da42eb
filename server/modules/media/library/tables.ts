import { assetKinds, assetStates } from '#contract/media/library'
import { type TableDefinition, nodeHistory, nodeReference, personHistory } from '#platform'

const open = 'no persons; visitors read published rows, and access.ts decides which'

export const tables: TableDefinition[] = [
  {
    table: 'library.asset',
    placement: 'local',
    open,
    values: { state: assetStates, kind: assetKinds },
    files: { unheld: { original_file_id: 'generated', download_file_id: 'generated', poster_file_id: 'generated' } },
    references: {
      organisation_id: nodeReference({ on: ['merged'], policy: 'follow', path: 'path', what: { zh: '个音视频文件', en: 'media files' } }),
      created_by: personHistory,
    },
  },
  { table: 'library.upload_part', placement: 'local', open: 'ids only' },
  { table: 'library.rendition', placement: 'local', open, files: { unheld: { file_id: 'generated' } } },
  { table: 'library.caption', placement: 'local', open },
  { table: 'library.audio_track', placement: 'local', open },
  { table: 'library.hold', placement: 'local', open: 'ids only' },
  {
    table: 'library.comment',
    placement: 'local',
    references: { path: { to: 'path', rules: [{ on: ['merged'], policy: 'follow' }] }, account_id: personHistory },
  },
  {
    table: 'library.film',
    placement: 'local',
    open: 'published content; every query filters by audience',
    references: { organisation_id: nodeHistory, audience_path: { to: 'path', rules: [{ on: ['merged'], policy: 'follow' }] } },
  },
]
