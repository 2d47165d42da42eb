/** The learner's progress: what the server has, and the chapters that wait in this phone's outbox. */
import { useState } from 'react'
import { type Assignment, finishChapter, getMyStudy } from '#contract/party-life/courses'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useStoredOperation } from '../../ui/useStoredOperation.ts'

export interface Progress {
  assignments: Assignment[]
  finishedPartIds: (packId: string) => Set<string>
  /** The server has recorded the whole course. */
  isCompleted: (packId: string) => boolean
  /** Some finished chapters of this course are not sent yet. */
  isWaiting: (packId: string) => boolean
}

export function useProgress(): Progress {
  const { assignments = [], progress = [] } = useStoredOperation(getMyStudy, {}).data ?? {}
  const { waiting, told } = useSync()
  const queued = waiting.filter(({ operation }) => operation === finishChapter.id)
  // A command leaves the outbox before the list above is read again, which would untick its chapter for a moment.
  const [seen, setSeen] = useState(queued)
  if (queued.some(({ id }) => seen.every((known) => known.id !== id))) setSeen([...seen, ...queued])
  const sent = seen.filter(({ id }) => told.every(({ act, receipt }) => act.id !== id || receipt.outcome !== 'REFUSED'))
  const storedOf = (packId: string) => progress.find((each) => each.packId === packId)
  return {
    assignments,
    finishedPartIds: (packId) =>
      new Set([
        ...(storedOf(packId)?.finishedPartIds ?? []),
        ...sent.flatMap(({ params }) => (params['packId'] === packId ? (params['partId'] ?? []) : [])),
      ]),
    isCompleted: (packId) => (storedOf(packId)?.completedOn ?? null) !== null,
    isWaiting: (packId) => queued.some(({ params }) => params['packId'] === packId),
  }
}
