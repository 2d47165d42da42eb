/** The analysis subject 流动党员, and the quality rules of registrations. */
import { placeLabel } from '#modules/directory/areas'
import { goLiveDaySql } from '#modules/directory/organisations'
import { provinces } from '#contract/codes'
import { floatReasons } from '#contract/party-life/floating'
import { holds } from '#contract/roles'
import { branchesOfMembers, memberColumns, memberDimensions } from '#modules/directory/members'
import { getProvince } from '#modules/directory/provisions'
import { type Context, type LocalizedText, type QualityRule, sql, type Subject } from '#platform'
import { isAbsenceOver } from './rows.ts'

const unknown = { UNKNOWN: { zh: '未登记', en: 'Not registered' } }
const unit = { zh: '名', en: '' }

const provinceShortNames = Object.fromEntries(
  Object.entries(provinces.words).map(([code, { zh }]) => [`to${code}`, [zh.replace(/(省|市|(壮族|回族|维吾尔)?自治区)$/, '')]]),
)

/** The prefectures of the own province, then the other provinces. */
async function listDestinations(ctx: Context): Promise<Record<string, LocalizedText>> {
  const prefectures = await ctx.query(sql<{ code: string; name: string }>`
    select left(code, 4) as code, short_name as name from areas.area where level = 'PREFECTURE' order by code`)
  const own = await getProvince(ctx)
  // The prefix keeps this order; an object sorts numeric keys.
  return Object.fromEntries([
    ...prefectures.map(({ code, name }): [string, LocalizedText] => [`to${code}`, placeLabel(name, 'short')]),
    ...Object.entries(provinces.words)
      .filter(([code]) => code !== own.code)
      .map(([code, words]): [string, LocalizedText] => [`to${code}`, words]),
    ...Object.entries(unknown),
  ])
}

/** SQL: member `m` is marked as away but has no open registration, as after a roster import. */
const isUnregistered = sql`m.mobility = 'FLOW_OUT' and m.membership = 'NORMAL' and m.left_on is null
  and not exists (select from floating.registration r where r.county = m.county and r.member_id = m.id and not ${isAbsenceOver})`

export const floatingSubject: Subject = {
  key: 'floating',
  label: { zh: '流动党员', en: 'Floating members' },
  sources: ['floating.registration', 'members.member'],
  isStock: true,
  countsPeople: true,
  listens: ['floating.registration.', 'members.member.', 'organisations.organisation.'],
  changedNodes: branchesOfMembers,
  async facts(nodes, { ctx }) {
    const { code } = await getProvince(ctx)
    return sql`
      select f.organisation_id as node_id, f.day, f.until_day, f.reason, f.hosted, ${memberColumns}, 1 as n,
        case when f.area is null then 'UNKNOWN' when left(f.area, 2) = ${code} then 'to' || left(f.area, 4) else 'to' || left(f.area, 2) end as destination,
        case when f.area is null then 'UNKNOWN' when left(f.area, 2) <> ${code} then 'PROVINCE' when left(f.area, 4) <> left(f.county, 4) then 'PREFECTURE'
          else 'LOCAL' end as distance
      from (
        select r.county, r.member_id, r.organisation_id, least(r.out_on, platform.today()) as day, r.reason, r.area_code as area,
          (r.host_id is not null or r.outside_host is not null)::int as hosted,
          case when ${isAbsenceOver} then (select max(e.on_day) from floating.entry e where e.county = r.county and e.registration_id = r.id) end as until_day
        from floating.registration r where (r.county, r.organisation_id) in (${nodes})
        union all select m.county, m.id, m.organisation_id, a.valid_from, 'UNKNOWN', null, 0, null
        from members.member m join members.affiliation a on a.county = m.county and a.member_id = m.id and a.valid_to is null
        where (m.county, m.organisation_id) in (${nodes}) and ${isUnregistered}) f
      join members.demographics m on m.county = f.county and m.id = f.member_id join organisations.organisation o on o.id = f.organisation_id`
  },
  dimensions: {
    destination: {
      label: { zh: '流入地', en: 'Destination' },
      aliases: ['流向', '去向', '流动去向'],
      values: listDestinations,
      valueAliases: provinceShortNames,
      valuePrefixes: ['到', '在', '去', '流向', '流入', '流往'],
    },
    distance: {
      label: { zh: '流动范围', en: 'Distance' },
      values: {
        LOCAL: { zh: '州市内', en: 'Within the prefecture' },
        PREFECTURE: { zh: '省内跨州市', en: 'Another prefecture' },
        PROVINCE: { zh: '跨省', en: 'Another province' },
        ...unknown,
      },
      valueAliases: { PROVINCE: ['省外', '外省'], PREFECTURE: ['省内'], LOCAL: ['省内'] },
    },
    reason: { label: { zh: '外出原因', en: 'Reason' }, aliases: ['原因'], values: { ...floatReasons.words, ...unknown } },
    ...memberDimensions,
  },
  metrics: {
    floating: {
      label: { zh: '流动党员数', en: 'Floating members' },
      aliases: ['流动党员', '流出党员数', '流出党员', '外出党员', '流出', '流动', '外出', 'members away'],
      unit,
      definition: {
        zh: '期末外出未返回的党员，按流出地党组织统计，含名册标记外出但未登记的。',
        en: 'Members away at the end of the period, by home organisation. Includes those marked as away without a registration.',
      },
      sum: 'n',
    },
    otherProvince: {
      label: { zh: '跨省流动党员数', en: 'In another province' },
      unit,
      definition: {
        zh: '期末流动党员中，流入地在外省的。',
        en: 'Members away at the end of the period whose destination is another province.',
      },
      sum: 'n',
      where: { dimension: 'distance', values: ['PROVINCE'] },
    },
    hosted: {
      label: { zh: '已报到党员数', en: 'Reported to a host' },
      aliases: ['已报到'],
      unit,
      definition: {
        zh: '期末流动党员中，目前由流入地党组织管理的，即名册中“已报到，待编入”“已编入支部”和“参加流入地活动”之和。',
        en: 'Members away at the end of the period who have a host organisation today: awaiting assignment, assigned or active there.',
      },
      sum: 'hosted',
    },
    hostedShare: {
      label: { zh: '流入地报到率', en: 'Share with a host' },
      aliases: ['报到率'],
      unit: { zh: '%', en: '%' },
      definition: { zh: '已报到党员数除以流动党员数。', en: 'Members with a host divided by members away.' },
      format: 'percent',
      ratio: ['hosted', 'floating'],
    },
  },
  dashboard: {
    metrics: ['floating', 'otherProvince', 'hosted', 'hostedShare'],
    charts: [{ dimension: 'destination' }, { dimension: 'reason' }, { dimension: 'age' }],
  },
  records: {
    mayRead: (ctx) => holds(ctx.post.role, 'read:floating'),
    // Only the roster also has the members who are away without a registration.
    link: ({ nodeId, metric, pastDay }) =>
      metric === 'floating'
        ? {
            path: `/o/${nodeId}/members`,
            query: { mobility: 'FLOW_OUT', membership: 'NORMAL' },
            applies: ['unit', 'metric', pastDay === undefined && 'period'],
          }
        : { path: `/o/${nodeId}/floating`, query: { side: 'OUT' }, applies: ['unit', pastDay === undefined && 'period'] },
  },
}

