/**
 * Offline mode of the console. It turns on when a computer first opens the counter page, an expert's sessions page (for marks and notes),
 * or the console on a station node. From then on the console loads offline and sends queued commands from any page. Other computers store
 * no offline data.
 */
import { useEffect } from 'react'
import { me } from '#contract/portal/identity'
import { holds } from '#contract/roles'
import { saveLocal, loadLocal } from '../../../../shared/device.ts'
import { startOffline } from '../../../../shared/offline/offline.ts'
import { useOfflineSync } from '../../../../shared/offline/useSync.ts'
import { isServedByStationNode } from '../../../../shared/origin.ts'
import { useSession } from '../../../../shared/session.tsx'
import { registerServiceWorker } from '../../../../shared/worker/register.ts'

export const isOfflineEnabled = (): boolean => loadLocal('counter') !== null || isServedByStationNode()

let started = false

export function enableOfflineMode(): void {
  if (started) return
  started = true
  saveLocal('counter', 'yes')
  // Only the current user and offline assessment operations are served from the cache. All other pages need the server.
  startOffline(
    () => true,
    ({ id, offline }) => id === me.id || (offline === true && id.startsWith('assessments.')),
  )
  void registerServiceWorker('/console-sw.js', '/console')
}

/** Runs offline sync and connects to the station node, if any. Mount it inside the session. It renders nothing. */
export function ConsoleOfflineSync(): null {
  useOfflineSync()
  const { me: clerk, post } = useSession()
  const { accountId, sessionId, name } = clerk
  const officeId = isServedByStationNode() && post !== null && holds(post.role, 'handle:case') ? post.organisationId : undefined
  useEffect(() => {
    if (officeId === undefined) return undefined
    const joined = import('./node.ts').then(({ joinNode }) => joinNode({ accountId, sessionId, name, officeId }))
    return () => void joined.then((leave) => leave())
  }, [accountId, sessionId, name, officeId])
  return null
}
