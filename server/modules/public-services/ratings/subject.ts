/** The analysis subject 便民服务. Ratings are left out, because they are published only after a delay (statistics.ts). */
import { residentSystem } from '#contract/portal/measures'
import { isAgency } from '#contract/roles'
import { caseKindSql, isDepartment, kindsOfSystem, listCountingNodes } from '#modules/core/cases'
import { type LocalizedText, sql, type Subject } from '#platform'
import { findProcedure, itemsOn } from '#procedures/definitions'
import { categories, procedureCodeOf } from '#procedures/services'
import { dayOf, ruleVersionTable } from '#rules'
import { costOf, ruleId } from './savings.ts'

const kinds = kindsOfSystem(residentSystem)
const unit = { zh: '件', en: '' }

/** Uses the catalogue in memory, because every typed question needs the names and reading 4,760 items takes half a second. */
function listItemNames(): Promise<Record<string, LocalizedText>> {
  const names: Record<string, LocalizedText> = {}
  for (const { code, name, example } of itemsOn('9999-12-31')) if (example !== true) names[procedureCodeOf(code)] = name
  for (const kind of kinds) {
    const procedure = findProcedure(kind)
    if (procedure !== undefined) names[kind] = procedure.words
  }
  return Promise.resolve(names)
}

/** The cost of one trip in 分, for each period of the rule in this county. */
function tripCosts(county: string): { from: string; fen: number }[] {
  const table = ruleVersionTable(ruleId)
  const spans = [6, 4, 2, 0].map((digits) => table[county.slice(0, digits)]).find((found) => found !== undefined) ?? []
  return spans.map(({ from, version }) => ({ from, fen: costOf(version).fare + costOf(version).time }))
}