const listens = ['floating.registration.', 'members.member.']

export const qualityRules: readonly QualityRule[] = [
  {
    key: 'floating.unregistered',
    kind: 'CONTRADICTORY',
    label: { zh: '名册标记为外出，但没有外出登记', en: 'Marked as away without a registration' },
    remedy: {
      zh: '仍在外地的，请办理外出登记；已返回的，请更正名册。',
      en: 'Register the absence, or correct the roster if the member is back.',
    },
    listens,
    findings: (nodes) => sql`
      select m.organisation_id as node_id, m.id as record_id, m.name from members.member m where (m.county, m.organisation_id) in (${nodes}) and ${isUnregistered}`,
    link: (nodeId, memberId) => `/o/${nodeId}/members?member=${nodeId}~${memberId}`,
  },
  {
    key: 'floating.distantDeparture',
    kind: 'CONTRADICTORY',
    label: { zh: '外出日期在一年以后', en: 'Departure more than a year ahead' },
    remedy: { zh: '请核对年份，修改外出日期。', en: 'Check the year, and change the departure date.' },
    listens,
    findings: (nodes) => sql`
      select r.organisation_id as node_id, r.id as record_id, r.name from floating.registration r
      where (r.county, r.organisation_id) in (${nodes}) and not ${isAbsenceOver} and r.out_on > platform.today() + interval '1 year'`,
    link: (nodeId, registrationId) => `/o/${nodeId}/floating?side=OUT&id=${registrationId}`,
  },
  {
    key: 'floating.overdueReturn',
    kind: 'STALE',
    label: { zh: '预计返回日期已过三个月', en: 'Expected back more than three months ago' },
    remedy: { zh: '请登记返回，或修改预计返回日期。', en: 'Record the return, or change the expected date.' },
    listens,
    findings: (nodes) => sql`
      select r.organisation_id as node_id, r.id as record_id, r.name from floating.registration r
      where (r.county, r.organisation_id) in (${nodes}) and not ${isAbsenceOver} and r.expected_back_on < platform.today() - interval '3 months'
        and (${goLiveDaySql(sql`r.path`)} >= platform.today() - interval '3 months') is not true`,
    link: (nodeId, registrationId) => `/o/${nodeId}/floating?side=OUT&id=${registrationId}`,
  },
]
