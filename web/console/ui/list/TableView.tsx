/** Renders `DataTable` with antd, or as cards. Arrow keys move, Space ticks a row, Enter opens it, and the open row is highlighted. */
import { Button, Checkbox, Table, type TableColumnType } from 'antd'
import { type ComponentProps, type KeyboardEvent, type MouseEvent, type ReactElement, useLayoutEffect, useRef } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { matchesKeyword } from './columnValues.ts'
import { CoverCards } from './CoverCards.tsx'
import { renderCell } from './renderCell.tsx'
import type { Column, DataTableProps, Sorting, TableSelection } from './tableProps.ts'

const gridComponents = {
  // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-to-interactive-role -- rows take the focus and keys: a grid
  table: (props: ComponentProps<'table'>) => <table {...props} role="grid" aria-readonly="true" />,
  // antd labels a sortable heading with its own text, which would make it pass for a form's field of that name.
  header: { cell: (props: ComponentProps<'th'>) => <th {...props} aria-label={undefined} /> },
}

function toTableColumn<Row>(column: Column<Row>, sorting: Sorting | undefined): TableColumnType<Row> {
  const { key, title, number, namesRow, hideWhenNarrow } = column
  const sortOrder = sorting?.sort === key ? 'ascend' : sorting?.sort === `-${key}` ? 'descend' : null
  return {
    ...(sorting?.fields.includes(key) && { sorter: true, sortOrder }),
    key,
    title,
    render: (_value, row) => renderCell(column, row),
    align: number ? 'end' : undefined,
    rowScope: namesRow ? 'row' : undefined,
    className: hideWhenNarrow ? 'hide-when-narrow' : undefined,
  }
}

function toSelectionColumn<Row>(
  { has, set, nameOf }: TableSelection<Row>,
  rows: readonly Row[],
  t: ReturnType<typeof useT>,
): TableColumnType<Row> {
  const isAll = rows.every(has)
  return {
    key: 'selection',
    className: 'select-cell',
    title: (
      <Checkbox
        aria-label={t('lists.selectPage')}
        checked={isAll}
        indeterminate={!isAll && rows.some(has)}
        onChange={() => set(rows, !isAll)}
      />
    ),
    // The row is the tab stop.
    render: (_value, row) => (
      <Checkbox
        tabIndex={-1}
        aria-label={t('lists.selectRow', { name: nameOf(row) })}
        checked={has(row)}
        onChange={() => set([row], !has(row))}
      />
    ),
  }
}

/** Returns the index to which each arrow key leads from a card. Up and down stay in its column. */
function getCardTargets(card: Element, index: number): Record<string, number> {
  const perLine = getComputedStyle(card.parentElement ?? card).gridTemplateColumns.split(' ').length
  return {
    ArrowLeft: index - 1,
    ArrowRight: index + 1,
    ArrowUp: index < perLine ? index : index - perLine,
    ArrowDown: index + perLine,
  }
}

export function TableView<Row>({
  label,
  columns,
  rows,
  idOf,
  openId,
  onOpen,
  more,
  sorting,
  total,
  search = '',
  selection,
  coverOf,
  embedded,
}: DataTableProps<Row>): ReactElement {
  const t = useT()
  const root = useRef<HTMLDivElement>(null)
  const activeId = useRef<string>(undefined)
  const unmatched = new Set(rows.filter((row) => !matchesKeyword(columns, row, search)).map((row) => idOf(row)))
  const shown = rows.filter((row) => !unmatched.has(idOf(row)))

  /** Makes one row the table's tab stop. It bypasses React, because antd would render every cell again on each arrow key. */
  function moveTabStop(): void {
    const ids = shown.map((row) => idOf(row))
    const current = [activeId.current, openId].find((id) => id !== undefined && ids.includes(id)) ?? ids[0]
    for (const row of root.current?.querySelectorAll<HTMLElement>('tr[data-id]') ?? [])
      row.tabIndex = row.dataset['id'] === current ? 0 : -1
  }
  useLayoutEffect(moveTabStop)

  // The detail pane narrows the list, which moves the cards to other lines.
  const openCardId = coverOf && openId
  useLayoutEffect(() => {
    if (openCardId !== undefined) root.current?.querySelector('[aria-selected="true"]')?.scrollIntoView({ block: 'nearest' })
  }, [openCardId])

  function focus(index: number): void {
    const row = shown[Math.min(Math.max(index, 0), shown.length - 1)]
    if (row === undefined) return
    root.current?.querySelector<HTMLElement>(`[data-id="${CSS.escape(idOf(row))}"]`)?.focus()
    // An open detail pane follows the focused row, as in a mail client.
    if (openId !== undefined) onOpen?.(row)
    if (index >= shown.length && more && !more.busy) more.fetch()
  }

  function onKey(event: KeyboardEvent, row: Row): void {
    // Alt with an arrow key is the browser's Back or Forward.
    if (event.target !== event.currentTarget || event.altKey) return
    const n = shown.indexOf(row)
    const arrows = coverOf ? getCardTargets(event.currentTarget, n) : { ArrowDown: n + 1, ArrowUp: n - 1 }
    const to = { ...arrows, Home: 0, End: shown.length - 1, PageDown: n + 15, PageUp: n - 15 }[event.key]
    if (to !== undefined) focus(to)
    else if (event.key === 'Enter' && onOpen) onOpen(row)
    else if (event.key === ' ' && selection) selection.set([row], !selection.has(row))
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
      onFocus() {
        activeId.current = id
        moveTabStop()
      },
      onKeyDown: (event: KeyboardEvent) => onKey(event, row),
      onClick({ target }: MouseEvent) {
        if (!(target as HTMLElement).closest('a, button, label, input')) onOpen?.(row)
      },
    }
  }

  const counts = { count: rows.length, found: shown.length, total }
  const loadedText = t(!more ? 'lists.total' : total === undefined ? 'lists.loaded' : 'lists.loadedOf', counts)
  return (
    <div ref={root} className={coverOf ? 'cover-cards' : embedded ? 'data-table' : 'data-table rows'}>
      {coverOf ? (
        <CoverCards label={label} columns={columns} rows={rows} idOf={idOf} coverOf={coverOf} getRowProps={getRowProps} />
      ) : (
        // CSS makes the header sticky: antd's `sticky` and `scroll` would split the table and add a measuring row.
        <Table<Row>
          aria-label={label}
          size="small"
          components={embedded ? undefined : gridComponents}
          columns={[
            ...(selection ? [toSelectionColumn(selection, shown, t)] : []),
            ...columns.map((column) => toTableColumn(column, sorting)),
          ]}
          showSorterTooltip={false}
          onChange={(_page, _filters, sorter) => {
            const { columnKey, order } = [sorter].flat()[0] ?? {}
            sorting?.onSort(order ? `${order === 'descend' ? '-' : ''}${columnKey}` : undefined)
          }}
          dataSource={rows}
          rowKey={(row) => idOf(row)}
          onRow={getRowProps}
          rowHoverable={false}
          pagination={false}
          // Otherwise antd shows a row's `children` property as nested rows.
          expandable={{ childrenColumnName: 'nestedRows' }}
        />
      )}
      {more && <p className="on-paper">{t('console.printedPart', counts)}</p>}
      {search !== '' && <p className="on-paper">{t('lists.found', counts)}</p>}
      {!embedded && (
        <div className="rows-more">
          <span aria-live="polite">{search === '' ? loadedText : t(more ? 'lists.foundInLoaded' : 'lists.found', counts)}</span>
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
