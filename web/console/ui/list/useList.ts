import type { Operation } from '#contract/operation'
import type { Input } from '../../../shared/client.ts'
import { type PageSource, usePagedOperation } from '../../../shared/query.ts'
import { useUrlState } from '../urls.ts'
import type { Sorting } from './tableProps.ts'

type List<O extends Operation> = ReturnType<typeof usePagedOperation<O>> & { sorting: Sorting; total: number | undefined }

const withoutSort = (input: PageSource['input']): string => JSON.stringify({ ...input, query: { ...input.query, sort: undefined } })

/**
 * Loads a `listOperation` with its total, in the order that the address names (`?sort=-dueOn`). In `ListPage` or `QueryTable`, the
 * heading of each column whose key is one of the operation's `sorts` changes the order. Another list's sort is ignored.
 */
export function useList<O extends Operation & { sorts: readonly string[] }>(
  operation: O,
  input: Input<O>,
  options: { refetchInterval?: number } = {},
): List<O> {
  const address = useUrlState()
  const wanted = address.get('sort')
  const sort = operation.sorts.includes(wanted?.replace(/^-/, '') ?? '') ? wanted : undefined
  const sorted = { ...input, query: { ...(input as PageSource['input']).query, sort, total: 'yes' } }
  // The table stays while another order loads, so that its heading keeps the focus.
  const keepsRowsOf = (before: PageSource['input']) => withoutSort(before) === withoutSort(sorted)
  const request = usePagedOperation(operation, sorted as Input<O>, { ...options, keepsRowsOf })
  const first = request.data?.pages[0] as { total?: number | null } | undefined
  return {
    ...request,
    sorting: { fields: operation.sorts, sort, onSort: (next) => address.set({ sort: next }) },
    total: first?.total ?? undefined,
  }
}
