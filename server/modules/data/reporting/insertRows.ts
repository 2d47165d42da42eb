/** Inserts rows as Excel does. ExcelJS moves the cells, but not the merged ranges and references that point to them. */
import type exceljs from 'exceljs'

/** Rewrites every formula of a workbook, and drops its stored result. Shared formulas become separate ones. */
export function rewriteFormulas(book: exceljs.Workbook, rewrite: (formula: string, cell: exceljs.Cell) => string): void {
  const formulas = new Map<exceljs.Cell, string>()
  for (const sheet of book.worksheets)
    sheet.eachRow((row) => row.eachCell((cell) => void (cell.master === cell && cell.formula && formulas.set(cell, cell.formula))))
  for (const [cell, formula] of formulas) cell.value = { formula: rewrite(formula, cell) }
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

const linesOf = (range: string) => range.match(/\d+/g)?.map(Number) ?? []

/** Gives new rows the styles, merged cells and formulas of the row above them. */
function copyRow(sheet: exceljs.Worksheet, model: number, count: number): void {
  const merges = sheet.model.merges.filter((range) => linesOf(range).every((line) => line === model))
  for (let line = model + 1; line <= model + count; line += 1) {
    sheet.getRow(line).height = sheet.getRow(model).height
    sheet.getRow(model).eachCell({ includeEmpty: true }, (source, column) => {
      const cell = sheet.getCell(line, column)
      cell.style = source.style
      if (source.master === source && source.formula)
        cell.value = { formula: mapRows(source.formula, (each) => (each.line === model && !each.isFixed ? line : each.line)) }
    })
    for (const range of merges) sheet.mergeCellsWithoutStyle(range.replaceAll(/\d+/g, String(line)))
  }
}

/** Inserts rows after the row `last`. A range that ends in that row grows. @param copiesLast makes them like that row */
export function insertRows(sheet: exceljs.Worksheet, last: number, count: number, copiesLast: boolean): void {
  const shift = ({ line, isRangeEnd }: Reference) => (line > last || (isRangeEnd && line === last) ? line + count : line)
  rewriteFormulas(sheet.workbook, (formula, cell) =>
    mapRows(formula, (each) => {
      if ((each.sheet ?? cell.worksheet.name) !== sheet.name) return each.line
      // A sum across the last row stays in that row.
      return shift({ ...each, isRangeEnd: each.isRangeEnd && !(cell.worksheet === sheet && Number(cell.row) === last) })
    }),
  )
  const { printArea } = sheet.pageSetup
  if (printArea) sheet.pageSetup.printArea = mapRows(printArea, shift)
  for (const format of (sheet as unknown as { conditionalFormattings: { ref: string }[] }).conditionalFormattings)
    format.ref = mapRows(format.ref, shift)

  const moved = sheet.model.merges.filter((range) => linesOf(range).every((line) => line > last))
  // Unmerging clears the styles of all but the first cell.
  const styles = new Map<exceljs.Cell, Partial<exceljs.Style>>()
  for (let line = last + 1; line <= sheet.rowCount; line += 1)
    sheet.getRow(line).eachCell({ includeEmpty: true }, (cell) => styles.set(cell, cell.style))
  for (const range of moved) sheet.unMergeCells(range)
  for (const [cell, style] of styles) cell.style = style
  if (last < sheet.rowCount) sheet.spliceRows(last + 1, 0, ...Array.from({ length: count }, () => []))
  for (const range of moved) sheet.mergeCellsWithoutStyle(range.replaceAll(/\d+/g, (line) => String(Number(line) + count)))
  if (copiesLast) copyRow(sheet, last, count)
}
