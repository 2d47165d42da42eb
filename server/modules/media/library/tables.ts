import { assetKinds, assetStates } from '#contract/media/library'
import type { TableDefinition } from '#platform'

const open = 'no persons; visitors read published rows, and access.ts decides which'

export const tables: TableDefinition[] = [
  {
    table: 'library.asset',
    placement: 'local',
    open,
    values: { state: assetStates, kind: assetKinds },
    files: { unheld: { original_file_id: 'generated', download_file_id: 'generated', poster_file_id: 'generated' } },
  },
  { table: 'library.upload_part', placement: 'local', open: 'ids only' },
  { table: 'library.rendition', placement: 'local', open, files: { unheld: { file_id: 'generated' } } },
  { table: 'library.caption', placement: 'local', open },
  { table: 'library.audio_track', placement: 'local', open },
  { table: 'library.hold', placement: 'local', open: 'ids only' },
  { table: 'library.comment', placement: 'local' },
  { table: 'library.film', placement: 'local', open: 'published content; every query filters by audience' },
]
