/** Reads an uploaded form, and converts it to .xlsx if necessary. */
import { formLimits } from '#contract/data/reporting'
import { fileError, listZipEntries, readWorkbook, type Sheet } from '#modules/administration/imports'
import { assertNoTransaction, loadHucre } from '#platform'
import { type FormLayout, levelOf, readLayout } from './formLayout.ts'
import { FormSheet } from './formSheet.ts'
import { openWorkbook, saveWorkbook } from './formWorkbook.ts'
import { resetFormulas } from './insertRows.ts'

export interface ParsedForm extends FormLayout {
  /** The form as .xlsx. */
  workbook: Buffer
  sheet: string
  /** The columns that have a formula for each unit, from 0. */
  formulaColumns: number[]
}

/** Rebuilds sheets from their texts and merged cells, for a format whose styles cannot be kept. */
async function toPlainWorkbook(sheets: readonly Sheet[]): Promise<Buffer> {
  assertNoTransaction('a workbook')
  const plain: FormSheet[] = []
  for (const [n, { name, rows, merges, hidden }] of sheets.entries()) {
    const isUsable =
      /^(?!history$|报表-\d+$)[^*?:\\/[\]']{1,31}$/i.test(name) &&
      plain.every(({ model }) => model.name.toLowerCase() !== name.toLowerCase())
    const sheet = new FormSheet({ name: isUsable ? name : `报表-${n + 1}`, rows: [], hidden })
    for (const { top, left, bottom, right } of merges)
      if (bottom <= formLimits.rows) sheet.merge({ startRow: top - 1, startCol: left, endRow: bottom - 1, endCol: right })
    let width = merges.reduce((most, { right }) => Math.max(most, right + 1), 0)
    for (const { line, cells } of rows) {
      width = Math.max(width, cells.length)
      for (const [column, text] of cells.entries()) {
        const cell = text === '' ? undefined : sheet.cell(line, column)
        if (cell && cell.master === cell.content) sheet.write(line, column, text)
      }
    }
    sheet.model.columns = Array.from({ length: width }, () => ({ width: 18 }))
    plain.push(sheet)
  }
  return Buffer.from(await loadHucre().writeXlsx({ sheets: plain.map(({ model }) => loadHucre().toWriteSheet(model)) }))
}

const tooLarge = () =>
  fileError(
    `报表模板最多 ${formLimits.columns} 列、${formLimits.rows} 行。请删除多余的行列和图片，只保留空白表样。`,
    `A form can have ${formLimits.columns} columns and ${formLimits.rows} rows. Delete extra rows, columns and pictures, and upload the blank form.`,
  )

/** hucre needs memory for every position up to the last cell of each row, also for empty ones. */
const maxPositions = 5_000_000

function countPositions(sheet: FormSheet): number {
  const widths = new Map<number, number>()
  for (const { line, column } of sheet.list()) widths.set(line, Math.max(widths.get(line) ?? 0, column + 1))
  return widths.values().reduce((sum, width) => sum + width, sheet.lastLine + (sheet.model.columns?.length ?? 0))
}

/** Loads a sheet with its styles. Returns undefined if it could not be written again. */
async function loadToKeep(bytes: Buffer, name: string): Promise<FormSheet | undefined> {
  try {
    const book = await openWorkbook(bytes)
    if (book.sheets.reduce((sum, each) => sum + countPositions(each), 0) > maxPositions) return undefined
    resetFormulas(book)
    await saveWorkbook(book)
    const sheet = book.sheets.find(({ model }) => model.name.trim() === name)
    return sheet !== undefined && sheet.lastLine <= formLimits.rows ? sheet : undefined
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
  const name = kept?.model.name ?? '报表'
  const others = sheets.filter((each) => each !== sheet && each.rows.length > 0)
  const workbook = kept ? bytes : await toPlainWorkbook([{ ...sheet, name }, ...others])
  // A total's formula refers to other rows; a unit's only to its own.
  const hasOwnFormula = (column: number) =>
    [headerEnd + 1, headerEnd + 2].some((line) => new RegExp(`[A-Z]${line}\\b`).test(kept?.find(line, column)?.formula ?? ''))
  return { ...layout, workbook, sheet: name, formulaColumns: [...headings.keys()].filter(hasOwnFormula) }
}
