/** Numeric cells as text. A date is a number too: only its format says so (ECMA-376 part 1, §18.8.30). */
import type { Row, Sheet, WorkbookBuilder } from './workbook.ts'

export type NumberFormat = { kind: 'day' | 'month' | 'time' } | { kind: 'number'; digits: number; decimals: number }

export const generalFormat: NumberFormat = { kind: 'number', digits: 0, decimals: 0 }

/** Built-in formats have no code in the file. 27 to 36 and 50 to 58 are those of Chinese Excel. */
const builtInCodes = new Map<number, string>(
  Object.entries({
    '0.00': [2, 4],
    'yyyy-m-d': [14, 15, 16, 22, 28, 29, 30, 31, 51, 53, 54, 58],
    'yyyy-m': [17, 27, 36, 50, 52, 57],
    'h:mm': [18, 19, 20, 21, 32, 33, 34, 35, 45, 46, 47, 55, 56],
  }).flatMap(([code, ids]) => ids.map((id) => [id, code] as const)),
)

/** Classifies a number format. @param code the format code that the file defines for this id, if any */
export function numberFormat(id: number, code = builtInCodes.get(id) ?? ''): NumberFormat {
  const [tokens = ''] = code
    .slice(0, 255)
    .replaceAll(/"[^"]*"|[\\_*].|\[[^\]]*\]|general|AM\/PM/gi, '')
    .toLowerCase()
    .split(';')
  if (tokens.includes('d')) return { kind: 'day' }
  if (tokens.includes('y')) return { kind: tokens.includes('m') ? 'month' : 'day' }
  if (/[hs]/.test(tokens)) return { kind: 'time' }
  return { kind: 'number', digits: /^0+$/.exec(tokens)?.[0].length ?? 0, decimals: /\.(0{1,15})[^e%]*$/.exec(tokens)?.[1]?.length ?? 0 }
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

function numberText(value: number, format: NumberFormat, date1904: boolean): string {
  if (format.kind !== 'number' && value > -1462 && value <= lastSerial && (date1904 ? value < 190_001 : !isTypedYear(value)))
    return dateText(value, format.kind, date1904)
  // Excel keeps 15 digits. A longer number is shown as damaged, so that it is never taken for an identity or case number.
  if (Math.abs(value) >= 1e15) return value.toExponential(5).toUpperCase()
  const rounded = Number.isInteger(value) ? value : Number(value.toPrecision(15))
  if (format.kind !== 'number') return String(rounded)
  if (format.digits > 1 && Number.isInteger(rounded) && rounded >= 0) return String(rounded).padStart(format.digits, '0')
  // The format 0.00 shows that 1985.1 is 1985.10.
  return format.decimals === 2 && isYearDotOne(String(rounded)) ? rounded.toFixed(2) : String(rounded)
}

export const isYearDotOne = (text: string): boolean => text.length === 6 && /^(19|20)\d\d\.1$/.test(text)

/** Writes a numeric cell, and marks it when it may have lost a trailing zero. */
export function setNumber(
  builder: WorkbookBuilder,
  sheet: Sheet,
  cell: { line: number; column: number; value: number; format: NumberFormat; date1904: boolean },
): Row | undefined {
  const text = numberText(cell.value, cell.format, cell.date1904)
  const row = builder.setCell(sheet, cell.line, cell.column, text)
  if (row !== undefined && isYearDotOne(text)) (row.ambiguous ??= []).push(cell.column)
  return row
}
