/** Excel export and import of registers. Both use one column per field, with the labels that users see. */
import { compact, parseAmount, parseDate } from '#rules'
import type { CompiledCondition } from './compiledCondition.ts'
import { type Answers, isMember } from './form.ts'
import { formatCoordinates, parseCoordinates } from './geometry.ts'
import type { Field, Form } from './procedure.ts'

export type Cell = string | number | boolean | Date | null

/** Headers for the organisation or agency that owns an entry, and for the entry's last day of use. */
export const unitHeader = '所属单位'
export const untilHeader = '用到哪天'

/** By field label. Workbooks keep these released headings, because programs read them. */
const releasedHeaders: Readonly<Record<string, string>> = {
  接待上限: '一次最多',
  暂停服务起: '临时关门',
  暂停服务至: '关到',
  交通指引: '怎么走',
  现有数量: '现有',
  最低库存: '至少要有',
  计量单位: '计量',
}
/** Header for the entry's version at export. It prevents an old spreadsheet from overwriting newer changes. */
export const versionHeader = '版本（不要改）'

export const getColumnHeader = ({ words, short = words }: Field<CompiledCondition>): string => releasedHeaders[short.zh] ?? short.zh

/** Converts an answer to a cell value. Options become Chinese labels, and days become dates. */
export function answerToCell({ type, options = {} }: Field<CompiledCondition>, value: unknown): Exclude<Cell, boolean> {
  if (value === undefined) return null
  if (type === 'day') return new Date(`${value as string}T00:00:00Z`)
  if (type === 'yes/no') return value === true ? '是' : '否'
  if (type === 'money') return Number(value) / 100
  if (type === 'number') return Number(value)
  if (type === 'spot' || type === 'outline') return formatCoordinates(value)
  if (isMember(value)) return value.name
  const chosen = [value].flat() as string[]
  return chosen.map((one) => options[one]?.zh ?? one).join('、')
}

/** Returns a cell's text without null characters and lone surrogates, which the database cannot store. */
export function cellToText(cell: Cell | undefined): string {
  // Excel keeps only 15 digits. Use scientific notation for longer numbers, so they are not accepted as identity or case numbers.
  if (typeof cell === 'number' && Math.abs(cell) >= 1e15) return cell.toExponential(5).toUpperCase()
  if (!(cell instanceof Date))
    return String(cell ?? '')
      .replaceAll('\0', '')
      .replaceAll(/\p{Cs}/gu, '')
      .trim()
  if (Number.isNaN(cell.getTime())) return '?'
  // Excel stores a time without a date as a date in 1899.
  return cell.getUTCFullYear() < 1900 ? cell.toISOString().slice(11, 16) : cell.toISOString().slice(0, 10)
}

/** Converts full-width characters to half-width and removes whitespace. */
export const toHalfWidth = (text: string): string => compact(text)

/** Converts a full date that `parseDate` reads to YYYY-MM-DD. Returns other text unchanged. */
export function parseDateText(text: string): string {
  const date = parseDate(text)
  return date?.length === 10 ? date : text
}

/** Matches the usual ways to write "no end date". */
export const noEndDatePattern = /^(|长期|长期有效|长期使用|永久|不限|无|[-—/]+)$/

/** Parses a cell as an answer. Invalid text is returned unchanged for `findViolation` to report. */
export function parseCellAnswer({ type, telephone, options = {} }: Field<CompiledCondition>, text: string): unknown {
  if (type === 'day') return parseDateText(text)
  if (telephone === true)
    return toHalfWidth(text)
      .replace(/^\((\d+)\)-?/, '$1-')
      .replaceAll(/[—–]+/g, '-')
  if (type === 'yes/no') return { 是: true, true: true, 否: false, false: false }[text.toLowerCase()] ?? text
  if (type === 'number' || type === 'money') {
    const number = Number(toHalfWidth(text).replaceAll(/,(?=\d{3}\b)/g, ''))
    if (type === 'number') return Number.isFinite(number) ? number : text
    // A formula may leave a fraction of a 分.
    return parseAmount(text) ?? (Number.isFinite(number) ? Math.round(number * 100) : text)
  }
  if (type === 'spot' || type === 'outline') return parseCoordinates(type, text)
  const keyOf = (label: string) => Object.entries(options).find(([key, { zh, en }]) => [key, zh, en].includes(label))?.[0] ?? label
  if (type === 'some of') return text.split(/[、,，;；/\n]/).flatMap((one) => (one.trim() === '' ? [] : [keyOf(one.trim())]))
  return type === 'one of' ? keyOf(text) : text
}

