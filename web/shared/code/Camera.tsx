/** Scans QR codes with the device's camera while mounted. No image is stored or sent. */
import { useEffect, useRef, useState } from 'react'
import { loadQrDecoder } from './reader.ts'
import './camera.css'

/** Side of the scanned centre square. A 69-module code that fills 60% of it gets five pixels per module. */
const scanPixels = 640
/** Crop factors, used in rotation. The smaller crops magnify a distant code. */
const zooms = [1, 0.8, 0.62] as const
/** Pause between scans, to keep the page responsive. */
const scanPauseMilliseconds = 60

type CameraState = 'ASKING' | 'SEEING' | 'DENIED' | 'NONE' | 'BUSY'

/** The video's accessible name, and a message for each state without video. */
export type CameraLabels = Record<Exclude<CameraState, 'SEEING'> | 'name', string>

function stateFromError(error: unknown): CameraState {
  const { name } = error as Error
  if (name === 'NotAllowedError' || name === 'SecurityError') return 'DENIED'
  return name === 'NotReadableError' || name === 'AbortError' ? 'BUSY' : 'NONE'
}

interface CameraProps {
  /** Called for every successful scan, so many times per second for the same code. */
  onText: (text: string) => void
  words: CameraLabels
}

export function Camera({ onText, words }: CameraProps) {
  const video = useRef<HTMLVideoElement>(null)
  const onTextRef = useRef(onText)
  useEffect(() => {
    onTextRef.current = onText
  })
  const [state, setState] = useState<CameraState>('ASKING')
  useEffect(() => {
    let isMounted = true
    let stream: MediaStream | undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    let scanCount = 0
    const canvas = document.createElement('canvas')
    canvas.width = scanPixels
    canvas.height = scanPixels
    const context = canvas.getContext('2d', { willReadFrequently: true })
    async function start() {
      try {
        // `mediaDevices` is undefined outside a secure context.
        const devices = navigator.mediaDevices as MediaDevices | undefined
        if (devices === undefined) return setState('NONE')
        const reading = loadQrDecoder()
        stream = await devices.getUserMedia({
          audio: false,
          video: { facingMode: 'environment', width: { ideal: 1280 }, height: { ideal: 720 } },
        })
        const [read, videoElement] = [await reading, video.current]
        if (!isMounted || videoElement === null) return stop()
        videoElement.srcObject = stream
        await videoElement.play()
        setState('SEEING')
        const scan = () => {
          if (context !== null && videoElement.readyState >= videoElement.HAVE_CURRENT_DATA) {
            const side = Math.min(videoElement.videoWidth, videoElement.videoHeight) * (zooms[scanCount % zooms.length] ?? 1)
            scanCount += 1
            const [x, y] = [(videoElement.videoWidth - side) / 2, (videoElement.videoHeight - side) / 2]
            context.drawImage(videoElement, x, y, side, side, 0, 0, scanPixels, scanPixels)
            const { data } = context.getImageData(0, 0, scanPixels, scanPixels)
            const code = read(data, scanPixels, scanPixels, { inversionAttempts: 'dontInvert' })
            if (code !== null && code.data !== '') onTextRef.current(code.data)
          }
          timer = setTimeout(scan, scanPauseMilliseconds)
        }
        scan()
      } catch (error) {
        if (isMounted) setState(stateFromError(error))
      }
    }
    const stop = () => {
      clearTimeout(timer)
      for (const track of stream?.getTracks() ?? []) track.stop()
    }
    void start()
    return () => {
      isMounted = false
      stop()
    }
  }, [])
  return (
    <div className="camera" data-state={state}>
      <video ref={video} muted playsInline aria-label={words.name} hidden={state !== 'SEEING'} />
      {state === 'SEEING' ? (
        <i className="camera-frame" aria-hidden="true" />
      ) : (
        <p role={state === 'ASKING' ? 'status' : 'alert'}>{words[state]}</p>
      )}
    </div>
  )
}
