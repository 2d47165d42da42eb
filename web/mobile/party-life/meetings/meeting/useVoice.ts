/** Records a voice note, if the device has a microphone. */
import { useEffect, useRef, useState } from 'react'

/** Recording stops automatically after this time. */
const longestMilliseconds = 180_000

interface Voice {
  blob: Blob
  /** Object URL for playback. */
  address: string
}

export function useVoice() {
  const [state, setState] = useState<'idle' | 'recording' | 'refused'>('idle')
  const [voice, setVoice] = useState<Voice | null>(null)
  const recorder = useRef<MediaRecorder>(undefined)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)

  useEffect(() => () => stop(recorder.current), [])

  return {
    /** True if the browser supports audio recording. */
    possible: typeof MediaRecorder !== 'undefined' && 'mediaDevices' in navigator,
    state,
    voice,
    async start(): Promise<void> {
      try {
        const stream = await navigator.mediaDevices.getUserMedia({ audio: true })
        const made = new MediaRecorder(stream)
        const parts: Blob[] = []
        made.addEventListener('dataavailable', (event) => void parts.push(event.data))
        made.addEventListener('stop', () => {
          clearTimeout(timer.current)
          for (const track of stream.getTracks()) track.stop()
          const blob = new Blob(parts, { type: made.mimeType })
          setVoice({ blob, address: URL.createObjectURL(blob) })
          setState('idle')
        })
        recorder.current = made
        made.start()
        timer.current = setTimeout(() => stop(made), longestMilliseconds)
        setState('recording')
      } catch {
        setState('refused')
      }
    },
    stop: () => stop(recorder.current),
    drop() {
      if (voice !== null) URL.revokeObjectURL(voice.address)
      setVoice(null)
    },
  }
}

function stop(recorder: MediaRecorder | undefined): void {
  if (recorder?.state === 'recording') recorder.stop()
}
