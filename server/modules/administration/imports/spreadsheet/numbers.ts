/** Numeric cells as text. A date is a number too: only its format says so (ECMA-376 part 1, §18.8.30). */
import { createRequire } from 'node:module'
import type * as numfmt from 'numfmt'
import { formatNumber } from '#docx'
import type { Font } from './richText.ts'
import { cleanText, type Row, type Sheet, type WorkbookBuilder } from './workbook.ts'

/** `code` is '' for the formats General and Text. */
export type NumberFormat = { code: string } & ({ kind: 'day' | 'month' | 'time' } | { kind: 'number'; digits: number; decimals: number })

export const generalFormat: NumberFormat = { code: '', kind: 'number', digits: 0, decimals: 0 }

/** Built-in formats have no code in the file. These are the codes of Chinese Excel. */
const builtInCodes = new Map<number, string>(
  Object.entries({
    '0': [1],
    '0.00': [2],
    '#,##0': [3, 37, 38, 41],
    '#,##0.00': [4, 39, 40, 43],
    '"¥"#,##0': [5, 6, 42],
    '"¥"#,##0.00': [7, 8, 44],
    '0%': [9],
    '0.00%': [10],
    '0.00E+00': [11],
    '# ?/?': [12],
    '# ??/??': [13],
    'yyyy/m/d': [14],
    '[$-409]d-mmm-yy': [15],
    '[$-409]d-mmm': [16],
    '[$-409]mmm-yy': [17],
    '[$-409]h:mm AM/PM': [18],
    '[$-409]h:mm:ss AM/PM': [19],
    'h:mm': [20],
    'h:mm:ss': [21],
    'yyyy/m/d h:mm': [22],
    'yyyy"年"m"月"': [27, 36, 50, 52, 57],
    'm"月"d"日"': [28, 29, 51, 53, 54, 58],
    'm-d-yy': [30],
    'yyyy"年"m"月"d"日"': [31],
    'h"时"mm"分"': [32],
    'h"时"mm"分"ss"秒"': [33],
    'AM/PMh"时"mm"分"': [34, 55],
    'AM/PMh"时"mm"分"ss"秒"': [35, 56],
    'mm:ss': [45],
    '[h]:mm:ss': [46],
    'mm:ss.0': [47],
    '##0.0E+0': [48],
  }).flatMap(([code, ids]) => ids.map((id) => [id, code] as const)),
)

/** Classifies a number format. @param defined the format code that the file defines for this id, if any */
export function numberFormat(id: number, defined = builtInCodes.get(id) ?? ''): NumberFormat {
  if (/^(general|@|)$/i.test(defined)) return generalFormat
  const code = defined.slice(0, 255).replaceAll('上午/下午', 'AM/PM')
  const [tokens = ''] = code
    .replaceAll(/"[^"]*"|[\\_*].|\[(?!h+\])[^\]]*\]|general|AM\/PM/gi, '')
    .toLowerCase()
    .split(';')
  if (tokens.includes('d')) return { code, kind: 'day' }
  if (tokens.includes('y')) return { code, kind: tokens.includes('m') ? 'month' : 'day' }
  if (/[hs]/.test(tokens)) return { code, kind: 'time' }
  return {
    code,
    kind: 'number',
    digits: /^0+$/.exec(tokens)?.[0].length ?? 0,
    decimals: /\.(0{1,15})[^e%]*$/.exec(tokens)?.[1]?.length ?? 0,
  }
}

const dayMs = 86_400_000
/** 2999-12-31. A larger number in a date format is something else, such as 19850312 or a telephone number. */
const lastSerial = 401_768

function dateText(serial: number, kind: 'day' | 'month' | 'time', date1904: boolean): string {
  // Excel counts a 29 February 1900 that did not exist.
  const days = date1904 ? serial + 1462 : serial < 61 ? serial + 1 : serial
  const iso = new Date(Date.UTC(1899, 11, 30) + Math.round((days * dayMs) / 1000) * 1000).toISOString()
  if (serial >= 0 && serial < 1) return iso.slice(11, 16)
  // A month that is typed is stored as its first day. Any other day was entered in full, and is only hidden by the format.
  return iso.slice(0, kind === 'month' && iso.slice(8, 10) === '01' ? 7 : 10)
}

/** Detects 1985, 1985.03 or 198503 typed into a date cell. As day counts, these would be unlikely dates in 1905 or 2443. */
const isTypedYear = (value: number) => (value >= 1900 && value < 2100) || (value >= 190_001 && value <= 209_912)

