/** Writes a computed table into the office's own workbook, keeping its layout and the order of the units that it lists. */
import type exceljs from 'exceljs'
import type { FormColumn } from '#contract/data/reporting'
import { addNotesSheet } from '#modules/data/analytics'
import type { FormTable, TableRow } from './formTable.ts'
import { insertRows, rewriteFormulas } from './insertRows.ts'
import { isAnnotation, loadWorkbook } from './readForm.ts'

export interface Template {
  workbook: Buffer
  sheet: string
  headerEnd: number
}

const plain = (text: string) => text.normalize('NFKC').replaceAll(/\s/g, '')
const isTotal = (text: string) => /^((全[省州市县区镇乡])?(合计|总计|汇总)|全[省州市县区镇乡]|total)$/i.test(plain(text))
const textOf = (cell: exceljs.Cell) => (cell.master.value === null ? '' : cell.master.text.trim())

/** The rows between the headings and the notes below the table. */
interface Body {
  /** Names by row number. */
  named: Map<number, string>
  blank: number[]
  total: number | undefined
}

function readBody(sheet: exceljs.Worksheet, headerEnd: number, unitColumn: number): Body {
  const body: Body = { named: new Map(), blank: [], total: undefined }
  for (let line = headerEnd + 1; line <= sheet.rowCount; line += 1) {
    const texts = Array.from({ length: sheet.columnCount }, (_, n) => textOf(sheet.getCell(line, n + 1)))
    const name = texts[unitColumn] ?? ''
    if (isAnnotation(texts.find((text) => text !== '') ?? '')) break
    if (texts.slice(0, unitColumn + 1).some(isTotal)) body.total ??= line
    else if (texts.slice(0, unitColumn + 1).some((text) => /^(示?例|样例|小计)/.test(plain(text)))) continue
    else if (name !== '') body.named.set(line, name)
    // Empty rows below a total at the bottom are only a gap before the notes.
    else if (body.total === undefined || body.total === headerEnd + 1) body.blank.push(line)
  }
  return body
}

/** Finds the row of each unit that the form names. A name that fits no unit or several is left alone. */
function matchUnits(named: ReadonlyMap<number, string>, rows: readonly TableRow[]): Map<TableRow, number> {
  const byAlias = Map.groupBy(
    rows.flatMap((row) => [...new Set(row.aliases.map(plain))].map((alias) => ({ alias, row }))),
    ({ alias }) => alias,
  )
  const lines = new Map<TableRow, number>()
  for (const [line, name] of named) {
    const [found, ...others] = byAlias.get(plain(name)) ?? []
    if (found !== undefined && others.length === 0 && !lines.has(found.row)) lines.set(found.row, line)
  }
  return lines
}

function writeCells(sheet: exceljs.Worksheet, line: number, cells: TableRow['cells'], { formats }: FormTable): void {
  for (const [column, value] of cells) {
    const cell = sheet.getCell(line, column + 1)
    if (cell.master !== cell) continue
    // Cells share their style objects, so the style is replaced and not changed.
    cell.style = { ...cell.style, numFmt: formats.get(column) ?? 'General' }
    cell.value = value
  }
}

/** Fills a form. Units that it does not list go into its empty rows, and further rows are added as needed. */
export async function fillWorkbook(template: Template, columns: readonly FormColumn[], table: FormTable): Promise<Buffer> {
  const book = await loadWorkbook(template.workbook)
  const sheet = book.getWorksheet(template.sheet)
  if (sheet === undefined) throw new Error('the stored form has lost its sheet')
  const columnOf = (kind: FormColumn['kind']) => columns.findIndex((each) => each.kind === kind)
  const [unitColumn, serialColumn] = [Math.max(0, columnOf('UNIT')), columnOf('SERIAL')]
  const { named, blank, total } = readBody(sheet, template.headerEnd, unitColumn)
  const lines = matchUnits(named, table.rows)
  const unknownNames = [...named].flatMap(([line, name]) => ([...lines.values()].includes(line) ? [] : [name]))
  const unlisted = table.rows.filter((row) => !lines.has(row))

  const slots = [...named.keys(), ...blank]
  const last = slots.length > 0 ? Math.max(...slots) : template.headerEnd
  // A total that the form lacks goes below every unit, so the last row is new unless an empty one is left there.
  const spare = blank.slice(unlisted.length).filter((line) => line > Math.max(0, ...named.keys()))
  const added = Math.max(0, unlisted.length - blank.length) + (total === undefined && spare.length === 0 ? 1 : 0)
  if (added > 0) insertRows(sheet, last, added, slots.length > 0)
  const free = [...blank, ...Array.from({ length: added }, (_, n) => last + 1 + n)]
  for (const [n, row] of unlisted.entries()) {
    lines.set(row, free[n] ?? 0)
    sheet.getCell(free[n] ?? 0, unitColumn + 1).value = row.name
  }
  const totalLine = total === undefined ? (spare[0] ?? last + added) : total > last ? total + added : total
  if (total === undefined) sheet.getCell(totalLine, unitColumn + 1).value = '合计'

  for (const [row, line] of lines) writeCells(sheet, line, row.cells, table)
  writeCells(sheet, totalLine, table.totals, table)
  const numbered = [...new Set([...named.keys(), ...lines.values()])].toSorted((a, b) => a - b)
  if (serialColumn >= 0)
    for (const line of free) if (!sheet.getCell(line, serialColumn + 1).isMerged) sheet.getCell(line, serialColumn + 1).value = null
  if (serialColumn >= 0) for (const [n, line] of numbered.entries()) sheet.getCell(line, serialColumn + 1).value = n + 1

  // The stored results of formulas are those of the empty form.
  rewriteFormulas(book, (formula) => formula)
  book.calcProperties.fullCalcOnLoad = true
  const warning = unknownNames.length === 0 ? [] : [`以下名称在平台中未找到或不唯一，未予填写：${unknownNames.join('、')}`]
  const notesName = ['填报说明', '平台填报说明', `填报说明${book.worksheets.length + 1}`].find(
    (name) => book.getWorksheet(name) === undefined,
  )
  addNotesSheet(book, notesName ?? '', [...warning, ...table.notes])
  return Buffer.from(await book.xlsx.writeBuffer())
}
