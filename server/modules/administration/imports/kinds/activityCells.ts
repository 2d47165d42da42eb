/** Columns, cell checks and row results that the ledgers of meetings, study hours and floating members share. */
import type { RowProblem } from '#contract/administration/imports'
import type { ImportField, ParsedRow, RowResult, SourceRow } from '../definition.ts'
import { compact, dateError, isBlank, parseDate, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { findYearInTitle } from '../spreadsheet/periods.ts'
import type { TitleField } from '../spreadsheet/tables.ts'

/** Declares a column. @param headings the Chinese heading, then its synonyms, separated by spaces */
export function column(key: string, headings: string, en: string, more: Partial<ImportField> = {}): ImportField {
  const [zh = '', ...synonyms] = headings.split(' ')
  return { key, heading: { zh, en }, synonyms, ...more }
}

/** The year of a ledger, from a column or from the title. */
export const yearField: TitleField = {
  ...column('year', '年度 年份 学习年度', 'Year', { hint: { zh: '用于未写年份的日期', en: 'For dates without a year' } }),
  fromTitle: findYearInTitle,
}

/** The result of a row that the database rules out. */
export const failedRow = (problem: RowProblem): RowResult<never> => ({ outcome: 'failed', problems: [problem] })

/** Maps rows one after another, so that each sees what was written for the earlier ones. */
export async function mapInOrder<Row, Result>(
  rows: Iterable<Row> | AsyncIterable<Row>,
  map: (row: Row) => Result | Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = []
  for await (const row of rows) results.push(await map(row))
  return results
}

/** Reads the cells of one row and collects their problems. */
export class RowReader {
  readonly problems: RowProblem[] = []
  readonly #cells: SourceRow['cells']
  readonly #today: string

  constructor({ cells }: SourceRow, today: string) {
    this.#cells = cells
    this.#today = today
  }

  /** Adds an error, unless the field already has one. */
  fail(key: string, zh: string, en: string): void {
    if (!this.problems.some(({ field, severity }) => field === key && severity === 'error')) this.problems.push(rowError(key, zh, en))
  }

  warn(key: string, zh: string, en: string): void {
    this.problems.push(rowWarning(key, zh, en))
  }

  /** @returns '' for a blank cell */
  text(key: string, maxLength = 5000): string {
    const text = this.#cells[key] ?? ''
    if (text.length > maxLength) this.fail(key, `最多${maxLength}个字，请精简。`, `Shorten this to ${maxLength} characters.`)
    return isBlank(text) ? '' : text
  }

  /**
   * Reads a day or month that is not in the future. 3月5日 is the latest such day, with a warning.
   * @param year the year of such a date, if the row gives it
   * @param written the text to read, if it differs from the cell
   */
  pastDate(key: string, year?: string, written = this.text(key)): string | undefined {
    const text = written.replace(/(?<=[\d日号])\s*([(（]?(星期|周)[一二三四五六日天]|[上中下]午|晚|(?<=日)\d\d?[:：时点]).*$/s, '')
    if (text === '') return undefined
    const thisYear = Number(this.#today.slice(0, 4))
    const lacksYear = /^\d\d?月/.test(compact(text))
    const dates = lacksYear
      ? (year === undefined ? [thisYear, thisYear - 1] : [year]).map((each) => parseDate(`${each}年${text}`))
      : [parseDate(text)]
    const date = dates.find((each) => each !== undefined && each <= this.#today)
    if (dates.every((each) => each === undefined)) this.problems.push(dateError(key, text))
    else if (date === undefined) this.fail(key, `“${text}”晚于今天，请核对日期。`, `"${text}" is in the future. Check the date.`)
    else if (lacksYear && year === undefined)
      this.warn(key, `未写年份，按${date}导入，请核对。`, `No year is given, so this is read as ${date}. Check it.`)
    return date
  }

  /** @param display the texts that differ from the cells */
  finish<Value>(value: Value, display: Record<string, string>): ParsedRow<Value> {
    const { problems } = this
    return {
      value: problems.some(({ severity }) => severity === 'error') ? undefined : value,
      display: { ...this.#cells, ...display },
      problems,
    }
  }
}
