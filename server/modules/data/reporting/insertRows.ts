/** Inserts rows as Excel does. hucre moves the cells, but neither grows a range that ends above them nor updates other sheets. */
import { loadHucre } from '#platform'
import type { FormSheet } from './formSheet.ts'
import type { FormWorkbook } from './formWorkbook.ts'

/** Drops the stored results of a workbook's formulas, which are those of the empty form. Shared formulas become separate ones. */
export function resetFormulas(book: FormWorkbook): void {
  const { a1ToR1C1, r1c1ToA1 } = loadHucre()
  for (const sheet of book.sheets) {
    const shared = new Map<number | undefined, string>()
    for (const { line, column, content } of sheet.list()) {
      if (content.formula === undefined) continue
      Object.assign(content, { value: null, formulaResult: undefined })
      if (content.formulaType !== 'shared') continue
      // Only the first cell of a shared formula has its text.
      if (content.formula) shared.set(content.formulaSharedIndex, a1ToR1C1(content.formula, line - 1, column))
      const formula = content.formula || r1c1ToA1(shared.get(content.formulaSharedIndex) ?? '', line - 1, column)
      Object.assign(content, { formula: formula || undefined, formulaType: undefined })
    }
  }
}

const reference = /"[^"]*"|(?<![\w.])((?:'[^']+'|[^\s!'"(),+\-*/=&<>:^]+)!)?(\$?[A-Z]{1,2}\$?)(\d+)(?::(\$?[A-Z]{1,2}\$?)(\d+))?(?![\w(])/g

interface Reference {
  /** Undefined for the formula's own sheet. */
  sheet: string | undefined
  line: number
  /** It is written with `$`. */
  isFixed: boolean
  isRangeEnd: boolean
}

/** Changes the row numbers in a formula or a list of ranges. */
function mapRows(text: string, map: (reference: Reference) => number): string {
  return text.replaceAll(reference, (all, prefix?: string, column?: string, line?: string, endColumn?: string, endLine?: string) => {
    if (column === undefined) return all
    const sheet = prefix?.replaceAll(/^'|'?!$/g, '')
    const cell = (letters: string, digits: string | undefined, isRangeEnd: boolean) =>
      `${letters}${map({ sheet, line: Number(digits), isFixed: letters.endsWith('$'), isRangeEnd })}`
    return `${prefix ?? ''}${cell(column, line, false)}${endColumn === undefined ? '' : `:${cell(endColumn, endLine, true)}`}`
  })
}

/** Gives new rows the height, styles, merged cells and formulas of the row above them. */
function copyRow(sheet: FormSheet, model: number, count: number): void {
  const { rowDefs, merges = [] } = sheet.model
  const cells = sheet.list().filter(({ line }) => line === model)
  const ranges = merges.filter(({ startRow, endRow }) => startRow === model - 1 && endRow === startRow)
  const height = rowDefs?.get(model - 1)?.height
  for (let line = model + 1; line <= model + count; line += 1) {
    if (height !== undefined) rowDefs?.set(line - 1, { height })
    for (const { column, content: source } of cells) {
      const { content } = sheet.cell(line, column)
      content.style = source.style ?? {}
      if (source.formula) content.formula = mapRows(source.formula, (each) => (each.line === model && !each.isFixed ? line : each.line))
    }
    for (const range of ranges) sheet.merge({ ...range, startRow: line - 1, endRow: line - 1 })
  }
}

/** Inserts rows after the row `last`. A range that ends in that row grows. @param copiesLast makes them like that row */
export function insertRows(book: FormWorkbook, sheet: FormSheet, last: number, count: number, copiesLast: boolean): void {
  const { name, pageSetup, conditionalRules = [], dataValidations = [] } = sheet.model
  const shift = (text: string, ownSheet = name, grows = true) =>
    mapRows(text, ({ sheet: target = ownSheet, line, isRangeEnd }) =>
      target === name && (line > last || (grows && isRangeEnd && line === last)) ? line + count : line,
    )
  resetFormulas(book)
  // These are computed first, and then replace what hucre makes of them.
  const formulas = book.sheets.flatMap((each) =>
    each.list().flatMap(({ line, content }) => {
      // A sum across the last row stays in that row.
      const grows = each !== sheet || line !== last
      return content.formula ? { content, formula: shift(content.formula, each.model.name, grows) } : []
    }),
  )
  const ranges = [...conditionalRules, ...dataValidations, ...(book.model.namedRanges ?? [])].map((rule) => ({
    rule,
    range: shift(rule.range),
  }))
  loadHucre().insertRows(sheet.model, last, count)
  sheet.reindex()
  for (const { content, formula } of formulas) content.formula = formula
  for (const { rule, range } of ranges) rule.range = range
  if (pageSetup?.printArea) pageSetup.printArea = shift(pageSetup.printArea)
  if (copiesLast) copyRow(sheet, last, count)
}
