/** Query hooks for the local store of offline packages. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useSession } from '../../../../shared/session.tsx'
import { findSigningKey, listCarriedPackages, listCreatedPackages } from '../../../../shared/package/store.ts'

export const packagesQueryKey = ['carry']

const localQueryOptions = { networkMode: 'always', staleTime: 0, retry: false } as const

export const useRelayedPackages = () =>
  useQuery({ queryKey: [...packagesQueryKey, 'carried'], queryFn: listCarriedPackages, ...localQueryOptions })

/** Loads this session's package key. The data is null if there is none yet. */
export function useOwnKey() {
  const { sessionId } = useSession().me
  return useQuery({
    queryKey: [...packagesQueryKey, 'key', sessionId],
    queryFn: async () => (await findSigningKey(sessionId)) ?? null,
    ...localQueryOptions,
  })
}

export function useCreatedPackages() {
  const { accountId } = useSession().me
  return useQuery({
    queryKey: [...packagesQueryKey, 'made', accountId],
    queryFn: () => listCreatedPackages(accountId),
    ...localQueryOptions,
  })
}

/** Returns a function that reloads these queries. Call it after each change to the store. */
export function useRefreshPackages(): () => Promise<void> {
  const queries = useQueryClient()
  return () => queries.invalidateQueries({ queryKey: packagesQueryKey })
}
