import { useSyncExternalStore } from 'react'
import { dayOf } from '../../../shared/dates.ts'

const lookMilliseconds = 30_000

function subscribe(look: () => void): () => void {
  const timer = setInterval(look, lookMilliseconds)
  return () => clearInterval(timer)
}

/** Returns today's date in Asia/Shanghai as `YYYY-MM-DD`, and re-renders after midnight. */
export const useToday = (): string => useSyncExternalStore(subscribe, () => dayOf(new Date()))
