/** The progress of one year's assessments of the units in the viewer's subtree. Scores and bands never reach a board. */
import { sessionStates } from '#contract/appraisal/assessments'
import type { DimensionValue, MetricInfo, Question } from '#contract/data/question'
import { isWithinArea, withinArea } from '#modules/command/jurisdictions'
import { type LocalizedText, Scope, sql } from '#platform'
import { dayOf, momentOn } from '#rules'
import type { Unit } from '../place.ts'
import { type ChartWidget, defineMetric, type FigureWidget, may, once, type Source, toChart, units } from './widget.ts'

const organiserLevels = [
  { key: 'PROVINCE', label: { zh: '省级', en: 'Province' } },
  { key: 'PREFECTURE', label: { zh: '州市级', en: 'Prefecture' } },
  { key: 'COUNTY', label: { zh: '县级', en: 'County' } },
  { key: 'OTHER', label: { zh: '其他党委', en: 'Other' } },
] as const

interface Session {
  county: string
  id: string
  year: number
  areaCode: string
  path: string
  state: string
  /** The day of the sitting, once it is announced. */
  day: string | null
  startsAt: string | null
  panel: number | null
  organiserId: string
  organiserLevel: (typeof organiserLevels)[number]['key']
  isReleased: boolean
  /** The viewer's office runs its assessment. */
  isOwn: boolean
  /** The assessed unit is the viewer's own, so its panel is a superior's. */
  isOfViewer: boolean
}

const isIn =
  ({ areaCode, party }: Unit) =>
  (session: Session) =>
    areaCode === null ? party !== undefined && session.path.startsWith(party.path) : isWithinArea(session.areaCode, areaCode)

/** SQL: the sessions `s` of published assessments `a` in the viewer's subtree. It ends in a `where` clause. */
const fromSessions = ({ viewer }: Source) => sql`
  from assessments.session s join assessments.assessment a on a.county = s.county and a.id = s.assessment_id
    join organisations.organisation o on o.id = s.unit_id
  where ${new Scope(viewer.path).covers(sql`s.path`)} and a.state in ('PUBLISHED', 'BEGUN', 'CLOSED') and (s.state <> 'WAITING' or o.dissolved_on is null)`

/** Finds the assessed year of the place's first session from today on. Last year is often assessed after this year's schemes appear. */
async function findScheduledYear(source: Source): Promise<number | undefined> {
  const { ctx, place } = source
  const next = await ctx.find(sql<{ year: number }>`
    select a.year ${fromSessions(source)} and a.state <> 'CLOSED' and s.starts_at >= ${new Date(momentOn(dayOf(ctx.now), '00:00'))}
      and ${place.areaCode === null ? sql`true` : withinArea(sql`s.area_code`, place.areaCode)}
    order by s.starts_at, a.year limit 1`)
  return next?.year
}

/** Reads the place's sessions of the scheduled year, or else of the latest. Released clients send no period, and always get the latest. */
export const readSessions = once(async (source) => {
  const { ctx, viewer, place, period } = source
  const scheduledYear = period && (await findScheduledYear(source))
  const sessions = await ctx.query(sql<Session>`
    select s.county, s.id, s.starts_at, a.year, s.area_code, s.path, s.state, s.panel, to_char(s.starts_at at time zone 'Asia/Shanghai', 'YYYY-MM-DD') as day,
      exists (select from assessments.result r where r.county = s.county and r.session_id = s.id) as is_released,
      a.organisation_id = ${viewer.id} as is_own, s.unit_id = ${viewer.id} as is_of_viewer, a.organisation_id as organiser_id,
      (select case when g.kind <> 'LOCAL_COMMITTEE' then 'OTHER' when g.county like '%0000' then 'PROVINCE' when g.county like '%00' then 'PREFECTURE' else 'COUNTY' end
        from organisations.organisation g where g.id = a.organisation_id) as organiser_level
    ${fromSessions(source)} and ${scheduledYear === undefined ? sql`true` : sql`a.year = ${scheduledYear}`}
    order by a.year desc fetch first row with ties`)
  const year = sessions[0]?.year ?? Number(dayOf(ctx.now).slice(0, 4))
  // The console lists the units of the viewer's own assessment, and no others.
  const isListed = sessions.every((session) => session.isOwn === isIn(place)(session))
  return { year, isListed, sessions: sessions.filter(isIn(place)) }
})

const count = (key: string, label: LocalizedText, definition: LocalizedText) => defineMetric(key, label, units.places, definition)
const assessed = count(
  'assessed',
  { zh: '被考核单位', en: 'Units covered' },
  {
    zh: '本级及下级党组织中，列入该年度已发布考核方案的单位。',
    en: 'Units here and below that are in a published scheme of that year.',
  },
)
const settled = count(
  'settled',
  { zh: '评分已确认', en: 'Scores confirmed' },
  { zh: '专家组已确认评分的单位。', en: 'Units whose panel has confirmed its scores.' },
)
const isSettled = ({ state }: Session) => state === 'SETTLED'

const describeOwnPart = (own: number, all: number): LocalizedText => ({
  zh: `${all}个单位中有${own}个由本级考核，可在办公端“评分进度”中查看。各级只能查看本级组织的考核。`,
  en: `Your office assesses ${own} of these ${all} units, which the console lists. Each level sees only its own assessment.`,
})

