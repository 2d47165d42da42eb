/** Resubmits a stored ballot if its ballot box was lost. Runs at app start and after each sync. Renders nothing. */
import { useEffect } from 'react'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { submitStoredBallots } from './ballot.ts'

export function BallotResubmitter() {
  const { accountId } = useSession().me
  const { reached, asOf } = useSync()
  useEffect(() => {
    if (reached) void submitStoredBallots(accountId).catch(() => {})
    // `asOf` is a dependency so that this runs after each sync.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [accountId, reached, asOf])
  return null
}
