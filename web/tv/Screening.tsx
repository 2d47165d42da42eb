/** One film on the whole screen: its download if it is not stored yet, then its playback. */
import { type ReactElement, type SyntheticEvent, useEffect, useEffectEvent, useRef, useState } from 'react'
import { useT } from '../shared/i18n.ts'
import { Player } from '../shared/media/player/Player.tsx'
import { useBackKey, useCloseWhenIdle, useKeys, usePlayLog } from './fullScreen.ts'
import { type Film, readFile } from './storage.ts'
import type { Terminal, TerminalState } from './terminal.ts'

interface PlaybackProps {
  terminal: Terminal
  film: Film
  /** In seconds. */
  startAt: number
  onClose: () => void
}

type Source = Parameters<typeof Player>[0]['source']

const skipSeconds = 15

export function Screening({ state, ...props }: PlaybackProps & { state: TerminalState }): ReactElement {
  const { terminal, film, onClose } = props
  const t = useT()
  const [hasFailed, setFailed] = useState(false)
  useBackKey(onClose)
  useEffect(() => {
    terminal.choose(film.id)
    return () => terminal.choose(undefined)
  }, [terminal, film.id])
  const isStored = state.stored.includes(film.id)
  const fault = hasFailed ? 'PLAYBACK' : state.downloadFaults[film.id]?.kind
  useCloseWhenIdle(fault !== undefined || (!isStored && state.isOnline === false), 120, onClose)

  function fail(): void {
    setFailed(true)
    void terminal.failPlayback(film)
  }
  if (isStored && !hasFailed) return <Playback {...props} onError={fail} />
  const share = state.download?.filmId === film.id ? state.download.share : 0
  return (
    <main className="tv-message">
      <h1>{film.title}</h1>
      <p role="status">{t(fault === undefined ? (state.isOnline === false ? 'tv.needsNetwork' : 'tv.fetching') : `tv.faults.${fault}`)}</p>
      {fault === undefined && <progress value={share} aria-label={t('tv.fetching')} />}
      <small>{t('tv.keys.back')}</small>
    </main>
  )
}

/** Returns the stored file and its captions as blob URLs, once they are read. */
function useSource({ db }: Terminal, film: Film, onError: () => void): Source | undefined {
  const [source, setSource] = useState<Source>()
  const read = useEffectEvent(async (toUrl: (blob: Blob) => string): Promise<Source> => {
    const { id, title, bytes, sha256 } = film
    const download = { url: toUrl(await readFile(db, film)), bytes, sha256, mediaType: 'video/mp4' }
    const tracks = (await db.get('films', id))?.captions ?? []
    const captions = tracks.map(({ vtt, ...track }) => ({ ...track, url: toUrl(new Blob([vtt], { type: 'text/vtt' })) }))
    return { id, title, kind: 'VIDEO', hlsUrl: null, download, captions }
  })
  const fail = useEffectEvent(onError)
  useEffect(() => {
    const urls: string[] = []
    function toUrl(blob: Blob): string {
      const url = URL.createObjectURL(blob)
      urls.push(url)
      return url
    }
    read(toUrl).then(setSource, () => fail())
    return () => urls.forEach((url) => URL.revokeObjectURL(url))
  }, [])
  return source
}

/** The seconds that were really played, without pauses and skipped parts. */
const playedSeconds = ({ played }: HTMLVideoElement): number =>
  Array.from({ length: played.length }, (_, n) => played.end(n) - played.start(n)).reduce((sum, length) => sum + length, 0)

function Playback({ terminal, film, startAt, onClose, onError }: PlaybackProps & { onError: () => void }): ReactElement {
  const t = useT()
  const source = useSource(terminal, film, onError)
  const logPlayed = usePlayLog(terminal, film.id)
  const videoRef = useRef<HTMLVideoElement>(null)
  const [status, setStatus] = useState({ position: startAt, isPaused: false, isMuted: false })
  /** Restarts the animation that shows the bar for a few seconds. */
  const [presses, setPresses] = useState(0)
  useCloseWhenIdle(status.isPaused, 1800, onClose)

  function observe({ target: video }: SyntheticEvent): void {
    if (!(video instanceof HTMLVideoElement)) return
    videoRef.current = video
    logPlayed(playedSeconds(video))
    setStatus({ position: video.currentTime, isPaused: video.paused, isMuted: video.muted })
  }
  useKeys((event) => {
    const video = videoRef.current
    if (video === null || !['Enter', 'ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown'].includes(event.key)) return
    event.preventDefault()
    setPresses(presses + 1)
    // The player starts muted where the browser allows sound only after a key press.
    if (video.muted) video.muted = false
    else if (event.key === 'Enter' && video.paused) void video.play().catch(() => {})
    else if (event.key === 'Enter') video.pause()
    else if (event.key === 'ArrowLeft') video.currentTime -= skipSeconds
    else if (event.key === 'ArrowRight') video.currentTime += skipSeconds
  })
  const hint = status.isMuted ? 'muted' : status.isPaused ? 'paused' : 'playing'
  return (
    <main className="tv-playback" onCanPlayCapture={observe} onTimeUpdateCapture={observe} onPauseCapture={observe}>
      {source && <Player source={source} bare autoPlay startAt={startAt} onEnded={onClose} onError={onError} />}
      <div key={presses} className="tv-bar" data-fades={hint === 'playing'}>
        <h1>{film.title}</h1>
        <span>{t(`tv.keys.${hint}`)}</span>
        <progress value={status.position} max={film.durationSeconds} aria-label={t('tv.position')} />
      </div>
    </main>
  )
}
