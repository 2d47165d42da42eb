/**
 * Sends the anonymous data that bypasses the outbox: a stored ballot whose ballot box was lost, and queued survey replies. Runs at app
 * start and after each sync. Renders nothing.
 */
import { useEffect } from 'react'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { sendQueuedSurveys } from '../../administration/forms/anonymousQueue.ts'
import { submitStoredBallots } from './ballot.ts'

export function BallotResubmitter() {
  const { accountId } = useSession().me
  const { reached, asOf } = useSync()
  useEffect(() => {
    if (reached) void Promise.allSettled([submitStoredBallots(accountId), sendQueuedSurveys(accountId)])
    // `asOf` is a dependency so that this runs after each sync.
    // oxlint-disable-next-line react/exhaustive-deps
  }, [accountId, reached, asOf])
  return null
}
