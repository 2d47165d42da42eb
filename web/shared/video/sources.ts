/** Video sources: camera, screen and canvas. */
import type { VideoSource } from './connection.ts'

function videoTrackOf(stream: MediaStream, hint: 'motion' | 'detail'): MediaStreamTrack {
  const [track] = stream.getVideoTracks()
  if (track === undefined) throw new DOMException('there is no picture', 'NotFoundError')
  track.contentHint = hint
  return track
}

/** @param which a phone's front or back camera, or a specific `deviceId`. Falls back to any camera if that one is unplugged. */
export const camera = (which: 'user' | 'environment' | { deviceId: string } = 'user'): VideoSource => ({
  shows: 'camera',
  async open() {
    const requestCamera = (chosen: MediaTrackConstraints) =>
      navigator.mediaDevices.getUserMedia({ video: { ...chosen, width: 640, height: 360, frameRate: 15 } })
    const chosen = typeof which === 'string' ? { facingMode: which } : { deviceId: { exact: which.deviceId } }
    const stream = await requestCamera(chosen).catch((error: Error) => {
      if (['OverconstrainedError', 'NotFoundError'].includes(error.name)) return requestCamera({})
      throw error
    })
    return videoTrackOf(stream, 'motion')
  },
})

/** Returns whether the browser supports screen sharing. Phones do not. */
export const canShareScreen = (): boolean => 'mediaDevices' in navigator && 'getDisplayMedia' in navigator.mediaDevices

/** Set this source inside a click handler, because the browser requires a user gesture. */
export const sharedScreen = (): VideoSource => ({
  shows: 'screen',
  open: async () =>
    videoTrackOf(await navigator.mediaDevices.getDisplayMedia({ video: { height: { max: 1080 }, frameRate: 5 } }), 'detail'),
})

/** Streams a canvas, including later changes. */
export const canvasSource = (canvas: HTMLCanvasElement): VideoSource => ({
  shows: 'document',
  open() {
    const track = videoTrackOf(canvas.captureStream(5), 'detail')
    // Redraw regularly. An unchanged canvas sends no frames, so late joiners would see nothing.
    const timer = setInterval(() => {
      if (track.readyState === 'ended') clearInterval(timer)
      else canvas.getContext('2d')?.drawImage(canvas, 0, 0)
    }, 500)
    return Promise.resolve(track)
  },
})
