/**
 * One connection attempt to a room: a WebSocket, an uplink and a downlink. If any of them fails, all three are closed and join.ts starts a
 * new attempt.
 */
import type { Ending, FromPage, Knocking, Line, Participant, ToPage } from '#contract/video'
import type { LocalMedia } from './localMedia.ts'

/** Maximum bits per second. On a slower connection the browser sends less and gives audio priority. */
const maxBitrates = { sound: 24_000, camera: 500_000, detail: 900_000, small: 70_000 }
const thumbnailEdgePixels = 240
/** The highest acceptable loss rate of incoming audio. */
const maxAudioLoss = 0.08
/** Timeouts in seconds: without a server message, until media connects, and while media is disconnected. */
const timeoutSeconds = { silent: 10, connecting: 15, disconnected: 4 }
/** After these seconds the user and the room are told that there is no media. The attempt goes on until its timeout. */
const warningSeconds = { connecting: 6, disconnected: 1 }

export interface CallOptions {
  own: LocalMedia
  /** Returns the uplink quality. */
  lineUp: () => Line
  changed: () => void
  /** Called whenever the attempt finds that its media connections work, or that they do not. */
  onMediaCheck: (hasNoMedia: boolean) => void
  onMessage: (data: unknown, from: string | null) => void
  /**
   * Called once.
   * @param why undefined if the connection was lost
   */
  ended: (why: Ending | undefined) => void
}

export class Call {
  /** This participant's key. Undefined until the server admits them. */
  me: string | undefined
  participants: Participant[] | undefined
  withoutMedia: Pick<Participant, 'key' | 'name'>[] = []
  readonly #parts: CallOptions
  readonly #socket: WebSocket
  #up: RTCPeerConnection | undefined
  #down: RTCPeerConnection | undefined
  #mids: Record<string, string> = {}
  #taken = { large: false, small: false }
  #turn = Promise.resolve()
  #silent = 0
  readonly #troubled = new Map<RTCPeerConnection, number>()
  #came = { sound: 0, lost: 0, pieces: 0, frames: 0 }
  #hasEnded = false

  constructor(grant: string, page: Knocking, options: CallOptions) {
    this.#parts = options
    this.#socket = new WebSocket(`${location.origin.replace('http', 'ws')}/api/video/${grant.split('.')[0]}`)
    this.#socket.addEventListener('open', () => this.#socket.send(JSON.stringify({ type: 'hello', grant, page })))
    this.#socket.addEventListener('message', ({ data }) => this.#hear(JSON.parse(data as string) as ToPage))
    this.#socket.addEventListener('close', () => this.#end(undefined))
  }

  get isConnected(): boolean {
    return this.participants !== undefined && (this.#up === undefined || this.#up.connectionState === 'connected')
  }

  tell(message: FromPage): boolean {
    const can = this.me !== undefined && this.#socket.readyState === WebSocket.OPEN
    if (can) this.#socket.send(JSON.stringify(message))
    return can
  }

  trackOf(key: string, kind: 'audio' | 'video'): MediaStreamTrack | undefined {
    if (this.#hasEnded) return undefined
    return this.#down?.getTransceivers().find(({ mid, receiver }) => this.#mids[mid ?? ''] === key && receiver.track.kind === kind)
      ?.receiver.track
  }

  #hear(message: ToPage): void {
    this.#silent = 0
    if (this.#hasEnded) return
    switch (message.type) {
      case 'ping':
        return void this.tell({ type: 'pong' })
      case 'message':
        return this.#parts.onMessage(message.data, message.from)
      case 'end':
        return this.#end(message.why)
      case 'answer':
        return this.#inTurn(async () => this.#up?.setRemoteDescription({ type: 'answer', sdp: message.sdp }))
      case 'down':
        return this.#inTurn(() => this.#receive(message.sdp, message.mids))
      case 'taken':
        this.#taken = message
        return this.sendOwn()
      case 'welcome':
        this.me = message.key
        try {
          this.#down = this.#connection(message.relays)
          if (message.mayPublish) this.#publish(this.#connection(message.relays))
        } catch {
          // Some browsers have WebRTC switched off.
          return this.#failMedia()
        }
        break
      case 'participants':
        this.participants = message.all
        this.withoutMedia = message.withoutMedia ?? []
    }
    this.#parts.changed()
  }

  #inTurn(work: () => Promise<unknown>): void {
    this.#turn = this.#turn.then(async () => void (this.#hasEnded || (await work()))).catch(() => this.#end(undefined))
  }

  /** Creates a peer connection. Local ICE candidates are not sent, because the server replies to the packets' source address. */
  #connection(iceServers: RTCIceServer[]): RTCPeerConnection {
    const connection = new RTCPeerConnection({ iceServers, bundlePolicy: 'max-bundle' })
    connection.addEventListener('connectionstatechange', () =>
      connection.connectionState === 'failed' ? this.#failMedia() : this.#parts.changed(),
    )
    this.#troubled.set(connection, 0)
    return connection
  }

