/** Row selection for a list: single rows, the loaded rows, or all rows that match the filters. */
import { useState } from 'react'
import { type ExportableQuery, readAllRows } from './exportRows.ts'
import type { TableSelection } from './tableProps.ts'

interface SelectionOptions<Row> extends Pick<TableSelection<Row>, 'nameOf'> {
  request: ExportableQuery<Row>
  idOf: (row: Row) => string
  /** The number of matching rows. While it is unknown, only loaded rows can be selected. */
  total: number | undefined
  /** More rows than `total` may match. */
  isLowerBound?: boolean
}

export interface Selection<Row> extends TableSelection<Row> {
  count: number
  /** The number of matching rows, if it is known exactly. Otherwise `count` is a lower bound after `selectAll`. */
  total: number | undefined
  isAll: boolean
  /** Undefined if there is nothing more to select. */
  selectAll: (() => void) | undefined
  clear: () => void
  /** The list cut down to the selection, for `ExportListButton`. */
  request: ExportableQuery<Row>
  /** Returns the selected rows, loading further pages until there are more than `max`. @throws Problem when the server refuses a page */
  read: (max: number) => Promise<Row[]>
}

interface State {
  /** The request to which the selection belongs. */
  key: string | undefined
  isAll: boolean
  /** The ticked rows; with `isAll`, the unticked ones. */
  ids: ReadonlySet<string>
}

/** Pass the result to `ListPage` and `SelectionBar`. A change of the request's scope or filters clears the selection. */
export function useSelection<Row>({ request, idOf, nameOf, total: matching, isLowerBound }: SelectionOptions<Row>): Selection<Row> {
  const source = request.data?.source
  const empty: State = { key: JSON.stringify(source?.input), isAll: false, ids: new Set() }
  const [state, setState] = useState(empty)
  if (state.key !== empty.key) setState(empty)
  const { isAll, ids } = state
  const loaded: readonly Row[] = request.data?.items ?? []
  const total = request.hasNextPage ? matching : loaded.length
  const has = (row: Row): boolean => ids.has(idOf(row)) !== isAll
  const items = loaded.filter(has)
  const select = (page: Row[]): Row[] => page.filter(has)
  const selected: ExportableQuery<Row> =
    isAll && source
      ? { ...request, data: { items, source: { ...source, select } } }
      : { ...request, hasNextPage: undefined, data: { items } }
  const canSelectMore = total !== undefined && (items.length < loaded.length || (request.hasNextPage === true && !isAll))
  return {
    nameOf,
    has,
    total: request.hasNextPage && isLowerBound ? undefined : total,
    isAll,
    count: items.length + (isAll ? Math.max(0, (total ?? 0) - loaded.length) : 0),
    request: selected,
    selectAll: canSelectMore ? () => setState({ ...empty, isAll: true }) : undefined,
    clear: () => setState(empty),
    set(rows, isSelected) {
      if (!isSelected && rows.length === loaded.length) return setState(empty)
      const next = new Set(ids)
      for (const row of rows) next[isSelected === isAll ? 'delete' : 'add'](idOf(row))
      return setState({ ...state, ids: next })
    },
    async read(max) {
      const rows = new Map<string, Row>()
      for await (const page of readAllRows(selected, new AbortController().signal)) {
        for (const row of page) rows.set(idOf(row), row)
        if (rows.size > max) break
      }
      return [...rows.values()]
    },
  }
}
