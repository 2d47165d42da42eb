import { Empty } from '../../../shared/states.tsx'
import { QueryBoundary } from '../QueryBoundary.tsx'
import { Rows, type RowsProps } from './Rows.tsx'

/** Rows from `usePermittedPages`, or from `useOperation` where there is only one page. */
export interface AskedRows<Row> extends Omit<Parameters<typeof QueryBoundary>[0]['asked'], 'data'> {
  data: { items: readonly Row[] } | undefined
  isError: boolean
  hasNextPage?: boolean
  isFetchingNextPage?: boolean
  fetchNextPage?: () => Promise<Omit<AskedRows<unknown>, 'data'>>
}

export interface ListingProps<Row> extends Omit<RowsProps<Row>, 'rows' | 'more'> {
  asked: AskedRows<Row>
  /** What stands there when there are no rows. */
  empty: string
}

/** A list read page by page, in all its states: waiting, refused, empty, rows and more of them. */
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
