/** React hooks for the sync status: pending commands, unread receipts and the age of the data. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useSyncExternalStore } from 'react'
import { useSession } from '../session.tsx'
import { onSync, type Sync, syncNow } from './syncState.ts'
import { enter } from './offline.ts'

export const useSync = (): Sync => useSyncExternalStore(onSync, syncNow)

/** Keeps the signed-in user's offline data in sync. Call it once, inside the session. */
export function useKeeping(): void {
  const { me } = useSession()
  const queries = useQueryClient()
  const posts = me.posts.map(({ id }) => id).join(' ')
  useEffect(() => {
    void enter(me.accountId, posts === '' ? [] : posts.split(' '), (since = Infinity) => {
      void queries.invalidateQueries({ predicate: ({ state }) => state.dataUpdatedAt < since })
    })
  }, [me.accountId, posts, queries])
}
