import type { ReactNode } from 'react'
import type { Tone } from './StatusBadge.tsx'

/** What a spreadsheet's cell can hold. Null and undefined leave it empty. */
export type PlainValue = string | number | null | undefined

export interface Column<Row> {
  /** The column can be sorted if this is one of the `sorts` of the list's operation. */
  key: string
  title: ReactNode
  cell: (row: Row) => ReactNode
  isBold?: boolean
  /** Shows the cell as a `StatusBadge`, unless it returns undefined. */
  tone?: (row: Row) => Tone | undefined
  /** Small labels after the cell. They are exported with its text. */
  tags?: (row: Row) => readonly (string | false)[]
  /** Aligns the column to the right. */
  number?: boolean
  /** Screen readers announce this cell with the others in its row. */
  namesRow?: boolean
  /** Hides the column when space is limited. */
  hideWhenNarrow?: boolean
  /** Replaces `cell` in an exported file: for an element, a shortened text, or a number with a unit or separators. */
  value?: (row: Row) => PlainValue
  /** The unit of an exported number, which is added to the title in the file. */
  exportUnit?: string
  /** The columns that replace it in an exported file, by title: for several values. `{}` leaves it out. */
  exportAs?: Record<string, (row: Row) => PlainValue>
}

/** A column of a list that can be exported. Nothing is rendered for an export, so it must have a plain title and value. */
export type ListColumn<Row> =
  | (Omit<Column<Row>, 'cell'> & { title: string; cell: (row: Row) => PlainValue })
  | (Column<Row> & { title: string } & Required<Pick<Column<Row>, 'value'>>)
  | (Column<Row> & Required<Pick<Column<Row>, 'exportAs'>>)

export interface TableSelection<Row> {
  has: (row: Row) => boolean
  set: (rows: readonly Row[], isSelected: boolean) => void
  /** Names a row's checkbox for screen readers. */
  nameOf: (row: Row) => string
}

export interface Sorting {
  /** The keys of the columns that can be sorted. */
  fields: readonly string[]
  /** A field, with `-` for descending. Undefined is the list's default order. */
  sort: string | undefined
  onSort: (sort: string | undefined) => void
}

export interface RowCover {
  /** Chooses the illustration that replaces a missing picture. */
  title: string
  pictureUrl?: string | null
  /** Shown instead of the illustration, where that could be mistaken for the content. */
  icon?: ReactNode
}

export interface DataTableProps<Row> {
  label: string
  columns: readonly Column<Row>[]
  rows: readonly Row[]
  idOf: (row: Row) => string
  /** Id of the row that is open in the detail pane. */
  openId?: string | undefined
  /** Omit it if rows cannot be opened. */
  onOpen?: (row: Row) => void
  /** Loads the next page. Undefined on the last page. */
  more?: { busy: boolean; fetch(): unknown } | undefined
  sorting?: Sorting | undefined
  /** The number of rows on all pages, if it is known. */
  total?: number | undefined
  /** Shows only the rows whose values contain all of these words. */
  search?: string | undefined
  /** Adds a checkbox to each row; see `useSelection`. */
  selection?: TableSelection<Row> | undefined
  /** Shows the rows as cards with these covers. The first column is a card's title. Cards have no `selection`. */
  coverOf?: (row: Row) => RowCover
  /** A short table inside a card: its text wraps and its rows take no focus. */
  embedded?: boolean
}
