import { useEffect, useEffectEvent } from 'react'
import { follow } from '../../shared/live.ts'
import type { Happening } from './Just.tsx'

/** Minimum pause between refetches. */
const restMilliseconds = 250

/**
 * Subscribes to an organisation's activity stream, passes each event to `tell`, and calls `read` to refetch the figures. The first refetch
 * runs at once. Events during a refetch cause exactly one more, so requests never overlap and no update is missed.
 */
export function useLive(organisationId: string, read: () => Promise<unknown>, tell: (happening: Happening) => void): void {
  const readNow = useEffectEvent(read)
  const tellNow = useEffectEvent(tell)
  useEffect(() => {
    let reading = false
    let again = false
    let timer: ReturnType<typeof setTimeout> | undefined
    const begin = async () => {
      if (reading) {
        again = true
        return
      }
      reading = true
      again = false
      await readNow()
      timer = setTimeout(() => {
        reading = false
        if (again) void begin()
      }, restMilliseconds)
    }
    const stop = follow(organisationId, (happening) => {
      tellNow(happening)
      void begin()
    })
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [organisationId])
}
