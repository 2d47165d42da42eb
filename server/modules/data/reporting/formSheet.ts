/** The cells of a hucre sheet by their position. Lines count from 1 and columns from 0, as in the imports module. */
import type { Cell, MergeRange, Sheet } from 'hucre'
import { columnName } from '#contract/columnName'

export interface FormCell {
  line: number
  column: number
  /** Such as B4. */
  address: string
  content: Cell
  /** The content of the first cell of its merged range, or else its own. */
  master: Cell
  isMerged: boolean
}

/** Replaces the value or formula of a cell, and keeps its style. */
export function setValue(content: Cell, value: string | number | null): void {
  const type = value === null ? 'empty' : typeof value === 'number' ? 'number' : 'string'
  Object.assign(content, { value, type, formula: undefined, richText: undefined })
  // hucre writes a plain text such as #N/A as an error.
  if (typeof value === 'string' && value.startsWith('#')) content.richText = [{ text: value }]
}

export class FormSheet {
  readonly model: Sheet
  /** The last line that has a cell, a merged range or a format. */
  lastLine = 0
  #mergesByRow: Map<number, MergeRange[]> | undefined

  /** @param model holds its values in `cells`, not in `rows` */
  constructor(model: Sheet) {
    this.model = model
    for (const content of model.cells?.values() ?? []) if (content.type === 'string') setValue(content, String(content.value))
    this.reindex()
  }

  /** Call this after moving the rows of the model. */
  reindex(): void {
    const { rowDefs, merges = [] } = this.model
    const rows = [...this.list().map(({ line }) => line - 1), ...(rowDefs?.keys() ?? []), ...merges.map(({ endRow }) => endRow)]
    this.lastLine = rows.reduce((last, row) => Math.max(last, row + 1), 0)
    this.#mergesByRow = undefined
  }

  /** Lists the cells that have a value or a style. */
  list(): Pick<FormCell, 'line' | 'column' | 'content'>[] {
    return Array.from(this.model.cells ?? [], ([key, content]) => {
      const [row = 0, column = 0] = key.split(',').map(Number)
      return { line: row + 1, column, content }
    })
  }

  /** Returns a cell without creating it. */
  find(line: number, column: number): Cell | undefined {
    return this.model.cells?.get(`${line - 1},${column}`)
  }

  /** Returns a cell. A missing one is created with the style of its row or column. */
  cell(line: number, column: number): FormCell {
    const merge = this.#indexMerges()
      .get(line - 1)
      ?.find(({ startCol, endCol }) => startCol <= column && column <= endCol)
    const content = this.#content(line - 1, column)
    const master = merge ? this.#content(merge.startRow, merge.startCol) : content
    return { line, column, address: `${columnName(column)}${line}`, content, master, isMerged: merge !== undefined }
  }

  /** Writes into a cell, or into the merged range that it lies in. */
  write(line: number, column: number, value: string | number | null): void {
    setValue(this.cell(line, column).master, value)
  }

  /** Merges a range, unless it overlaps another. */
  merge(range: MergeRange): void {
    const index = this.#indexMerges()
    const overlaps = ({ startCol, endCol }: MergeRange) => startCol <= range.endCol && range.startCol <= endCol
    if (rowsOf(range).some((row) => index.get(row)?.some(overlaps))) return
    this.model.merges ??= []
    this.model.merges.push(range)
    addToIndex(index, range)
  }

  #content(row: number, column: number): Cell {
    const { rowDefs, columns } = this.model
    this.lastLine = Math.max(this.lastLine, row + 1)
    this.model.cells ??= new Map()
    const style = rowDefs?.get(row)?.style ?? columns?.[column]?.style
    const content = this.find(row + 1, column) ?? { value: null, type: 'empty', ...(style && { style }) }
    this.model.cells.set(`${row},${column}`, content)
    return content
  }

  #indexMerges(): Map<number, MergeRange[]> {
    if (this.#mergesByRow) return this.#mergesByRow
    this.#mergesByRow = new Map()
    for (const range of this.model.merges ?? []) addToIndex(this.#mergesByRow, range)
    return this.#mergesByRow
  }
}

const rowsOf = ({ startRow, endRow }: MergeRange) => Array.from({ length: endRow - startRow + 1 }, (_, n) => startRow + n)

function addToIndex(index: Map<number, MergeRange[]>, range: MergeRange): void {
  for (const row of rowsOf(range)) {
    const ranges = index.get(row) ?? []
    ranges.push(range)
    index.set(row, ranges)
  }
}
