import type { Operation } from '#contract/operation'
import type { Input } from '../../../shared/client.ts'
import { type PageSource, usePagedOperation } from '../../../shared/query.ts'
import { useUrlState } from '../urls.ts'
import type { Sorting } from './tableProps.ts'

type SortedList<O extends Operation> = ReturnType<typeof usePagedOperation<O>> & { sorting: Sorting }

interface ListOptions {
  refetchInterval?: number
}

const withQuery = <O extends Operation>(input: Input<O>, query: object) => ({
  ...input,
  query: { ...(input as PageSource['input']).query, ...query },
})

const withoutSort = (input: PageSource['input']): string => JSON.stringify({ ...input, query: { ...input.query, sort: undefined } })

/**
 * Loads a list in the order that the address names (`?sort=-dueOn`). In `ListPage` or `QueryTable`, the heading of each column whose key
 * is one of `fields` changes the order. Another list's sort is ignored.
 */
export function useSortedList<O extends Operation>(
  operation: O,
  fields: readonly string[],
  input: Input<O>,
  options: ListOptions = {},
): SortedList<O> {
  const address = useUrlState()
  const wanted = address.get('sort')
  const sort = fields.includes(wanted?.replace(/^-/, '') ?? '') ? wanted : undefined
  const sorted = withQuery(input, { sort })
  // The table stays while another order loads, so that its heading keeps the focus.
  const keepsRowsOf = (before: PageSource['input']) => withoutSort(before) === withoutSort(sorted)
  const request = usePagedOperation(operation, sorted as Input<O>, { ...options, keepsRowsOf })
  return { ...request, sorting: { fields, sort, onSort: (next) => address.set({ sort: next }) } }
}

/** Loads a `listOperation` with its total and its `sorts`. */
export function useList<O extends Operation & { sorts: readonly string[] }>(
  operation: O,
  input: Input<O>,
  options: ListOptions = {},
): SortedList<O> & { total: number | undefined } {
  const request = useSortedList(operation, operation.sorts, withQuery(input, { total: 'yes' }) as Input<O>, options)
  const first = request.data?.pages[0] as { total?: number | null } | undefined
  return { ...request, total: first?.total ?? undefined }
}
