/** Private values of the signed-in user. Stored encrypted on the device until sign-out, and never sent to the server. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { EncryptedStore } from '../../shared/offline/encryptedStore.ts'
import { useSession } from '../../shared/session.tsx'

/** Writes run in sequence, so that the last one wins. */
let writeQueue = Promise.resolve()

/**
 * Reads and writes one value. `value` is undefined while loading, and null if none is stored.
 * @param name the storage key
 */
export function useEncryptedValue<Value>(name: string): { value: Value | null | undefined; keep: (value: Value | null) => void } {
  const { accountId } = useSession().me
  const queries = useQueryClient()
  const queryKey = ['sealed', accountId, name]
  const query = useQuery({
    queryKey,
    queryFn: async () => {
      await writeQueue
      return EncryptedStore.with(accountId, async (store) => JSON.parse((await store.word(name)) ?? 'null') as Value | null)
    },
    networkMode: 'always',
    staleTime: Infinity,
    retry: false,
  })
  return {
    // Without persistent storage, the query cache still holds the value while the page is open.
    value: query.data ?? (query.isPending ? undefined : null),
    keep(value) {
      queries.setQueryData(queryKey, value)
      writeQueue = writeQueue
        .then(() => EncryptedStore.with(accountId, (store) => store.keepWord(name, JSON.stringify(value))))
        .catch(() => {})
    },
  }
}