export interface SheetRow {
  /** The row number shown in Excel. */
  line: number
  answers: Answers
  unit: string
  /** Absent if the spreadsheet has no such column. */
  until?: string | null
  /** Absent if the row has no version. */
  version?: number
}

/** Normalises a header for comparison. Users add line breaks, and asterisks for required columns. */
export const normalizeHeader = (header: string): string => toHalfWidth(header).replaceAll('*', '').toLowerCase()

/** Maximum number of rows above the header row, for a title, author and date. */
const maxRowsAboveHeader = 20

/**
 * Parses the rows below the header row, which is the row that matches the most fields. Skips unknown columns and empty rows.
 * @returns `asks`: keys of the fields that have a column; `lacks`: headers of missing required columns
 */
export function parseSheetAnswers(
  fields: Form<CompiledCondition>,
  sheet: readonly (readonly Cell[])[],
): { rows: SheetRow[]; asks: string[]; lacks: string[]; unknown: string[] } {
  const texts = sheet.map((row) => row.map(cellToText))
  const columnsIn = (row: readonly string[]) =>
    Object.entries(fields).map(([key, field]) => {
      const names = [getColumnHeader(field), ...[field.short ?? field.words, field.words].flatMap(({ zh, en }) => [zh, en])].map(
        normalizeHeader,
      )
      return { key, field, at: row.findIndex((header) => names.includes(normalizeHeader(header))) }
    })
  const matchCounts = texts.slice(0, maxRowsAboveHeader + 1).map((row) => columnsIn(row).filter(({ at }) => at >= 0).length)
  const headerIndex = matchCounts.indexOf(Math.max(...matchCounts))
  const headers = texts[headerIndex] ?? []
  const columns = columnsIn(headers)
  const findColumn = (name: string) => headers.findIndex((header) => normalizeHeader(header) === normalizeHeader(name))
  const [unitAt, untilAt, versionAt] = [findColumn(unitHeader), findColumn(untilHeader), findColumn(versionHeader)]
  const rows = texts.flatMap((row, n): SheetRow[] => {
    if (n <= headerIndex || row.every((text) => text === '')) return []
    const answers = columns.flatMap(({ key, field, at }) => (row[at] ? [[key, parseCellAnswer(field, row[at])] as const] : []))
    const [until = '', version = ''] = [row[untilAt], row[versionAt]]
    return [
      {
        line: n + 1,
        answers: Object.fromEntries(answers),
        unit: row[unitAt] ?? '',
        ...(untilAt < 0 ? {} : { until: noEndDatePattern.test(until) ? null : parseDateText(until) }),
        ...(/^\d{1,9}$/.test(version) ? { version: Number(version) } : {}),
      },
    ]
  })
  return {
    rows,
    asks: columns.flatMap(({ key, at }) => (at < 0 ? [] : [key])),
    lacks: columns.flatMap(({ field, at }) => (at < 0 && field.optional !== true ? [getColumnHeader(field)] : [])),
    unknown: headers.filter(
      (header, at) => header !== '' && ![unitAt, untilAt, versionAt, ...columns.map((column) => column.at)].includes(at),
    ),
  }
}

/** A request is limited to 50,000 values (an outline vertex counts as three) and 4 MB (a character takes three bytes). */
const batchLimits = { values: 30_000, characters: 1_000_000 }

/** Splits rows into batches that each fit in one request. */
export function splitRowsIntoBatches(rows: readonly SheetRow[], maxRows: number): SheetRow[][] {
  const batches: SheetRow[][] = []
  let capacity = 0
  for (const row of rows) {
    const values = 1 + 1.5 * Object.values(row.answers).flat(2).length
    const share = Math.max(values / batchLimits.values, JSON.stringify(row).length / batchLimits.characters)
    if (share > capacity || batches.at(-1)?.length === maxRows) {
      batches.push([])
      capacity = 1
    }
    batches.at(-1)?.push(row)
    capacity -= share
  }
  return batches
}
