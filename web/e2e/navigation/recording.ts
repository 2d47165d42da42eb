/**
 * Records the requests of the open page. They are read from the app's query cache, because the network traffic depends on timing: it lacks
 * the responses that the page reuses, and includes the polling of the previous page. Images, event streams and direct calls of the
 * client are not recorded.
 */
import type { InfiniteData, QueryClient } from '@tanstack/react-query'
import type { Page } from 'playwright-core'
import { operations } from '#contract'
import type { Operation } from '#contract/operation'
import type { AnyInput } from '../../shared/client.ts'

export interface RecordedRequest {
  operation: Operation
  input: AnyInput
  /** The body of the response, or its first page. Undefined after an error that the page tolerates. */
  output: unknown
}

/** A node of React's internal tree. */
interface Fiber {
  child: Fiber | null
  memoizedProps: { client?: QueryClient } | null
  stateNode: { current: Fiber }
}

const operationsById = new Map(operations.map((operation) => [operation.id, operation]))

/** Runs in the browser. Returns JSON, which Playwright passes much faster than objects. */
async function readActiveQueries(): Promise<string> {
  const container = Object.entries(document.querySelector('#root') ?? {}).find(([key]) => key.startsWith('__reactContainer'))
  let fiber = (container?.[1] as Fiber | undefined)?.stateNode.current ?? null
  while (fiber !== null && fiber.memoizedProps?.client === undefined) fiber = fiber.child
  const client = fiber?.memoizedProps?.client
  if (client === undefined) throw new Error("React's tree has no QueryClientProvider")
  // A response is rendered in a later task, which can start the next request.
  for (let calmFrames = 0; calmFrames < 3; calmFrames = client.isFetching() === 0 ? calmFrames + 1 : 0)
    await new Promise((resolve) => void requestAnimationFrame(() => setTimeout(resolve)))
  const queries = client.getQueryCache().findAll({ type: 'active' })
  return JSON.stringify(
    queries
      .sort((a, b) => (a.queryHash < b.queryHash ? -1 : 1))
      .map(({ queryKey, state: { data } }) => ({
        id: queryKey[0],
        input: queryKey.at(-1),
        output: queryKey[1] === 'pages' ? (data as InfiniteData<unknown> | undefined)?.pages[0] : data,
      })),
  )
}

/** Lists the API requests whose responses the page and its frame use, in a fixed order. */
export async function recordRequests(page: Page): Promise<RecordedRequest[]> {
  const queries = JSON.parse(await page.evaluate(readActiveQueries)) as { id: string; input: AnyInput; output: unknown }[]
  return queries.flatMap(({ id, input, output }) => {
    const operation = operationsById.get(id)
    // Other queries read the device's storage.
    return operation === undefined ? [] : [{ operation, input, output }]
  })
}
