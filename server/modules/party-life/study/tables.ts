import { assignmentAudiences } from '#contract/party-life/courses'
import {
  type TableDefinition,
  nodeDerived,
  nodeHistory,
  nodeReference,
  sql,
  personHistory,
  ownData,
  staysOnMerge,
  withMergeRules,
} from '#platform'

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
    references: { organisation_id: nodeDerived, member_id: staysOnMerge(personHistory, 'computed from attendance') },
  },
  {
    table: 'study.imported_hours',
    placement: 'distributed',
    by: 'county',
    references: {
      organisation_id: nodeHistory,
      member_id: withMergeRules(personHistory, {
        policy: 'follow',
        isSame: sql`(o.period, o.title, o.training) = (t.period, t.title, t.training)`,
        loss: {
          isLost: sql`t.minutes > o.minutes`,
          warning: {
            zh: '同一时期导入的学时只计保留的一条，另一条的更多。应按另一条计的，请改为保留另一条。',
            en: 'For one period, only the imported hours of the record that stays count. The other has more; keep that one if they are right.',
          },
        },
        describe: (count) => ({ zh: `并入${count}条导入的学时。`, en: `Imported study hours (${count} rows) are added.` }),
      }),
    },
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
      member_id: withMergeRules(ownData, { policy: 'follow' }),
    },
  },
  {
    table: 'study.document',
    placement: 'local',
    open: 'no persons',
    files: { unheld: { file_id: 'describes the file, and is deleted after it', pages: 'generated' } },
  },
  {
    table: 'study.progress',
    placement: 'local',
    references: { member_id: withMergeRules(ownData, { policy: 'follow', isSame: sql`o.pack_id = t.pack_id` }) },
  },
  {
    table: 'study.completion',
    placement: 'local',
    references: {
      member_id: withMergeRules(personHistory, {
        policy: 'follow',
        isSame: sql`o.pack_id = t.pack_id`,
        describe: (count) => ({ zh: `并入${count}项自学记录。`, en: `Completed self-study (${count}) is added.` }),
      }),
    },
  },
  {
    table: 'study.assignment',
    placement: 'local',
    open: 'no persons',
    values: { audience: assignmentAudiences },
    references: { organisation_id: nodeHistory },
  },
]
