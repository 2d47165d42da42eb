/** Loads answers, and waits while a subject's facts are being built. */
import { useQuery, type UseQueryOptions } from '@tanstack/react-query'
import { answerQuestion, notReadyCode } from '#contract/data/analytics'
import type { Answer, Question } from '#contract/data/question'
import { Problem } from '../../client.ts'
import { queryOptionsFor } from '../../query.ts'

const retryMilliseconds = 1500

const isNotReady = (error: unknown): error is Problem => error instanceof Problem && error.code === notReadyCode

export interface AnswerRequest<Data = Answer> {
  data: Data | undefined
  error: Problem | null
  /** Says how far the facts are built, while they are. */
  progress: string | undefined
  refetch: () => unknown
  dataUpdatedAt: number
}

export const useAnswer = (question: Question): AnswerRequest => useWhenReady(queryOptionsFor(answerQuestion, { body: { question } }))

/** Runs a query, and repeats it until the facts that it needs are built. */
export function useWhenReady<Data>(options: UseQueryOptions<Data, Problem>): AnswerRequest<Data> {
  const { data, error, failureReason, refetch, dataUpdatedAt } = useQuery({
    ...options,
    retry: (failures, problem) => problem.code === notReadyCode || ((problem.status === 503 || problem.code === 'OFFLINE') && failures < 2),
    retryDelay: retryMilliseconds,
  })
  return { data, error, progress: isNotReady(failureReason) ? failureReason.message : undefined, refetch, dataUpdatedAt }
}

/** Repeats a request for a file until the facts that it needs are built. */
export async function whenReady<T>(request: () => Promise<T>, onProgress: (message: string | undefined) => void = () => {}): Promise<T> {
  try {
    for (;;) {
      try {
        return await request()
      } catch (error) {
        if (!isNotReady(error)) throw error
        onProgress(error.message)
        await new Promise((resolve) => setTimeout(resolve, retryMilliseconds))
      }
    }
  } finally {
    onProgress(undefined)
  }
}
