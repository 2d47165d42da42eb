/** A gathering on phone and console, and doing something with it. */
import { useQueryClient } from '@tanstack/react-query'
import type { z } from 'zod'
import { type Gathering as Shape, getGathering } from '#contract/party-life/meetings'
import type { Operation, ReturnsOf } from '#contract/operation'
import { type AnyInput, call, type Input } from '../../client.ts'
import { useOperation, useAsyncAction } from '../../query.ts'

export type Gathering = z.output<typeof Shape>

/** While a gathering goes on, members sign in by themselves. */
const liveMilliseconds = 4000

/** One gathering, read again while it goes on. */
export function useGathering(params: { organisationId: string; gatheringId: string }, options: { enabled?: boolean } = {}) {
  const shown = useQueryClient().getQueryData<Gathering>([getGathering.id, { params }])
  const isLive = shown?.state === 'IN_PROGRESS'
  return useOperation(getGathering, { params }, { ...options, ...(isLive && { refetchInterval: liveMilliseconds }) })
}

/** Reads a gathering anew and shows it: what is sent from a desk is written upon what stands there now. @throws Problem */
export function useReadAgain(): (gathering: Pick<Gathering, 'organisationId' | 'id'>) => Promise<Gathering> {
  const queries = useQueryClient()
  return async ({ organisationId, id: gatheringId }) => {
    const params = { organisationId, gatheringId }
    const now = await call(getGathering, { params })
    queries.setQueryData([getGathering.id, { params }], now)
    return now
  }
}

/** Takes steps of one gathering, one at a time; what the platform answers is shown at once. `run` throws the Problem, which also stands in `problem`. */
export function useStep({ organisationId, id }: Pick<Gathering, 'organisationId' | 'id'>) {
  const queries = useQueryClient()
  const params = { organisationId, gatheringId: id }
  const { run, ...rest } = useAsyncAction(([operation, input]: [Operation, AnyInput]) =>
    call(operation, { ...input, params: { ...params, ...input.params } } as Input<Operation>),
  )
  return {
    ...rest,
    /** @param more parts of the address beside the gathering */
    run: async <O extends Operation>(
      operation: O,
      input: Omit<Input<O>, 'params'>,
      more: Record<string, string> = {},
    ): Promise<ReturnsOf<O>> => {
      const answer = (await run([operation, { ...input, params: more }])) as ReturnsOf<O>
      // After the step has ended, so that the button of the next one is never busy with it. What was done without a network may be answered with less.
      if (typeof answer === 'object' && answer !== null && 'roster' in answer) queries.setQueryData([getGathering.id, { params }], answer)
      return answer
    },
  }
}
