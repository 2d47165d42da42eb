/** The media player of all apps: the browser's own controls, which also handle the keyboard, and a row of settings. */
import { type ReactElement, useEffect, useRef, useState } from 'react'
import { getPlayback } from '#contract/media/playback'
import { useT } from '../../i18n.ts'
import { useOperation } from '../../query.ts'
import { Loading } from '../../states.tsx'
import { type PlayerSource, PlayerSettings, type Settings } from './PlayerSettings.tsx'
import { loadPosition, loadSettings, savePosition, saveSettings } from './positions.ts'
import type { PlaybackFailure } from './stream.ts'
import { useStream } from './useStream.ts'
import './translations.ts'
import './player.css'

interface PositionProps {
  /** Receives the position in seconds, several times a second. */
  onTime?: ((seconds: number) => void) | undefined
  /** Each new object moves playback to its position. */
  seekTo?: { seconds: number } | undefined
}

interface PlayerProps extends PositionProps {
  /** Without `hlsUrl`, the player plays `download.url`, which may be a blob URL. */
  source: PlayerSource
  /** Stays near the live edge, and reconnects after any error instead of calling `onError`. */
  isLive?: boolean
  /** Starts muted if the browser allows sound only after a tap. */
  autoPlay?: boolean
  /** Shows only the picture and its captions, for a page that has its own controls. */
  bare?: boolean
  /** The first position, in seconds. */
  startAt?: number
  onEnded?: () => void
  /** Called when the player gives up. It retries network errors without a limit. */
  onError?: (failure: PlaybackFailure) => void
}

/** Plays a library asset, from where it last stopped on this device. */
export function MediaPlayer({ assetId, onTime, seekTo }: PositionProps & { assetId: string }): ReactElement {
  const t = useT()
  const { data: source, error, refetch } = useOperation(getPlayback, { params: { assetId } })
  // One line, because the player is often only a part of an article.
  if (error && (source === undefined || error.code === 'NOT_FOUND'))
    return (
      <p className="inset" role="status">
        {error.code === 'NOT_FOUND' ? t('player.unavailable') : error.code === 'OFFLINE' ? t('player.offline') : error.message}
        <button type="button" className="text" onClick={() => void refetch()}>
          {t('player.retry')}
        </button>
      </p>
    )
  if (source === undefined) return <Loading />
  return (
    <Player
      source={source}
      startAt={loadPosition(assetId, source.durationSeconds)}
      seekTo={seekTo}
      onTime={(seconds) => {
        savePosition(assetId, seconds)
        onTime?.(seconds)
      }}
    />
  )
}

/** Plays a recording or a live stream. Another `source.id` starts with new settings. */
export const Player = (props: PlayerProps): ReactElement => <SourcePlayer key={props.source.id} {...props} />

function SourcePlayer(props: PlayerProps): ReactElement {
  const { source, isLive = false, autoPlay = false, bare = false, startAt = 0, seekTo, onTime, onEnded, onError } = props
  const { captions = [] } = source
  const t = useT()
  const mediaRef = useRef<HTMLVideoElement>(null)
  const [chosen, setChosen] = useState<Partial<Settings>>(() => (isLive || bare ? {} : loadSettings(source.id)))
  const [cueText, setCueText] = useState('')
  const settings: Settings = { quality: 'auto', speed: 1, captions: captions[0]?.language ?? '', audioTrack: 0, ...chosen }
  const change = (part: Partial<Settings>) => setChosen((current) => ({ ...current, ...part }))
  const playlistUrl = (settings.quality === 'audio' ? source.audioOnlyUrl : undefined) ?? source.hlsUrl
  const { status, qualities, restart } = useStream(mediaRef, {
    url: playlistUrl ?? source.download?.url ?? '',
    isHls: playlistUrl !== null,
    isLive,
    autoPlay,
    startAt,
    quality: Number(settings.quality) || undefined,
    audioTrack: settings.audioTrack,
    onError,
  })

  useEffect(() => {
    if (!isLive && !bare && Object.keys(chosen).length > 0) saveSettings(source.id, chosen)
  }, [chosen, source.id, isLive, bare])
  useEffect(() => {
    if (seekTo !== undefined && mediaRef.current !== null) mediaRef.current.currentTime = seekTo.seconds
  }, [seekTo])
  useEffect(() => {
    // A new stream starts at the default rate.
    if (mediaRef.current !== null) Object.assign(mediaRef.current, { defaultPlaybackRate: settings.speed, playbackRate: settings.speed })
  }, [settings.speed])

  const Media = source.kind === 'AUDIO' ? 'audio' : 'video'
  // Browsers draw captions only on a picture.
  const hasPicture = source.kind === 'VIDEO' && settings.quality !== 'audio'
  const shownCaptions = captions.find(({ language }) => language === settings.captions)
  return (
    <div className="player">
      <Media
        ref={mediaRef}
        aria-label={source.title}
        controls={!bare}
        controlsList="nodownload"
        playsInline
        preload="metadata"
        poster={source.posterUrl ?? undefined}
        onTimeUpdate={({ currentTarget: media }) => media.readyState > media.HAVE_NOTHING && onTime?.(media.currentTime)}
        onRateChange={({ currentTarget: media }) => !isLive && change({ speed: media.playbackRate })}
        onPlay={({ currentTarget: media }) => pauseOthers(media)}
        onEnded={onEnded}
      >
        {shownCaptions && (
          <track
            key={shownCaptions.url}
            ref={(element) => (element === null ? undefined : showTrack(element, setCueText))}
            kind="captions"
            src={shownCaptions.url}
            srcLang={shownCaptions.language}
            label={t(shownCaptions.label)}
          />
        )}
      </Media>
      {!hasPicture && shownCaptions && <p className="player-caption prose">{cueText}</p>}
      <p className={status === 'reconnecting' ? 'player-status wait' : 'player-status bad'} role="status">
        {status !== 'ok' && t(`player.${status}`)}
        {!bare && (status === 'unplayable' || status === 'unavailable') && (
          <button type="button" className="text" onClick={restart}>
            {t('player.retry')}
          </button>
        )}
      </p>
      {!bare && <PlayerSettings source={source} isLive={isLive} qualities={qualities} settings={settings} onChange={change} />}
    </div>
  )
}

function pauseOthers(playing: HTMLMediaElement): void {
  for (const media of document.querySelectorAll<HTMLMediaElement>('.player > video, .player > audio')) if (media !== playing) media.pause()
}

/**
 * Shows the captions, because browsers apply the `default` attribute only to the tracks that exist when loading starts.
 * @returns a function that stops reporting the current text
 */
function showTrack({ track }: HTMLTrackElement, onText: (text: string) => void): () => void {
  const report = () => onText(Array.from(track.activeCues ?? [], (cue) => (cue as VTTCue).getCueAsHTML().textContent).join('\n'))
  track.mode = 'showing'
  track.addEventListener('cuechange', report)
  return () => track.removeEventListener('cuechange', report)
}
