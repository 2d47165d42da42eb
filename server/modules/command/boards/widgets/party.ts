/** Party organisations, their meetings, and education. */
import { requiredKinds, segmentKinds } from '#contract/party-life/meetings'
import { measures } from '#contract/portal/measures'
import { terminalStateSql } from '#modules/media/terminals'
import { sumMeasures } from '#modules/portal/overview'
import { type RawBuilder, Scope, sql } from '#platform'
import { type Counter, rollupFigure, rollupTrend } from './rollups.ts'
import {
  type ChartWidget,
  defineMetric,
  type FigureWidget,
  libraryMetric,
  partyPage,
  periodOf,
  periods,
  type Reading,
  type RecordsLink,
  type Source,
  toChart,
  units,
} from './widget.ts'

const trendMeasures = [...requiredKinds, 'THEME_DAY'].map((kind) => `held.${kind}`)

/** A counter of meetings whose metric is defined in the big-data centre's library. */
const meetingCounter = (key: string, zh: string, en: string, ...names: string[]): Counter => ({
  get metric() {
    return libraryMetric('meetings', key, { zh, en })
  },
  tree: 'party',
  measures: names,
  related: trendMeasures,
})

const required = meetingCounter('requiredMeetings', '三会一课', 'Branch meetings', ...requiredKinds.map((kind) => `held.${kind}`))
const themeDay = meetingCounter('themeDays', '主题党日', 'Theme days', 'held.THEME_DAY')
const lecture: Counter = {
  metric: defineMetric(
    'lectures',
    { zh: '党课', en: 'Party lectures' },
    { zh: '次', en: '' },
    { zh: '期内召开且经确认有效的党课。', en: 'Valid, confirmed party lectures held in the period.' },
  ),
  tree: 'party',
  measures: ['held.PARTY_LECTURE'],
}

const meetingsPage =
  (kind?: string): RecordsLink =>
  (source, { from, until }) =>
    partyPage(
      source,
      'read:gathering',
      `/gatherings?view=list&state=ON_RECORD&heldIn=${from}&heldUntil=${until}${kind ? `&kind=${kind}` : ''}`,
    )

export const members = rollupFigure(
  {
    metric: defineMetric('members', measures.members.words, { zh: '名', en: '' }, measures.members.means),
    tree: 'party',
    measures: ['members'],
  },
  'NOW',
  (source) => partyPage(source, 'read:member', '/members?stage=MEMBER&membership=NORMAL'),
)
export const branches = rollupFigure(
  {
    metric: defineMetric('branches', measures.branches.words, units.places, measures.branches.means),
    tree: 'party',
    measures: ['branches'],
  },
  'NOW',
  (source) => partyPage(source, 'read:organisation', '/organisations?kind=ANY_BRANCH'),
)
export const requiredMeetings = rollupFigure(required, 'THIS_YEAR', meetingsPage('REQUIRED'))
export const themeDays = rollupFigure(themeDay, 'THIS_YEAR', meetingsPage('THEME_DAY'))
export const lectures = rollupFigure(lecture, 'THIS_YEAR', meetingsPage('PARTY_LECTURE'))
export const meetings = rollupFigure(meetingCounter('meetings', '组织生活', 'Meetings', 'gatherings'), 'THIS_MONTH', meetingsPage())
export const attendanceRate = rollupFigure(
  {
    get metric() {
      return libraryMetric('meetings', 'attendanceRate')
    },
    tree: 'party',
    measures: ['present', 'expected'],
    calculate: ({ present = 0, expected }) => (expected ? present / expected : null),
  },
  'THIS_MONTH',
  meetingsPage(),
)

export const meetingsTrend = rollupTrend({ zh: '组织生活趋势', en: 'Meetings by month' }, 'LINE', required, themeDay)
export const lecturesTrend = rollupTrend({ zh: '党课开展情况', en: 'Lectures by month' }, 'BAR', lecture)

export const meetingKinds: ChartWidget = {
  needs: 'party',
  async read(source) {
    const { party } = source.place
    const period = periodOf(source, 'THIS_YEAR').months
    const counts = (await sumMeasures(source.ctx, party ? [party] : [], ['held.%'], period)).get(party?.id ?? '')
    return toChart(source, {
      title: { zh: '会议类型', en: 'Meetings by type' },
      display: 'BAR',
      by: 'kind',
      categories: [...requiredKinds, 'THEME_DAY']
        .flatMap((key) => segmentKinds.filter((kind) => kind === key))
        .map((key) => ({ key, label: { zh: segmentKinds.words[key].zh, en: segmentKinds.words[key].en } })),
      series: [
        {
          metric: { ...lecture.metric, label: { zh: '召开次数', en: 'Meetings' } },
          figureOf: (kind) => ({ value: counts?.[`held.${kind}`] ?? 0 }),
        },
      ],
      period,
      asOf: source.rollupsAsOf,
    })
  },
}

/** Counts the rows `t` of a table that has a `path`, below each party organisation of the board. */
const countBelow = (
  table: string,
  which: RawBuilder<unknown>,
  describe: (source: Source) => Pick<Reading, 'metric' | 'href'>,
): FigureWidget => ({
  needs: 'party',
  async read(source) {
    const { ctx, place } = source
    const paths = [place, ...place.regions].flatMap(({ party }) => (party ? [new Scope(party.path).path] : []))
    const rows = await ctx.query(sql<{ path: string; value: number }>`
      select u.path, (select count(*)::int from ${sql.table(table)} t where t.path >= u.path and t.path < left(u.path, -1) || '0' and ${which}) as value
      from unnest(${paths}::text[]) u(path)`)
    const counts = new Map(rows.map(({ path, value }) => [path, { value }]))
    return { ...describe(source), period: periods.NOW, figureAt: ({ party }) => counts.get(party?.path ?? '') }
  },
})

export const organisations = countBelow('organisations.organisation', sql`t.kind <> 'GROUP' and t.dissolved_on is null`, (source) => ({
  metric: libraryMetric('organisations', 'organisations', { zh: '党组织', en: 'Organisations' }),
  href: partyPage(source, 'read:organisation', '/organisations?kind=ANY_BUT_GROUP'),
}))

const terminalUnit = { zh: '台', en: '' }
export const terminals = countBelow('terminals.terminal', sql`t.unpaired_at is null`, (source) => ({
  metric: defineMetric('terminals', { zh: '远程教育终端', en: 'Terminals' }, terminalUnit, {
    zh: '本级及下级党组织已绑定的远程教育终端。',
    en: 'Terminals paired with this organisation and those below.',
  }),
  href: partyPage(source, 'manage:terminal', '/terminals'),
}))
export const terminalsOnline = countBelow(
  'terminals.terminal',
  sql`t.unpaired_at is null and ${terminalStateSql} = 'ONLINE'`,
  (source) => ({
    metric: defineMetric('terminalsOnline', { zh: '在线终端', en: 'Terminals online' }, terminalUnit, {
      zh: '15 分钟内联网、无故障且节目单已更新的终端。',
      en: 'Terminals that reported within 15 minutes, with no fault and the current line-up.',
    }),
    href: partyPage(source, 'manage:terminal', '/terminals?state=ONLINE'),
  }),
)
