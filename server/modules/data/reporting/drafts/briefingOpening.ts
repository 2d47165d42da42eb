/** The opening of the monthly briefing: a summary, the year so far, what changed and what needs attention. */
import { changeOf, describePeriod, formatPeriod, nameOf } from '#contract/data/figures'
import { type Answer, comparisons } from '#contract/data/question'
import type { LocalizedText, Subject } from '#platform'
import type { Block } from '../wordDocument.ts'
import {
  describeTotal,
  describeWithChange,
  describeWithEarlier,
  joinSentences,
  type Language,
  listTotals,
  qualifierOf,
  toSentence,
  type Total,
} from './prose.ts'

export interface SubjectFigures {
  subject: Subject
  totals: Answer
  /** From January. Events are compared with a year earlier, and a stock with the end of last year (`previous`). */
  yearToDate: Answer
  /** The first metric in the last twelve months. */
  trend: Answer
  byUnit: Answer
}

/** The overview's counts of the period, by measure, and `missedEarlier` for the year's earlier months. */
type DutyCounts = Partial<Record<string, number>>

/** The smallest changes that are reported: a share of the earlier amount, or a difference of rates. */
const thresholds = { amount: 0.05, rate: 0.01, warning: 0.05 }

/** Rates whose fall needs attention. A recent month's closure rate is left out, because its reports have had less time. */
const watchedRates = new Set(['meetings.attendanceRate', 'floating.hostedShare', 'reports.solvedRate', 'reports.satisfiedRate'])

const maxNamedUnits = 5

const isOneMonth = ({ period }: Answer): boolean => period.from === period.until

/** Writes one sentence for the stocks or the events, with each subject's first metric unless that is zero. */
function summarise(
  figures: readonly SubjectFigures[],
  part: 'totals' | 'yearToDate',
  describe: (total: Total) => LocalizedText | [],
): LocalizedText[] {
  const answer = figures[0]?.[part]
  if (answer === undefined) return []
  const headlines = figures.flatMap(({ subject, [part]: each }) =>
    listTotals(subject.key, each).filter(({ metric, value }) => metric === each.metrics[0] && value > 0),
  )
  return toSentence(headlines.flatMap(describe), {
    zh: `${describePeriod(answer, 'zh')}，${answer.isStock ? '共有' : ''}`,
    en: `${describePeriod(answer, 'en')}:`,
  })
}

/** Lists each figure's change on a year earlier, which has no seasonal effect, or else on the month before. */
const listChanges = ({ subject, totals }: SubjectFigures): { total: Total; text: LocalizedText; change: number }[] =>
  listTotals(subject.key, totals).flatMap((total) => {
    for (const comparison of comparisons) {
      const change = changeOf(total.figure, comparison, total.metric)
      if (change !== null) return [{ total, text: describeWithChange(total, comparison), change: Number(change.toFixed(3)) }]
    }
    return []
  })

/** Months that get no 环比, because the month before has fewer days. */
const monthsAfterShorter = new Set(['03', '05', '07', '10', '12'])

interface Change {
  text: LocalizedText
  size: number
  threshold: number
}

/** Sets a finished month's first metric beside the whole of the shorter month before, if it has no other comparison. */
function compareWholeMonths({ subject, totals, trend }: SubjectFigures): Change[] {
  if (subject.isStock || totals.isPartial || !isOneMonth(totals) || !monthsAfterShorter.has(totals.period.until.slice(5))) return []
  const total = listTotals(subject.key, totals).find(({ metric }) => metric === totals.metrics[0])
  if (total === undefined || changeOf(total.figure, 'lastYear', total.metric) !== null) return []
  const values = (trend.dimensions[0]?.values ?? []).map((_, n) => trend.rows[n]?.figures[0]?.value)
  const earlier = values.at(-2)
  // The first month with records may be incomplete.
  if (!earlier || !values.slice(0, -2).some(Boolean)) return []
  const text = describeWithEarlier(total, earlier, { zh: '上月全月', en: 'in the whole month before' })
  return [{ text, size: Math.abs(total.value - earlier) / earlier, threshold: thresholds.amount }]
}

function describeChanges(figures: readonly SubjectFigures[]): LocalizedText[] {
  const changes = figures.map((each): Change[] => [
    ...compareWholeMonths(each),
    ...listChanges(each).map(({ total, text, change }) => ({
      text,
      size: Math.abs(change),
      threshold: thresholds[total.metric.format === 'percent' ? 'rate' : 'amount'],
    })),
  ])
  const period = figures[0]?.totals.period
  if (period === undefined || changes.flat().length === 0)
    return [{ zh: '暂无可比的往期数据。', en: 'There are no earlier figures to compare with.' }]
  const largest = changes.flatMap((ofSubject) =>
    ofSubject
      .filter(({ size, threshold }) => size >= threshold)
      .toSorted((a, b) => b.size - a.size)
      .slice(0, 1),
  )
  return toSentence(
    largest.map(({ text }) => text),
    { zh: `${formatPeriod(period, 'zh')}，`, en: `${formatPeriod(period, 'en')}:` },
  )
}

