/** The console's table, on antd's. Arrow keys move, Enter opens a row, and the open row is highlighted. */
import { Button, Table, type TableColumnType } from 'antd'
import { type ComponentProps, type KeyboardEvent, type MouseEvent, type ReactElement, type ReactNode, useRef, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { useUnmatchedRows } from './tableText.ts'
import './translations.ts'

export interface Column<Row> {
  key: string
  title: ReactNode
  cell: (row: Row) => ReactNode
  /** Aligns the column to the right. */
  number?: boolean
  /** Screen readers announce this cell with the others in its row. */
  namesRow?: boolean
  /** Hides the column when space is limited. */
  hideWhenNarrow?: boolean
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
  /** Shows only the rows whose text contains all of these words. */
  search?: string | undefined
  /** A short table inside a card: its text wraps and its rows take no focus. */
  embedded?: boolean
}

// oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- rows take the focus and keys: a grid
const gridComponents = { table: (props: ComponentProps<'table'>) => <table {...props} role="grid" aria-readonly="true" /> }

function toTableColumn<Row>({ key, title, cell, number, namesRow, hideWhenNarrow }: Column<Row>): TableColumnType<Row> {
  return {
    key,
    title,
    render: (_value, row) => cell(row),
    align: number ? 'end' : undefined,
    rowScope: namesRow ? 'row' : undefined,
    className: hideWhenNarrow ? 'hide-when-narrow' : undefined,
  }
}

export function DataTable<Row>({
  label,
  columns,
  rows,
  idOf,
  openId,
  onOpen,
  more,
  search = '',
  embedded,
}: DataTableProps<Row>): ReactElement {
  const t = useT()
  const root = useRef<HTMLDivElement>(null)
  const [activeId, setActiveId] = useState<string>()
  const unmatched = useUnmatchedRows(root, search)
  const shown = rows.filter((row) => !unmatched.has(idOf(row)))
  const ids = shown.map((row) => idOf(row))
  const current = [activeId, openId].find((id) => id !== undefined && ids.includes(id)) ?? ids[0]

  function focus(index: number): void {
    const row = shown[Math.min(Math.max(index, 0), shown.length - 1)]
    if (row === undefined) return
    root.current?.querySelector<HTMLElement>(`[data-id="${CSS.escape(idOf(row))}"]`)?.focus()
    // An open detail pane follows the focused row, as in a mail client.
    if (openId !== undefined) onOpen?.(row)
    if (index >= shown.length && more && !more.busy) more.fetch()
  }

  function onKey(event: KeyboardEvent, row: Row): void {
    if (event.target !== event.currentTarget) return
    const n = shown.indexOf(row)
    const to = { ArrowDown: n + 1, ArrowUp: n - 1, Home: 0, End: shown.length - 1, PageDown: n + 15, PageUp: n - 15 }[event.key]
    if (to !== undefined) focus(to)
    else if (event.key === 'Enter' && onOpen) onOpen(row)
    else return
    event.preventDefault()
  }

  function getRowProps(row: Row): object {
    const id = idOf(row)
    if (embedded) return { 'aria-current': id === openId || undefined }
    return {
      'data-id': id,
      'data-opens': onOpen ? '' : undefined,
      'aria-selected': id === openId,
      hidden: unmatched.has(id),
      tabIndex: id === current ? 0 : -1,
      onFocus: () => setActiveId(id),
      onKeyDown: (event: KeyboardEvent) => onKey(event, row),
      onClick({ target }: MouseEvent) {
        if (!(target as HTMLElement).closest('a, button, label, input')) onOpen?.(row)
      },
    }
  }

  const counts = { count: rows.length, found: shown.length }
  return (
    <div ref={root} className={embedded ? 'data-table' : 'data-table rows'}>
      {/* CSS makes the header sticky: antd's `sticky` and `scroll` would split the table and add a measuring row. */}
      <Table<Row>
        aria-label={label}
        size="small"
        components={embedded ? undefined : gridComponents}
        columns={columns.map(toTableColumn)}
        dataSource={rows}
        rowKey={(row) => idOf(row)}
        onRow={getRowProps}
        rowHoverable={false}
        pagination={false}
        // Otherwise antd shows a row's `children` property as nested rows.
        expandable={{ childrenColumnName: 'nestedRows' }}
      />
      {more && <p className="on-paper">{t('console.printedPart', counts)}</p>}
      {search !== '' && <p className="on-paper">{t('console.printed.filters', { filters: search })}</p>}
      {!embedded && (
        <div className="rows-more">
          <span aria-live="polite">
            {search === '' ? t(more ? 'lists.loaded' : 'lists.total', counts) : t(more ? 'lists.foundInLoaded' : 'lists.found', counts)}
          </span>
          {more && (
            <Button loading={more.busy} onClick={() => void more.fetch()}>
              {t('console.more')}
            </Button>
          )}
        </div>
      )}
    </div>
  )
}
