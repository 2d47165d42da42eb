/** Reads a downloaded .xlsx file, and edits it as a user does before uploading it again. */
import { type Cell, type CellValue, parseCellRef, readXlsx, type Sheet, toWriteOptions, type Workbook, writeXlsx } from 'hucre'

export type { Sheet, Workbook }

/** Reads the bytes of a response. In `rows`, an empty cell is null and a formula is its stored result. */
export const loadWorkbook = (file: unknown): Promise<Workbook> => readXlsx(new Uint8Array(file as ArrayBuffer), { readStyles: true })

/** Returns the sheet with this name, or the first one. */
export function getSheet({ sheets }: Workbook, name?: string): Sheet {
  const sheet = sheets.find((each) => each.name === (name ?? each.name))
  if (sheet === undefined) throw new Error(`the workbook has no sheet ${name}`)
  return sheet
}

/** Returns the rows of the sheet with this name, or of the first one. */
export const readRows = async (file: unknown, name?: string): Promise<CellValue[][]> => getSheet(await loadWorkbook(file), name).rows

/** Returns a cell with its type, style and formula. @param address such as B4 */
export function cellAt({ cells, rows }: Sheet, address: string): Partial<Cell> {
  const { row, col } = parseCellRef(address)
  return cells?.get(`${row},${col}`) ?? { value: rows[row]?.[col] ?? null }
}

/** Lists the formulas of a sheet. */
export const listFormulas = ({ cells }: Sheet): string[] => [...(cells?.values() ?? [])].flatMap(({ formula }) => formula ?? [])

/** Replaces a cell. @param line from 1 @param column from 0, or its heading in the first row */
export function setCell({ cells, rows }: Sheet, line: number, column: number | string, value: CellValue): void {
  const index = typeof column === 'number' ? column : (rows[0]?.indexOf(column) ?? -1)
  if (index < 0) throw new Error(`the sheet has no column ${column}`)
  while (rows.length < line) rows.push([])
  const row = rows[line - 1] ?? []
  while (row.length < index) row.push(null)
  row[index] = value
  cells?.delete(`${line - 1},${index}`)
}

/** Returns the bytes of an edited workbook. */
export const saveWorkbook = async (book: Workbook): Promise<Buffer> => Buffer.from(await writeXlsx(toWriteOptions(book)))
