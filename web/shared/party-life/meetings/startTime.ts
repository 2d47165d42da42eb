/** When a gathering may be started. If the button appeared days early, an accidental tap would fix the roster for the wrong day. */
import { useEffect, useState } from 'react'
import { dayOf } from '../../dates.ts'

const earlyMilliseconds = 1_800_000

/**
 * Returns the earliest start: 30 minutes before the planned time.
 * @param plannedStart ISO 8601
 */
export const earliestStart = (plannedStart: string): string => new Date(Date.parse(plannedStart) - earlyMilliseconds).toISOString()

export const mayBegin = (plannedStart: string): boolean => Date.parse(earliestStart(plannedStart)) <= Date.now()

/** Returns whether the planned day has passed. Such a gathering was held without the app and is recorded afterwards. */
export const isPast = (plannedStart: string): boolean => dayOf(new Date(plannedStart)) < dayOf(new Date())

/** Like `mayBegin`, but re-renders when the time arrives. */
export function useMayBegin(plannedStart: string): boolean {
  const [, rerender] = useState(0)
  const may = mayBegin(plannedStart)
  useEffect(() => {
    if (may) return undefined
    const timer = setInterval(() => rerender((n) => n + 1), 30_000)
    return () => clearInterval(timer)
  }, [may])
  return may
}
