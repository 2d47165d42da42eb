import { useEffect } from 'react'
import type { RowsQuery } from './QueryTable.tsx'

/** A filter on encrypted values can return empty pages. This loads further pages, and reports no data, until one has rows or the list ends. */
export function useFirstMatches<Request extends RowsQuery<unknown>>(request: Request): Request {
  const { data, hasNextPage, isFetchingNextPage, isError, fetchNextPage } = request
  const isSearching = data?.items.length === 0 && hasNextPage === true
  useEffect(() => {
    if (data?.items.length === 0 && hasNextPage && !isFetchingNextPage && !isError) void fetchNextPage?.()
  }, [hasNextPage, isFetchingNextPage, isError, fetchNextPage, data])
  return isSearching ? { ...request, data: undefined } : request
}