const isDayCount = (value: number, date1904: boolean): boolean =>
  value > -1462 && value <= lastSerial && (date1904 ? value < 190_001 : !isTypedYear(value))

function numberText(value: number, format: NumberFormat, date1904: boolean): string {
  if (format.kind !== 'number' && isDayCount(value, date1904)) return dateText(value, format.kind, date1904)
  // Excel keeps 15 digits. A longer number is shown as damaged, so that it is never taken for an identity or case number.
  if (Math.abs(value) >= 1e15) return value.toExponential(5).toUpperCase()
  const rounded = Number.isInteger(value) ? value : Number(value.toPrecision(15))
  if (format.kind !== 'number') return String(rounded)
  if (format.digits > 1 && Number.isInteger(rounded) && rounded >= 0) return String(rounded).padStart(format.digits, '0')
  // The format 0.00 shows that 1985.1 is 1985.10.
  return format.decimals === 2 && isYearDotOne(String(rounded)) ? rounded.toFixed(2) : String(rounded)
}

export const isYearDotOne = (text: string): boolean => text.length === 6 && /^(19|20)\d\d\.1$/.test(text)

/** What a cell's style says about its content. */
export interface CellStyle {
  format: NumberFormat
  font?: Font | undefined
}

export const defaultStyle: CellStyle = { format: generalFormat }

/** Converts an ISO 8601 date, with or without a time, to Excel's day count. @returns NaN for other text */
export function toDayCount(iso: string): number {
  const days = (Date.parse(`${iso.slice(0, 10)}T${iso.slice(11, 19) || '00:00'}Z`) - Date.UTC(1899, 11, 30)) / dayMs
  return days >= 1 && days < 61 ? days - 1 : days
}

interface NumericCell {
  line: number
  column: number
  value: number
  format: NumberFormat
  date1904: boolean
}

/** Applies the formats 中文小写 and 中文大写, which the library ignores. Years and decimals are written digit by digit. */
function withChineseNumerals(text: string, code: string): string {
  // The style may also be the first byte of a locale code.
  const style = /(?<=\[DBNum)[12]|(?<=\[\$-1)[EF](?=\w{6}\])/i.exec(code)?.[0]
  if (style === undefined) return text
  const write = (digits: string): string =>
    formatNumber(Number(digits), /[1E]/i.test(style) ? 'chineseCountingThousand' : 'chineseLegalSimplified') ?? digits
  return text
    .replaceAll(/(?<=\.)\d+|\d{4}(?=年)/g, (digits) => Array.from(digits, write).join(''))
    .replaceAll(/(?<!\d)\d{1,5}(?!\d)/g, write)
}

let formatter: typeof numfmt | undefined

/** Adds the displayed text and the time of day to a cell that has a number format. */
function setShown(row: Row, { column, value, format, date1904 }: NumericCell): void {
  const isDate = format.kind !== 'number'
  if (isDate ? !isDayCount(value, date1904) : Math.abs(value) >= 1e15) return
  if (isDate && value % 1 !== 0) (row.times ??= {})[column] = new Date(Math.round(value * 86_400) * 1000).toISOString().slice(11, 19)
  // Loaded on first use, so that the server starts without it.
  formatter ??= createRequire(import.meta.url)('numfmt') as typeof numfmt
  const shifted = date1904 && isDate && format.kind !== 'time' ? value + 1462 : value
  const formatted = formatter.format(format.code, shifted, { locale: 'zh-CN', throws: false })
  const text = cleanText(withChineseNumerals(formatted, format.code).replaceAll(/\s+/g, ' '))
  // An invalid format gives ######, and the format ;;; hides the value.
  if (!/^#*$/.test(text) && text !== row.cells[column]) (row.shown ??= {})[column] = text
}

/** Writes a numeric cell, and marks it when it may have lost a trailing zero. */
export function setNumber(builder: WorkbookBuilder, sheet: Sheet, cell: NumericCell): Row | undefined {
  const text = numberText(cell.value, cell.format, cell.date1904)
  const row = builder.setCell(sheet, cell.line, cell.column, text)
  if (row !== undefined && isYearDotOne(text)) (row.ambiguous ??= []).push(cell.column)
  if (row !== undefined && builder.withShown && cell.format.code !== '') setShown(row, cell)
  return row
}
