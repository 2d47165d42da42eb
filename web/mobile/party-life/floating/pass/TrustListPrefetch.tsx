/** Downloads the trust lists once a day for users who may have to check passes offline. Renders nothing. */
import { useEffect } from 'react'
import { EncryptedStore } from '../../../../shared/offline/encryptedStore.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { renewTrust } from '../../../../shared/party-life/floating/trust.ts'
import { useSession } from '../../../../shared/session.tsx'
import { postHasPermission } from '../../meetings/meeting/gathering.ts'
import { today } from '../../../ui/days.ts'

const storageKey = 'trust'

async function refreshOncePerDay(accountId: string): Promise<void> {
  await EncryptedStore.with(accountId, async (store) => {
    if ((await store.word(storageKey)) === today()) return
    await renewTrust()
    await store.keepWord(storageKey, today())
  })
}

export function TrustListPrefetch() {
  const { me } = useSession()
  const { reached } = useSync()
  const canCheckPasses = me.posts.some((post) => postHasPermission(post, 'write:gathering'))
  useEffect(() => {
    if (canCheckPasses && reached) void refreshOncePerDay(me.accountId).catch(() => {})
  }, [canCheckPasses, reached, me.accountId])
  return null
}
