/** An answer as an Excel workbook or a CSV file. Both have one row per combination of values, so that they can be sorted and pivoted. */
import { csvDialects, toCsv } from '#contract/csv'
import {
  changeOf,
  describeComparison,
  describePeriod,
  figureLabels,
  hasHiddenFigures,
  hasRoundedFigures,
  headingOf,
  hiddenMark,
  nameOf,
  totalLabelOf,
} from '#contract/data/figures'
import { type Answer, comparisons, type Figure, type MetricInfo } from '#contract/data/question'
import { type LocalizedText, writeXlsx } from '#platform'

type Language = keyof LocalizedText
type Cell = string | number

export const excelFormats: Record<MetricInfo['format'], string> = { count: '#,##0', decimal: '#,##0.0', money: '#,##0.00', percent: '0.0%' }

/** Returns a figure as a spreadsheet cell: a number, or the text that says why there is none. */
export const toCell = ({ value, isHidden }: Figure, language: Language): Cell =>
  isHidden ? hiddenMark : (value ?? figureLabels.noData[language])

interface Column {
  heading: string
  /** The Excel number format. */
  format: string
  cell(row: Answer['rows'][number]): Cell
}

function columnsOf(answer: Answer, language: Language): Column[] {
  const keyColumns = answer.dimensions.map((dimension, n): Column => {
    const names = new Map(dimension.values.map((value) => [value.key, nameOf(value, language)]))
    return {
      heading: dimension.label[language],
      format: '@',
      cell: ({ keys }) => names.get(keys[n] ?? '\0') ?? totalLabelOf(answer, dimension)[language],
    }
  })
  const figureColumns = answer.metrics.flatMap((metric, n): Column[] => {
    const figureOf = ({ figures }: Answer['rows'][number]) => figures[n] ?? { value: null }
    const format = excelFormats[metric.format]
    const compared = answer.compare.flatMap((comparison): Column[] => {
      const base = { lastYear: { zh: '上年同期', en: 'a year earlier' }, previous: { zh: '上期', en: 'previous period' } }[comparison][
        language
      ]
      const points = metric.format === 'percent' ? { zh: '（百分点）', en: ' (points)' }[language] : ''
      const change = (figure: Figure) => {
        const value = changeOf(figure, comparison, metric)
        return toCell({ ...figure, value: value !== null && points !== '' ? value * 100 : value }, language)
      }
      return [
        {
          heading: `${metric.label[language]} ${base}`,
          format,
          cell: (row) => toCell({ value: figureOf(row)[comparison] ?? null }, language),
        },
        {
          heading: `${metric.label[language]} ${comparisons.words[comparison][language]}${points}`,
          format: points === '' ? '+0.0%;-0.0%;0.0%' : '+0.0;-0.0;0.0',
          cell: (row) => change(figureOf(row)),
        },
      ]
    })
    return [{ heading: headingOf(metric, language), format, cell: (row) => toCell(figureOf(row), language) }, ...compared]
  })
  return [...keyColumns, ...figureColumns]
}

const formatMoment = (moment: string) => new Date(Date.parse(moment) + 8 * 3_600_000).toISOString().slice(0, 16).replace('T', ' ')

/** Says what was counted, how and when. */
export function describeAnswer(answer: Answer, language: Language): string[] {
  const line = (zh: string, en: string, value: string) => (language === 'zh' ? `${zh}：${value}` : `${en}: ${value}`)
  return [
    line('统计范围', 'Scope', answer.trail.at(-1)?.name ?? ''),
    line('统计时间', 'Period', describePeriod(answer, language)),
    ...answer.conditions.map((condition) => condition[language]),
    ...answer.metrics.map(({ label, definition }) => line(label.zh, label.en, definition[language])),
    ...(answer.compare.length > 0 ? [describeComparison(answer)[language]] : []),
    line('数据截至', 'Data as of', formatMoment(answer.asOf)),
    ...(hasRoundedFigures(answer) ? [figureLabels.roundedNote[language]] : []),
    ...(hasHiddenFigures(answer) ? [figureLabels.hiddenNote[language]] : []),
  ]
}

/** Marks the rows without records. Their counts stay 0, because formulas and programs read them. */
const remarkColumn = (language: Language): Column => ({
  heading: { zh: '备注', en: 'Remark' }[language],
  format: '@',
  cell: ({ isEmpty }) => (isEmpty ? { zh: '暂无数据，按 0 计', en: 'No data, counted as 0' }[language] : ''),
})

/** Names are written as text cells, so that none can become a formula. */
export function writeWorkbook(answer: Answer, title: string, language: Language): Promise<Buffer> {
  const columns = [...columnsOf(answer, language), ...(answer.rows.some(({ isEmpty }) => isEmpty) ? [remarkColumn(language)] : [])]
  const [names, figures] = [{ width: 26, horizontal: 'left' } as const, { width: 20, horizontal: 'right' } as const]
  const notes = [title, ...describeAnswer(answer, language)].map((line) => [line])
  return writeXlsx([
    {
      name: { zh: '数据', en: 'Data' }[language],
      columns: columns.map(({ heading, format }) => ({ heading, format, wraps: true, ...(format === '@' ? names : figures) })),
      rows: answer.rows.map((row) => columns.map((column) => column.cell(row))),
      isBoldRow: (index) => answer.rows[index]?.keys.includes(null) === true,
      orientation: 'portrait',
    },
    { name: { zh: '说明', en: 'Notes' }[language], columns: [{ width: 110, wraps: true, vertical: 'top' }], rows: notes },
  ])
}

/** A share is a number from 0 to 1. */
export function writeCsv(answer: Answer, language: Language): Buffer {
  const columns = columnsOf(answer, language)
  const period = describePeriod(answer, language)
  const notes = hasRoundedFigures(answer) ? [figureLabels.roundedNote[language]] : []
  const round = (cell: Cell) => (typeof cell === 'number' ? Number(cell.toFixed(4)) : cell)
  const rows = answer.rows.map((row) => [...columns.map((column) => round(column.cell(row))), period, ...notes])
  const headings = [...columns.map(({ heading }) => heading), { zh: '统计时间', en: 'Period' }[language]]
  if (notes.length > 0) headings.push({ zh: '说明', en: 'Note' }[language])
  return Buffer.from(toCsv([headings, ...rows], csvDialects.openData))
}
