/** The analysis subject 党员结构, and the dimensions that other subjects about members share. */
import { educationLevels, ethnicities, listMinorityCodes } from '#contract/codes'
import { genders, stages } from '#contract/directory/members'
import { holds } from '#contract/roles'
import { sectorDimension } from '#modules/directory/organisations'
import { type ChangedNode, type Context, type Dimension, type Event, type RawBuilder, sql, type Subject } from '#platform'
import {
  decadeDimension,
  decadeSql,
  educationAliases,
  joiningColumns,
  joiningDimensions,
  occupationDimension,
  occupationSql,
} from './dimensions.ts'

/** SQL: the education level of member `m`, which is the first digit of the GB/T 4658 code. */
export const educationLevelSql: RawBuilder<string> = sql`
  case when left(m.education, 1) = any(${[...educationLevels]}::text[]) then left(m.education, 1) else '9' end`

/** SQL: the columns of member `m` and organisation `o` that `memberDimensions` need. */
export const memberColumns: RawBuilder<unknown> = sql`m.gender, m.born_on as born, m.ethnicity, ${educationLevelSql} as education, o.sector,
  ${occupationSql} as occupation`

export const memberDimensions: Record<string, Dimension> = {
  age: { label: { zh: '年龄', en: 'Age' }, aliases: ['年龄段', '年龄结构'] },
  gender: {
    label: { zh: '性别', en: 'Sex' },
    aliases: ['男女', 'gender'],
    values: genders.words,
    valueAliases: { 1: ['男性', 'men'], 2: ['女性', '妇女', '女同志', 'women'] },
  },
  ethnicity: {
    label: { zh: '民族', en: 'Ethnicity' },
    values: Object.fromEntries(ethnicities.map((code) => [code, ethnicities.words[code] ?? { zh: code, en: code }])),
    valueAliases: Object.fromEntries(listMinorityCodes().map((code) => [code, ['少数民族']])),
  },
  education: {
    label: { zh: '学历', en: 'Education' },
    aliases: ['文化程度', '文化', '学历结构'],
    values: educationLevels.words,
    valueAliases: educationAliases,
  },
  occupation: occupationDimension,
  sector: sectorDimension,
}

/** Lists each event's branch, and every earlier branch of its member, because a correction also changes the past. */
export async function branchesOfMembers(ctx: Context, events: readonly Event[]): Promise<ChangedNode[]> {
  const changes = events.filter(({ type }) => type.startsWith('members.'))
  const earlier = await ctx.query(sql<ChangedNode>`
    select distinct a.organisation_id as node_id from members.member m join members.affiliation a on a.county = m.county and a.member_id = m.id
    where m.id = any(${changes.map(({ subjectId }) => subjectId)}::uuid[])`)
  return [...events.map(({ nodeId }) => ({ nodeId })), ...earlier]
}

/**
 * SQL: the day from which affiliation `a` is one of a member and not of an applicant. The record of a former member who applies again has
 * lost its joining date, so the ledger decides, as in the annual statistics.
 */
const memberSince = sql`case
  when m.stage in ('FULL', 'PROBATIONARY', 'FORMER') and m.joined_on < coalesce(a.valid_to, 'infinity') then greatest(a.valid_from, m.joined_on)
  when a.valid_to is not null and (
    select c.gain from members.change c where c.county = m.county and c.member_id = m.id and c.on_day >= a.valid_to and c.gain <> 0 order by c.on_day, c.place limit 1) < 0
  then greatest(a.valid_from, (select max(c.on_day) from members.change c where c.county = m.county and c.member_id = m.id and c.on_day < a.valid_to and c.gain > 0)) end`

const unit = { zh: '名', en: '' }
const percent = { zh: '%', en: '%' }

