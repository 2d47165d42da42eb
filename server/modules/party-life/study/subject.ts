/** The analysis subject 党员教育. Optional courses are private to the learner and are not counted. */
import { holds } from '#contract/roles'
import { affectedOrganisationIds, sectorDimension } from '#modules/directory/organisations'
import { type ChangedNode, sql, type Subject } from '#platform'
import { ruleInteger, dayOf } from '#rules'
import { attendedEnrolments } from './training.ts'

/** SQL: joins a record of this member and day to the affiliation `a` of that day. */
const joinAffiliation = (memberId: string, day: string) => sql`
  join members.affiliation a on a.member_id = ${sql.ref(memberId)} and a.valid_from <= ${sql.ref(day)} and coalesce(a.valid_to > ${sql.ref(day)}, true)`

export const educationSubject: Subject = {
  key: 'education',
  label: { zh: '党员教育', en: 'Education' },
  aliases: ['教育培训'],
  sources: ['study.learned', 'study.completion', 'cases.case'],
  countsPeople: true,
  listens: ['study.credits.', 'cases.case.moved', 'members.member.transferred', 'organisations.organisation.'],
  async changedNodes(ctx, events) {
    const enrolments = events.filter(({ data }) => data['procedure'] === attendedEnrolments.procedure)
    const learners = await ctx.query(sql<ChangedNode>`
      select distinct a.organisation_id as node_id
      from unnest(${enrolments.map(({ county }) => county)}::text[], ${enrolments.map(({ subjectId }) => subjectId)}::uuid[]) e(county, id)
      join cases.concerned c on c.county = e.county and c.case_id = e.id join members.member m on m.id = c.member_id
      join members.affiliation a on a.county = m.county and a.member_id = m.id`)
    const others = events.filter(({ type }) => !type.startsWith('cases.'))
    return [...learners, ...[...affectedOrganisationIds(others)].map((nodeId) => ({ nodeId }))]
  },
  facts: (nodes, { ctx, county }) => sql`
    select f.node_id, f.day, f.person, f.form, o.sector, 1 as n,
      f.minutes / ${ruleInteger('EDU-HOUR-LENGTH', 'minutes', { on: dayOf(ctx.now), at: county })}::float8 as hours
    from (
      select organisation_id as node_id, held_on as day, member_id as person, 'COLLECTIVE' as form, minutes from study.learned
      where (county, organisation_id) in (${nodes})
      union all select a.organisation_id, c.completed_on, c.member_id, 'ONLINE', c.minutes
      from study.completion c ${joinAffiliation('c.member_id', 'c.completed_on')} where c.is_required and (a.county, a.organisation_id) in (${nodes})
      union all select a.organisation_id, k.opened_on, c.member_id, 'CLASS', 0
      from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id ${joinAffiliation('c.member_id', 'k.opened_on')}
      where k.procedure = ${attendedEnrolments.procedure} and k.state = any(${attendedEnrolments.states}::text[]) and (a.county, a.organisation_id) in (${nodes})) f
    join organisations.organisation o on o.id = f.node_id`,
  dimensions: {
    form: {
      label: { zh: '学习形式', en: 'Form of study' },
      aliases: ['形式'],
      values: {
        COLLECTIVE: { zh: '集体学习', en: 'Collective study' },
        ONLINE: { zh: '网络学习', en: 'Online course' },
        CLASS: { zh: '集中培训', en: 'Training class' },
      },
      valueAliases: { CLASS: ['培训班'], COLLECTIVE: ['集中学习'] },
    },
    sector: sectorDimension,
  },
  metrics: {
    attendances: {
      label: { zh: '参学人次', en: 'Study attendances' },
      aliases: ['学习人次', '培训人次'],
      unit: { zh: '人次', en: '' },
      definition: {
        zh: '期内参加集体学习、完成必修课程和参加培训班（按报名日期）的人次，不含自学。',
        en: 'Collective study, completed required courses and attended classes (by day of enrolment) in the period. Excludes private study.',
      },
      sum: 'n',
      people: 'learners',
    },
    learners: {
      label: { zh: '参学党员数', en: 'Learners' },
      aliases: ['参学人数', '学习人数', '培训人数'],
      unit: { zh: '名', en: '' },
      definition: { zh: '期内至少参学一次的党员，每人只计一次。', en: 'Members who studied in the period, each counted once.' },
      distinct: 'person',
    },
    hours: {
      label: { zh: '学时', en: 'Study hours' },
      aliases: ['总学时', '学时数'],
      unit: { zh: '学时', en: 'hours' },
      definition: {
        zh: '集体学习和必修课程的学时之和，未扣除时段重叠和超出每日上限的部分。培训班学时见学时台账。',
        en: 'Hours of collective study and required courses, before overlaps and the daily limit are deducted. Class hours are in the ledger only.',
      },
      format: 'decimal',
      sum: 'hours',
      people: 'learners',
    },
    hoursPerLearner: {
      label: { zh: '人均学时', en: 'Hours per learner' },
      unit: { zh: '学时', en: 'hours' },
      definition: { zh: '学时除以参学党员数。', en: 'Study hours divided by learners.' },
      format: 'decimal',
      ratio: ['hours', 'learners'],
    },
  },
  dashboard: { metrics: ['attendances', 'learners', 'hours', 'hoursPerLearner'], charts: [{ dimension: 'form' }, { dimension: 'sector' }] },
  records: {
    mayRead: (ctx) => holds(ctx.post.role, 'read:member'),
    link: ({ nodeId }) => ({ path: `/o/${nodeId}/study`, applies: ['unit'] }),
  },
}
