import { type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react'
import { openStream, type PlaybackFailure, type Stream, type StreamStatus } from './stream.ts'

interface StreamInput {
  url: string
  isHls: boolean
  isLive: boolean
  autoPlay: boolean
  /** The first position, in seconds. */
  startAt: number
  /** The chosen quality in pixels; undefined adapts to the network. */
  quality: number | undefined
  /** 0 is the original sound. */
  audioTrack: number
  onError: ((failure: PlaybackFailure) => void) | undefined
}

interface StreamState {
  status: StreamStatus
  /** The picture's shorter side in pixels, lowest first. */
  qualities: number[]
  restart: () => void
}

/** Plays, and falls back to muted playback where the browser allows sound only after a tap. */
async function play(media: HTMLMediaElement): Promise<void> {
  try {
    await media.play()
  } catch (error) {
    if ((error as Error).name !== 'NotAllowedError' || media.muted) return
    media.muted = true
    await play(media)
  }
}

/** Streams `url` into a media element. After a restart or a change of `url`, playback continues at the same position. */
export function useStream(mediaRef: RefObject<HTMLMediaElement | null>, input: StreamInput): StreamState {
  const { url, isHls, isLive, quality, audioTrack } = input
  const [status, setStatus] = useState<StreamStatus>('ok')
  const [qualities, setQualities] = useState<number[]>([])
  const [attempt, setAttempt] = useState(0)
  const stream = useRef<Stream>(undefined)
  const progress = useRef({ seconds: input.startAt, isPlaying: input.autoPlay })
  const restart = () => setAttempt((count) => count + 1)
  const applySelection = useEffectEvent(() => stream.current?.select(quality, audioTrack))
  const onStatus = useEffectEvent((next: StreamStatus) => {
    setStatus(next)
    if (next === 'unavailable' || next === 'unplayable') input.onError?.(next)
  })

  useEffect(() => {
    const media = mediaRef.current
    if (media === null) return undefined
    const opened = openStream(media, {
      url,
      isHls,
      isLive,
      startAt: isLive ? 0 : progress.current.seconds,
      onStatus,
      // The audio-only playlist has no qualities, and the user must be able to switch back.
      onQualities: (found) => found.length > 0 && setQualities(found),
      onRestart: () => setAttempt(attempt + 1),
    })
    stream.current = opened
    applySelection()
    const resume = () => void (progress.current.isPlaying && play(media))
    media.addEventListener('loadedmetadata', resume, { once: true })
    return () => {
      media.removeEventListener('loadedmetadata', resume)
      // Chrome pauses an element that has failed, although the user did not.
      if (media.readyState > media.HAVE_NOTHING)
        progress.current = { seconds: media.currentTime, isPlaying: !media.paused || media.error !== null }
      opened.close()
    }
  }, [mediaRef, url, isHls, isLive, attempt])

  useEffect(() => stream.current?.select(quality, audioTrack), [quality, audioTrack])
  return { status, qualities, restart }
}
