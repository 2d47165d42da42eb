/** Words the figures of an answer as an office's report does: 新发展党员3名，比上年同期增长50.0%. */
import { changeOf, formatChange, formatFigure, unitOf } from '#contract/data/figures'
import { type Answer, type Comparison, comparisons, type Figure, type MetricInfo } from '#contract/data/question'
import type { LocalizedText } from '#platform'

export type Language = keyof LocalizedText

/** A figure that exists and is not hidden. */
export interface Total {
  /** `subject.metric` */
  key: string
  metric: MetricInfo
  figure: Figure
  value: number
  /** Counted on a day, like members, and not over a period. */
  isStock: boolean
  /** The period has no records of the subject, so `value` is not a count of them. */
  isEmpty: boolean
}

/** The Chinese words before a figure, where the metric's label does not read as prose. */
const phrases: Partial<Record<string, string>> = {
  'organisations.organisations': '党组织',
  'members.members': '党员',
  'members.probationary': '预备党员',
  'meetings.meetings': '开展组织生活',
  'meetings.requiredMeetings': '“三会一课”',
  'meetings.generalMeetings': '支部党员大会',
  'meetings.committeeMeetings': '支委会',
  'meetings.groupMeetings': '党小组会',
  'meetings.lectures': '党课',
  'meetings.themeDays': '主题党日',
  'meetings.lifeMeetings': '组织生活会',
  'admission.admitted': '新发展党员',
  'admission.applied': '新增入党申请人',
  'admission.madeFull': '预备党员转正',
  'admission.disqualified': '取消预备党员资格',
  'floating.floating': '流动党员',
  'floating.otherProvince': '跨省流动党员',
  'floating.hosted': '已向流入地报到',
  'dues.paid': '收缴党费',
  'dues.payers': '交费党员',
  'dues.used': '使用党费',
  'education.attendances': '党员参加学习',
  'education.learners': '参学党员',
  'education.hours': '集体学习和集中培训共',
  'education.hoursPerLearner': '参学党员人均',
  'education.onlineHours': '网络学习',
  'services.opened': '受理群众办件',
  'services.closed': '办结群众办件',
  'reports.received': '接收随手拍事件',
  'reports.closedRate': '随手拍结案率',
  'reports.solvedRate': '随手拍解决率',
  'reports.satisfiedRate': '随手拍满意率',
}

/** Lists the visible figures of an answer without dimensions. */
export const listTotals = (subject: string, { metrics, rows, isStock, isPeriodEmpty }: Answer): Total[] =>
  metrics.flatMap((metric, n) => {
    const figure = rows[0]?.figures[n]
    return figure === undefined || figure.value === null
      ? []
      : [{ key: `${subject}.${metric.key}`, metric, figure, value: figure.value, isStock, isEmpty: isPeriodEmpty === true }]
  })

/** Formats a figure without its unit. Chinese documents have no thousands separators. */
export function formatNumber(figure: Figure, metric: MetricInfo, language: Language): string {
  const text = formatFigure(figure, metric, language)
  return language === 'zh' ? text.replaceAll(',', '') : text
}

/** Returns the word that precedes an approximate figure; empty for an exact one. */
export const qualifierOf = (figure: Figure | undefined): LocalizedText =>
  figure?.isRounded ? { zh: '约', en: 'about ' } : { zh: '', en: '' }

const formatAmount = (figure: Figure, metric: MetricInfo, language: Language): string =>
  qualifierOf(figure)[language] +
  [formatNumber({ value: figure.value }, metric, language), unitOf(metric, language)].join(language === 'zh' ? '' : ' ').trim()

/** Words a figure, such as 收缴党费120.00元. */
export function describeTotal({ key, metric, figure, isEmpty }: Total): LocalizedText {
  const english = metric.label.en.toLowerCase()
  if (isEmpty) return { zh: `${metric.label.zh}暂无数据`, en: `no data on ${english}` }
  return {
    zh: `${phrases[key] ?? metric.label.zh}${formatAmount(figure, metric, 'zh')}`,
    en: `${english} ${formatAmount(figure, metric, 'en')}`,
  }
}

const describeEarlier = (figure: Figure, metric: MetricInfo, base: LocalizedText): LocalizedText => ({
  zh: `${base.zh}为${formatAmount(figure, metric, 'zh')}`,
  en: `against ${formatNumber(figure, metric, 'en')} ${base.en}`,
})

