/**
 * A video participant without a browser. It uses real signalling, ICE and SRTP, at the packet rate of a 360p camera and a voice. Nothing is
 * encoded or decoded: it sends a padded grey frame and padded silence. It requests no retransmission and does not reconnect.
 */
import { randomInt } from 'node:crypto'
import { Audio, PeerConnection, type Track, Video } from 'node-datachannel'
import { WebSocket } from 'ws'
import type { Ending, FromPage, Knocking, Participant, ToPage } from '#contract/video'

export interface LightClient {
  /** The latest participant list, including this client. */
  participants: Participant[]
  /** Packet counts by sender key. */
  received: Map<string, { sound: number; picture: number }>
  messages: { from: string | null; data: unknown }[]
  /** Latency in milliseconds of recent audio packets from other light clients in this process. */
  delays: number[]
  /** Resolves with the reason when the socket closes; undefined if the server gave none. */
  ended: Promise<Ending | undefined>
  tell(message: FromPage): void
  /** @param how `vanish`: drops the connection without a close handshake */
  leave(how?: 'vanish'): Promise<void>
}

/** A key frame of VP8, 160 × 90. */
const greyFrame = Buffer.from('sAUAnQEqoABaAABHCIWFiIWEiAICAnWqAgZ5k+CGqpNdxDqqTXcQ6qk13EOqpNdxDqqTXcQYAP7yiH/V2J8KEE/jebzWrEA=', 'base64')
const silence = Buffer.from([0xf8, 0xff, 0xfe])
/** Audio, large video and small video: milliseconds between frames, packets per frame and bytes per packet. */
export const streamProfiles = [
  { every: 20, packets: 1, bytes: 80, type: 111, ticks: 48 },
  { every: 1000 / 15, packets: 4, bytes: 1100, type: 96, ticks: 90 },
  { every: 125, packets: 1, bytes: 1100, type: 96, ticks: 90 },
] as const
type StreamProfile = Record<keyof (typeof streamProfiles)[0], number>

/** @returns a function that builds the RTP packets of the frame at a time in milliseconds; an audio packet ends with its creation time */
export function createFrameSource({ packets, bytes, type, ticks }: StreamProfile, ssrc: number): (at: number) => Buffer[] {
  let sequence = randomInt(0x10000)
  return (at) =>
    Array.from({ length: packets }, (_, i) => {
      const packet = Buffer.alloc(12 + bytes)
      packet.writeUInt16BE(0x8000 | type | (type === 96 && i === packets - 1 ? 0x80 : 0))
      packet.writeUInt16BE(sequence++ & 0xffff, 2)
      packet.writeUInt32BE(Math.round(at * ticks) >>> 0, 4)
      packet.writeUInt32BE(ssrc, 8)
      if (type === 111) packet.set(silence, 12)
      else if (i === 0) packet.set([0x10, ...greyFrame], 12)
      if (type === 111) packet.writeDoubleBE(performance.now(), packet.length - 8)
      return packet
    })
}

/** @returns a function that sends all frames that are due */
function createSender(track: Track, ssrc: number, profile: StreamProfile): () => void {
  const frameAt = createFrameSource(profile, ssrc)
  let due = performance.now()
  return () => {
    const now = performance.now()
    try {
      for (due = Math.max(due, now - 500); due <= now && track.isOpen(); due += profile.every)
        for (const packet of frameAt(due)) track.sendMessageBinary(packet)
    } catch {
      // The track is closing.
    }
  }
}

/**
 * Joins a room. Resolves once the client is admitted and, if it may publish, connected.
 * @param url base URL of a listening app
 * @param isSilent send audio at the low rate that a browser uses during silence
 * @throws Error when the client is not admitted
 */
