/** A minimal test page for the video connection. It plays incoming media and exposes WebRTC statistics. */
import { joinRoom } from '../../shared/video/index.ts'
import { camera, canvasSource } from '../../shared/video/sources.ts'

declare global {
  interface Window {
    bare: typeof bare
    /** Set by the test when the page must connect through the relay. */
    portTo?: (host: string, port: number) => Promise<number>
  }
}

const connections: RTCPeerConnection[] = []

window.RTCPeerConnection = class extends RTCPeerConnection {
  constructor(configuration?: RTCConfiguration) {
    super(configuration)
    connections.push(this)
  }

  override async setRemoteDescription({ type, sdp = '' }: RTCSessionDescriptionInit): Promise<void> {
    const [line, host = '', port] = /^a=candidate:\S+ 1 udp \d+ ([\d.]+) (\d+) typ host.*\r\n/im.exec(sdp) ?? []
    if (window.portTo === undefined || line === undefined) return super.setRemoteDescription({ type, sdp })
    const relayed = line.replace(` ${port} typ`, ` ${await window.portTo(host, Number(port))} typ`)
    return super.setRemoteDescription({ type, sdp: sdp.replaceAll(/^a=candidate:.*\r\n/gm, (one) => (one === line ? relayed : '')) })
  }
}

// Disable audio processing. All participants play the same voice, which would be cancelled as echo.
const getUserMedia = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices)
const raw = { echoCancellation: false, noiseSuppression: false, autoGainControl: false }
navigator.mediaDevices.getUserMedia = (constraints) => getUserMedia(constraints?.audio === undefined ? constraints : { audio: raw })

const messages: unknown[] = []
const room = joinRoom({
  grant: async () => (await fetch(`/grant${location.search}`)).text(),
  onMessage: (data, from) => messages.push({ from, data }),
})
const elements = new Map<string, HTMLMediaElement>()
room.subscribe(() => {
  for (const { key, isMe, sound, picture } of room.view().people)
    for (const [tag, stream = null] of isMe
      ? []
      : ([
          ['audio', sound],
          ['video', picture],
        ] as const)) {
      const element = elements.get(`${key} ${tag}`) ?? document.body.appendChild(document.createElement(tag))
      elements.set(`${key} ${tag}`, Object.assign(element, { autoplay: true }))
      if (element.srcObject !== stream) element.srcObject = stream
    }
})
if (!location.search.includes('watches')) void Promise.all([room.setMuted(false), room.setPicture(camera())])

async function statsOf(stream: MediaStream | undefined): Promise<Partial<RTCInboundRtpStreamStats>> {
  const receiver = connections.flatMap((one) => one.getReceivers()).find(({ track }) => track === stream?.getTracks()[0])
  let found = {}
  ;(await receiver?.getStats())?.forEach((stats: RTCStats) => stats.type === 'inbound-rtp' && (found = stats))
  return found
}

const createCanvasContext = (width: number, height: number) =>
  Object.assign(document.createElement('canvas'), { width, height }).getContext('2d') as CanvasRenderingContext2D

/** Publishes an animated canvas in place of the camera. */
function publishAnimation(paint: (context: CanvasRenderingContext2D) => void): Promise<void> {
  const context = createCanvasContext(640, 360)
  const track = Object.assign(context.canvas.captureStream().getTracks()[0] as MediaStreamTrack, { contentHint: 'motion' })
  setInterval(() => track.readyState === 'live' && paint(context), 1000 / 15)
  return room.setPicture({ shows: 'camera', open: () => Promise.resolve(track) })
}

const bare = {
  room,
  messages,
  camera,
  /** Shows a canvas that is drawn once. */
  draw(colour: string): Promise<void> {
    const context = Object.assign(createCanvasContext(800, 600), { fillStyle: colour })
    context.fillRect(0, 0, 800, 600)
    return room.setPicture(canvasSource(context.canvas))
  },
  /** Returns the RGB value at the centre of a participant's video. */
  colourOf(key: string): number[] {
    const context = createCanvasContext(100, 100)
    context.drawImage(elements.get(`${key} video`) as HTMLVideoElement, 0, 0, 100, 100)
    return [...context.getImageData(50, 50, 1, 1).data].slice(0, 3)
  },
  /** Returns the cumulative receive statistics for each other publisher. */
  async counted() {
    const others = room.view().people.filter(({ isMe, mayPublish }) => !isMe && mayPublish)
    const all = others.map(async ({ key, sound, picture }) => {
      const [audioStats, videoStats] = await Promise.all([statsOf(sound), statsOf(picture)])
      const counted = {
        frames: videoStats.framesDecoded ?? 0,
        width: videoStats.frameWidth ?? 0,
        packets: audioStats.packetsReceived ?? 0,
        lost: audioStats.packetsLost ?? 0,
        samples: audioStats.totalSamplesReceived ?? 0,
        concealed: audioStats.concealedSamples ?? 0,
      }
      return [key, counted] as const
    })
    return Object.fromEntries(await Promise.all(all))
  },
  /** Publishes the low 16 bits of the clock as black and white bars. */
  showClock: () =>
    publishAnimation((context) => {
      const now = Date.now()
      for (let bit = 0; bit < 16; bit++)
        Object.assign(context, { fillStyle: (now >> bit) & 1 ? '#fff' : '#000' }).fillRect(40 * bit, 0, 40, 360)
    }),
  /** Publishes visual noise, which uses all available bandwidth. The fake camera does not. */
  showSnow: () =>
    publishAnimation((context) => {
      for (let flake = 0; flake < 60; flake++)
        Object.assign(context, { fillStyle: `hsl(${360 * Math.random()} 60% 50%)` }).fillRect(
          640 * Math.random(),
          360 * Math.random(),
          20,
          20,
        )
    }),
  /** Measures the video latency in milliseconds for each of the next frames. The participant must be running `showClock`. */
  async delaysOf(key: string, frames: number): Promise<number[]> {
    const [video, context] = [elements.get(`${key} video`) as HTMLVideoElement, createCanvasContext(160, 1)]
    const delays: number[] = []
    while (delays.length < frames) {
      await new Promise((done) => video.requestVideoFrameCallback(done))
      context.drawImage(video, 0, 0, 160, 1)
      const { data } = context.getImageData(0, 0, 160, 1)
      const sentAt = Array.from({ length: 16 }, (_, bit) => ((data[40 * bit + 20] ?? 0) > 127 ? 2 ** bit : 0)).reduce(
        (sum, one) => sum + one,
      )
      delays.push((Date.now() - sentAt) & 0xffff)
    }
    return delays
  },
  /** Plays the last second of a recording. */
  async play(path: string) {
    const video = Object.assign(document.createElement('video'), { src: URL.createObjectURL(await (await fetch(path)).blob()) })
    const once = (event: string) =>
      new Promise((done, fail) => {
        video.addEventListener(event, done)
        video.addEventListener('error', () => fail(new Error(video.error?.message)))
      })
    await once('loadedmetadata')
    video.currentTime = Math.max(0, video.duration - 1)
    await Promise.all([once('ended'), video.play()])
    const { webkitAudioDecodedByteCount: soundBytes } = video as unknown as { webkitAudioDecodedByteCount: number }
    return { seconds: video.duration, frames: video.getVideoPlaybackQuality().totalVideoFrames, soundBytes }
  },
}
window.bare = bare
