/** What is the learner's alone: favourites, the last chapter and wrong answers. It stays on this device, under the account's id. */
import { useMemo, useSyncExternalStore } from 'react'
import type { QuizQuestion } from '#contract/party-life/quiz'
import { loadLocal, saveLocal } from '../../../shared/device.ts'
import { useSession } from '../../../shared/session.tsx'

interface LearnerState {
  /** Newest first. */
  favourites: { id: string; title: string }[]
  /** The chapter that was opened last. */
  last: { packId: string; packTitle: string; partId: string; partTitle: string } | null
  /** The open page of each document, by chapter id, from 0. */
  pages: Record<string, number>
  /** 错题本, newest first. */
  mistakes: QuizQuestion[]
}

const empty: LearnerState = { favourites: [], last: null, pages: {}, mistakes: [] }
const maxMistakes = 300
const listeners = new Set<() => void>()

function subscribe(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

function parse(stored: string | null): LearnerState {
  try {
    return { ...empty, ...(JSON.parse(stored ?? '{}') as Partial<LearnerState>) }
  } catch {
    return empty
  }
}

export function useLearnerState(): [LearnerState, (change: (current: LearnerState) => Partial<LearnerState>) => void] {
  const key = `study.learner.${useSession().me.accountId}` as const
  const stored = useSyncExternalStore(subscribe, () => loadLocal(key))
  return useMemo(
    () => [
      parse(stored),
      (change) => {
        const current = parse(loadLocal(key))
        saveLocal(key, JSON.stringify({ ...current, ...change(current) }))
        for (const listener of listeners) listener()
      },
    ],
    [key, stored],
  )
}

/** Returns a function that adds a wrongly answered question to 错题本, and removes it once it is answered rightly. */
export function useRecordAnswer(): (question: QuizQuestion, isRight: boolean) => void {
  const [, update] = useLearnerState()
  return (question, isRight) =>
    update(({ mistakes }) => ({
      mistakes: [...(isRight ? [] : [question]), ...mistakes.filter(({ id }) => id !== question.id)].slice(0, maxMistakes),
    }))
}
