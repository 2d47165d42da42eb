/**
 * Uses Janus VideoRoom as the SFU, through its JSON API. Clients send only media to Janus, never signalling. For recording, Janus forwards
 * RTP to a local port. If the connection to Janus closes, this process exits and Janus drops the session.
 */
import { randomUUID } from 'node:crypto'
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { WebSocket } from 'ws'
import { type Forwarding, kinds, type MediaSettings, type Report, type Wanted } from './orders.ts'
import { sectionsOfOffer } from './sdp.ts'

interface Said {
  janus: string
  transaction?: string
  sender?: number
  data?: { id: number }
  error?: { reason: string }
  jsep?: { type: string; sdp: string }
  mid?: string
  receiving?: boolean
  plugindata?: {
    data: {
      error?: string
      error_code?: number
      streams?: { mid: string; active?: boolean; feed_id?: string }[]
      forwarders?: { stream_id: number }[]
    }
  }
}

const errors = { roomExists: 427, noSuchFeed: 428 }
const patienceMilliseconds = 10_000

/** Opens a Janus session, to which plugin handles can be attached. */
async function openSession(url: string, secret: string) {
  const socket = new WebSocket(url, 'janus-protocol')
  const [[{ socket: line }]] = (await Promise.all([once(socket, 'upgrade'), once(socket, 'open')])) as [
    [{ socket: { localAddress: string } }],
    unknown,
  ]
  socket.on('close', () => {
    throw new Error('the connection to Janus closed')
  })
  const waiting = new Map<string, (said: Said) => void>()
  const handles = new Map<number, (said: Said) => void>()
  socket.on('message', (data: Buffer) => {
    const said = JSON.parse(data.toString()) as Said
    handles.get(said.sender ?? 0)?.(said)
    waiting.get(said.transaction ?? '')?.(said)
  })
  const session: { session_id?: number | undefined } = {}

  /** Sends a request and waits for the reply. The last argument is a plugin error code to treat as success. */
  function ask(janus: string, more: object = {}, bearable?: number): Promise<Said> {
    const transaction = randomUUID()
    socket.send(JSON.stringify({ janus, transaction, apisecret: secret, ...session, ...more }))
    return new Promise<Said>((done, fail) => {
      const timer = setTimeout(() => fail(new Error('the request to Janus timed out')), patienceMilliseconds)
      waiting.set(transaction, (said) => {
        if (said.janus === 'ack' && janus === 'message') return
        clearTimeout(timer)
        const { error = said.error?.reason, error_code: code } = said.plugindata?.data ?? {}
        if (error === undefined || (code !== undefined && code === bearable)) done(said)
        else fail(new Error(`Janus: ${error}`))
      })
    }).finally(() => waiting.delete(transaction))
  }

  session.session_id = (await ask('create')).data?.id
  // A keepalive timeout is an unhandled rejection, which ends the process on purpose.
  setInterval(() => void ask('keepalive'), 5000)
  return {
    /** This process's address as seen by Janus. */
    address: line.localAddress,
    async attach(hear: (said: Said) => void) {
      const id = (await ask('attach', { plugin: 'janus.plugin.videoroom' })).data?.id ?? 0
      handles.set(id, hear)
      return {
        say: (body: object, jsep?: Said['jsep'], bearable?: number) => ask('message', { handle_id: id, body, jsep }, bearable),
        detach: () => (handles.delete(id), ask('detach', { handle_id: id })),
      }
    },
  }
}

type Handle = Awaited<ReturnType<Awaited<ReturnType<typeof openSession>>['attach']>>

interface Seat {
  room: string
  up?: Handle
  down?: Handle
  /** `feed mid` of each subscribed stream. */
  taken: Set<string>
  wanted: Wanted[]
  awaitsAnswer: boolean
  /** The mids on which Janus is receiving packets. */
  flowing: Set<string>
  untap?: (() => Promise<void>) | undefined
}

const streamOf = (name: string) => ({ feed: name.split(' ')[0], mid: name.split(' ')[1] })