/** Words a figure beside an earlier one, without a rate of change. @param base the name of the earlier period */
export function describeWithEarlier(total: Total, earlier: number, base: LocalizedText): LocalizedText {
  const [now, before] = [describeTotal(total), describeEarlier({ ...total.figure, value: earlier }, total.metric, base)]
  return { zh: `${now.zh}，${before.zh}`, en: `${now.en}, ${before.en}` }
}

const earlierPeriods: Record<Comparison, LocalizedText> = {
  lastYear: { zh: '上年同期', en: 'a year earlier' },
  previous: { zh: '上月', en: 'the month before' },
}

/** Names the earlier period. Events are compared with as many days of the month before, and a stock with its end. */
const earlierPeriodOf = (comparison: Comparison, isStock: boolean): LocalizedText =>
  comparison === 'previous' && !isStock ? { zh: '上月同期', en: 'a month earlier' } : earlierPeriods[comparison]

/** Words a figure with its change, or alone if there is nothing to compare with. @param base the name of the earlier period */
export function describeWithChange(total: Total, comparison: Comparison, base = earlierPeriodOf(comparison, total.isStock)): LocalizedText {
  const { zh, en } = describeTotal(total)
  const change = changeOf(total.figure, comparison, total.metric)
  if (change === null) return { zh, en }
  const size = (language: Language) => formatChange(change, total.metric, language).replace(/^[+−]/, '')
  if (size('zh').endsWith('持平')) return { zh: `${zh}，与${base.zh}${size('zh')}`, en: `${en}, ${size('en')} from ${base.en}` }
  if (total.value === 0) return describeWithEarlier(total, total.figure[comparison] ?? 0, base)
  const rise = total.metric.format === 'percent' ? '提高' : '增长'
  return {
    zh: `${zh}，比${base.zh}${change > 0 ? rise : '下降'}${size('zh')}`,
    en: `${en}, ${change > 0 ? 'up' : 'down'} ${size('en')} on ${base.en}`,
  }
}

/** Words a key figure under its metric's label with all its changes: 党员数10名（同比+25.0%，环比持平）. */
export function describeFigure(figure: Figure, metric: MetricInfo, isStock: boolean, language: Language): string {
  const label = metric.label[language]
  const amount =
    figure.value === null || label.endsWith(unitOf(metric, language))
      ? formatNumber(figure, metric, language)
      : formatAmount(figure, metric, language)
  const changes = comparisons.flatMap((comparison) => {
    const change = changeOf(figure, comparison, metric)
    if (change === null) return []
    const base = earlierPeriodOf(comparison, isStock)
    if (change === -1) return [describeEarlier({ ...figure, value: figure[comparison] ?? 0 }, metric, base)[language]]
    return [`${comparisons.words[comparison][language]} ${formatChange(change, metric, language)}`]
  })
  if (language === 'zh') return `${label}${amount}${changes.length === 0 ? '' : `（${changes.join('，').replaceAll(' ', '')}）`}`
  return `${label} ${amount}${changes.length === 0 ? '' : ` (${changes.join(', ').toLowerCase()})`}`
}

/** Joins clauses to a sentence after its opening words. Without clauses there is no sentence. */
export function toSentence(clauses: readonly LocalizedText[], opening: LocalizedText = { zh: '', en: '' }): LocalizedText[] {
  if (clauses.length === 0) return []
  const hasCommas = clauses.some(({ zh }) => zh.includes('，'))
  const english = `${opening.en} ${clauses.map(({ en }) => en).join(hasCommas ? '; ' : ', ')}.`.trim()
  return [
    {
      zh: `${opening.zh}${clauses.map(({ zh }) => zh).join(hasCommas ? '；' : '，')}。`,
      en: english.charAt(0).toUpperCase() + english.slice(1),
    },
  ]
}

/** Joins sentences to the text of a paragraph. */
export const joinSentences = (sentences: readonly LocalizedText[], language: Language): string =>
  sentences.map((each) => each[language]).join(language === 'zh' ? '' : ' ')

/** Returns the Chinese number of a heading. @param index from 0 to 18 */
export const ordinalOf = (index: number): string => (index < 10 ? '' : '十') + '一二三四五六七八九十'.charAt(index % 10)

/** Formats a day (`YYYY-MM-DD`) for a sentence. */
export const formatDate = (day: string, language: Language): string =>
  new Date(day).toLocaleDateString(language, { dateStyle: 'long', timeZone: 'UTC' })
