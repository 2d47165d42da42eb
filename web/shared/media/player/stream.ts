/** Connects a media element to a playlist or a file, and keeps it connected on a weak network. */
import type Hls from 'hls.js'
import type { ErrorData, HlsConfig, Level } from 'hls.js'

/** `unavailable`: withdrawn, expired or not permitted. `unplayable`: the browser cannot load or decode it. */
export type PlaybackFailure = 'unavailable' | 'unplayable'
export type StreamStatus = 'ok' | 'reconnecting' | PlaybackFailure

export interface StreamOptions {
  url: string
  isHls: boolean
  isLive: boolean
  /** In seconds. */
  startAt: number
  onStatus: (status: StreamStatus) => void
  /** Receives the qualities (the picture's shorter side in pixels), unless the browser chooses the quality itself. */
  onQualities: (qualities: number[]) => void
  /** Asks the caller to close this stream and open a new one. */
  onRestart: () => void
}

export interface Stream {
  /** @param quality undefined adapts to the network. @param audioTrack 0 is the original sound */
  select(quality: number | undefined, audioTrack: number): void
  close(): void
}

const retryMilliseconds = 3000
/** A long buffer bridges gaps in the signal. Until the user presses play, only the first segment is loaded. */
const bufferSeconds = { beforePlay: 1, playing: 90 }

const hlsConfig: Partial<HlsConfig> = {
  // The content security policy forbids blob workers, and fMP4 needs no transmuxing.
  enableWorker: false,
  // Start at the lowest quality and assume a slow link until it has been measured.
  startLevel: 0,
  testBandwidth: false,
  abrEwmaDefaultEstimate: 250_000,
  capLevelToPlayerSize: true,
  startFragPrefetch: true,
  maxBufferLength: bufferSeconds.playing,
  maxMaxBufferLength: bufferSeconds.beforePlay,
  backBufferLength: 60,
  liveSyncDurationCount: 2,
  // After a slow start the player catches up: a little faster, or with a jump once it is 10 seconds behind.
  liveMaxLatencyDurationCount: 5,
  maxLiveSyncPlaybackRate: 1.2,
  liveDurationInfinity: true,
  // Captions are `<track>` elements, which these controllers would empty or disable.
  timelineController: undefined,
  subtitleTrackController: undefined,
  subtitleStreamController: undefined,
}

/** Starts loading. iPhones have no Media Source Extensions and play HLS themselves; other browsers download hls.js. */
export function openStream(media: HTMLMediaElement, options: StreamOptions): Stream {
  const listeners = new AbortController()
  let retryTimer: ReturnType<typeof setTimeout> | undefined
  const connection: Connection = {
    ...options,
    signal: listeners.signal,
    retryLater(retry) {
      options.onStatus('reconnecting')
      clearTimeout(retryTimer)
      retryTimer = setTimeout(retry, retryMilliseconds)
    },
  }
  const stream = options.isHls && 'MediaSource' in window ? openWithHlsJs(media, connection) : openNatively(media, connection)
  return {
    ...stream,
    close() {
      listeners.abort()
      clearTimeout(retryTimer)
      stream.close()
    },
  }
}

interface Connection extends StreamOptions {
  /** Aborted when the stream is closed. */
  signal: AbortSignal
  retryLater: (retry: () => void) => void
}

function openNatively(media: HTMLMediaElement, { url, isLive, startAt, signal, onStatus, onRestart, retryLater }: Connection): Stream {
  let audioTrack = 0
  function applyAudioTrack(): void {
    // Only Safari has `audioTracks`.
    const tracks = Array.from((media as { audioTracks?: ArrayLike<{ enabled: boolean }> }).audioTracks ?? [])
    if (audioTrack < tracks.length) for (const [n, track] of tracks.entries()) track.enabled = n === audioTrack
  }
  function onMetadata(): void {
    if (startAt > 0) media.currentTime = startAt
    applyAudioTrack()
    onStatus('ok')
  }
  function onError(): void {
    // A browser reports a failed first request as an unsupported format.
    const isOffline = !navigator.onLine && !url.startsWith('blob:')
    if (isLive || isOffline || media.error?.code === MediaError.MEDIA_ERR_NETWORK) retryLater(onRestart)
    else onStatus('unplayable')
  }
  media.addEventListener('loadedmetadata', onMetadata, { signal })
  media.addEventListener('error', onError, { signal })
  media.src = url
  return {
    select(_quality, track) {
      audioTrack = track
      applyAudioTrack()
    },
    close() {
      media.removeAttribute('src')
      media.load()
    },
  }
}

const qualityOf = ({ width, height }: Level): number => Math.min(width, height)

function openWithHlsJs(media: HTMLMediaElement, connection: Connection): Stream {
  const { url, isLive, startAt, signal, onStatus, onQualities, onRestart, retryLater } = connection
  let hls: Hls | undefined
  let selected: { quality: number | undefined; audioTrack: number } = { quality: undefined, audioTrack: 0 }
  let hasRecoveredMedia = false

  function applySelection(): void {
    if (hls === undefined) return
    const level = hls.levels.findIndex((each) => qualityOf(each) === selected.quality)
    // Unlike `currentLevel`, `nextLevel` does not interrupt playback.
    if (level !== hls.manualLevel) hls.nextLevel = level
    if (selected.audioTrack < hls.audioTracks.length && selected.audioTrack !== Math.max(hls.audioTrack, 0))
      hls.audioTrack = selected.audioTrack
  }

  function recover(player: Hls, { response }: ErrorData, isNetworkError: boolean): void {
    // A live playlist is missing or restarts while the broadcaster reconnects.
    if (isLive) return retryLater(onRestart)
    if ([401, 403, 404].includes(response?.code ?? 0)) return onStatus('unavailable')
    if (isNetworkError) return retryLater(player.levels.length === 0 ? onRestart : () => player.startLoad())
    if (hasRecoveredMedia) return onStatus('unplayable')
    hasRecoveredMedia = true
    player.recoverMediaError()
  }

  function start(HlsPlayer: typeof Hls): void {
    if (signal.aborted) return
    const { Events, ErrorTypes } = HlsPlayer
    const player = new HlsPlayer({ ...hlsConfig, startPosition: isLive ? -1 : startAt })
    hls = player
    const fillBuffer = () => void (player.config.maxMaxBufferLength = bufferSeconds.playing)
    media.addEventListener('play', fillBuffer, { signal })
    player.on(Events.MANIFEST_PARSED, () => {
      onQualities(player.levels.map(qualityOf).filter((quality) => quality > 0))
      applySelection()
    })
    player.on(Events.AUDIO_TRACKS_UPDATED, () => queueMicrotask(applySelection))
    player.on(Events.FRAG_BUFFERED, () => onStatus('ok'))
    player.on(Events.ERROR, (_event, error) => error.fatal && recover(player, error, error.type === ErrorTypes.NETWORK_ERROR))
    player.loadSource(url)
    player.attachMedia(media)
  }

  import('hls.js').then((module) => start(module.default)).catch(() => signal.aborted || onStatus('unplayable'))
  return {
    select(quality, audioTrack) {
      selected = { quality, audioTrack }
      applySelection()
    },
    close: () => hls?.destroy(),
  }
}
