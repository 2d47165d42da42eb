/** What only this phone knows of whoever is signed in: kept with what it keeps sealed until they sign out, and never sent. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { SealedStore } from '../../shared/offline/encryptedStore.ts'
import { useSession } from '../../shared/session.tsx'

/** One after the other, so that the last one stays. */
let writing = Promise.resolve()

/** `value` is undefined until it is read, and null when there is none. @param name of its place in the store */
export function useSealedWord<Value>(name: string): { value: Value | null | undefined; keep: (value: Value | null) => void } {
  const { accountId } = useSession().me
  const queries = useQueryClient()
  const queryKey = ['sealed', accountId, name]
  const asked = useQuery({
    queryKey,
    queryFn: async () => {
      await writing
      return SealedStore.with(accountId, async (store) => JSON.parse((await store.word(name)) ?? 'null') as Value | null)
    },
    networkMode: 'always',
    staleTime: Infinity,
    retry: false,
  })
  return {
    // A browser that keeps nothing still has it while the page is open.
    value: asked.data ?? (asked.isPending ? undefined : null),
    keep(value) {
      queries.setQueryData(queryKey, value)
      writing = writing.then(() => SealedStore.with(accountId, (store) => store.keepWord(name, JSON.stringify(value)))).catch(() => {})
    },
  }
}