export async function joinAsLightClient(url: string, grant: string, isSilent = false, page?: Knocking): Promise<LightClient> {
  const socket = new WebSocket(`${url.replace('http', 'ws')}/api/video/${grant.split('.')[0]}`)
  const connections: PeerConnection[] = []
  const tracks: Track[] = []
  const [entered, ended] = [Promise.withResolvers<void>(), Promise.withResolvers<Ending | undefined>()]
  let ending: Ending | undefined
  let mids: Record<string, string> = {}
  let isWanted = [true, false, false]
  let down: PeerConnection | undefined
  let timer: NodeJS.Timeout | undefined
  const client: LightClient = {
    participants: [],
    received: new Map(),
    messages: [],
    delays: [],
    ended: ended.promise,
    tell: (message) => socket.send(JSON.stringify(message), () => {}),
    async leave(how) {
      if (how === 'vanish') socket.terminate()
      else socket.close(1000)
      await ended.promise
    },
  }

  function connect(): PeerConnection {
    const connection = new PeerConnection('light', { iceServers: [], disableAutoNegotiation: true })
    connection.onLocalDescription((sdp, type) => client.tell({ type: type === 'offer' ? 'offer' : 'answer', sdp }))
    connections.push(connection)
    return connection
  }

  function publish(): void {
    const up = connect()
    const senders = streamProfiles.map((profile, mid) => {
      const media = mid === 0 ? new Audio('0', 'SendOnly') : new Video(String(mid), 'SendOnly')
      if ('addOpusCodec' in media) media.addOpusCodec(profile.type)
      else media.addVP8Codec(profile.type)
      const ssrc = randomInt(2, 2 ** 32)
      media.addSSRC(ssrc, 'light', 'light', String(mid))
      const track = up.addTrack(media)
      tracks.push(track)
      return createSender(track, ssrc, isSilent && mid === 0 ? { ...profile, every: 400 } : profile)
    })
    up.onStateChange((state) => state === 'connected' && entered.resolve())
    up.setLocalDescription('offer')
    timer = setInterval(() => senders.forEach((send, i) => isWanted[i] === true && send()), 20)
    client.tell({ type: 'self', isMuted: false, shows: 'camera', signs: {} })
  }

  function countPackets(track: Track): void {
    const [mid, kind] = [track.mid(), track.type() === 'audio' ? 'sound' : 'picture'] as const
    tracks.push(track)
    track.onMessage((packet) => {
      const from = mids[mid]
      if (from === undefined || ((packet[1] ?? 0) >= 192 && (packet[1] ?? 0) <= 223)) return
      const counted = client.received.get(from) ?? { sound: 0, picture: 0 }
      client.received.set(from, counted)
      counted[kind] += 1
      if (kind === 'sound' && packet.length >= 12 + streamProfiles[0].bytes)
        client.delays[counted.sound % 200] = performance.now() - packet.readDoubleBE(packet.length - 8)
    })
  }

  function handleMessage(message: ToPage): void {
    if (message.type === 'ping') client.tell({ type: 'pong' })
    if (message.type === 'welcome') (message.mayPublish ? publish : entered.resolve)()
    if (message.type === 'answer') connections[0]?.setRemoteDescription(message.sdp, 'answer')
    if (message.type === 'participants') client.participants = message.all
    if (message.type === 'taken') isWanted = [true, message.large, message.small]
    if (message.type === 'message') client.messages.push({ from: message.from, data: message.data })
    if (message.type === 'end') ending = message.why
    if (message.type !== 'down') return
    mids = message.mids
    if (message.sdp === undefined) return
    if (down === undefined) (down = connect()).onTrack(countPackets)
    down.setRemoteDescription(message.sdp, 'offer')
    if (down.signalingState() === 'have-remote-offer') down.setLocalDescription('answer')
  }

  socket.on('open', () => client.tell({ type: 'hello', grant, page }))
  socket.on('message', (data: Buffer) => handleMessage(JSON.parse(data.toString()) as ToPage))
  socket.on('error', entered.reject)
  socket.on('close', () => {
    clearInterval(timer)
    for (const part of [...tracks, ...connections]) part.close()
    entered.reject(new Error(`not let in: ${ending ?? 'no reason given'}`))
    ended.resolve(ending)
  })
  await entered.promise
  return client
}
