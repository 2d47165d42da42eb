import { useEffect, useEffectEvent } from 'react'
import { subscribeToActivity } from '../../shared/activityFeed.ts'
import type { ActivityItem } from './ActivityFeed.tsx'

/** Minimum pause between refetches. */
const throttleMilliseconds = 250

/**
 * Subscribes to an organisation's activity stream, passes each event to `onEvent`, and calls `refetch` to refetch the figures. The first refetch
 * runs at once. Events during a refetch cause exactly one more, so requests never overlap and no update is missed.
 */
export function useLiveUpdates(organisationId: string, refetch: () => Promise<unknown>, onEvent: (event: ActivityItem) => void): void {
  const refetchLatest = useEffectEvent(refetch)
  const onEventLatest = useEffectEvent(onEvent)
  useEffect(() => {
    let isFetching = false
    let isStale = false
    let timer: ReturnType<typeof setTimeout> | undefined
    const begin = async () => {
      if (isFetching) {
        isStale = true
        return
      }
      isFetching = true
      isStale = false
      await refetchLatest()
      timer = setTimeout(() => {
        isFetching = false
        if (isStale) void begin()
      }, throttleMilliseconds)
    }
    const stop = subscribeToActivity(organisationId, (event) => {
      onEventLatest(event)
      void begin()
    })
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [organisationId])
}
