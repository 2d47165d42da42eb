/** Downloads the trust lists once a day for users who may have to check passes offline. Renders nothing. */
import { useEffect } from 'react'
import { SealedStore } from '../../../../shared/offline/encryptedStore.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { renewTrust } from '../../../../shared/party-life/floating/trust.ts'
import { useSession } from '../../../../shared/session.tsx'
import { may } from '../../meetings/meeting/gathering.ts'
import { today } from '../../../ui/days.ts'

const name = 'trust'

async function onceToday(accountId: string): Promise<void> {
  await SealedStore.with(accountId, async (store) => {
    if ((await store.word(name)) === today()) return
    await renewTrust()
    await store.keepWord(name, today())
  })
}

export function TrustAhead() {
  const { me } = useSession()
  const { reached } = useSync()
  const atDoors = me.posts.some((post) => may(post, 'write:gathering'))
  useEffect(() => {
    if (atDoors && reached) void onceToday(me.accountId).catch(() => {})
  }, [atDoors, reached, me.accountId])
  return null
}
