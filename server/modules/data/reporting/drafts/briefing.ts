/** The briefing (数据简报) of a month or a longer period, as .docx. Its charts are Word's own, so they can be edited. */
import { toChartData } from '#contract/data/chartData'
import {
  blankEmptyRows,
  describeComparison,
  describePeriod,
  figureLabels,
  formatPeriod,
  hasHiddenFigures,
  hasRoundedFigures,
  headingOf,
  hiddenMark,
  markRunning,
  nameOf,
} from '#contract/data/figures'
import { type Answer, type MonthRange, Question } from '#contract/data/question'
import {
  answerQuestion,
  type Asker,
  assertSubjectsReady,
  listSubjectsFor,
  resolvePeriod,
  toMonthNumber,
  toMonthText,
} from '#modules/data/analytics'
import { sumMeasures } from '#modules/portal/overview'
import type { Subject } from '#platform'
import { dayOf } from '#rules'
import { type Block, writeDocument } from '../wordDocument.ts'
import { type SubjectFigures, writeOpening } from './briefingOpening.ts'
import { describeFigure, formatDate, formatNumber, type Language, ordinalOf } from './prose.ts'

/** A longer table belongs in a workbook. */
const maxTableRows = 40

const hiddenMonthsNote = {
  zh: '图中标 * 的月份涉及人数少于 5 人，或可据此推算出此类数据，不予显示，不表示为 0。',
  en: 'Months marked * are hidden, which does not mean zero: they describe fewer than five people, or such a figure could be derived from them.',
}

function describeFigures(answer: Answer, language: Language): string {
  const isChinese = language === 'zh'
  const parts = answer.isPeriodEmpty
    ? [figureLabels.noData[language].toLowerCase()]
    : answer.metrics.map((metric, n) => describeFigure(answer.rows[0]?.figures[n] ?? { value: null }, metric, answer.isStock, language))
  return isChinese ? `${describePeriod(answer, 'zh')}，${parts.join('；')}。` : `${describePeriod(answer, 'en')}: ${parts.join('; ')}.`
}

function toTable({ dimensions: [units], metrics, rows }: Answer, language: Language): Block[] {
  if (units === undefined || units.values.length < 2 || units.values.length > maxTableRows) return []
  const names = [...units.values.map((value) => nameOf(value, language)), figureLabels.total[language]]
  const body = rows.map(({ figures }, n) => [
    names[n] ?? '',
    ...metrics.map((metric, m) => formatNumber(figures[m] ?? { value: null }, metric, language)),
  ])
  return [{ table: [[units.label[language], ...metrics.map((metric) => headingOf(metric, language))], ...body] }]
}

async function loadFigures(asker: Asker, subject: Subject, { from: first, until: month }: MonthRange): Promise<SubjectFigures> {
  const { metrics } = subject.dashboard
  const ask = (from: string, more: object) =>
    answerQuestion(asker, Question.parse({ subject: subject.key, metrics, period: { from, until: month }, ...more }))
  return {
    subject,
    totals: await ask(first, { compare: ['lastYear', 'previous'] }),
    yearToDate: await ask(`${month.slice(0, 4)}-01`, { compare: [subject.isStock ? 'previous' : 'lastYear'] }),
    trend: await ask(toMonthText(toMonthNumber(month) - 11), { metrics: metrics.slice(0, 1), dimensions: ['month'] }),
    byUnit: await ask(first, { dimensions: ['unit'] }),
  }
}

/** An organisation without a founding date counts in every past month, so stocks are compared only with times that have a roster. */
function limitComparisons(own: SubjectFigures, members: SubjectFigures | undefined): SubjectFigures {
  if (!own.subject.isStock || members === undefined) return own
  const limit = (part: 'totals' | 'yearToDate'): Answer => {
    const roster = members[part].rows[0]?.figures[0]
    const unknown = { ...(roster?.lastYear ? {} : { lastYear: null }), ...(roster?.previous ? {} : { previous: null }) }
    const rows = own[part].rows.map((row) => ({ ...row, figures: row.figures.map((figure) => ({ ...figure, ...unknown })) }))
    return { ...own[part], rows }
  }
  return { ...own, totals: limit('totals'), yearToDate: limit('yearToDate') }
}

