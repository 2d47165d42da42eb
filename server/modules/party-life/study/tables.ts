import { assignmentAudiences } from '#contract/party-life/courses'
import { type TableDefinition, nodeDerived, nodeHistory, nodeReference, sql, personHistory, ownData } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  {
    table: 'study.pack',
    placement: 'distributed',
    by: 'county',
    open: 'no persons',
    files: { held: ['parts', 'pending'] },
    references: { organisation_id: nodeHistory },
  },
  { table: 'study.collective', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeHistory } },
  {
    table: 'study.learned',
    placement: 'distributed',
    by: 'county',
    references: { organisation_id: nodeDerived, member_id: personHistory },
  },
  {
    table: 'study.imported_hours',
    placement: 'distributed',
    by: 'county',
    references: { organisation_id: nodeHistory, member_id: personHistory },
  },
  {
    table: 'study.question',
    placement: 'distributed',
    by: 'county',
    references: {
      organisation_id: nodeReference({
        on: ['merged'],
        policy: 'follow',
        path: 'path',
        isLive: ({ county }) => sql`t.county = ${county} and t.answered_at is null`,
        what: { zh: '个待答复的提问', en: 'unanswered questions' },
      }),
      member_id: ownData,
    },
  },
  {
    table: 'study.document',
    placement: 'local',
    open: 'no persons',
    files: { unheld: { file_id: 'describes the file, and is deleted after it', pages: 'generated' } },
  },
  { table: 'study.progress', placement: 'local', references: { member_id: ownData } },
  { table: 'study.completion', placement: 'local', references: { member_id: personHistory } },
  {
    table: 'study.assignment',
    placement: 'local',
    open: 'no persons',
    values: { audience: assignmentAudiences },
    references: { organisation_id: nodeHistory },
  },
]
