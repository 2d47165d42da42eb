/** Tells the counter whether the server answers, and whether its pages would load without it. */
import { useEffect, useState } from 'react'
import { getAgency } from '#contract/directory/agencies'
import { call } from '../../../../shared/client.ts'
import { timeoutSignal } from '../../../../shared/request.ts'
import { registerServiceWorker } from './offlineMode.ts'

const heartbeatMilliseconds = 15_000
const timeoutMilliseconds = 10_000

/** Sends a small request while the page is visible, which updates `SyncState.reached`. The browser reports no event when a line hangs. */
export function useHeartbeat(agencyId: string): void {
  useEffect(() => {
    const timer = setInterval(() => {
      if (!document.hidden) call(getAgency, { params: { agencyId } }, timeoutSignal(timeoutMilliseconds)).catch(() => {})
    }, heartbeatMilliseconds)
    return () => clearInterval(timer)
  }, [agencyId])
}

/** Returns whether the service worker has stored the console's pages. An interrupted download restarts when the server is reachable. */
export function usePagesCached(isReachable: boolean): boolean {
  const [isCached, setCached] = useState(false)
  useEffect(() => {
    if (isCached || !('serviceWorker' in navigator)) return undefined
    void navigator.serviceWorker.ready.then(() => navigator.serviceWorker.getRegistration('/console')).then(check)
    const timer = setInterval(() => void (isReachable ? registerServiceWorker().then(check) : undefined), 3000)
    return () => clearInterval(timer)

    // The phone app's worker also covers /console, but does not store its pages.
    function check(registration: ServiceWorkerRegistration | undefined): void {
      if (registration?.active?.scriptURL.endsWith('/console-sw.js') === true) setCached(true)
    }
  }, [isCached, isReachable])
  return isCached
}
