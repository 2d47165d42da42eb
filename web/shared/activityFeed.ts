/** The live activity feed of an organisation's subtree, over server-sent events that resume automatically after a disconnect. */
import type { z } from 'zod'
import { followHappenings, type Happening } from '#contract/portal/overview'
import { buildApiUrl } from './client.ts'
import { deviceId, loadLocal } from './device.ts'

/**
 * Calls `listener` for each event.
 * @returns a function that unsubscribes
 */
export function subscribeToActivity(organisationId: string, listener: (happening: z.output<typeof Happening>) => void): () => void {
  // An EventSource cannot set headers, so the device and post go in the URL.
  const address = buildApiUrl(followHappenings, { params: { organisationId }, query: { device: deviceId(), post: loadLocal('post') } })
  let source: EventSource
  let timer: ReturnType<typeof setTimeout> | undefined
  const open = () => {
    source = new EventSource(address)
    source.addEventListener('happening', (event) =>
      listener(JSON.parse((event as MessageEvent<string>).data) as z.output<typeof Happening>),
    )
    source.addEventListener('error', () => {
      // The browser reconnects a dropped stream, but not a rejected one (for example by a proxy during an update). Retry with jitter.
      if (source.readyState === EventSource.CLOSED) timer = setTimeout(open, 3000 + Math.random() * 5000)
    })
  }
  open()
  return () => {
    clearTimeout(timer)
    source.close()
  }
}
