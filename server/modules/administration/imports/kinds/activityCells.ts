/** Columns, cell checks and row results that the ledgers (台账) share. */
import type { RowProblem } from '#contract/administration/imports'
import { cut } from '#contract/characters'
import type { ImportField, ImportFormat, ParsedRow, RowResult, SourceRow } from '../definition.ts'
import { compact, dateError, isBlank, parseDate, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { findYearInTitle, subjectOfTitle } from '../spreadsheet/periods.ts'
import type { TitleField } from '../spreadsheet/tables.ts'
import { organisationInTitle } from './rosterFormatValues.ts'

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

/** Finds the branch in a title such as 2026年上半年东关村党支部会议台账. Any subject may follow its name. */
function findBranchInTitle(title: string): string | undefined {
  if (subjectOfTitle(title) === '') return undefined
  const plain = title.replaceAll(/\d{4}\s*年度?|第?[1-4一二三四]季度|[上下]半年|[\d一二三四五六七八九十至-]+月份?/g, ' ')
  const name = organisationInTitle((/^.*?支部(?!副?书记)(委员会)?/s.exec(plain) ?? /^.*?党总支(?!部?副?书记)/s.exec(plain))?.[0] ?? '')
  return /^(全.|农?村|社区)党?支部|三会一课|台账/.test(name ?? '') ? undefined : name
}

const unstoredNote = column('note', '备注 说明 备注说明 情况说明', 'Note', {
  generated: true,
  asShown: true,
  hint: { zh: '仅用于核对，不保存', en: 'Shown for checking, and not stored' },
})

/**
 * Adds the rules of every ledger. The title may name the branch. A remark may contradict its row, so it becomes a warning, unless the
 * format stores it in its own field `note`.
 */
export function ledgerFormat<Value>(format: ImportFormat<Value>): ImportFormat<Value> {
  const fields = format.fields.map((field) => (field.key === 'branch' ? { ...field, fromTitle: findBranchInTitle } : field))
  if (fields.some(({ key }) => key === 'note')) return { ...format, fields }
  function parse(row: SourceRow, today: string): ParsedRow<Value> {
    const parsed = format.parse(row, today)
    const note = cut(row.cells.note ?? '', 200)
    if (isBlank(note) || parsed.problems.some(({ field }) => field === 'note')) return parsed
    const warning = rowWarning(
      'note',
      `备注“${note}”不保存，请核对本行是否需要修改或跳过。`,
      `The note "${note}" is not stored. Check whether to correct or skip this row.`,
    )
    return { ...parsed, problems: [...parsed.problems, warning] }
  }
  return { ...format, fields: [...fields, unstoredNote], parse }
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
