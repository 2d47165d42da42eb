/** Formats the figures of an answer in the same way on pages and in exports. */
import type { Words } from '../vocabulary.ts'
import type { Answer, Comparison, DimensionValue, Figure, MetricInfo, MonthRange } from './question.ts'

type Language = keyof Words

export const figureLabels = {
  noData: { zh: '暂无数据', en: 'No data' },
  other: { zh: '其他', en: 'Other' },
  total: { zh: '合计', en: 'Total' },
  remainder: { zh: '本级及直属单位', en: 'This level and its direct units' },
  allTime: { zh: '以下为累计数据。', en: 'These figures cover all time.' },
  periodEnd: { zh: '期末', en: 'End of period' },
  emptyPeriodNote: { zh: '所选时间暂无数据，仅对比期有记录。', en: 'The chosen period has no data; only the compared one has records.' },
  hiddenNote: {
    zh: '* 涉及人数少于 5 人，或可据此推算出此类数据、个人收入，不予显示。',
    en: '* Hidden: it describes fewer than five people, or such a figure or a person’s income could be derived from it.',
  },
  roundedNote: {
    zh: '为保护个人信息，数据为约数（党费金额除外），分项之和可能不等于合计。',
    en: 'Figures other than amounts of dues are approximate to protect personal data, so parts may not add up to their total.',
  },
} as const

/** The start of the period 累计. Pages name that period instead of this month. */
export const firstMonth = '2000-01'

/** Stands for a hidden figure. */
export const hiddenMark = '*'

const decimals: Record<MetricInfo['format'], number> = { count: 0, decimal: 1, money: 2, percent: 1 }

const formatDecimal = (value: number, digits: number) =>
  value.toLocaleString('en-US', { minimumFractionDigits: digits, maximumFractionDigits: digits })

/** Formats a share as a percentage with one decimal and no sign. Never rounds up to 100: 0.9996 → `99.9`. */
export const formatPercent = (share: number): string => (Math.min(share < 1 ? 999 : Infinity, Math.round(share * 1000)) / 10).toFixed(1)

/** Formats a value without its unit, except that a share gets its per cent sign. */
export const formatValue = (value: number, format: MetricInfo['format']): string =>
  format === 'percent' ? `${formatPercent(value)}%` : formatDecimal(value, decimals[format])

export const formatFigure = ({ value, isHidden, isRounded }: Figure, { format }: MetricInfo, language: Language): string =>
  isHidden ? hiddenMark : value === null ? figureLabels.noData[language] : (isRounded ? '≈' : '') + formatValue(value, format)

/** Removes the values of the rows without records in the period, so that they read as having no data instead of 0. */
export const blankEmptyRows = (answer: Answer): Answer => ({
  ...answer,
  rows: answer.rows.map((row) => (row.isEmpty ? { ...row, figures: row.figures.map((figure) => ({ ...figure, value: null })) } : row)),
})

/** Returns the unit to show after a value; empty for a share. */
export const unitOf = ({ unit, format }: MetricInfo, language: Language): string => (format === 'percent' ? '' : unit[language])

/** Returns a metric's name with its unit, such as 党员数（名）, unless the name says the unit, as 学时 and 应到人次 do. */
export function headingOf(metric: MetricInfo, language: Language): string {
  const [label, unit] = [metric.label[language], unitOf(metric, language)]
  if (unit === '' || (unit.length > 1 && label.toLowerCase().includes(unit))) return label
  return language === 'zh' ? `${label}（${unit}）` : `${label} (${unit})`
}

/** Returns the change as a share of the earlier figure, or for a rate as a difference. Null if there is nothing to compare with. */
export function changeOf(figure: Figure, comparison: Comparison, { format }: MetricInfo): number | null {
  const [value, base = null] = [figure.value, figure[comparison]]
  if (value === null || base === null) return null
  if (format === 'percent') return value - base
  return base === 0 ? null : (value - base) / base
}

/** Formats a change from `changeOf`, such as +3.2% or −1.0个百分点. No change is 持平, and one that rounds to zero 基本持平. */
export function formatChange(change: number | null, { format }: MetricInfo, language: Language): string {
  if (change === null) return figureLabels.noData[language]
  const size = formatDecimal(Math.abs(change) * 100, 1)
  if (size === '0.0') return (change === 0 ? { zh: '持平', en: 'unchanged' } : { zh: '基本持平', en: 'almost unchanged' })[language]
  return `${change > 0 ? '+' : '−'}${size}${format === 'percent' ? { zh: '个百分点', en: ' pt' }[language] : '%'}`
}

