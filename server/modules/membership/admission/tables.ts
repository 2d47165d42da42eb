import { type TableDefinition, nodeHandledBy, nodeHistory, personHandledBy } from '#platform'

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
      member_id: personHandledBy('admission.follow ends or copies the case'),
    },
  },
  // Numbered application booklets (入党志愿书).
  {
    table: 'admission.book',
    placement: 'distributed',
    by: 'county',
    open: 'numbers and ids only',
    references: { organisation_id: nodeHistory, member_id: personHandledBy('admission.follow ends or copies the case') },
  },
  { table: 'admission.quota', placement: 'distributed', by: 'county', open: 'no persons', references: { organisation_id: nodeHistory } },
]
