/** React hooks for the sync status: pending commands, unread receipts and the age of the data. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useSyncExternalStore } from 'react'
import { useSession } from '../session.tsx'
import { subscribeToSyncState, type SyncState, getSyncState } from './syncState.ts'
import { startAccountSync } from './syncLoop.ts'

export const useSync = (): SyncState => useSyncExternalStore(subscribeToSyncState, getSyncState)

/** Keeps the signed-in user's offline data in sync. Call it once, inside the session. */
export function useOfflineSync(): void {
  const { me } = useSession()
  const queries = useQueryClient()
  const posts = me.posts.map(({ id }) => id).join(' ')
  useEffect(() => {
    void startAccountSync(me.accountId, posts === '' ? [] : posts.split(' '), (since = Infinity) => {
      void queries.invalidateQueries({ predicate: ({ state }) => state.dataUpdatedAt < since })
    })
  }, [me.accountId, posts, queries])
}
