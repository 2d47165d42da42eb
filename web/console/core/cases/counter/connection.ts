/** Tells the counter whether the server answers, and whether its pages would load without it. */
import { useEffect, useState } from 'react'
import { getAgency } from '#contract/directory/agencies'
import { call } from '../../../../shared/client.ts'
import { timeoutSignal } from '../../../../shared/request.ts'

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

/** Returns whether the service worker has stored the console's pages. */
export function usePagesCached(): boolean {
  const [isCached, setCached] = useState(false)
  useEffect(() => {
    if (isCached || !('serviceWorker' in navigator)) return undefined
    void navigator.serviceWorker.ready.then(check)
    const timer = setInterval(() => void check(), 3000)
    return () => clearInterval(timer)

    // The phone app's worker also covers /console, but does not store its pages.
    async function check(): Promise<void> {
      const registration = await navigator.serviceWorker.getRegistration('/console')
      if (registration?.active?.scriptURL.endsWith('/console-sw.js') === true) setCached(true)
    }
  }, [isCached])
  return isCached
}
