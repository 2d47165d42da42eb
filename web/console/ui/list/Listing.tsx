import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../QueryBoundary.tsx'
import { Rows, type RowsProps } from './Rows.tsx'

/** The result of `usePagedOperation`, or of `useOperation` for a list with only one page. */
export interface AskedRows<Row> extends Omit<Parameters<typeof QueryBoundary>[0]['asked'], 'data'> {
  data: { items: readonly Row[] } | undefined
  isError: boolean
  hasNextPage?: boolean
  isFetchingNextPage?: boolean
  fetchNextPage?: () => Promise<Omit<AskedRows<unknown>, 'data'>>
}

export interface ListingProps<Row> extends Omit<RowsProps<Row>, 'rows' | 'more'> {
  asked: AskedRows<Row>
  /** Text shown when there are no rows. */
  empty: string
}

/** Renders a paged query as a table, with loading, error and empty states and a button to load more. */
export function Listing<Row>({ asked, empty, ...list }: ListingProps<Row>) {
  const { hasNextPage, isFetchingNextPage: busy = false, fetchNextPage: fetch } = asked
  return (
    <QueryBoundary asked={asked}>
      {({ items }) =>
        items.length === 0 ? (
          <Empty text={empty} />
        ) : (
          <Rows {...list} rows={items} more={hasNextPage && fetch ? { busy, fetch } : undefined} />
        )
      }
    </QueryBoundary>
  )
}