  #publish(up: RTCPeerConnection): void {
    this.#up = up
    up.addTransceiver('audio', {
      direction: 'sendonly',
      sendEncodings: [{ maxBitrate: maxBitrates.sound, priority: 'high', networkPriority: 'high' }],
    })
    for (const maxBitrate of [maxBitrates.camera, maxBitrates.small])
      up.addTransceiver('video', { direction: 'sendonly', sendEncodings: [{ maxBitrate }] })
    this.#inTurn(async () => {
      const offer = await up.createOffer()
      await up.setLocalDescription(offer)
      this.tell({ type: 'offer', sdp: offer.sdp ?? '' })
    })
    this.sendOwn()
  }

  async #receive(sdp: string | undefined, mids: Record<string, string>): Promise<void> {
    if (sdp !== undefined && this.#down !== undefined) {
      await this.#down.setRemoteDescription({ type: 'offer', sdp })
      const answer = await this.#down.createAnswer()
      await this.#down.setLocalDescription(answer)
      this.tell({ type: 'answer', sdp: answer.sdp ?? '' })
    }
    this.#mids = mids
    this.#parts.changed()
  }

  /** Sends the current local tracks. Video is sent only if it has subscribers and the uplink can carry it. */
  sendOwn(): void {
    this.#inTurn(async () => {
      const [sound, large, small] = this.#up?.getTransceivers().map(({ sender }) => sender) ?? []
      const { own, lineUp } = this.#parts
      const picture = lineUp() === 'sound' ? null : own.picture
      const { width = 640, height = 360 } = picture?.large.getSettings() ?? {}
      await updateSender(sound, own.sound)
      await updateSender(large, this.#taken.large ? picture?.large : null, {
        maxBitrate: picture?.source.shows === 'camera' ? maxBitrates.camera : maxBitrates.detail,
      })
      await updateSender(small, this.#taken.small ? picture?.small : null, {
        maxFramerate: 8,
        scaleResolutionDownBy: Math.max(1, Math.max(width, height) / thumbnailEdgePixels),
      })
    })
  }

  /** Checks the media connections, and ends the attempt if a timeout has passed. Call it once per second. */
  watch(): void {
    if (++this.#silent > timeoutSeconds.silent) return this.#end(undefined)
    for (const [connection, before] of this.#troubled) {
      const state = connection.connectionState
      const seconds = state === 'connected' || connection.localDescription === null ? 0 : before + 1
      this.#troubled.set(connection, seconds)
      const phase = state === 'disconnected' ? state : 'connecting'
      if (seconds > timeoutSeconds[phase]) return this.#failMedia()
      if (seconds > warningSeconds[phase]) this.#parts.onMediaCheck(true)
    }
    const used = [this.#up, this.#down?.localDescription === null ? undefined : this.#down].filter((one) => one !== undefined)
    if (used.length > 0 && used.every(({ connectionState }) => connectionState === 'connected')) this.#parts.onMediaCheck(false)
  }

  #failMedia(): void {
    if (this.#hasEnded) return
    this.#parts.onMediaCheck(true)
    this.#end(undefined)
  }

  /** Returns the browser's uplink estimate in bits per second, or Infinity while no video is sent. */
  async bitsUp(): Promise<number> {
    let bits = Infinity
    if (this.#up?.getSenders().some(({ track }) => track?.kind === 'video') !== true) return bits
    const all = await this.#up.getStats()
    all.forEach((stats: RTCIceCandidatePairStats) => (bits = Math.min(bits, stats.availableOutgoingBitrate ?? Infinity)))
    return bits
  }

  /**
   * Returns whether the downlink was congested since the last call. That means audio was lost despite retransmission, or no video frame was
   * decoded although video packets arrived or audio was lost.
   */
  async isChokedDown(): Promise<boolean> {
    const [before, now] = [this.#came, { sound: 0, lost: 0, pieces: 0, frames: 0 }]
    const all = await this.#down?.getStats()
    all?.forEach(({ type, kind, packetsReceived = 0, packetsLost = 0, framesDecoded = 0 }: RTCInboundRtpStreamStats) => {
      if (type !== 'inbound-rtp') return
      now[kind === 'audio' ? 'sound' : 'pieces'] += packetsReceived
      now.lost += kind === 'audio' ? packetsLost : 0
      now.frames += framesDecoded
    })
    this.#came = now
    const lost = now.lost - before.lost
    const expectsVideo = this.participants?.some(({ key }) => this.trackOf(key, 'video') !== undefined) === true
    const isPictureStuck = now.frames === before.frames && (now.pieces > before.pieces || (expectsVideo && lost > 0))
    return isPictureStuck || lost > Math.max(2, maxAudioLoss * (now.sound - before.sound))
  }

  #end(why: Ending | undefined): void {
    if (this.#hasEnded) return
    this.close(4000)
    this.#parts.ended(why)
  }

  /** @param code the WebSocket close code; 1000 means that the user left */
  close(code: number): void {
    this.#hasEnded = true
    this.#socket.close(code)
    // Delay this so that the server receives the close code before the media connections end.
    setTimeout(() => [this.#up, this.#down].forEach((connection) => connection?.close()), code === 1000 ? 300 : 0)
  }
}

async function updateSender(
  sender: RTCRtpSender | undefined,
  track: MediaStreamTrack | null = null,
  settings?: RTCRtpEncodingParameters,
): Promise<void> {
  if (sender === undefined) return
  if (sender.track !== track) await sender.replaceTrack(track)
  if (settings === undefined) return
  const parameters = sender.getParameters()
  // An inactive encoding is allocated no bandwidth.
  for (const encoding of parameters.encodings) Object.assign(encoding, settings, { active: track !== null })
  // If the browser rejects the parameters, it sends the video unchanged.
  await sender.setParameters(parameters).catch(() => {})
}
