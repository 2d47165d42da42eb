/** The sheets of an uploaded file, in packed parts that pass between threads and are stored until the commit. */
import { inSlices, pack, unpack } from './pack.ts'
import type { Sheet } from './spreadsheet/workbook.ts'

export interface SheetHead {
  /** The sheet with its first rows only, in which the header and the samples are found. */
  head: Sheet
  isGuide: boolean
  rowCount: number
  /** Cells with a value, by column. */
  filled: number[]
}

/** A slice of the rows of a sheet. Only the first slice of a sheet has its merges, annotations and notices. */
export interface SourcePart extends Sheet {
  index: number
}

const headRows = 250
const partRows = 2000

/** Summarises a sheet for the column mapping. */
export function headOf(sheet: Sheet, isGuide: boolean): SheetHead {
  const filled: number[] = []
  for (const { cells } of sheet.rows)
    for (const [column, text] of cells.entries()) filled[column] = (filled[column] ?? 0) + (text === '' ? 0 : 1)
  // A column may begin below the head, so the first row is padded to the full width.
  const rows = sheet.rows
    .slice(0, headRows)
    .map((row, n) => (n === 0 ? { ...row, cells: filled.map((_, column) => row.cells[column] ?? '') } : row))
  const merges = sheet.merges.filter(({ top }) => top <= (rows.at(-1)?.line ?? 0))
  return { head: { ...sheet, rows, merges, annotations: [] }, isGuide, rowCount: sheet.rows.length, filled }
}

/** Packs a sheet into at least one part. @param index its position in the workbook, from 0 */
export function packSheet(sheet: Sheet, index: number): string[] {
  const [first = [], ...rest] = inSlices(sheet.rows, partRows)
  return [pack({ ...sheet, index, rows: first }), ...rest.map((rows) => pack({ index, rows }))]
}

/** Joins the packed parts of a workbook, which must be in order. */
export function unpackSheets(parts: readonly string[]): Sheet[] {
  const sheets: Sheet[] = []
  for (const packed of parts) {
    const { index, ...part } = unpack(packed) as SourcePart
    const sheet = sheets[index]
    if (sheet === undefined) sheets[index] = part
    else sheet.rows.push(...part.rows)
  }
  return sheets
}
