/** Refetches all queries, including the user's posts, when a new notification shows that another user has changed something. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { listNotifications } from '#contract/portal/notifications'
import { useOperation } from './query.ts'

/**
 * @param limit the page's own notification limit, so that both share one query
 * @param every the polling interval in milliseconds. Without it, notifications are checked when the page opens.
 */
export function useRefetchOnNotification(limit: number, every?: number): void {
  const queries = useQueryClient()
  const inbox = useOperation(listNotifications, { query: { limit } }, every === undefined ? {} : { refetchInterval: every }).data
  // An empty inbox gets a value too, so that the very first notification triggers a refetch.
  const latest = inbox && (inbox.items[0]?.id ?? 'none')
  const seen = useRef(latest)
  useEffect(() => {
    if (seen.current !== undefined && latest !== seen.current) void queries.invalidateQueries()
    seen.current = latest
  }, [latest, queries])
}
