/** A live broadcast on the whole screen: the wait for its signal, the picture, a break, and its end. */
import { type ReactElement, type SyntheticEvent, useEffect, useRef, useState } from 'react'
import { formatDateTime } from '../shared/dates.ts'
import { useLanguage, useT } from '../shared/i18n.ts'
import { Player } from '../shared/media/player/Player.tsx'
import type { Broadcast } from './broadcasts.ts'
import { useBackKey, useCloseWhenIdle, useKeys, usePlayLog } from './fullScreen.ts'
import type { Terminal, TerminalState } from './terminal.ts'

interface LiveScreeningProps {
  terminal: Terminal
  state: TerminalState
  /** As it was when it was opened. */
  broadcast: Broadcast
  /** In milliseconds. It changes every second. */
  now: number
  /** The viewer pressed the back key. */
  onLeave: () => void
  /** The broadcast is over, or has had no picture for long. */
  onClose: () => void
}

/** A picture that stands still for this long counts as broken. The first one may take longer. */
const stallSeconds = { first: 20, later: 4 }
/** How long a message stays before the television returns to its programme. */
const messageSeconds = { ended: 4, broken: 300, offline: 300, waiting: 1800 }

export function LiveScreening({ terminal, state, broadcast: opened, now, onLeave, onClose }: LiveScreeningProps): ReactElement {
  const t = useT()
  const language = useLanguage()
  const current = state.broadcasts.find(({ id }) => id === opened.id)
  const { id, title, speaker, startsAt } = current ?? opened
  // The picture is some seconds behind, so the player keeps its stream after the end.
  const [lastUrl, setLastUrl] = useState(opened.hlsUrl)
  if (current !== undefined && current.hlsUrl !== lastUrl) setLastUrl(current.hlsUrl)
  const { observe, playedAt, isMuted } = usePlayback(terminal, id)
  const [loadedAt, setLoadedAt] = useState({ url: lastUrl, at: now })
  if (loadedAt.url !== lastUrl) setLoadedAt({ url: lastUrl, at: now })
  /** Restarts the animation that shows the bar for a few seconds. */
  const [presses, setPresses] = useState(0)

  const isStalled = playedAt > loadedAt.at ? now - playedAt > stallSeconds.later * 1000 : now - loadedAt.at > stallSeconds.first * 1000
  const trouble = current === undefined ? 'ended' : state.isOnline === false ? 'offline' : current.isLive ? 'broken' : 'waiting'
  const message = lastUrl === null || isStalled ? trouble : undefined
  useCloseWhenIdle(message !== undefined, messageSeconds[trouble], onClose)
  useBackKey(onLeave)
  useKeys((event) => {
    if (event.key !== 'Enter' && !event.key.startsWith('Arrow')) return
    event.preventDefault()
    setPresses(presses + 1)
    // The player starts muted where the browser allows sound only after a key press.
    for (const video of document.querySelectorAll('video')) {
      video.muted = false
      void video.play().catch(() => {})
    }
  })
  useEffect(() => terminal.holdDownloads(), [terminal])

  return (
    <main className="tv-playback tv-live" onTimeUpdateCapture={observe}>
      {lastUrl !== null && <Player key={lastUrl} source={{ id, title, kind: 'VIDEO', hlsUrl: lastUrl }} isLive bare autoPlay />}
      {message === undefined ? (
        <div key={presses} className="tv-bar" data-fades={playedAt > 0 && !isMuted}>
          <h1>{t('tv.live.title', { title })}</h1>
          <span>{t(isMuted ? 'tv.keys.muted' : 'tv.keys.back')}</span>
        </div>
      ) : (
        <div className="tv-message">
          <h1>{title}</h1>
          <p>{t('tv.live.speaker', { speaker })}</p>
          <p role="status">{t(`tv.live.${message}`, { time: formatDateTime(startsAt, language) })}</p>
          <small>{t('tv.keys.back')}</small>
        </div>
      )}
    </main>
  )
}

/** Follows the video and logs the time that it plays. `played` is of no use here, because it starts again with each reconnection. */
function usePlayback(terminal: Terminal, broadcastId: string) {
  const logPlayed = usePlayLog(terminal, broadcastId)
  const progress = useRef({ position: 0, seconds: 0 })
  const [status, setStatus] = useState({ playedAt: 0, isMuted: false })
  function observe({ target: video }: SyntheticEvent): void {
    if (!(video instanceof HTMLVideoElement)) return
    const step = video.currentTime - progress.current.position
    progress.current.position = video.currentTime
    // A larger step is a jump to the live edge.
    if (step <= 0 || step > 2) return
    logPlayed((progress.current.seconds += step))
    setStatus({ playedAt: terminal.now(), isMuted: video.muted })
  }
  return { observe, ...status }
}