export const membersSubject: Subject = {
  key: 'members',
  label: { zh: '党员结构', en: 'Member structure' },
  sources: ['members.member', 'members.affiliation'],
  isStock: true,
  countsPeople: true,
  listens: ['members.member.', 'organisations.organisation.'],
  changedNodes: branchesOfMembers,
  facts: (nodes) => sql`
    select a.organisation_id as node_id, s.day, s.until_day, s.stage, ${memberColumns}, ${joiningColumns}, ${decadeSql} as decade, 1 as n
    from members.affiliation a join members.demographics m on m.county = a.county and m.id = a.member_id
    join organisations.organisation o on o.id = a.organisation_id
    cross join lateral (select ${memberSince} as since offset 0) j
    cross join lateral (values ('PROBATIONARY', j.since, least(a.valid_to, m.full_member_on)), ('FULL', greatest(j.since, m.full_member_on), a.valid_to)) s(stage, day, until_day)
    where (a.county, a.organisation_id) in (${nodes}) and j.since is not null and (s.stage = 'PROBATIONARY' or m.full_member_on is not null)`,
  dimensions: {
    ...memberDimensions,
    ...joiningDimensions,
    decade: decadeDimension,
    stage: {
      label: { zh: '人员类别', en: 'Status' },
      values: { FULL: stages.words.FULL, PROBATIONARY: stages.words.PROBATIONARY },
      valueAliases: { FULL: ['正式'], PROBATIONARY: ['预备'] },
    },
  },
  metrics: {
    members: {
      label: { zh: '党员数', en: 'Members' },
      aliases: ['党员', '党员总数', '党员人数', '中共党员', '共产党员', '党员队伍', 'party members'],
      unit,
      definition: {
        zh: '期末组织关系在本级及下级党组织的正式党员和预备党员，不含停止党籍的。年龄按期末所在月份计算周岁。',
        en: 'Full and probationary members at the end of the period, without suspended ones. Age is in completed years at the end of that month.',
      },
      sum: 'n',
    },
    full: {
      label: { zh: '正式党员数', en: 'Full members' },
      aliases: ['正式党员'],
      unit,
      definition: { zh: '期末已转正的党员。', en: 'Full members at the end of the period.' },
      sum: 'n',
      where: { dimension: 'stage', values: ['FULL'] },
    },
    probationary: {
      label: { zh: '预备党员数', en: 'Probationary members' },
      aliases: ['预备党员'],
      unit,
      definition: { zh: '期末已接收、尚未转正的党员。', en: 'Members on probation at the end of the period.' },
      sum: 'n',
      where: { dimension: 'stage', values: ['PROBATIONARY'] },
    },
    women: {
      label: { zh: '女党员数', en: 'Women members' },
      aliases: ['女党员', '女性党员'],
      unit,
      definition: { zh: '期末党员中的女性。', en: 'Women among the members at the end of the period.' },
      sum: 'n',
      where: { dimension: 'gender', values: ['2'] },
    },
    men: {
      label: { zh: '男党员数', en: 'Men members' },
      aliases: ['男党员', '男性党员'],
      unit,
      definition: { zh: '期末党员中的男性。', en: 'Men among the members at the end of the period.' },
      sum: 'n',
      where: { dimension: 'gender', values: ['1'] },
    },
    han: {
      label: { zh: '汉族党员数', en: 'Han members' },
      aliases: ['汉族党员'],
      unit,
      definition: { zh: '期末党员中的汉族党员。', en: 'Members at the end of the period who are Han.' },
      sum: 'n',
      where: { dimension: 'ethnicity', values: ['01'] },
    },
    minorities: {
      label: { zh: '少数民族党员数', en: 'Ethnic minority members' },
      aliases: ['少数民族党员', '少数民族', '非汉族党员'],
      unit,
      definition: { zh: '期末党员中汉族以外的党员。', en: 'Members at the end of the period who are not Han.' },
      sum: 'n',
      where: { dimension: 'ethnicity', values: listMinorityCodes() },
    },
    young: {
      label: { zh: '35岁及以下党员数', en: 'Members aged 35 or less' },
      aliases: ['青年党员', '年轻党员', 'young members'],
      unit,
      definition: { zh: '期末未满36周岁的党员。', en: 'Members who have not turned 36 at the end of the period.' },
      sum: 'n',
      where: { dimension: 'age', max: 35 },
    },
    graduates: {
      label: { zh: '大专及以上学历党员数', en: 'Members with college education' },
      aliases: [
        '大专及以上学历党员',
        '大专以上学历党员',
        '大专以上党员',
        '大专及以上党员',
        '大专以上学历',
        '大专及以上学历',
        '大专以上',
        '大专及以上',
      ],
      unit,
      definition: {
        zh: '期末党员中，现有学历为大学专科及以上的。',
        en: 'Members at the end of the period whose education today is junior college or higher.',
      },
      sum: 'n',
      where: { dimension: 'education', values: ['1', '2', '3'] },
    },
    womenShare: {
      label: { zh: '女党员占比', en: 'Share of women' },
      aliases: ['女党员比例', '女性占比'],
      unit: percent,
      definition: { zh: '女党员数除以党员数。', en: 'Women members divided by all members.' },
      format: 'percent',
      ratio: ['women', 'members'],
    },
    youngShare: {
      label: { zh: '35岁及以下党员占比', en: 'Share aged 35 or less' },
      aliases: ['青年党员占比', '青年党员比例', '35岁以下党员占比'],
      unit: percent,
      definition: { zh: '35岁及以下党员数除以党员数。', en: 'Members aged 35 or less divided by all members.' },
      format: 'percent',
      ratio: ['young', 'members'],
    },
    graduateShare: {
      label: { zh: '大专及以上学历占比', en: 'Share with college education' },
      aliases: ['大专以上学历占比'],
      unit: percent,
      definition: { zh: '大专及以上学历党员数除以党员数。', en: 'Members with college education divided by all members.' },
      format: 'percent',
      ratio: ['graduates', 'members'],
    },
    averageAge: {
      label: { zh: '平均年龄', en: 'Average age' },
      unit: { zh: '岁', en: 'years' },
      definition: { zh: '期末党员周岁的平均数。', en: 'The mean of the members’ completed years at the end of the period.' },
      format: 'decimal',
      ratio: ['totalAge', 'members'],
    },
    totalAge: {
      label: { zh: '年龄合计', en: 'Sum of ages' },
      aliases: ['年龄总和'],
      detailOf: 'averageAge',
      unit: { zh: '岁', en: 'years' },
      definition: { zh: '期末党员的周岁之和，用于计算平均年龄。', en: 'The sum of the members’ completed years, for the average age.' },
      format: 'decimal',
      sum: 'n',
      isWeightedByAge: true,
      people: 'members',
    },
  },
  dashboard: {
    metrics: ['members', 'probationary', 'womenShare', 'youngShare'],
    charts: [{ dimension: 'age' }, { dimension: 'education' }, { dimension: 'ethnicity' }, { dimension: 'sector' }],
  },
  records: {
    mayRead: (ctx) => holds(ctx.post.role, 'read:member'),
    link: ({ nodeId, pastDay, values: { stage, gender, ethnicity, education }, born }) => ({
      path: `/o/${nodeId}/members`,
      query: {
        stage: stage?.length === 1 ? stage[0] : 'MEMBER',
        membership: 'NORMAL',
        gender: gender?.join(),
        ethnicity: ethnicity?.join(),
        education: education?.join(),
        bornFrom: born.from,
        bornUntil: born.until,
      },
      applies: ['unit', 'metric', 'stage', 'gender', 'ethnicity', 'education', 'age', pastDay === undefined && 'period'],
    }),
  },
}
