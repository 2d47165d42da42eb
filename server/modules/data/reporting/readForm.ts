/** Reads an uploaded form, and converts it to .xlsx if necessary. */
import type exceljs from 'exceljs'
import { formLimits } from '#contract/data/reporting'
import { fileError, listZipEntries, readWorkbook, type Sheet } from '#modules/administration/imports'
import { assertNoTransaction, loadExceljs } from '#platform'
import { type FormLayout, levelOf, readLayout } from './formLayout.ts'

export interface ParsedForm extends FormLayout {
  /** The form as .xlsx. */
  workbook: Buffer
  sheet: string
  /** The columns that have a formula for each unit, from 0. */
  formulaColumns: number[]
}

/** Rebuilds sheets from their texts and merged cells, for a format whose styles cannot be kept. */
async function toPlainWorkbook(sheets: readonly Sheet[]): Promise<Buffer> {
  const { Workbook } = loadExceljs()
  const book = new Workbook()
  for (const [n, { name, rows, merges, hidden }] of sheets.entries()) {
    const isUsable =
      /^(?!history$|报表-\d+$)[^*?:\\/[\]']{1,31}$/i.test(name) &&
      book.worksheets.every((each) => each.name.toLowerCase() !== name.toLowerCase())
    const sheet = book.addWorksheet(isUsable ? name : `报表-${n + 1}`, { state: hidden ? 'hidden' : 'visible' })
    for (const { line, cells } of rows)
      for (const [column, text] of cells.entries()) if (text !== '') sheet.getCell(line, column + 1).value = text
    for (const { top, left, bottom, right } of merges)
      if (bottom <= formLimits.rows && !sheet.getCell(top, left + 1).isMerged) sheet.mergeCells(top, left + 1, bottom, right + 1)
    for (let column = 1; column <= sheet.columnCount; column += 1) sheet.getColumn(column).width = 18
  }
  return Buffer.from(await book.xlsx.writeBuffer())
}

export async function loadWorkbook(bytes: Buffer): Promise<exceljs.Workbook> {
  assertNoTransaction('a workbook')
  const { Workbook } = loadExceljs()
  return new Workbook().xlsx.load(bytes as unknown as ArrayBuffer)
}

const tooLarge = () =>
  fileError(
    `报表模板最多 ${formLimits.columns} 列、${formLimits.rows} 行。请删除多余的行列和图片，只保留空白表样。`,
    `A form can have ${formLimits.columns} columns and ${formLimits.rows} rows. Delete extra rows, columns and pictures, and upload the blank form.`,
  )

/** Loads a sheet with its styles. Returns undefined if it could not be written again. */
async function loadToKeep(bytes: Buffer, name: string): Promise<exceljs.Worksheet | undefined> {
  try {
    const book = await loadWorkbook(bytes)
    await book.xlsx.writeBuffer()
    const sheet = book.worksheets.find((each) => each.name.trim() === name)
    return sheet !== undefined && sheet.rowCount <= formLimits.rows ? sheet : undefined
  } catch {
    return undefined
  }
}

/** Checks that a sheet's header has a column of units, unlike that of a cover sheet. */
export const listsUnits = (layout: FormLayout | undefined): boolean =>
  layout?.headings.slice(0, 4).some((parts) => levelOf(parts.join(''))) === true

/**
 * Reads the first visible sheet that has a column of units, or else the first with headings.
 * @param sheetName reads this sheet instead
 * @throws DomainError INVALID (field `body.file`)
 */
export async function readForm(bytes: Buffer, fileName: string, sheetName?: string): Promise<ParsedForm> {
  const isXlsx = bytes.toString('hex', 0, 4) === '504b0304'
  if (isXlsx && [...listZipEntries(bytes).values()].reduce((sum, { size }) => sum + size, 0) > formLimits.unpackedBytes) throw tooLarge()
  const { sheets } = await readWorkbook(bytes, fileName)
  const candidates = sheets.filter(({ name, hidden }) => !hidden && name === (sheetName ?? name))
  const sheet = candidates.find((each) => listsUnits(readLayout(each))) ?? candidates.find(readLayout)
  const layout = sheet && readLayout(sheet)
  if (sheet === undefined || layout === undefined)
    throw fileError(
      '没有找到表头。请把各列名称写在同一行，至少两列，每个单位占一行。',
      'No headings were found. Put at least two column headings in one row, with one row for each unit.',
    )
  const { headings, headerEnd } = layout
  const lastLine = sheet.merges.reduce((last, { bottom }) => Math.max(last, bottom), sheet.rows.at(-1)?.line ?? 0)
  if (headings.length > formLimits.columns || lastLine > formLimits.rows) throw tooLarge()
  const kept = isXlsx ? await loadToKeep(bytes, sheet.name) : undefined
  const name = kept?.name ?? '报表'
  const others = sheets.filter((each) => each !== sheet && each.rows.length > 0)
  const workbook = kept ? bytes : await toPlainWorkbook([{ ...sheet, name }, ...others])
  // A total's formula refers to other rows; a unit's only to its own.
  const hasOwnFormula = (column: number) =>
    [headerEnd + 1, headerEnd + 2].some((line) => new RegExp(`[A-Z]${line}\\b`).test(kept?.getCell(line, column + 1).formula ?? ''))
  return { ...layout, workbook, sheet: name, formulaColumns: [...headings.keys()].filter(hasOwnFormula) }
}
