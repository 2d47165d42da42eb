/** Query hooks for the local store of offline packages. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useSession } from '../../../../shared/session.tsx'
import { findKey, listCarried, listMade } from '../../../../shared/package/store.ts'

export const carriedKey = ['carry']

const local = { networkMode: 'always', staleTime: 0, retry: false } as const

export const useCarried = () => useQuery({ queryKey: [...carriedKey, 'carried'], queryFn: listCarried, ...local })

/** Loads this session's package key. The data is null if there is none yet. */
export function useOwnKey() {
  const { sessionId } = useSession().me
  return useQuery({ queryKey: [...carriedKey, 'key', sessionId], queryFn: async () => (await findKey(sessionId)) ?? null, ...local })
}

export function useMade() {
  const { accountId } = useSession().me
  return useQuery({ queryKey: [...carriedKey, 'made', accountId], queryFn: () => listMade(accountId), ...local })
}

/** Returns a function that reloads these queries. Call it after each change to the store. */
export function useReread(): () => Promise<void> {
  const queries = useQueryClient()
  return () => queries.invalidateQueries({ queryKey: carriedKey })
}
