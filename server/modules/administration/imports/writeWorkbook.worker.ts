/** Worker thread that writes an .xlsx. Every cell is text, so nothing becomes a formula, number or date. Started by `runInWorker`, which calls assertNoTransaction(). */
import { PassThrough } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { parentPort } from 'node:worker_threads'
import exceljs from 'exceljs'
import { unpack } from './pack.ts'

export interface OutputColumn {
  heading: string
  /** In characters. */
  width: number
  isRequired?: boolean
  /** Shown when a cell of the column is selected. */
  prompt?: string
  /** Formula of the drop-down list. */
  list?: string
}

export interface OutputSheet {
  name: string
  columns: OutputColumn[]
  /** Each element is a packed `string[][]`. */
  packedRows: string[]
}

/** Drop-down lists and prompts reach down to this row. */
const lastValidatedLine = 5000

/**
 * Escapes a cell's text. OOXML reads `_x000D_` as an escaped character (ECMA-376 part 1, 22.9.2.19), so a literal one is escaped
 * itself.
 */
const escapeText = (text: string): string => text.replaceAll(/_(?=x[\da-f]{4}_)/gi, '_x005F_')

function addSheet(workbook: exceljs.stream.xlsx.WorkbookWriter, { name, columns, packedRows }: OutputSheet): void {
  const sheet = workbook.addWorksheet(name, { views: [{ state: 'frozen', ySplit: 1 }] })
  sheet.columns = columns.map(({ width }) => ({ width, style: { numFmt: '@' } }))
  const headings = sheet.addRow(columns.map(({ heading }) => escapeText(heading)))
  // The types of exceljs lack validations for a range.
  const { dataValidations } = sheet as unknown as { dataValidations: { add(range: string, rule: object): void } }
  for (const [index, { isRequired, prompt, list }] of columns.entries()) {
    const cell = headings.getCell(index + 1)
    cell.font = { bold: true, color: { argb: isRequired === true ? 'FFC8161D' : 'FF000000' } }
    cell.fill = { type: 'pattern', pattern: 'solid', fgColor: { argb: 'FFF2F2F2' } }
    if (prompt === undefined && list === undefined) continue
    const { letter } = sheet.getColumn(index + 1)
    // Other spellings are accepted on import, so the list offers values and refuses none.
    dataValidations.add(`${letter}2:${letter}${lastValidatedLine}`, {
      ...(list === undefined ? { type: 'any' } : { type: 'list', allowBlank: true, formulae: [list] }),
      ...(prompt === undefined ? {} : { showInputMessage: true, prompt: prompt.slice(0, 255) }),
    })
  }
  headings.commit()
  for (const packed of packedRows)
    for (const row of unpack(packed) as string[][]) sheet.addRow(row.map((text) => (text === '' ? null : escapeText(text)))).commit()
  sheet.commit()
}

parentPort?.on('message', async (sheets: OutputSheet[]) => {
  const stream = new PassThrough()
  const content = buffer(stream)
  const workbook = new exceljs.stream.xlsx.WorkbookWriter({ stream, useStyles: true, useSharedStrings: true })
  for (const sheet of sheets) addSheet(workbook, sheet)
  await workbook.commit()
  parentPort?.postMessage(await content, [])
})