const figure = (metric: MetricInfo, matches: (session: Session) => boolean): FigureWidget => ({
  needs: 'party',
  async read(source) {
    const { year, isListed, sessions } = await readSessions(source)
    const ownCount = may(source, 'run:assessment') ? sessions.filter(({ isOwn }) => isOwn).length : 0
    return {
      metric,
      period: { zh: `${year}年度`, en: String(year) },
      isEmptyAt: (unit) => !sessions.some(isIn(unit)),
      figureAt(unit) {
        const own = sessions.filter(isIn(unit))
        const value = own.filter(matches).length
        return { value: metric.format !== 'percent' ? value : own.length === 0 ? null : value / own.length }
      },
      href: isListed && may(source, 'run:assessment') ? '/console/scores' : undefined,
      recordsNote: isListed || ownCount === 0 ? undefined : describeOwnPart(ownCount, sessions.length),
    }
  },
})

export const assessmentFigures = [
  figure(assessed, () => true),
  figure(
    count(
      'scheduled',
      { zh: '已排日程', en: 'Scheduled' },
      { zh: '考核时间已通知的单位。', en: 'Units whose session has been announced.' },
    ),
    ({ day }) => day !== null,
  ),
  figure(
    count(
      'underWay',
      { zh: '考核中', en: 'In progress' },
      { zh: '考核已开始、评分尚未确认的单位。', en: 'Units whose session has begun and whose scores are not confirmed.' },
    ),
    ({ state }) => state !== 'WAITING' && state !== 'SETTLED',
  ),
  figure(settled, isSettled),
  figure(
    count(
      'released',
      { zh: '结果已反馈', en: 'Results released' },
      { zh: '已收到考核结果的单位。', en: 'Units that have received their result.' },
    ),
    ({ isReleased }) => isReleased,
  ),
  figure(
    defineMetric(
      'progress',
      { zh: '考核进度', en: 'Progress' },
      units.percent,
      { zh: '评分已确认的单位数除以被考核单位数。', en: 'Units with confirmed scores divided by units covered.' },
      'percent',
    ),
    isSettled,
  ),
]

type Group = DimensionValue & { sessions: readonly Session[] }

const chart = (
  title: LocalizedText,
  display: Question['display'],
  by: string,
  group: (sessions: readonly Session[]) => Group[],
): ChartWidget => ({
  needs: 'party',
  async read(source) {
    const groups = group((await readSessions(source)).sessions)
    const sessionsOf = (key: string) => groups.find((each) => each.key === key)?.sessions ?? []
    const series = [
      { metric: assessed, figureOf: (key: string) => ({ value: sessionsOf(key).length }) },
      { metric: settled, figureOf: (key: string) => ({ value: sessionsOf(key).filter(isSettled).length }) },
    ]
    return toChart(source, { title, display, by, categories: groups.map(({ key, label }) => ({ key, label })), series })
  },
})

/** Groups the sessions that have a value, in the order of the values. */
const groupBy =
  (keyOf: (session: Session) => string | number | null, labelOf: (value: string) => LocalizedText) => (sessions: readonly Session[]) =>
    [...Map.groupBy(sessions, (session) => String(keyOf(session) ?? ''))]
      .filter(([key]) => key !== '')
      .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
      .map(([key, own]) => ({ key, label: labelOf(key), sessions: own }))

const progressByPanel = chart(
  { zh: '各考核组进度', en: 'Progress by panel' },
  'BAR',
  'panel',
  groupBy(
    ({ panel, isOfViewer }) => (isOfViewer ? null : panel),
    (panel) => ({ zh: `第${panel}组`, en: `Panel ${panel}` }),
  ),
)

const progressByLevel = chart({ zh: '各级组织的考核进度', en: 'Progress by organiser' }, 'BAR', 'level', (sessions) =>
  organiserLevels
    .map((level) => ({ ...level, sessions: sessions.filter(({ organiserLevel }) => organiserLevel === level.key) }))
    .filter((level) => level.sessions.length > 0),
)

/** Each organiser numbers its own panels, so the sessions of several organisers are grouped by level instead. */
const progressChart: ChartWidget = {
  needs: 'party',
  async read(source) {
    const below = (await readSessions(source)).sessions.filter(({ isOfViewer }) => !isOfViewer)
    const organisers = new Set(below.map(({ organiserId }) => organiserId))
    return (organisers.size > 1 ? progressByLevel : progressByPanel).read(source)
  },
}

export const assessmentCharts = [
  chart({ zh: '考核状态', en: 'Sessions by state' }, 'PIE', 'state', (sessions) =>
    sessionStates.map((key) => ({ key, label: sessionStates.words[key], sessions: sessions.filter(({ state }) => state === key) })),
  ),
  chart(
    { zh: '考核日程', en: 'Sessions by day' },
    'BAR',
    'day',
    groupBy(
      ({ day }) => day,
      (day) => ({ zh: `${Number(day.slice(5, 7))}月${Number(day.slice(8))}日`, en: day.slice(5) }),
    ),
  ),
  chart({ zh: '结果反馈', en: 'Results' }, 'PIE', 'result', (sessions) => [
    { key: 'released', label: { zh: '已反馈', en: 'Released' }, sessions: sessions.filter(({ isReleased }) => isReleased) },
    { key: 'due', label: { zh: '待反馈', en: 'To be released' }, sessions: sessions.filter((each) => !each.isReleased && isSettled(each)) },
    {
      key: 'open',
      label: { zh: '评分未确认', en: 'Not yet scored' },
      sessions: sessions.filter((each) => !each.isReleased && !isSettled(each)),
    },
  ]),
  progressChart,
]
