/** A dense table with a sticky header. Arrow keys move, Enter opens a row, and the open row is highlighted. It prints as a plain table. */
import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'

export interface Column<Row> {
  key: string
  title: string
  cell: (row: Row) => ReactNode
  /** Aligns the column to the right. */
  number?: boolean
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
}

export function DataTable<Row>({ label, columns, rows, idOf, openId, onOpen, more }: DataTableProps<Row>) {
  const t = useT()
  const body = useRef<HTMLTableSectionElement>(null)
  const [activeId, setActiveId] = useState<string>()
  const ids = rows.map(idOf)
  const current = [activeId, openId].find((id) => id !== undefined && ids.includes(id)) ?? ids[0]

  function focus(index: number) {
    const id = ids[Math.min(Math.max(index, 0), ids.length - 1)]
    if (id === undefined) return
    setActiveId(id)
    body.current?.querySelector<HTMLElement>(`[data-id="${CSS.escape(id)}"]`)?.focus()
    const row = rows[ids.indexOf(id)]
    // An open detail pane follows the focused row, as in a mail client.
    if (openId !== undefined && row !== undefined) onOpen?.(row)
    if (index >= ids.length && more && !more.busy) more.fetch()
  }

  function onKey(event: KeyboardEvent<HTMLTableElement>) {
    const index = ids.indexOf((event.target as HTMLElement).dataset['id'] ?? '')
    if (index < 0) return
    const to = { ArrowDown: index + 1, ArrowUp: index - 1, Home: 0, End: ids.length - 1, PageDown: index + 15, PageUp: index - 15 }[
      event.key
    ]
    const row = rows[index]
    if (to !== undefined) focus(to)
    else if (event.key === 'Enter' && row !== undefined && onOpen) onOpen(row)
    else return
    event.preventDefault()
  }

  return (
    <div className="rows">
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- rows take the focus and keys: a grid */}
      <table role="grid" aria-label={label} aria-readonly="true" onKeyDown={onKey}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th
                key={column.key}
                scope="col"
                data-number={column.number ? '' : undefined}
                data-hide-when-narrow={column.hideWhenNarrow ? '' : undefined}
              >
                {column.title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody ref={body}>
          {rows.map((row) => {
            const id = idOf(row)
            return (
              <tr
                key={id}
                data-id={id}
                tabIndex={id === current ? 0 : -1}
                aria-selected={id === openId}
                data-opens={onOpen ? '' : undefined}
                onFocus={() => setActiveId(id)}
                onClick={(event) => {
                  if (!(event.target as HTMLElement).closest('a, button, label, input')) onOpen?.(row)
                }}
              >
                {columns.map((column) => (
                  <td
                    key={column.key}
                    data-number={column.number ? '' : undefined}
                    data-hide-when-narrow={column.hideWhenNarrow ? '' : undefined}
                  >
                    {column.cell(row)}
                  </td>
                ))}
              </tr>
            )
          })}
        </tbody>
      </table>
      {more && <p className="on-paper">{t('console.printedPart', { count: rows.length })}</p>}
      {more && (
        <button type="button" className="rows-more" disabled={more.busy} onClick={() => void more.fetch()}>
          {t(more.busy ? 'shared.loading' : 'console.more')}
        </button>
      )}
    </div>
  )
}
