import { sources } from '#contract/public-services/reports'
import { type TableDefinition, nodeReference, sql, areaHistory } from '#platform'

// `open` gives the reason why a table needs no row-level security.

const byCounty = { placement: 'distributed', by: 'county' } as const

export const tables: TableDefinition[] = [
  {
    table: 'reports.report',
    ...byCounty,
    open: 'no data about the reporter; anonymous users read its public columns',
    values: { source: sources },
    files: { unheld: { photo_ids: 'held by the case', before_file_ids: 'held by the case', after_file_ids: 'held by the case' } },
    references: {
      holder_id: nodeReference({ on: ['closed'], policy: 'follow', isLive: () => sql`t.is_open` }),
      unit_id: nodeReference({ on: ['closed'], policy: 'follow', isLive: () => sql`t.is_open` }),
      area_code: areaHistory,
    },
  },
  {
    table: 'reports.token',
    ...byCounty,
    open: 'hashes of random secrets; read before authentication',
    values: { part: ['REPORTED', 'JOINED', 'INHERITED'] },
  },
  { table: 'reports.reporter', ...byCounty, sealed: [{ column: 'sealed' }] },
  { table: 'reports.book', ...byCounty, open: 'rules of a county, with the official who published them' },
]
