/** What a picture can come from. */
import type { Source } from './connection.ts'

function pictureOf(stream: MediaStream, hint: 'motion' | 'detail'): MediaStreamTrack {
  const [track] = stream.getVideoTracks()
  if (track === undefined) throw new DOMException('there is no picture', 'NotFoundError')
  track.contentHint = hint
  return track
}

/** @param which the front or the back of a phone, or the `deviceId` of one camera among several; once that is unplugged, any */
export const camera = (which: 'user' | 'environment' | { deviceId: string } = 'user'): Source => ({
  shows: 'camera',
  async open() {
    const ask = (chosen: MediaTrackConstraints) =>
      navigator.mediaDevices.getUserMedia({ video: { ...chosen, width: 640, height: 360, frameRate: 15 } })
    const chosen = typeof which === 'string' ? { facingMode: which } : { deviceId: { exact: which.deviceId } }
    const stream = await ask(chosen).catch((error: Error) => {
      if (['OverconstrainedError', 'NotFoundError'].includes(error.name)) return ask({})
      throw error
    })
    return pictureOf(stream, 'motion')
  },
})

/** Phones cannot. */
export const canShareScreen = (): boolean => 'mediaDevices' in navigator && 'getDisplayMedia' in navigator.mediaDevices

/** Set it within the tap that asks for it. */
export const sharedScreen = (): Source => ({
  shows: 'screen',
  open: async () => pictureOf(await navigator.mediaDevices.getDisplayMedia({ video: { height: { max: 1080 }, frameRate: 5 } }), 'detail'),
})

/** Whatever is drawn on a canvas, now and later. */
export const drawing = (canvas: HTMLCanvasElement): Source => ({
  shows: 'document',
  open() {
    const track = pictureOf(canvas.captureStream(5), 'detail')
    // A canvas that stands still sends nothing, and whoever comes later would see nothing.
    const timer = setInterval(() => {
      if (track.readyState === 'ended') clearInterval(timer)
      else canvas.getContext('2d')?.drawImage(canvas, 0, 0)
    }, 500)
    return Promise.resolve(track)
  },
})
