/** A workbook as text, whatever format it came in, and the limits on its size. */
import type { RowProblem } from '#contract/administration/imports'
import { columnName } from '#contract/columnName'
import type { Words } from '#contract/vocabulary'
import { type DomainError, validationError } from '#platform/errors'

/** Size limits for one file. Only non-empty rows and cells count, summed over all sheets. */
export const limits = {
  fileBytes: 30 * 1024 * 1024,
  unpackedBytes: 256 * 1024 * 1024,
  rows: 200_000,
  columns: 256,
  cells: 6_000_000,
  sheets: 1000,
} as const

export interface Row {
  /** Row number as the spreadsheet program shows it, from 1. */
  line: number
  /** Trimmed text by column, from column A. Empty cells at the end are left out. */
  cells: string[]
  hidden?: true
  /** The reader knows that the row is data, though it may look like a header or a remark. */
  isRecord?: true
  /** Columns that hold a number such as 1985.1, which may have been typed as 1985.10. */
  ambiguous?: number[]
  /** With `withShown`: by column, the displayed text of a number or date, where it differs from `cells`. */
  shown?: Record<number, string>
  /** With `withShown`: by column, the HH:MM:SS of a date that has a time. */
  times?: Record<number, string>
  /** The reader's doubts. An error holds the row back until the user has corrected or confirmed it. */
  problems?: RowProblem[]
}

/** Returns a cell as the spreadsheet program displays it. @param column from 0 */
export const shownText = ({ cells, shown }: Row, column: number): string => shown?.[column] ?? cells[column] ?? ''

/** Content of a cell that its text does not show. The text keeps a `struck` cell, and lacks the struck part of a `partlyStruck` one. */
export interface Annotation {
  kind: 'struck' | 'partlyStruck' | 'comment' | 'picture'
  line: number
  column: number
}

export interface ReadOptions {
  /** Fills `Row.shown` and `Row.times`, which costs time and memory in a large file. */
  withShown?: boolean
}

/** Lines count from 1 and columns from 0; both ends are included. */
export interface Merge {
  top: number
  bottom: number
  left: number
  right: number
}

export interface Sheet {
  name: string
  hidden: boolean
  /** The rows that have a value, in order. A cell that is merged downwards has its text in each of them. */
  rows: Row[]
  merges: Merge[]
  annotations?: Annotation[]
  /** Parts of the file that the reader did not use. */
  notices?: Words[]
  /** A reader has built this table, so every row below its header is data. */
  generated?: boolean
  /** By column of a generated table, its column in the file. Both count from 0. */
  sourceColumns?: Record<number, number>
}

export interface Workbook {
  sheets: Sheet[]
}

/** The text of a formula cell that was saved without its result. */
export const missingResult = '#NO_RESULT!'

export { columnName }

export const fileError = (zh: string, en: string, options?: ErrorOptions): DomainError =>
  validationError('INVALID', 'body.file', zh, en, options)

export const damagedFile = (options?: ErrorOptions): DomainError =>
  fileError(
    '文件已损坏或格式不受支持。请用 Excel 或 WPS 打开，另存为 .xlsx 后重新上传。',
    'The file is damaged or in an unsupported format. Open it in Excel or WPS, save it as .xlsx and upload it again.',
    options,
  )

export const passwordProtected = (): DomainError =>
  fileError(
    '文件设有打开密码。请用 Excel 或 WPS 取消密码，保存后重新上传。',
    'The file is protected by a password. Remove the password in Excel or WPS and upload it again.',
  )

const megabytes = (bytes: number) => bytes / 1024 / 1024

export function limitExceeded(limit: Exclude<keyof typeof limits, 'columns'>): DomainError {
  const [zh, en] = {
    fileBytes: [`文件超过 ${megabytes(limits.fileBytes)} MB`, `The file is larger than ${megabytes(limits.fileBytes)} MB`],
    unpackedBytes: [
      `文件解压后超过 ${megabytes(limits.unpackedBytes)} MB`,
      `The file unpacks to more than ${megabytes(limits.unpackedBytes)} MB`,
    ],
    rows: [`文件超过 ${limits.rows} 行`, `The file has more than ${limits.rows} rows`],
    cells: [`文件超过 ${limits.cells} 个单元格`, `The file has more than ${limits.cells} cells`],
    sheets: [`文件超过 ${limits.sheets} 个工作表`, `The file has more than ${limits.sheets} sheets`],
  }[limit]
  return fileError(`${zh}，请拆分后分批导入。`, `${en}. Split it and import the parts.`)
}

