/** One attempt to be in a room: a WebSocket, a connection up and one down. Whatever fails, all three are given up, and join.ts makes another. */
import type { Ending, FromPage, Knocking, Line, Participant, ToPage } from '#contract/video'
import type { Own } from './own.ts'

/** Bits a second at most. The browser sends less when the line carries less, and gives the sound its share first. */
const most = { sound: 24_000, camera: 500_000, detail: 900_000, small: 70_000 }
const smallEdge = 240
/** Of the sound that comes down. */
const mostLost = 0.08
/** Seconds: without a word of the server; until the first packets must pass; for which they may stay away. */
const patience = { silent: 10, connecting: 15, disconnected: 4 }

export interface CallParts {
  own: Own
  /** What the line up carries. */
  lineUp: () => Line
  changed: () => void
  onMessage: (data: unknown, from: string | null) => void
  /** Once. @param why undefined: it was lost */
  ended: (why: Ending | undefined) => void
}

export class Call {
  /** Undefined until it is let in. */
  me: string | undefined
  participants: Participant[] | undefined
  readonly #parts: CallParts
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

  constructor(grant: string, page: Knocking, parts: CallParts) {
    this.#parts = parts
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
        this.#down = this.#connection(message.relays)
        if (message.mayPublish) this.#publish(this.#connection(message.relays))
        break
      case 'participants':
        this.participants = message.all
    }
    this.#parts.changed()
  }

  #inTurn(work: () => Promise<unknown>): void {
    this.#turn = this.#turn.then(async () => void (this.#hasEnded || (await work()))).catch(() => this.#end(undefined))
  }

  /** Its own addresses are not told: the server answers where it is called from. */
  #connection(iceServers: RTCIceServer[]): RTCPeerConnection {
    const connection = new RTCPeerConnection({ iceServers, bundlePolicy: 'max-bundle' })
    connection.addEventListener('connectionstatechange', () =>
      connection.connectionState === 'failed' ? this.#end(undefined) : this.#parts.changed(),
    )
    this.#troubled.set(connection, 0)
    return connection
  }

  #publish(up: RTCPeerConnection): void {
    this.#up = up
    up.addTransceiver('audio', {
      direction: 'sendonly',
      sendEncodings: [{ maxBitrate: most.sound, priority: 'high', networkPriority: 'high' }],
    })
    for (const maxBitrate of [most.camera, most.small])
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

  /** Sends what there is now, as far as anybody takes it and the line carries it. */
  sendOwn(): void {
    this.#inTurn(async () => {
      const [sound, large, small] = this.#up?.getTransceivers().map(({ sender }) => sender) ?? []
      const { own, lineUp } = this.#parts
      const picture = lineUp() === 'sound' ? null : own.picture
      const { width = 640, height = 360 } = picture?.large.getSettings() ?? {}
      await send(sound, own.sound)
      await send(large, this.#taken.large ? picture?.large : null, {
        maxBitrate: picture?.source.shows === 'camera' ? most.camera : most.detail,
      })
      await send(small, this.#taken.small ? picture?.small : null, {
        maxFramerate: 8,
        scaleResolutionDownBy: Math.max(1, Math.max(width, height) / smallEdge),
      })
    })
  }

  /** Once a second: gives up what is dead. */
  watch(): void {
    if (++this.#silent > patience.silent) return this.#end(undefined)
    for (const [connection, before] of this.#troubled) {
      const state = connection.connectionState
      const seconds = state === 'connected' || connection.localDescription === null ? 0 : before + 1
      this.#troubled.set(connection, seconds)
      if (seconds > (state === 'disconnected' ? patience.disconnected : patience.connecting)) this.#end(undefined)
    }
  }

  /** Bits a second that the browser believes the line carries up; endless while no picture tries it. */
  async bitsUp(): Promise<number> {
    let bits = Infinity
    if (this.#up?.getSenders().some(({ track }) => track?.kind === 'video') !== true) return bits
    const all = await this.#up.getStats()
    all.forEach((stats: RTCIceCandidatePairStats) => (bits = Math.min(bits, stats.availableOutgoingBitrate ?? Infinity)))
    return bits
  }

  /** Since it was last asked: sound did not come even when asked for again, or of the pictures came only pieces, or nothing while sound was lost. */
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
    const isAwaited = this.participants?.some(({ key }) => this.trackOf(key, 'video') !== undefined) === true
    const isPictureStuck = now.frames === before.frames && (now.pieces > before.pieces || (isAwaited && lost > 0))
    return isPictureStuck || lost > Math.max(2, mostLost * (now.sound - before.sound))
  }

  #end(why: Ending | undefined): void {
    if (this.#hasEnded) return
    this.close(4000)
    this.#parts.ended(why)
  }

  /** @param code 1000: one leaves */
  close(code: number): void {
    this.#hasEnded = true
    this.#socket.close(code)
    // A little later, so that the server hears why before it sees them end.
    setTimeout(() => [this.#up, this.#down].forEach((connection) => connection?.close()), code === 1000 ? 300 : 0)
  }
}

async function send(
  sender: RTCRtpSender | undefined,
  track: MediaStreamTrack | null = null,
  how?: RTCRtpEncodingParameters,
): Promise<void> {
  if (sender === undefined) return
  if (sender.track !== track) await sender.replaceTrack(track)
  if (how === undefined) return
  const parameters = sender.getParameters()
  // One that is not active gets no share of the line.
  for (const encoding of parameters.encodings) Object.assign(encoding, how, { active: track !== null })
  // A browser that cannot do it sends the picture as it is.
  await sender.setParameters(parameters).catch(() => {})
}
