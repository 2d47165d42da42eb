/** Draws nothing: a ballot that this phone keeps is handed in again when its box was lost, whenever the app is opened or comes up to date. */
import { useEffect } from 'react'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { handIn } from './ballot.ts'

export function HandIn() {
  const { accountId } = useSession().me
  const { reached, asOf } = useSync()
  useEffect(() => {
    if (reached) void handIn(accountId).catch(() => {})
    // Whenever the phone has come up to date.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [accountId, reached, asOf])
  return null
}
