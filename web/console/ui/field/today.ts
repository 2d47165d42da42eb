import { useSyncExternalStore } from 'react'
import { today } from '../../../shared/dates.ts'

const checkMilliseconds = 30_000

function subscribe(listener: () => void): () => void {
  const timer = setInterval(listener, checkMilliseconds)
  return () => clearInterval(timer)
}

/** Returns today's date in Asia/Shanghai as `YYYY-MM-DD`, and re-renders after midnight. */
export const useToday = (): string => useSyncExternalStore(subscribe, today)
