/**
 * Listens for incoming calls while the page is visible. A hidden page relies on push. Keep this file small, because it loads on the first
 * visit.
 */
import { useQueryClient } from '@tanstack/react-query'
import { lazy, Suspense, useEffect, useState } from 'react'
import type { z } from 'zod'
import { declineRing, followRings, type Ring as RingShape } from '#contract/core/rooms'
import { buildApiUrl, call } from '../../client.ts'
import { deviceId } from '../../device.ts'

const IncomingCall = lazy(async () => ({ default: (await import('./IncomingCall.tsx')).IncomingCall }))

type Ring = z.output<typeof RingShape>

function useIncomingCalls(): Ring[] {
  const queries = useQueryClient()
  const [rings, setRings] = useState<Ring[]>([])
  useEffect(() => {
    let source: EventSource | undefined
    let callCount = 0
    const listen = () => {
      if (document.hidden && callCount === 0) source?.close()
      if (document.hidden || (source !== undefined && source.readyState !== EventSource.CLOSED)) return
      source = new EventSource(buildApiUrl(followRings, { query: { device: deviceId() } }))
      source.addEventListener('rings', (event) => {
        const { items } = JSON.parse((event as MessageEvent<string>).data) as { items: Ring[] }
        setRings(items)
        // Refresh 今天 and the inbox, which also show calls.
        if (items.length + callCount > 0) void queries.invalidateQueries()
        callCount = items.length
      })
      source.addEventListener('error', () => setRings([]))
    }
    listen()
    // The browser reconnects a dropped stream automatically, but not a rejected one.
    const timer = setInterval(listen, 15_000)
    document.addEventListener('visibilitychange', listen)
    return () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', listen)
      source?.close()
    }
  }, [queries])
  return rings
}

/** @param open navigates to a server-provided path in the current app */
export function IncomingCallListener({ open }: { open: (href: string) => void }) {
  const [handled, setHandled] = useState<Ring>()
  const ring = useIncomingCalls().find((each) => each !== handled)
  if (ring === undefined) return null
  const decline = () => {
    setHandled(ring)
    call(declineRing, { params: { roomId: ring.roomId } }).catch(() => {})
  }
  const answer = () => {
    setHandled(ring)
    open(ring.href)
  }
  return (
    <Suspense>
      <IncomingCall byName={ring.byName} answer={answer} decline={decline} />
    </Suspense>
  )
}