/** Trims, and removes invisible characters and those that PostgreSQL cannot store. */
export function cleanText(text: string): string {
  const clean = text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/[^\P{Cc}\n\t]|[\p{Cs}\u200B\u200E\u200F\u202A-\u202E\u2060\uFEFF]/gu, '')
    .trim()
  // V8 keeps a substring of 13 characters or more as a view of its source, which would keep the whole unpacked file in memory.
  return clean.length < 13 ? clean : Buffer.from(clean).toString()
}

/** Collects the cells of all formats and enforces the limits. */
export class WorkbookBuilder {
  readonly #sheets: Sheet[] = []
  #rows = 0
  #cells = 0
  readonly withShown: boolean

  constructor({ withShown = false }: ReadOptions = {}) {
    this.withShown = withShown
  }

  addSheet(name: string, hidden = false): Sheet {
    if (this.#sheets.length === limits.sheets) throw limitExceeded('sheets')
    const sheet = { name: cleanText(name), hidden, rows: [], merges: [] }
    this.#sheets.push(sheet)
    return sheet
  }

  /** Stores a cell. Call in order of lines. @param text from `cleanText` @returns the row, or undefined for an empty cell */
  setCell(sheet: Sheet, line: number, column: number, text: string): Row | undefined {
    if (text === '') return undefined
    if (!Number.isInteger(line) || line < 1 || !Number.isInteger(column) || column < 0) throw damagedFile()
    if (column >= limits.columns) {
      const place = `${columnName(column)}${line}`
      throw fileError(
        `工作表“${sheet.name}”超过 ${limits.columns} 列（单元格 ${place} 有内容），请删除多余的列。`,
        `Sheet "${sheet.name}" has more than ${limits.columns} columns (cell ${place} has a value). Delete the extra columns.`,
      )
    }
    let row = sheet.rows.at(-1)
    if (row?.line !== line) {
      if (++this.#rows > limits.rows) throw limitExceeded('rows')
      // An array that has grown by `push` has spare room; a copy has none.
      if (row !== undefined) row.cells = row.cells.slice()
      row = { line, cells: [] }
      sheet.rows.push(row)
    }
    this.#write(row, column, text)
    return row
  }

  #write(row: Row, column: number, text: string): void {
    this.#cells += Math.max(1, column + 1 - row.cells.length)
    if (this.#cells > limits.cells) throw limitExceeded('cells')
    while (row.cells.length < column) row.cells.push('')
    row.cells[column] = text
  }

  finish(): Workbook {
    for (const sheet of this.#sheets) {
      sheet.rows.sort((a, b) => a.line - b.line)
      const positions = new Map(sheet.merges.length === 0 ? [] : sheet.rows.map((row, index) => [row.line, index]))
      for (const merge of sheet.merges) this.#fillDown(sheet.rows, positions.get(merge.top), merge)
    }
    return { sheets: this.#sheets }
  }

  #fillDown(rows: readonly Row[], start: number | undefined, { left, bottom }: Merge): void {
    const first = rows[start ?? -1]
    const text = first?.cells[left]
    if (start === undefined || !text) return
    for (let index = start + 1, row = rows[index]; row !== undefined && row.line <= bottom; row = rows[++index]) {
      // A value that the merge hides is replaced: the user sees only the first.
      this.#write(row, left, text)
      for (const detail of ['shown', 'times'] as const) {
        const value = first?.[detail]?.[left]
        if (value === undefined) delete row[detail]?.[left]
        else (row[detail] ??= {})[left] = value
      }
      if (first?.ambiguous?.includes(left)) (row.ambiguous ??= []).push(left)
    }
  }
}
