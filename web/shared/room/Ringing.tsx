/** A call that comes in, over whatever page is open: one tap answers. While the page is hidden it listens to nothing; then the push rings. */
import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import type { z } from 'zod'
import { declineRing, followRings, type Ring as RingShape } from '#contract/rooms'
import { addressOf, call } from '../client.ts'
import { deviceId } from '../device.ts'
import { Sign } from './Sign.tsx'
import { useT } from './words.ts'

type Ring = z.output<typeof RingShape>

function useRings(): Ring[] {
  const queries = useQueryClient()
  const [rings, setRings] = useState<Ring[]>([])
  useEffect(() => {
    let source: EventSource | undefined
    let heard = 0
    const listen = () => {
      if (document.hidden && heard === 0) source?.close()
      if (document.hidden || (source !== undefined && source.readyState !== EventSource.CLOSED)) return
      source = new EventSource(addressOf(followRings, { query: { device: deviceId() } }))
      source.addEventListener('rings', (event) => {
        const { items } = JSON.parse((event as MessageEvent<string>).data) as { items: Ring[] }
        setRings(items)
        // 今天 and the inbox say it too.
        if (items.length + heard > 0) void queries.invalidateQueries()
        heard = items.length
      })
      source.addEventListener('error', () => setRings([]))
    }
    listen()
    // The browser opens a cut stream again by itself, but gives a refused one up.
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

/** Two notes and a shake every three seconds, where the device allows. @returns stops it */
function sound(): () => void {
  const audio = new AudioContext()
  const once = () => {
    if ('vibrate' in navigator) navigator.vibrate([300, 150, 300])
    for (const [n, frequency] of [660, 880].entries()) {
      const [note, loud, at] = [new OscillatorNode(audio, { frequency }), new GainNode(audio), audio.currentTime + n * 0.4]
      loud.gain.setValueAtTime(0.2, at).exponentialRampToValueAtTime(0.001, at + 0.7)
      note.connect(loud).connect(audio.destination)
      note.start(at)
      note.stop(at + 0.7)
    }
  }
  once()
  const timer = setInterval(once, 3000)
  return () => {
    clearInterval(timer)
    void audio.close()
  }
}

/** @param open goes to an address of the platform, as this face does */
export function Ringing({ open }: { open: (href: string) => void }) {
  const t = useT()
  const [done, setDone] = useState<Ring>()
  const ring = useRings().find((each) => each !== done)
  const rings = ring !== undefined
  useEffect(() => (rings ? sound() : undefined), [rings])
  if (ring === undefined) return null
  const decline = () => {
    setDone(ring)
    call(declineRing, { params: { roomId: ring.roomId } }).catch(() => {})
  }
  const answer = () => {
    setDone(ring)
    open(ring.href)
  }
  return (
    <aside className="room-ringing card" aria-label={t('rooms.ringing.title')}>
      <p role="alert">
        <small>{t('rooms.ringing.title')}</small>
        <b>{ring.byName}</b>
      </p>
      <p className="quiet">{t('rooms.ringing.note')}</p>
      <div className="room-pair">
        <button type="button" className="button outline" onClick={decline}>
          {t('rooms.ringing.decline')}
        </button>
        <button type="button" className="button" onClick={answer}>
          <Sign name="camera" />
          {t('rooms.ringing.answer')}
        </button>
      </div>
    </aside>
  )
}
