/** Records a voice note, if the device has a microphone. */
import { useEffect, useRef, useState } from 'react'

/** Recording stops automatically after this time. */
const maxDurationMilliseconds = 180_000

interface VoiceRecording {
  blob: Blob
  /** Object URL for playback. */
  address: string
}

export function useVoice() {
  const [state, setState] = useState<'idle' | 'recording' | 'refused'>('idle')
  const [voice, setVoice] = useState<VoiceRecording | null>(null)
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
        const mediaRecorder = new MediaRecorder(stream)
        const chunks: Blob[] = []
        mediaRecorder.addEventListener('dataavailable', (event) => void chunks.push(event.data))
        mediaRecorder.addEventListener('stop', () => {
          clearTimeout(timer.current)
          for (const track of stream.getTracks()) track.stop()
          const blob = new Blob(chunks, { type: mediaRecorder.mimeType })
          setVoice({ blob, address: URL.createObjectURL(blob) })
          setState('idle')
        })
        recorder.current = mediaRecorder
        mediaRecorder.start()
        timer.current = setTimeout(() => stop(mediaRecorder), maxDurationMilliseconds)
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
