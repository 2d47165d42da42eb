/** Worker thread that reads an uploaded file. Returns packed rows and the summary that the column mapping needs. */
import { parentPort } from 'node:worker_threads'
import type { Words } from '#contract/vocabulary'
import { inSlices, pack } from './pack.ts'
import { readQuestionText } from './questionText/read.ts'
import { readWorkbook } from './spreadsheet/read.ts'
import type { Sheet } from './spreadsheet/workbook.ts'

export interface ReadInput {
  bytes: Uint8Array
  fileName: string
  /** A text file may hold questions instead of a table. */
  acceptsQuestionText?: boolean
  /** The sheet of a template that explains it. Its rows are dropped. */
  guide: { name: string; firstCell: string }
}

export interface SheetHead {
  /** The sheet with its first rows only, in which the header and the samples are found. */
  head: Sheet
  isGuide: boolean
  rowCount: number
  /** Cells with a value, by column. */
  filled: number[]
}

/** A slice of the rows of a sheet. Only the first slice of a sheet has its merges. */
export interface SourcePart extends Sheet {
  index: number
}

/** `parts` are packed `SourcePart`s; each sheet has at least one. */
export type ReadOutput = { sheets: SheetHead[]; parts: string[] } | { refusal: Words }

const headRows = 250
const partRows = 2000

function headOf(sheet: Sheet, isGuide: boolean): SheetHead {
  const filled: number[] = []
  for (const { cells } of sheet.rows)
    for (const [column, text] of cells.entries()) filled[column] = (filled[column] ?? 0) + (text === '' ? 0 : 1)
  // A column may begin below the head, so the first row is padded to the full width.
  const rows = sheet.rows
    .slice(0, headRows)
    .map((row, n) => (n === 0 ? { ...row, cells: filled.map((_, column) => row.cells[column] ?? '') } : row))
  const merges = sheet.merges.filter(({ top }) => top <= (rows.at(-1)?.line ?? 0))
  return { head: { ...sheet, rows, merges }, isGuide, rowCount: sheet.rows.length, filled }
}

async function read({ bytes, fileName, acceptsQuestionText, guide }: ReadInput): Promise<ReadOutput> {
  const sheets: SheetHead[] = []
  const parts: string[] = []
  const workbook = (acceptsQuestionText ? readQuestionText(bytes, fileName) : undefined) ?? (await readWorkbook(bytes, fileName))
  for (const [index, sheet] of workbook.sheets.entries()) {
    const isGuide = sheet.name === guide.name && sheet.rows[0]?.cells[0] === guide.firstCell
    if (isGuide) sheet.rows = []
    sheets.push(headOf(sheet, isGuide))
    const slices = sheet.rows.length === 0 ? [[]] : inSlices(sheet.rows, partRows)
    for (const [n, rows] of slices.entries()) parts.push(pack({ ...sheet, index, rows, merges: n === 0 ? sheet.merges : [] }))
  }
  return { sheets, parts }
}

parentPort?.on('message', async (input: ReadInput) => {
  // An error loses its own properties on the way to the main thread.
  const output = await read(input).catch((error: Error & { sentence?: Words }): ReadOutput => {
    if (error.sentence === undefined) throw error
    return { refusal: error.sentence }
  })
  parentPort?.postMessage(output, [])
})
