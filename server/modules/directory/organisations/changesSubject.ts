/** The analysis subject 党组织变动. */
import { sql, type Subject } from '#platform'
import { branchKinds } from '#rules/branches'
import { countedKinds, organisationsSubject, sectorDimension } from './subject.ts'

const unit = { zh: '个', en: '' }

export const changesSubject: Subject = {
  key: 'restructuring',
  label: { zh: '党组织变动', en: 'Organisation changes' },
  sources: ['organisations.organisation'],
  isSecondary: true,
  listens: organisationsSubject.listens,
  // An organisation that arrived from another county was established there.
  facts: (nodes) => sql`
    select o.id as node_id, e.day, o.kind, o.sector, e.established, 1 - e.established as dissolved
    from organisations.organisation o
    cross join lateral (values (case when o.arrived_on is null and o.established_precision <> 'UNKNOWN' then o.established_on end, 1), (o.dissolved_on, 0)) e(day, established)
    where (o.county, o.id) in (${nodes}) and o.kind <> 'GROUP' and e.day is not null
      and not exists (select from organisations.change c where c.other_id = o.id and c.kind = 'VOIDED' and c.content ->> 'newId' = o.id::text)`,
  dimensions: {
    kind: {
      label: { zh: '组织类别', en: 'Type' },
      aliases: ['类别', '类型'],
      values: countedKinds,
      valueAliases: {
        ...Object.fromEntries(Object.keys(countedKinds).map((kind) => [kind, ['党组织']])),
        ...Object.fromEntries(branchKinds.map((kind) => [kind, ['党组织', '党支部', '支部']])),
        GRASSROOTS_COMMITTEE: ['党组织', '党委'],
      },
    },
    sector: sectorDimension,
  },
  metrics: {
    established: {
      label: { zh: '新成立党组织数', en: 'Organisations established' },
      aliases: ['新成立', '成立', '新建', '新设', '新设立', '新组建'],
      unit,
      definition: {
        zh: '登记的成立日期在期内的党组织，按现在的类别统计，不含党小组和成立日期不详的。',
        en: 'Organisations whose recorded date of establishment is in the period, by their type today, without groups and unknown dates.',
      },
      sum: 'established',
    },
    dissolved: {
      label: { zh: '撤销党组织数', en: 'Organisations dissolved' },
      aliases: ['撤销', '撤消', '撤并'],
      unit,
      definition: {
        zh: '期内撤销的党组织，含被合并和整建制转往外县的，不含党小组。',
        en: 'Organisations dissolved in the period, including those merged or moved to another county, without groups.',
      },
      sum: 'dissolved',
    },
  },
  dashboard: { metrics: ['established', 'dissolved'], charts: [{ dimension: 'kind' }, { dimension: 'sector' }] },
  records: { mayRead: () => true, link: ({ nodeId }) => ({ path: `/o/${nodeId}/organisations`, applies: ['unit'] }) },
}