export const formatMonth = (month: string, language: Language): string =>
  language === 'zh' ? `${month.slice(0, 4)}年${Number(month.slice(5))}月` : month

/** Formats a range of months. A stock is counted at the end of its last month. */
export function formatPeriod({ from, until }: MonthRange, language: Language): string {
  const [first, last] = [formatMonth(from, language), formatMonth(until, language)]
  if (from === until) return last
  if (language === 'en') return `${first} to ${last}`
  return from.slice(0, 4) === until.slice(0, 4) ? `${first.slice(0, -1)}至${last.slice(5)}` : `${first}至${last}`
}

/** Says which time an answer covers. */
export function describePeriod({ period, isStock, isPartial, dimensions }: Answer, language: Language): string {
  const isMoment = isStock && !dimensions.some(({ values }) => values[0]?.period !== undefined)
  if (!isMoment) return formatPeriod(period, language) + (isPartial ? { zh: '（本月未结束）', en: ' (month not over)' }[language] : '')
  const month = formatMonth(period.until, language)
  return (isPartial ? { zh: '截至目前', en: 'As of today' } : { zh: `截至${month}底`, en: `At the end of ${month}` })[language]
}

/** Says how an answer's figures are compared, and why some are not. */
export const describeComparison = ({ isStock }: Pick<Answer, 'isStock'>): Words =>
  isStock
    ? {
        zh: '与对比月份的月末数比较。当时记录不全的，不作比较。',
        en: 'Compared with the end of the earlier month, unless its records are incomplete.',
      }
    : {
        zh: '对比期从期初起取与本期相同的天数，如 4 月与 3 月 1 日至 30 日比；天数不够（如 3 月与 2 月）或记录不全的，不作比较。多个月与上年相比时，允许本期多一个闰日。',
        en: 'The earlier period is cut to as many days, so April is compared with 1 to 30 March. There is no comparison if it has fewer days (March with February) or incomplete records. Against a year earlier, several months may include an extra leap day.',
      }

/** Returns a value's name, with its superior where units of several superiors are listed. */
export const nameOf = ({ label, parent, parentLabel }: DimensionValue, language: Language): string =>
  parent === undefined ? label[language] : `${label[language]}（${parentLabel?.[language] ?? parent}）`

/** Returns the name of a dimension's total. Over time, a stock has no sum; its total is the last value. */
export const totalLabelOf = ({ isStock }: Answer, { values }: Answer['dimensions'][number]): Words =>
  isStock && values[0]?.period !== undefined ? figureLabels.periodEnd : figureLabels.total

/** Returns a function that finds the figures for a combination of keys. Missing keys mean the total. */
export function createFigureLookup({ rows, dimensions }: Answer): (...keys: (string | null)[]) => Figure[] {
  const byKeys = new Map(rows.map(({ keys, figures }) => [JSON.stringify(keys), figures]))
  return (...keys) => byKeys.get(JSON.stringify(dimensions.map((_, n) => keys[n] ?? null))) ?? []
}

export const hasHiddenFigures = ({ rows }: Answer): boolean => rows.some(({ figures }) => figures.some(({ isHidden }) => isHidden))

export const hasRoundedFigures = ({ rows }: Answer): boolean => rows.some(({ figures }) => figures.some(({ isRounded }) => isRounded))

export const yearEarlier: Record<'zh' | 'en', string> = { zh: '上年同期', en: 'A year earlier' }

/** Marks the name of a period that is still running, so that a chart's last value does not read as a fall. */
export const markRunning = (name: string, language: Language): string => name + { zh: '至今', en: ' so far' }[language]

/** Shortens a month's or quarter's Chinese name for a chart's axis. The first one of a year keeps the year. */
export const withoutYear = (name: string): string => name.replace(/^\d{4}年(?!1月|第1|至今|$)/, '')

/**
 * Returns what a total has beyond its parts, such as the members of provincial bodies beside those of the prefectures.
 * @returns 0 if the metric does not add up, or if the difference would reveal a hidden part
 */
export function remainderOf(total: Figure, parts: readonly Figure[], { isAdditive }: Pick<MetricInfo, 'isAdditive'>): number {
  if (!isAdditive || total.isRounded || total.value === null || parts.length === 0 || parts.some(({ isHidden }) => isHidden)) return 0
  const remainder = parts.reduce((rest, { value }) => rest - (value ?? 0), total.value)
  return Math.max(0, Math.round(remainder * 100) / 100)
}
