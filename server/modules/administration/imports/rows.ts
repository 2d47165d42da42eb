/** Parses stored rows, and converts an import kind's results to stored results. */
import type { ImportSheet, RowProblem } from '#contract/administration/imports'
import type { Words } from '#contract/vocabulary'
import type { Context, Services } from '#platform'
import { dayOf } from '#rules'
import type { StoredResult, StoredRow } from './chunks.ts'
import type { ImportDefinition, ImportField, ImportFormat, ImportRun, ParsedRow, RowResult } from './definition.ts'
import { explainError, runIsolated, Thrown } from './isolate.ts'
import type { OpenImport } from './records.ts'
import { parseRow } from './spreadsheet/tables.ts'

/** The context of each batch of a step. `ctx` acts as the uploader. */
export interface Step extends OpenImport {
  ctx: Context
  services: Services
  definition: ImportDefinition
  format: ImportFormat<unknown>
  run: ImportRun
}

export const wholeRowError = (message: Words): RowProblem => ({ severity: 'error', field: null, message })

/** Returns the row's text by field key, with its corrections. */
export const cellsOf = ({ cells, corrections }: StoredRow): Record<string, string> => ({ ...cells, ...corrections })

export function sheetAt(sheets: readonly ImportSheet[], index: number): ImportSheet {
  const sheet = sheets[index]
  if (sheet === undefined) throw new Error(`the import has no sheet ${index}`)
  return sheet
}

/** A doubt of the reader ends when the user confirms the row or corrects what it is about. */
const listOpenDoubts = ({ problems = [], corrections, confirmed }: StoredRow): RowProblem[] =>
  problems.filter(({ field }) => !confirmed && (corrections === undefined || (field !== null && !(field in corrections))))

/** Parses a row. A field that the parser shows no value for keeps the file's text, so that a failed row can be recognised. */
export function parseStoredRow({ ctx, services, format }: Step, sheet: ImportSheet, row: StoredRow): ParsedRow<unknown> {
  const cells = cellsOf(row)
  try {
    const parsed = parseRow(format, { sheet: sheet.name, line: row.line, cells, problems: listOpenDoubts(row) }, dayOf(ctx.now))
    return parsed.value === undefined ? { ...parsed, display: { ...cells, ...parsed.display } } : parsed
  } catch (error) {
    return { value: undefined, display: cells, problems: [wholeRowError(explainError(error, services))] }
  }
}

/** A row whose outcome the kind decides. `result` is completed in place. */
export interface Candidate {
  value: unknown
  result: StoredResult
}

/** Hands the candidates to the kind's `preview` or `apply`, and merges each answer into the row's result. */
export async function judgeRows({ ctx, services, definition, run }: Step, method: 'preview' | 'apply', rows: readonly Candidate[]) {
  const answers = await runIsolated<Candidate, RowResult<unknown>>(ctx, services, rows, async (part, some) => {
    const values = some.map(({ value }) => value)
    const results = await definition[method](part, run, values)
    if (results.length !== values.length) throw new Error(`${method} gave ${results.length} results for ${values.length} rows`)
    return results
  })
  for (const [index, { result }] of rows.entries()) {
    const answer = answers[index]
    if (answer instanceof Thrown) {
      result.outcome = 'failed'
      result.problems.push(wholeRowError(answer.reason))
    } else if (answer !== undefined) {
      result.outcome = answer.outcome
      result.problems.push(...answer.problems)
      Object.assign(result.display, answer.display)
      result.undo = answer.undo
      result.review = answer.review
      result.finding = answer.finding
    }
  }
}

/** Keeps the first three and the last two characters of a long number, and nothing of a short one. */
export const maskNumber = (text: string): string =>
  text.length < 8 ? '*'.repeat(text.length) : `${text.slice(0, 3)}${'*'.repeat(text.length - 5)}${text.slice(-2)}`

/** Masks the sensitive fields of a result, also where a problem quotes them. */
export function maskResult(result: StoredResult, fields: readonly ImportField[], cells: Readonly<Record<string, string>>): void {
  for (const { key, sensitive } of fields) {
    if (sensitive !== true) continue
    const shown = result.display[key]
    const quoted = [shown ?? '', cells[key] ?? ''].filter((text) => text.length >= 6)
    if (shown !== undefined) result.display[key] = maskNumber(shown)
    const hide = (message: string) => quoted.reduce((text, number) => text.replaceAll(number, () => maskNumber(number)), message)
    result.problems = result.problems.map((problem) => ({
      ...problem,
      message: { zh: hide(problem.message.zh), en: hide(problem.message.en) },
    }))
  }
}
