/** Loads what the platform holds about the year of an organisation and its subordinates. */
import { type Answer, Question } from '#contract/data/question'
import type { getStatistics } from '#contract/membership/statistics'
import type { ReturnsOf } from '#contract/operation'
import type { grades } from '#contract/party-life/reviews'
import { answerQuestion, type Asker, assertSubjectsReady, getSubject } from '#modules/data/analytics'
import { type CommitteeTerm, findTerm, loadOrganisationFacts } from '#modules/directory/organisations'
import { getYearStatistics } from '#modules/membership/statistics'
import { dutiesOfYear } from '#modules/party-life/duties'
import { confirmedStates } from '#modules/party-life/meetings'
import { type Context, domainError, type Node, Scope, sql, validationError } from '#platform'
import { type CalculatedDuty, dayOf, kindsWithDuties, yearEnd } from '#rules'

const metricsBySubject = {
  meetings: [
    'meetings',
    'attendanceRate',
    'generalMeetings',
    'committeeMeetings',
    'groupMeetings',
    'lectures',
    'themeDays',
    'lifeMeetings',
  ],
  education: ['attendances', 'learners', 'hours', 'hoursPerLearner', 'onlineHours'],
  admission: ['applied', 'admitted', 'madeFull', 'disqualified'],
  dues: ['paid', 'payers', 'voluntary', 'used'],
  floating: ['floating', 'otherProvince', 'hosted'],
}
export type SubjectKey = keyof typeof metricsBySubject

export interface YearRecords {
  /** The organisation's name in that year. */
  name: string
  /** 31 December, or today while the year is running. */
  lastDay: string
  statistics: NonNullable<ReturnsOf<typeof getStatistics>['figures']>
  answers: Record<SubjectKey, Answer>
  /** Members by their present age, while the year is running. The statistics have only the ages on 31 December. */
  currentAges: Answer | null
  duties: CalculatedDuty[]
  /** The titles of confirmed gatherings with their valid kinds: the most frequent first, then by date. */
  topics: { title: string; kinds: string[]; count: number }[]
  /** The members in closed reviews. Probationary members have no grade. */
  reviewed: { grade: (typeof grades)[number] | null; count: number }[]
  /** The organisation's own term on `lastDay`. */
  term: CommitteeTerm | null
  /** The number of subordinates in which a term other than the first began. */
  renewedBelow: number
}

async function readRecords(ctx: Context, node: Node, year: number): Promise<Omit<YearRecords, 'answers' | 'currentAges'>> {
  const { name, figures, counting } = await getYearStatistics(ctx, node, year)
  if (figures === null || counting !== null)
    throw domainError(
      'TOO_MANY_RECORDS',
      '本单位党员过多，无法生成工作总结，请使用党内统计和月度简报。',
      'This organisation has too many members for a work summary. Use the annual statistics and the monthly briefing.',
    )
  const today = dayOf(ctx.now)
  const lastDay = today < yearEnd(year) ? today : yearEnd(year)
  const inYear = sql`between ${`${year}-01-01`} and ${lastDay}`
  const inScope = (alias: string) => new Scope(node.path).covers(sql`${sql.id(alias)}.path`)
  const organisations = await ctx.query(sql<{ id: string; isRenewed: boolean }>`
    select id, exists (select from organisations.term t where t.organisation_id = o.id and t.seq > 1 and t.start_on ${inYear}) as is_renewed
    from organisations.organisation o where ${inScope('o')}`)
  const ids = organisations.map(({ id }) => id)
  return {
    name,
    lastDay,
    statistics: figures,
    duties: await dutiesOfYear(ctx, await loadOrganisationFacts(ctx, ids, kindsWithDuties), year),
    topics: await ctx.query(sql<YearRecords['topics'][number]>`
      select g.title, array_agg(distinct s.kind) as kinds, count(distinct g.id)::int as count
      from meetings.gathering g join meetings.segment s on s.county = g.county and s.gathering_id = g.id and s.valid
      where ${inScope('g')} and g.state = any(${confirmedStates}::text[]) and g.held_on ${inYear}
      group by g.title order by count desc, min(g.held_on), g.title`),
    reviewed: await ctx.query(sql<YearRecords['reviewed'][number]>`
      select p.grade, count(*)::int as count from reviews.review r join reviews.person p using (county, organisation_id, year)
      where ${inScope('r')} and r.year = ${String(year)} and r.state = 'CLOSED' group by p.grade`),
    term: await findTerm(ctx, node.id, lastDay),
    renewedBelow: organisations.filter(({ id, isRenewed }) => isRenewed && id !== node.id).length,
  }
}

/** Loads the year of the asker's organisation. @throws DomainError INVALID for a future year, TOO_MANY_RECORDS, and as `answerQuestion` does */
export async function loadYearRecords(asker: Asker, year: number): Promise<YearRecords> {
  const records = await asker.within(async (ctx) => {
    if (dayOf(ctx.now) <= yearEnd(year - 1))
      throw validationError(
        'INVALID',
        'path.year',
        '该年度尚未开始，请选择今年或更早的年度。',
        'This year has not begun. Choose this year or an earlier one.',
      )
    await assertSubjectsReady(ctx, asker, ['members', ...Object.keys(metricsBySubject)].map(getSubject))
    return readRecords(ctx, asker.node, year)
  })
  const period = { from: `${year}-01`, until: `${year}-12` }
  const answers = {} as YearRecords['answers']
  for (const [subject, metrics] of Object.entries(metricsBySubject))
    answers[subject as SubjectKey] = await answerQuestion(asker, Question.parse({ subject, metrics, period }))
  const byAge = Question.parse({ subject: 'members', metrics: ['members'], dimensions: ['age'], period })
  return { ...records, answers, currentAges: records.lastDay < yearEnd(year) ? await answerQuestion(asker, byAge) : null }
}
