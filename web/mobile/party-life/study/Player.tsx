/** Audio player for use without looking: a few large buttons in a fixed order. Play/pause is the largest. */
import { useRef, useState } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { formatPlaybackTime } from './format.ts'

const backSeconds = 15
const forwardSeconds = 30

export function Player({ address, title }: { address: string; title: string }) {
  const t = useT()
  const audioRef = useRef<HTMLAudioElement>(null)
  const [playing, setPlaying] = useState(false)
  const [at, setAt] = useState(0)
  const [length, setLength] = useState(0)
  const [hasFailed, setFailed] = useState(false)

  function seekBy(seconds: number) {
    if (audioRef.current !== null) audioRef.current.currentTime = Math.max(0, Math.min(length, audioRef.current.currentTime + seconds))
  }
  function toggle() {
    if (audioRef.current === null) return
    if (playing) audioRef.current.pause()
    else audioRef.current.play().catch(() => setFailed(true))
  }

  return (
    <div className="stack">
      {/* oxlint-disable-next-line jsx-a11y/media-has-caption -- sound alone; the article beside it carries the words */}
      <audio
        ref={audioRef}
        src={address}
        preload="metadata"
        aria-label={title}
        onPlay={() => setPlaying(true)}
        onPause={() => setPlaying(false)}
        onEnded={() => setPlaying(false)}
        onTimeUpdate={(event) => setAt(event.currentTarget.currentTime)}
        onLoadedMetadata={(event) => setLength(event.currentTarget.duration)}
        onError={() => setFailed(true)}
      />
      <button type="button" className="button player-main" aria-pressed={playing} onClick={toggle}>
        {t(playing ? 'mobile.study.pauseSound' : 'mobile.study.playSound')}
      </button>
      <div className="pair">
        <button type="button" className="button outline player-step" onClick={() => seekBy(-backSeconds)}>
          {t('mobile.study.secondsBack', { seconds: backSeconds })}
        </button>
        <button type="button" className="button outline player-step" onClick={() => seekBy(forwardSeconds)}>
          {t('mobile.study.secondsOn', { seconds: forwardSeconds })}
        </button>
      </div>
      <input
        type="range"
        className="player-line"
        aria-label={t('mobile.study.place')}
        aria-valuetext={t('mobile.study.placeOf', { at: formatPlaybackTime(at), length: formatPlaybackTime(length) })}
        min={0}
        max={Math.max(1, Math.trunc(length))}
        value={Math.trunc(at)}
        onChange={(event) => {
          if (audioRef.current !== null) audioRef.current.currentTime = Number(event.target.value)
        }}
      />
      <p className="quiet">{t('mobile.study.placeOf', { at: formatPlaybackTime(at), length: formatPlaybackTime(length) })}</p>
      {hasFailed && (
        <p className="wrong" role="alert">
          {t('mobile.study.cannotPlay')}
        </p>
      )}
    </div>
  )
}