function writeSection({ subject, totals, trend, byUnit }: SubjectFigures, language: Language): Block[] {
  if (trend.isEmpty) return [{ paragraph: figureLabels.noData[language] }]
  const months = trend.dimensions[0]?.values ?? []
  const { series, isLastRunning } = toChartData(trend, 'LINE', language)
  const chart = {
    title: trend.metrics.map((metric) => headingOf(metric, language)).join(),
    type: subject.isStock ? ('line' as const) : ('column' as const),
    categories: months.map(({ key }, n) => {
      const name = isLastRunning && n === months.length - 1 ? markRunning(key, language) : key
      return trend.rows[n]?.figures[0]?.isHidden ? name + hiddenMark : name
    }),
    values: series[0]?.values ?? [],
  }
  const chartNotes = hasHiddenFigures(trend) ? [{ note: hiddenMonthsNote[language] }] : []
  const table = byUnit.isEmpty ? [] : toTable(blankEmptyRows(byUnit), language)
  const notes: Block[] =
    hasHiddenFigures(totals) || (table.length > 0 && hasHiddenFigures(byUnit)) ? [{ note: figureLabels.hiddenNote[language] }] : []
  if ([totals, trend, byUnit].some(hasRoundedFigures)) notes.push({ note: figureLabels.roundedNote[language] })
  return [{ paragraph: describeFigures(totals, language) }, { chart }, ...chartNotes, ...table, ...notes]
}

/**
 * Writes the briefing of the asker's unit: an opening in prose, then for each subject its key figures, a year's trend and a table of the units below.
 * @throws DomainError INVALID for a reversed or future period, and as `answerQuestion` does
 */
export async function writeBriefing(asker: Asker, period: MonthRange, language: Language): Promise<{ title: string; content: Buffer }> {
  const { subjects, today, duties } = await asker.within(async (ctx) => {
    resolvePeriod(period, dayOf(ctx.now), 'path.month')
    const available = await listSubjectsFor(ctx, asker.node)
    await assertSubjectsReady(ctx, asker, available)
    const counts = await sumMeasures(ctx, [asker.node], ['dutiesMissed', 'dutiesDue'], period)
    const earlierMonths = { from: `${period.until.slice(0, 4)}-01`, until: toMonthText(toMonthNumber(period.from) - 1) }
    const earlier = await sumMeasures(ctx, [asker.node], ['dutiesMissed'], earlierMonths)
    const missedEarlier = earlier.get(asker.node.id)?.['dutiesMissed'] ?? 0
    return { subjects: available, today: dayOf(ctx.now), duties: { ...counts.get(asker.node.id), missedEarlier } }
  })
  const title = {
    zh: `${asker.node.name}${formatPeriod(period, 'zh')}数据简报`,
    en: `${asker.node.name}: briefing for ${formatPeriod(period, 'en')}`,
  }[language]
  const source = {
    zh: `数据由平台根据业务记录自动汇总，生成于${formatDate(today, 'zh')}。各单位按行政区划排列，不作排名。`,
    en: `Computed from the platform’s records on ${today}. Units are in administrative order and are not ranked.`,
  }
  const loaded: SubjectFigures[] = []
  for (const subject of subjects) loaded.push(await loadFigures(asker, subject, period))
  const members = loaded.find(({ subject }) => subject.key === 'members')
  const figures = loaded.map((each) => limitComparisons(each, members))
  const blocks: Block[] = [
    ...writeOpening(figures, duties, language),
    ...figures.flatMap((each, n) => [
      { heading: language === 'zh' ? `${ordinalOf(n)}、${each.subject.label.zh}` : `${n + 1}. ${each.subject.label.en}` },
      ...writeSection(each, language),
    ]),
    { note: source[language] },
    { note: describeComparison({ isStock: false })[language] },
  ]
  return { title, content: await writeDocument(title, blocks) }
}