export async function openJanus({ url, secret }: NonNullable<MediaSettings['janus']>, report: (what: Report) => void): Promise<Forwarding> {
  const session = await openSession(url, secret)
  const keeper = await session.attach(() => {})
  const seats = new Map<string, Seat>()

  async function seatOf(id: string, room: string): Promise<Seat> {
    const known = seats.get(id)
    if (known !== undefined) return known
    const seat: Seat = { room, taken: new Set(), wanted: [], awaitsAnswer: false, flowing: new Set() }
    seats.set(id, seat)
    const codecs = { audiocodec: 'opus', videocodec: 'vp8', opus_fec: true, opus_dtx: true }
    await keeper.say({ request: 'create', room, publishers: 60, is_private: true, ...codecs }, undefined, errors.roomExists)
    return seat
  }

  const hearDown = (id: string, seat: Seat) => (said: Said) => {
    if (said.janus === 'hangup') report({ said: 'failed', seat: id, why: 'the connection ended' })
    const streams = said.plugindata?.data.streams
    if (streams === undefined) return
    const mids = streams.flatMap(({ mid, active, feed_id: feed }) => (active === false || feed === undefined ? [] : [[mid, feed] as const]))
    seat.awaitsAnswer ||= said.jsep !== undefined
    report({ said: 'down', seat: id, mids: Object.fromEntries(mids), ...(said.jsep === undefined ? {} : { sdp: said.jsep.sdp }) })
  }

  /** Updates a seat's subscriptions. Janus itself removes the streams of publishers who have left. */
  async function subscribe(id: string, seat: Seat): Promise<void> {
    if (seat.awaitsAnswer) return
    const isThere = (name: string) => seats.has(streamOf(name).feed ?? '')
    const wanted = seat.wanted
      .flatMap(({ seat: from, picture }) => [`${from} 0`, ...(picture === null ? [] : [`${from} ${kinds.indexOf(picture)}`])])
      .filter(isThere)
    const more = wanted.filter((name) => !seat.taken.has(name)).map(streamOf)
    const less = [...seat.taken].filter((name) => !wanted.includes(name) && isThere(name)).map(streamOf)
    if (more.length + less.length === 0) return
    const change = { ...(more.length > 0 ? { subscribe: more } : {}), ...(less.length > 0 ? { unsubscribe: less } : {}) }
    const body =
      seat.down === undefined ? { request: 'join', ptype: 'subscriber', room: seat.room, streams: more } : { request: 'update', ...change }
    const down = seat.down ?? (await session.attach(hearDown(id, seat)))
    const said = await down.say(body, undefined, errors.noSuchFeed)
    // A publisher has just left. An updated subscription list will follow.
    if (said.plugindata?.data.error !== undefined) return void (seat.down === undefined && (await down.detach()))
    seat.down = down
    seat.taken = new Set(wanted)
  }

  /** Makes Janus forward a stream to a local UDP port. @returns a function that stops it */
  async function copy(id: string, room: string, kind: 'sound' | 'large', take: (packet: Buffer) => void): Promise<() => Promise<unknown>> {
    const isSix = session.address.includes(':')
    const port = createSocket(isSix ? 'udp6' : 'udp4').bind(0, session.address)
    await once(port, 'listening')
    const ssrc = Buffer.from(randomUUID().slice(0, 8), 'hex').readUInt32BE() >>> 1 || 1
    // The random SSRC stops other senders from injecting packets into the recording.
    port.on('message', (packet) => packet.length >= 12 && packet.readUInt32BE(8) === ssrc && take(packet))
    const streams = [{ mid: String(kinds.indexOf(kind)), port: port.address().port, ssrc }]
    const whose = { room, publisher_id: id }
    const said = await keeper
      .say({ request: 'rtp_forward', ...whose, host: session.address, host_family: isSix ? 'ipv6' : 'ipv4', streams })
      .catch((error: unknown) => {
        port.close()
        throw error
      })
    return () => {
      port.close()
      return keeper
        .say({ request: 'stop_rtp_forward', ...whose, stream_id: said.plugindata?.data.forwarders?.[0]?.stream_id })
        .catch(() => {})
    }
  }

  return {
    async publish(id, room, offer) {
      sectionsOfOffer(offer)
      const seat = await seatOf(id, room)
      seat.up = await session.attach(({ janus, mid = '', receiving }) => {
        if (janus === 'webrtcup') report({ said: 'live', seat: id })
        if (janus === 'hangup') report({ said: 'failed', seat: id, why: 'the connection ended' })
        if (janus === 'media') seat.flowing[receiving === true ? 'add' : 'delete'](mid)
      })
      const { jsep } = await seat.up.say({ request: 'joinandconfigure', ptype: 'publisher', room, id }, { type: 'offer', sdp: offer })
      report({ said: 'answer', seat: id, sdp: jsep?.sdp ?? '' })
    },
    async receive(id, room, wanted) {
      const seat = await seatOf(id, room)
      seat.wanted = wanted
      await subscribe(id, seat)
    },
    async answer(id, sdp) {
      const seat = seats.get(id)
      if (seat?.down === undefined) return
      seat.awaitsAnswer = false
      await seat.down.say({ request: 'start' }, { type: 'answer', sdp })
      await subscribe(id, seat)
    },
    async tap(id, take) {
      const seat = seats.get(id)
      if (seat === undefined) return
      await seat.untap?.()
      seat.untap = undefined
      if (take === undefined) return
      const ends = await Promise.all((['sound', 'large'] as const).map((kind) => copy(id, seat.room, kind, (packet) => take(kind, packet))))
      seat.untap = async () => void (await Promise.all(ends.map((end) => end())))
    },
    askKeyFrame(id) {
      const asked = seats.get(id)?.up?.say({ request: 'configure', streams: [{ mid: '1', keyframe: true }] })
      asked?.catch(() => {})
    },
    async leave(id) {
      const seat = seats.get(id)
      if (seat === undefined) return
      seats.delete(id)
      await Promise.allSettled([seat.up?.detach(), seat.down?.detach()])
      if (![...seats.values()].some(({ room }) => room === seat.room)) await keeper.say({ request: 'destroy', room: seat.room })
    },
    flowing: () => [...seats].filter(([, { flowing }]) => flowing.size > 0).map(([id]) => id),
  }
}