export const servicesSubject: Subject = {
  key: 'services',
  label: { zh: '便民服务', en: 'Public services' },
  aliases: ['政务服务'],
  sources: ['cases.case'],
  ofAgencies: true,
  countsPeople: true,
  listens: ['cases.', 'services.pastCases.'],
  async changedNodes(ctx, events) {
    const { imports = [], cases = [] } = Object.groupBy(events, ({ type }) => (type.startsWith('cases.') ? 'cases' : 'imports'))
    const receivers = await listCountingNodes(
      ctx,
      cases.map(({ subjectId }) => subjectId),
    )
    return [
      ...imports.map(({ nodeId }) => ({ nodeId })),
      ...receivers.map(({ organisationId, since }) => ({ nodeId: organisationId, since })),
    ]
  },
  async facts(nodes, { ctx, county, since }) {
    const items = itemsOn(dayOf(ctx.now)).filter(({ example }) => example !== true)
    const categoryByCode = JSON.stringify(Object.fromEntries(items.map(({ code, category }) => [code, category])))
    const tripCost = sql`case ${sql.join(
      tripCosts(county).map(({ from, fen }) => sql`when k.closed_on >= ${from}::date then ${fen}::int`),
      sql` `,
    )} end`
    return sql`
      select p.id as node_id, d.day, d.opened, d.closed, d.imported, d.closed * coalesce(k.closed_on - k.opened_on, 0) as days, d.closed * t.trips as trips,
        d.closed * t.trips * coalesce(${tripCost}, 0) as saved,
        d.closed * (k.due_on is not null)::int as timed, d.closed * ((k.closed_on <= k.due_on) is true)::int as on_time,
        case when t.is_item then 'service.' || t.code else ${caseKindSql} end as item,
        coalesce(case when t.is_item then ${categoryByCode}::jsonb ->> t.code end, 'NONE') as category
      from (${nodes}) p(county, id) cross join lateral (
        select * from cases.case k where k.received_by = p.id and (k.closed_on is null or k.closed_on >= ${since}::date)
          and ${caseKindSql} = any(${[...kinds, 'past']}::text[]) offset 0) k
      cross join lateral (
        select ${caseKindSql} in ('service', 'past') as is_item, substr(k.procedure, strpos(k.procedure, '.') + 1) as code, ${caseKindSql} = 'past' as is_past,
          coalesce(greatest(0, k.trips_before - k.trips_now), 0) as trips) t
      join lateral (values (k.opened_on, 1, 0, 0), (k.closed_on, 0, 1, 0), (k.closed_on, 0, 0, 1)) d(day, opened, closed, imported)
        on d.day is not null and (d.imported = 1) = t.is_past`
  },
  dimensions: {
    category: {
      label: { zh: '事项类别', en: 'Category' },
      aliases: ['类别', '分类'],
      values: { ...categories.words, NONE: { zh: '其他', en: 'Other' } },
    },
    item: { label: { zh: '服务事项', en: 'Service item' }, aliases: ['事项', 'item'], values: listItemNames, namesSubject: true },
  },
  metrics: {
    opened: {
      label: { zh: '受理件数', en: 'Cases opened' },
      aliases: ['受理', '办件', '办件量', '办件数', '受理量', 'cases'],
      unit,
      definition: {
        zh: '期内受理的群众办件，按收件单位统计，不含机关内部办件和导入的历史办件。',
        en: 'Residents’ cases opened in the period, by receiving office. Excludes office work and imported cases.',
      },
      sum: 'opened',
    },
    closed: {
      label: { zh: '办结件数', en: 'Cases closed' },
      aliases: ['办结', '办结量', '办结数'],
      unit,
      definition: {
        zh: '期内办结的群众办件，含不予办理和已撤回的。',
        en: 'Residents’ cases closed in the period, rejected and withdrawn ones included.',
      },
      sum: 'closed',
    },
    onTimeRate: {
      label: { zh: '按时办结率', en: 'Share closed on time' },
      aliases: ['按期办结率', '限时办结率', '及时办结率'],
      unit: { zh: '%', en: '%' },
      definition: {
        zh: '期内办结且有承诺期限的群众办件中，在期限内办结的比例。',
        en: 'Of the residents’ cases with a promised date that closed in the period, the share closed by that date.',
      },
      format: 'percent',
      ratio: ['onTime', 'timed'],
    },
    onTime: {
      label: { zh: '按时办结件数', en: 'Cases closed on time' },
      aliases: ['按时办结', '按期办结'],
      unit,
      definition: { zh: '期内办结且未超过承诺期限的群众办件。', en: 'Residents’ cases closed in the period by their promised date.' },
      sum: 'on_time',
    },
    timed: {
      label: { zh: '有期限的办结件数', en: 'Closed cases with a promised date' },
      unit,
      definition: { zh: '期内办结且有承诺期限的群众办件。', en: 'Residents’ cases with a promised date that closed in the period.' },
      sum: 'timed',
    },
    averageDays: {
      label: { zh: '平均办理天数', en: 'Average days to close' },
      aliases: ['办理时长', '平均办理时长', '平均办理时间', '平均办结天数', '平均办结时间'],
      unit: { zh: '天', en: 'days' },
      definition: { zh: '办理总天数除以办结件数。', en: 'Total days to close divided by cases closed.' },
      format: 'decimal',
      ratio: ['days', 'closed'],
    },
    saved: {
      label: { zh: '节约办事成本', en: 'Money saved' },
      aliases: ['节约成本', '节省费用', '节约', 'savings'],
      unit: { zh: '元', en: 'yuan' },
      definition: {
        zh: '估算值：少跑次数乘以办结当日规定的单次往返成本。',
        en: 'An estimate: trips saved times the cost of a trip under the rule of the closing day.',
      },
      format: 'money',
      sum: 'saved',
      people: 'closed',
    },
    trips: {
      label: { zh: '少跑次数', en: 'Trips saved' },
      aliases: ['少跑路', '少跑', '群众少跑'],
      unit: { zh: '次', en: '' },
      definition: {
        zh: '期内办成的办件比原办理方式少跑的次数。',
        en: 'Trips that the cases completed in the period saved against the former way.',
      },
      sum: 'trips',
      people: 'closed',
    },
    days: {
      label: { zh: '办理总天数', en: 'Total days to close' },
      detailOf: 'averageDays',
      unit: { zh: '天', en: 'days' },
      definition: {
        zh: '期内办结件从受理到办结的自然日之和，当日办结计 0 天。',
        en: 'Calendar days from opening to closing, summed over the cases closed in the period.',
      },
      sum: 'days',
      people: 'closed',
    },
    imported: {
      label: { zh: '历史办件数', en: 'Imported cases' },
      aliases: ['历史办件'],
      unit,
      definition: { zh: '从原系统导入的已办结办件，按办结日期统计。', en: 'Closed cases imported from an earlier system, by closing day.' },
      sum: 'imported',
    },
  },
  dashboard: {
    metrics: ['opened', 'closed', 'averageDays', 'saved'],
    charts: [{ dimension: 'category' }, { dimension: 'item' }, { dimension: 'category', metrics: ['saved'] }],
  },
  records: {
    // A department sees its government's figures, but only the cases that it handled.
    mayRead: ({ post: { node } }) => isAgency(node) && !isDepartment(node),
    link: ({ nodeId, metric, from, until, values: { item } }) => ({
      path: '/cases',
      query: {
        system: residentSystem,
        view: metric === 'opened' ? 'opened' : 'closed',
        month: until,
        fromMonth: from === until ? undefined : from,
        at: nodeId,
        procedure: item?.length === 1 ? item[0] : undefined,
      },
      applies: ['unit', ['opened', 'closed'].includes(metric) && 'metric', 'period', item?.length === 1 && 'item'],
    }),
  },
}
