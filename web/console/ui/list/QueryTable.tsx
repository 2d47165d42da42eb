import { Empty } from 'antd'
import { QueryBoundary } from '../QueryBoundary.tsx'
import { DataTable, type DataTableProps } from './DataTable.tsx'

/** The result of `useList` or `usePagedOperation`, or of `useOperation` for a list with only one page. */
export interface RowsQuery<Row>
  extends Omit<Parameters<typeof QueryBoundary>[0]['request'], 'data'>, Pick<DataTableProps<Row>, 'sorting' | 'total'> {
  data: { items: readonly Row[] } | undefined
  isError: boolean
  hasNextPage?: boolean
  isFetchingNextPage?: boolean
  fetchNextPage?: () => Promise<Omit<RowsQuery<unknown>, 'data'>>
}

export interface QueryTableProps<Row> extends Omit<DataTableProps<Row>, 'rows' | 'more' | 'sorting' | 'total'> {
  request: RowsQuery<Row>
  /** Text shown when there are no rows. */
  empty: string
}

/** Renders a paged query as a table, with loading, error and empty states and a button to load more. */
export function QueryTable<Row>({ request, empty, ...list }: QueryTableProps<Row>) {
  const { hasNextPage, isFetchingNextPage: busy = false, fetchNextPage: fetch, sorting, total } = request
  return (
    <QueryBoundary request={request}>
      {({ items }) =>
        items.length === 0 ? (
          <div className="page-state list-empty" data-state="empty">
            <Empty image={Empty.PRESENTED_IMAGE_SIMPLE} description={empty} />
          </div>
        ) : (
          <DataTable {...list} rows={items} sorting={sorting} total={total} more={hasNextPage && fetch ? { busy, fetch } : undefined} />
        )
      }
    </QueryBoundary>
  )
}
