/**
 * A computer becomes a counter when the counter's page is first opened on it. From then on the console opens there without a network, and sends what waits
 * whichever page is shown. So is one that opens the console at a station node. So is the
 * desk of an expert, for their marks and notes. Other desks keep nothing.
 */
import { useEffect } from 'react'
import { me } from '#contract/portal/identity'
import { holds } from '#contract/roles'
import { saveLocal, loadLocal } from '../../../../shared/device.ts'
import { startOffline } from '../../../../shared/offline/offline.ts'
import { useKeeping } from '../../../../shared/offline/useSync.ts'
import { isAtNode } from '../../../../shared/origin.ts'
import { useSession } from '../../../../shared/session.tsx'

export const isCounter = (): boolean => loadLocal('counter') !== null || isAtNode()

let started = false

export function becomeCounter(): void {
  if (started) return
  started = true
  saveLocal('counter', 'yes')
  // Only who is here is answered from what is kept: every other page of the console asks the platform, or says that it cannot.
  startOffline(
    () => true,
    ({ id, offline }) => id === me.id || (offline === true && id.startsWith('assessments.')),
  )
  if ('serviceWorker' in navigator) void navigator.serviceWorker.register('/console-sw.js', { scope: '/console' }).catch(() => {})
}

/** Inside the session; nothing is drawn. */
export function Keeping(): null {
  useKeeping()
  const { me: clerk, post } = useSession()
  const { accountId, sessionId, name } = clerk
  const officeId = isAtNode() && post !== null && holds(post.role, 'handle:case') ? post.organisationId : undefined
  useEffect(() => {
    if (officeId === undefined) return undefined
    const joined = import('./node.ts').then(({ joinNode }) => joinNode({ accountId, sessionId, name, officeId }))
    return () => void joined.then((leave) => leave())
  }, [accountId, sessionId, name, officeId])
  return null
}