/** Names the units without a meeting, once the month is over and if the platform is in use for meetings. */
function describeIdleUnits({ subject, byUnit, trend }: SubjectFigures): LocalizedText[] {
  if (subject.key !== 'meetings' || byUnit.isPartial || trend.isEmpty) return []
  const idle = (byUnit.dimensions[0]?.values ?? []).filter((_, n) => byUnit.rows[n]?.figures[0]?.value === 0)
  if (idle.length === 0) return []
  const names = (language: Language) => idle.slice(0, maxNamedUnits).map((unit) => nameOf(unit, language))
  const more = idle.length - maxNamedUnits
  return [
    {
      zh: `${names('zh').join('、')}${more > 0 ? `等${idle.length}个单位` : ''}${isOneMonth(byUnit) ? '当月' : '期内'}没有已确认的组织生活记录`,
      en: `no confirmed meeting at ${names('en').join(', ')}${more > 0 ? ` and ${more} more` : ''}`,
    },
  ]
}

function listWarnings(
  figures: readonly SubjectFigures[],
  { dutiesMissed = 0, dutiesDue = 0, missedEarlier = 0 }: DutyCounts,
): LocalizedText[] {
  const totals = figures.flatMap((each) => listTotals(each.subject.key, each.totals))
  const figureOf = (wanted: string) => totals.find(({ key }) => key === wanted)?.figure
  // A hidden or missing figure gives NaN, and so no warning.
  const valueOf = (wanted: string) => figureOf(wanted)?.value ?? Number.NaN
  const unhosted = valueOf('floating.floating') - valueOf('floating.hosted')
  const open = Math.round(valueOf('reports.received') * (1 - valueOf('reports.closedRate')))
  const [aboutUnhosted, aboutOpen] = [qualifierOf(figureOf('floating.floating')), qualifierOf(figureOf('reports.received'))]
  const span = figures.every((each) => isOneMonth(each.totals)) ? { zh: '当月', en: 'month' } : { zh: '期内', en: 'period' }
  const backlog = [
    { count: dutiesMissed, zh: `${span.zh}到期的组织生活有${dutiesMissed}项逾期`, en: `overdue duties of the ${span.en}: ${dutiesMissed}` },
    {
      count: missedEarlier,
      zh: `本年此前各月到期的组织生活有${missedEarlier}项逾期`,
      en: `overdue duties of the year’s earlier months: ${missedEarlier}`,
    },
    {
      count: dutiesDue,
      zh: `${span.zh}应办的组织生活尚有${dutiesDue}项待完成或待确认`,
      en: `pending duties of the ${span.en}: ${dutiesDue}`,
    },
    {
      count: unhosted,
      zh: `${aboutUnhosted.zh}${unhosted}名流动党员没有向流入地报到的记录`,
      en: `floating members without a host: ${aboutUnhosted.en}${unhosted}`,
    },
    {
      count: open,
      zh: `${span.zh}接收的随手拍事件尚有${aboutOpen.zh}${open}件未结案`,
      en: `reports of the ${span.en} that are still open: ${aboutOpen.en}${open}`,
    },
  ]
  const falls = figures.flatMap(listChanges).filter(({ total, change }) => watchedRates.has(total.key) && change <= -thresholds.warning)
  return [...figures.flatMap(describeIdleUnits), ...backlog.filter(({ count }) => count > 0), ...falls.map(({ text }) => text)]
}

/** Writes the four opening parts. They state facts and give no causes. */
export function writeOpening(figures: readonly SubjectFigures[], duties: DutyCounts, language: Language): Block[] {
  const { stocks = [], events = [] } = Object.groupBy(figures, ({ subject }) => (subject.isStock ? 'stocks' : 'events'))
  const sinceYearEnd = (total: Total): LocalizedText | [] =>
    total.figure.previous ? describeWithChange(total, 'previous', { zh: '上年末', en: 'the end of last year' }) : []
  const noFigures = { zh: '暂无可列出的数据。', en: 'There are no figures to show.' }
  const parts = [
    {
      heading: { zh: '总体情况', en: 'Summary' },
      sentences: [stocks, events].flatMap((each) => summarise(each, 'totals', describeTotal)),
      otherwise: noFigures,
    },
    {
      heading: { zh: '年度累计', en: 'The year so far' },
      sentences: [
        ...summarise(events, 'yearToDate', (total) => describeWithChange(total, 'lastYear')),
        ...summarise(stocks, 'yearToDate', sinceYearEnd),
      ],
      otherwise: noFigures,
    },
    {
      heading: { zh: '主要变化', en: 'What changed' },
      sentences: describeChanges(figures),
      otherwise: { zh: '可比的主要指标没有明显变化。', en: 'No comparable key figure changed much.' },
    },
    {
      heading: { zh: '需要关注', en: 'What needs attention' },
      sentences: listWarnings(figures, duties).flatMap((warning) => toSentence([warning])),
      otherwise: { zh: '本期所列数据中暂无需要提示的事项。', en: 'The figures shown raise no warning.' },
    },
  ]
  return parts.flatMap(({ heading, sentences, otherwise }) => [
    { heading: heading[language] },
    { paragraph: joinSentences(sentences, language) || otherwise[language] },
  ])
}
