/**
 * Anonymous replies that wait for a network. They bypass the outbox, whose receipts name the sender. They are stored as a draft, so
 * signing out warns about them.
 */
import { useSyncExternalStore } from 'react'
import { putAnonymousReply } from '#contract/administration/forms'
import { call, type Input, type Problem } from '../../../shared/client.ts'
import { loadDraft, saveDraft } from '../../../shared/offline/drafts.ts'
import { isRetryableProblem } from '../../../shared/offline/transport.ts'
import { idleTimeouts } from '../../../shared/request.ts'

interface QueuedSurvey {
  title: string
  input: Input<typeof putAnonymousReply>
  /** Why the server rejected it later. */
  refusal?: string
}

const draftName = 'anonymous replies'
const emptyQueue: QueuedSurvey[] = []
const listeners = new Set<() => void>()

const listQueued = (accountId: string): QueuedSurvey[] => (loadDraft(accountId, draftName) as QueuedSurvey[] | null) ?? emptyQueue

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => void listeners.delete(listener)
}

export const useQueuedSurveys = (accountId: string): QueuedSurvey[] => useSyncExternalStore(subscribe, () => listQueued(accountId))

/** @param survey null removes the reply from the queue */
export function putQueuedSurvey(accountId: string, replyId: string, survey: QueuedSurvey | null): void {
  const queue = listQueued(accountId)
    .filter(({ input }) => input.body.replyId !== replyId)
    .concat(survey ?? [])
  saveDraft(accountId, draftName, queue.length === 0 ? null : queue)
  for (const listener of listeners) listener()
}

/**
 * Sends a reply, or queues it if the server cannot be reached.
 * @throws Problem if the server rejects it, or if the device has no storage to queue it in
 */
export async function submitSurvey(accountId: string, survey: QueuedSurvey): Promise<void> {
  const { replyId } = survey.input.body
  try {
    await call(putAnonymousReply, survey.input, undefined, { idleTimeout: idleTimeouts.background })
    putQueuedSurvey(accountId, replyId, null)
  } catch (error) {
    if (!isRetryableProblem(error as Problem)) throw error
    putQueuedSurvey(accountId, replyId, survey)
    if (!listQueued(accountId).includes(survey)) throw error
  }
}

export async function sendQueuedSurveys(accountId: string): Promise<void> {
  for (const survey of listQueued(accountId).filter(({ refusal }) => refusal === undefined))
    await submitSurvey(accountId, survey).catch(({ message }: Problem) =>
      putQueuedSurvey(accountId, survey.input.body.replyId, { ...survey, refusal: message }),
    )
}
