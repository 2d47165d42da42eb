import { useEffect, useRef, useState } from 'react'
import { Problem } from '../../../shared/client.ts'
import { translate } from '../../../shared/i18n.ts'
import { type Broadcast, isOpen } from '../../../shared/media/live/broadcast.ts'
import { findMediaType, sendSignal, type SignalStatus } from './sendSignal.ts'

export interface Studio {
  /** Undefined while nothing is sent. */
  status: SignalStatus | undefined
  stream: MediaStream | undefined
  error: string | undefined
  start: (source: 'camera' | 'screen') => void
  /** Resolves once the rest of the recording is sent. */
  stop: () => Promise<void>
}

const picture = { width: { ideal: 1280 }, height: { ideal: 720 }, frameRate: { ideal: 25 } }

/** Adds the picture and the microphone to `stream`. */
async function capture(stream: MediaStream, source: 'camera' | 'screen'): Promise<void> {
  const { mediaDevices } = navigator
  const add = (captured: MediaStream) => captured.getTracks().forEach((track) => stream.addTrack(track))
  if (source === 'screen') add(await mediaDevices.getDisplayMedia({ video: picture }))
  add(await mediaDevices.getUserMedia({ audio: true, video: source === 'camera' && picture }))
}

const warnBeforeLeaving = (event: Event) => event.preventDefault()

/** Sends this computer's camera or screen, until the user stops, leaves the page or the broadcast is over. */
export function useStudio(broadcast: Broadcast): Studio {
  const [status, setStatus] = useState<SignalStatus>()
  const [stream, setStream] = useState<MediaStream>()
  const [error, setError] = useState<string>()
  const running = useRef<{ stopping: AbortController; done: Promise<void> }>(undefined)
  const isOver = !isOpen(broadcast)
  useEffect(() => (isOver ? undefined : () => running.current?.stopping.abort()), [isOver])

  async function run(source: 'camera' | 'screen', stopping: AbortController): Promise<void> {
    const captured = new MediaStream()
    setError(undefined)
    setStatus('connecting')
    window.addEventListener('beforeunload', warnBeforeLeaving)
    try {
      await capture(captured, source)
      // The user can also stop sharing in the browser's own bar, or unplug a device.
      for (const track of captured.getTracks()) track.addEventListener('ended', () => stopping.abort())
      setStream(captured)
      const params = { organisationId: broadcast.organisationId, broadcastId: broadcast.id }
      await sendSignal(captured, { params, onStatus: setStatus, stop: stopping.signal })
    } catch (failure) {
      setError(failure instanceof Problem ? failure.message : translate('live.studio.noDevice'))
    }
    for (const track of captured.getTracks()) track.stop()
    window.removeEventListener('beforeunload', warnBeforeLeaving)
    setStream(undefined)
    setStatus(undefined)
  }

  return {
    status,
    stream,
    error,
    start(source) {
      const canCapture = findMediaType() !== undefined && (source === 'camera' || 'getDisplayMedia' in navigator.mediaDevices)
      if (!canCapture) return setError(translate('live.studio.unsupported'))
      const stopping = new AbortController()
      running.current = { stopping, done: run(source, stopping) }
    },
    async stop() {
      running.current?.stopping.abort()
      await running.current?.done
    },
  }
}
