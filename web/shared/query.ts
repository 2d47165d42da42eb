/** React hooks for the API: `useOperation` reads data and `useAction` changes it. */
import {
  QueryClient,
  useInfiniteQuery,
  useIsMutating,
  useMutation,
  useQuery,
  useQueryClient,
  type UseQueryOptions,
} from '@tanstack/react-query'
import type { Operation, ReturnsOf } from '#contract/operation'
import { call, type Input, Problem } from './client.ts'
import { rememberFocus, scrollToError } from './focus.ts'

/**
 * Creates an app's query client. Responses stay fresh for a few seconds. Connection failures and 503s are retried. So is a read
 * that the staff sign-in policy refuses: `StaffGate` pauses that retry, so that no error state replaces a half-filled form.
 */
export function newQueryClient(): QueryClient {
  return new QueryClient({
    defaultOptions: {
      queries: {
        staleTime: 5000,
        networkMode: 'always',
        retry: (failures, error) =>
          error instanceof Problem &&
          (error.code === 'STAFF_SIGN_IN_NEEDED' ? failures < 3 : (error.code === 'OFFLINE' || error.status === 503) && failures < 2),
        retryDelay: (attempt) => Math.min(400 * 2 ** attempt, 3000),
      },
      mutations: { networkMode: 'always', retry: false },
    },
  })
}

interface ReadOptions {
  /** Set to false to skip the request. */
  enabled?: boolean
  /** The polling interval in milliseconds. */
  refetchInterval?: number
  /** How many milliseconds a cached response is reused without a refetch. */
  staleTime?: number
  /** Keeps the previous response visible while the next loads, for example while the user types a search. */
  keep?: boolean
}

/** Builds the query key and fetch function for an operation. */
export const queryOptionsFor = <O extends Operation>(operation: O, input: Input<O>): UseQueryOptions<ReturnsOf<O>, Problem> => ({
  queryKey: [operation.id, input],
  queryFn: ({ signal, client, queryKey }) =>
    call(operation, input, signal, { late: (response) => void client.setQueryData<ReturnsOf<O>>(queryKey, () => response) }),
})

/** Prefetches an operation before the page that needs it renders. */
export const prefetchOperation = <O extends Operation>(queries: QueryClient, operation: O, input: Input<O>): Promise<void> =>
  queries.prefetchQuery(queryOptionsFor(operation, input))

/** Loads a read operation. It refetches when the input changes and after every action. */
export function useOperation<O extends Operation>(operation: O, input: Input<O>, { keep, ...options }: ReadOptions = {}) {
  return useQuery<ReturnsOf<O>, Problem>({
    ...queryOptionsFor(operation, input),
    ...(keep === true ? { placeholderData: (before: ReturnsOf<O> | undefined) => before as never } : {}),
    ...options,
  })
}

interface Page<Row = unknown> {
  items: Row[]
  next: string | null
}

/** A paged operation and its input, without the cursor. */
export interface PageSource {
  operation: Operation
  input: { query?: object }
}

interface PagedReadOptions extends Omit<ReadOptions, 'keep'> {
  /** Whether the rows of the previous input stay visible while those of this one load. */
  keepsRowsOf?: (before: PageSource['input']) => boolean
}

/** All pages loaded so far, and their rows in one list. */
export interface Pages<Answer> {
  pages: Answer[]
  items: Answer extends Page<infer Row> ? Row[] : never
  source: PageSource
}

/** Loads one page, without the cache. @param cursor the `next` of the page before */
export const fetchPage = ({ operation, input }: PageSource, cursor: string | undefined, signal: AbortSignal): Promise<unknown> =>
  call(operation, { ...input, query: { ...input.query, cursor } } as Input<Operation>, signal)

/** Loads a paged operation. Returns the rows so far and `fetchNextPage`. Leave the cursor out of `input`. */
export function usePagedOperation<O extends Operation>(operation: O, input: Input<O>, { keepsRowsOf, ...options }: PagedReadOptions = {}) {
  const source = { operation, input } as PageSource
  return useInfiniteQuery<ReturnsOf<O>, Problem, Pages<ReturnsOf<O>>, unknown[], string | undefined>({
    queryKey: [operation.id, 'pages', input],
    queryFn: ({ pageParam, signal }) => fetchPage(source, pageParam, signal) as Promise<ReturnsOf<O>>,
    initialPageParam: undefined,
    placeholderData: (before, query) =>
      query?.queryKey[0] === operation.id && keepsRowsOf?.(query.queryKey[2] as object) ? before : undefined,
    getNextPageParam: (last) => (last as Page).next ?? undefined,
    select: ({ pages }) => ({ pages, items: pages.flatMap((page) => (page as Page).items) as Pages<ReturnsOf<O>>['items'], source }),
    ...options,
  })
}

/** Runs a write operation, then refetches all queries. `run` returns the response or throws a Problem, which is also set in `problem`. */
export const useAction = <O extends Operation>(operation: O) => useAsyncAction<Input<O>, ReturnsOf<O>>((input) => call(operation, input))

/**
 * Like `useAction`, for work that makes several calls.
 * @param work must throw only Problems
 */
export function useAsyncAction<In, Out>(work: (input: In) => Promise<Out>) {
  const queries = useQueryClient()
  const { mutateAsync, isPending, error, reset } = useMutation<Out, Problem, In, () => void>({
    mutationFn: work,
    onMutate: rememberFocus,
    onSuccess: () => queries.invalidateQueries(),
    onError({ code }) {
      scrollToError()
      // The first error has created an approval request. After the others, the page shows what was saved meanwhile.
      return ['AGREEMENT_NEEDED', 'STALE_VERSION', 'ID_TAKEN'].includes(code) ? queries.invalidateQueries() : undefined
    },
    onSettled: (_done, _problem, _input, restoreFocus) => restoreFocus?.(),
  })
  return { run: mutateAsync, busy: isPending, problem: error, reset }
}

/** Returns whether any mutation is running. Actions that send a version must wait, or they would send a stale one. */
export const useIsSaving = (): boolean => useIsMutating() > 0
