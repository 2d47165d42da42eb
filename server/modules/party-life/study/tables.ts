import { assignmentAudiences } from '#contract/party-life/courses'
import type { TableDefinition } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  { table: 'study.pack', placement: 'distributed', by: 'county', open: 'no persons', files: { held: ['parts', 'pending'] } },
  { table: 'study.collective', placement: 'distributed', by: 'county', open: 'no persons' },
  { table: 'study.learned', placement: 'distributed', by: 'county' },
  { table: 'study.imported_hours', placement: 'distributed', by: 'county' },
  { table: 'study.question', placement: 'distributed', by: 'county' },
  {
    table: 'study.document',
    placement: 'local',
    open: 'no persons',
    files: { unheld: { file_id: 'describes the file, and is deleted after it', pages: 'generated' } },
  },
  { table: 'study.progress', placement: 'local' },
  { table: 'study.completion', placement: 'local' },
  { table: 'study.assignment', placement: 'local', open: 'no persons', values: { audience: assignmentAudiences } },
]
