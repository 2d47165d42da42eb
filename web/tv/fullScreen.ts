/** What a film and a live broadcast share: the remote control, closing when left alone, and the playout log. */
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { newId } from '../shared/device.ts'
import { isBackKey } from './remote.ts'
import type { Terminal } from './terminal.ts'

/** A power cut loses at most this much of a play. */
const logEverySeconds = 10

/** Calls the listener before the focus or the video element gets the key. */
export function useKeys(listener: (event: KeyboardEvent) => void): void {
  const onKey = useEffectEvent(listener)
  useEffect(() => {
    const handle = (event: KeyboardEvent) => onKey(event)
    window.addEventListener('keydown', handle, true)
    return () => window.removeEventListener('keydown', handle, true)
  }, [])
}

/** Calls the listener when the viewer presses the back key. */
export function useBackKey(listener: () => void): void {
  useKeys((event) => isBackKey(event) && listener())
  const onBack = useEffectEvent(listener)
  useEffect(() => {
    // Gives a back key that only navigates an entry to leave, instead of the page.
    if (history.state === null) history.pushState('screening', '')
    const handle = () => onBack()
    window.addEventListener('popstate', handle)
    return () => window.removeEventListener('popstate', handle)
  }, [])
}

/** A message or a paused film that viewers have left behind must not keep the next showing from starting. */
export function useCloseWhenIdle(isIdle: boolean, seconds: number, onClose: () => void): void {
  const close = useEffectEvent(onClose)
  useEffect(() => {
    const timer = isIdle ? setTimeout(() => close(), seconds * 1000) : undefined
    return () => clearTimeout(timer)
  }, [isIdle, seconds])
}

/**
 * Logs one play of a film or a broadcast.
 * @returns the listener for the seconds that were really played so far
 */
export function usePlayLog(terminal: Terminal, filmId: string): (seconds: number) => void {
  const [play] = useState(() => ({ id: newId(), filmId }))
  const progress = useRef({ startedAt: '', seconds: 0, logged: 0 })
  async function log(): Promise<void> {
    const { startedAt, seconds } = progress.current
    progress.current.logged = seconds
    // Playback goes on when a full disk has no room for the log.
    if (seconds > 0) await terminal.logPlay({ ...play, startedAt, seconds }).catch(() => {})
  }
  const finish = useEffectEvent(() => log().then(terminal.wake))
  useEffect(() => () => void finish(), [])
  return (seconds) => {
    progress.current.startedAt ||= new Date(terminal.now()).toISOString()
    progress.current.seconds = Math.max(progress.current.seconds, Math.round(seconds))
    if (progress.current.seconds >= progress.current.logged + logEverySeconds) void log()
  }
}
