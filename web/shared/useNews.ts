/** What others have done meanwhile: a new notice says that something has changed, so everything that is shown is read again, one's own posts too. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { listNotifications } from '#contract/portal/notifications'
import { useOperation } from './query.ts'

/** @param limit notices the page asks for anyway @param every milliseconds; without it they are looked at when the page is opened */
export function useNews(limit: number, every?: number): void {
  const queries = useQueryClient()
  const inbox = useOperation(listNotifications, { query: { limit } }, every === undefined ? {} : { refetchInterval: every }).data
  // The first of all is news too.
  const latest = inbox && (inbox.items[0]?.id ?? 'none')
  const seen = useRef(latest)
  useEffect(() => {
    if (seen.current !== undefined && latest !== seen.current) void queries.invalidateQueries()
    seen.current = latest
  }, [latest, queries])
}
