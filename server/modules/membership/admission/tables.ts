import { type TableDefinition, nodeHandledBy, nodeHistory, personHandledBy, withMergeRules, sql } from '#platform'

// `open` gives the reason why a table needs no row-level security.

export const tables: TableDefinition[] = [
  // Links each admission case to its candidate.
  {
    table: 'admission.way',
    placement: 'distributed',
    by: 'county',
    open: 'ids only, read together with the case and counted for quotas',
    references: {
      organisation_id: nodeHandledBy('follows its member, whom a merger transfers'),
      member_id: withMergeRules(
        personHandledBy('admission.follow ends or copies the case'),
        {
          policy: 'block',
          isLive: () => sql`t.closed_on is null`,
          obstacle: { zh: '有未办结的发展党员事项，请先办结或终止。', en: 'It has an open admission. Complete or end it first.' },
        },
        { policy: 'follow' },
      ),
    },
  },
  // Numbered application booklets (入党志愿书).
  {
    table: 'admission.book',
    placement: 'distributed',
    by: 'county',
    open: 'numbers and ids only',
    references: {
      organisation_id: nodeHistory,
      member_id: withMergeRules(personHandledBy('admission.follow ends or copies the case'), { policy: 'follow' }),
    },
  },
  { table: 'admission.quota', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeHistory } },
]
