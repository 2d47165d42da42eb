/** When a gathering may begin. Offered days ahead, a slip of the thumb would fix the roster of the wrong day. */
import { useEffect, useState } from 'react'
import { dayOf } from '../../dates.ts'

const earlyMilliseconds = 1_800_000

/** Half an hour before the plan. @param plannedStart ISO 8601 */
export const beginsFrom = (plannedStart: string): string => new Date(Date.parse(plannedStart) - earlyMilliseconds).toISOString()

export const mayBegin = (plannedStart: string): boolean => Date.parse(beginsFrom(plannedStart)) <= Date.now()

/** Planned for a day that is over: held without the platform, and written up now. */
export const isPast = (plannedStart: string): boolean => dayOf(new Date(plannedStart)) < dayOf(new Date())

/** The same for a page that stays open: it changes when the time has come. */
export function useMayBegin(plannedStart: string): boolean {
  const [, look] = useState(0)
  const may = mayBegin(plannedStart)
  useEffect(() => {
    if (may) return undefined
    const timer = setInterval(() => look((n) => n + 1), 30_000)
    return () => clearInterval(timer)
  }, [may])
  return may
}
