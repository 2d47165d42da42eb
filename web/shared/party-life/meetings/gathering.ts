/** Hooks that load and change a gathering, shared by the phone app and the console. */
import { useQueryClient } from '@tanstack/react-query'
import type { z } from 'zod'
import { type Gathering as Shape, getGathering } from '#contract/party-life/meetings'
import type { Operation, ReturnsOf } from '#contract/operation'
import { type AnyInput, call, type Input } from '../../client.ts'
import { useOperation, useAsyncAction } from '../../query.ts'

export type Gathering = z.output<typeof Shape>

/** Poll during a gathering, because members sign in from their own phones. */
const pollMilliseconds = 4000

/** Loads a gathering and polls while it is in progress. */
export function useGathering(params: { organisationId: string; gatheringId: string }, options: { enabled?: boolean } = {}) {
  const cached = useQueryClient().getQueryData<Gathering>([getGathering.id, { params }])
  const isLive = cached?.state === 'IN_PROGRESS'
  return useOperation(getGathering, { params }, { ...options, ...(isLive && { refetchInterval: pollMilliseconds }) })
}

/**
 * Returns a function that refetches a gathering and updates the cache, so that the console saves against the latest version.
 * @throws Problem
 */
export function useRefetchGathering(): (gathering: Pick<Gathering, 'organisationId' | 'id'>) => Promise<Gathering> {
  const queries = useQueryClient()
  return async ({ organisationId, id: gatheringId }) => {
    const params = { organisationId, gatheringId }
    const latest = await call(getGathering, { params })
    queries.setQueryData([getGathering.id, { params }], latest)
    return latest
  }
}

/**
 * Runs a gathering's operations one at a time and caches the response immediately. `run` throws a Problem, which is also set in `problem`.
 */
export function useGatheringMutation({ organisationId, id }: Pick<Gathering, 'organisationId' | 'id'>) {
  const queries = useQueryClient()
  const params = { organisationId, gatheringId: id }
  const { run, ...rest } = useAsyncAction(([operation, input]: [Operation, AnyInput]) =>
    call(operation, { ...input, params: { ...params, ...input.params } } as Input<Operation>),
  )
  return {
    ...rest,
    /** @param more additional path parameters */
    run: async <O extends Operation>(
      operation: O,
      input: Omit<Input<O>, 'params'>,
      more: Record<string, string> = {},
    ): Promise<ReturnsOf<O>> => {
      const response = (await run([operation, { ...input, params: more }])) as ReturnsOf<O>
      // Update the cache after the mutation ends, so that the next step's button never appears busy. An offline response may not be a full
      // gathering.
      if (typeof response === 'object' && response !== null && 'roster' in response)
        queries.setQueryData([getGathering.id, { params }], response)
      return response
    },
  }
}
