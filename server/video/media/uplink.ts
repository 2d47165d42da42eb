/** The three streams that one client sends. Each requests lost packets again and passes packets to its consumers. */
import { Audio, Video } from 'node-datachannel'
import type { StreamKind } from './protocol.ts'
import type { Peer } from './peer.ts'
import { buildTransportFeedback, splitCompoundRtcp, buildRtcp, rtcpTypes } from './rtcp.ts'
import { extensionOf, isRtcp, payloadOf, readVp8, unwrapSequence } from './rtp.ts'
import { sectionsOfOffer } from './sdp.ts'

/** Each consumer overwrites the header in `bytes`. The other fields keep the original values. */
export interface Packet {
  bytes: Buffer
  /** The sequence number, extended beyond 16 bits. */
  index: number
  time: number
  /** A consumer can start here: any audio packet, or the start of a key frame. */
  isEntry: boolean
  pictureId: number
  /** Offset of the picture id in `bytes`, or 0 if there is none. */
  pictureIdAt: number
}

export interface PacketConsumer {
  take(packet: Packet): void
  /** Receives the sender's NTP time (two words) for an RTP timestamp, which keeps audio and video in sync. */
  takeClock?(seconds: number, fraction: number, time: number): void
}

/** Packets buffered for retransmission: a few seconds' worth. */
const bufferSize = 512
const nackLimits = { milliseconds: 50, times: 10 }
const keyFrameMilliseconds = 500
/** Five times a client's normal rate. A flood would be multiplied by the number of participants. */
const maxPacketsPerSecond = 600
/** The minimum interval between forwarded sender reports. */
const clockMilliseconds = 100
const arrivalsExtension = 'http://www.ietf.org/id/draft-holmer-rmcat-transport-wide-cc-extensions-01'

export class IncomingStream {
  readonly takers = new Set<PacketConsumer>()
  readonly #isSound: boolean
  readonly #send: (packet: Buffer) => void
  readonly #packets: (Packet | undefined)[] = Array.from({ length: bufferSize })
  readonly #missing = new Map<number, { askedAt: number; times: number }>()
  #ssrc = 0
  #highest = -1
  #reported = { highest: -1, lost: 0 }
  #received = 0
  #clock = { middle: 0, at: 0 }
  #keyFrame = { isWanted: false, askedAt: -Infinity }

  constructor(isAudio: boolean, send: (packet: Buffer) => void) {
    this.#isSound = isAudio
    this.#send = send
  }

  find(index: number): Packet | undefined {
    const packet = this.#packets[index % bufferSize]
    return packet?.index === index ? packet : undefined
  }

  /** Requests a key frame. Requests are combined, so the sender gets at most two per second. */
  askKeyFrame(): void {
    this.#keyFrame.isWanted = !this.#isSound
  }

  arrive(bytes: Buffer): void {
    if (this.#received >= maxPacketsPerSecond) return
    this.#ssrc = bytes.readUInt32BE(8)
    if (this.#highest < 0) this.#highest = this.#reported.highest = 0xffff + bytes.readUInt16BE(2)
    const index = unwrapSequence(bytes.readUInt16BE(2), this.#highest)
    if (index <= this.#highest - bufferSize || this.find(index) !== undefined) return
    this.#received += 1
    if (index - this.#highest < 100)
      for (let lost = this.#highest + 1; lost < index; lost++) this.#missing.set(lost, { askedAt: 0, times: 0 })
    this.#missing.delete(index)
    this.#highest = Math.max(this.#highest, index)
    const packet = { bytes, index, time: bytes.readUInt32BE(4), isEntry: this.#isSound, pictureId: 0, pictureIdAt: 0 }
    if (!this.#isSound) {
      const payload = payloadOf(bytes)
      const { beginsKeyFrame, pictureIdAt } = readVp8(payload)
      packet.isEntry = beginsKeyFrame
      if (beginsKeyFrame) this.#keyFrame.isWanted = false
      if (pictureIdAt > 0 && payload.length >= 4) {
        packet.pictureIdAt = payload.byteOffset - bytes.byteOffset + pictureIdAt
        packet.pictureId = payload.readUInt16BE(pictureIdAt) & 0x7fff
      }
    }
    this.#packets[index % bufferSize] = packet
    for (const consumer of this.takers) consumer.take(packet)
  }

  hear(compound: Buffer, now: number): void {
    for (const { type, part } of splitCompoundRtcp(compound)) {
      if (type !== rtcpTypes.senderReport || part.length < 28 || part.readUInt32BE(4) !== this.#ssrc) continue
      if (this.#clock.at > 0 && now - this.#clock.at < clockMilliseconds) return
      this.#clock = { middle: part.readUInt32BE(10), at: now }
      for (const consumer of this.takers) consumer.takeClock?.(part.readUInt32BE(8), part.readUInt32BE(12), part.readUInt32BE(16))
    }
  }

  /** Sends the pending key frame request, and NACKs for missing packets. */
  mend(now: number): void {
    if (this.#keyFrame.isWanted && this.#highest >= 0 && now - this.#keyFrame.askedAt >= keyFrameMilliseconds) {
      this.#keyFrame = { isWanted: false, askedAt: now }
      this.#send(buildRtcp(rtcpTypes.payload, 1, [1, this.#ssrc]))
    }
    if (this.#missing.size === 0) return
    const nacks: number[] = []
    for (const [index, missing] of this.#missing) {
      if (missing.times >= nackLimits.times || index <= this.#highest - bufferSize) this.#missing.delete(index)
      else if (now - missing.askedAt >= nackLimits.milliseconds && nacks.length < 200) {
        this.#missing.set(index, { askedAt: now, times: missing.times + 1 })
        nacks.push(index << 16)
      }
    }
    if (nacks.length > 0) this.#send(buildRtcp(rtcpTypes.transport, 1, [1, this.#ssrc, ...nacks]))
  }

  /** Sends a receiver report with the loss and the timing for round-trip measurement. Called once a second. */
  report(now: number): void {
    if (this.#received === 0) return
    const expected = this.#highest - this.#reported.highest
    const lost = Math.max(0, expected - this.#received)
    this.#reported = { highest: this.#highest, lost: this.#reported.lost + lost }
    this.#received = 0
    const losses = (Math.min(255, Math.floor((256 * lost) / Math.max(1, expected))) << 24) | (this.#reported.lost & 0x7fffff)
    const since = this.#clock.middle === 0 ? 0 : Math.round((now - this.#clock.at) * 65.536)
    this.#send(buildRtcp(rtcpTypes.receiverReport, 1, [1, this.#ssrc, losses, this.#highest - 0x10000, 0, this.#clock.middle, since]))
  }
}

export class Uplink {
  readonly peer: Peer
  readonly streams: Record<StreamKind, IncomingStream>
  heardAt = -Infinity
  #send: (packet: Buffer) => void = () => {}
  /** Arrival times since the last feedback, by transport-wide sequence number. */
  #arrivals = { ssrc: 0, count: 0, first: -1, times: [] as (number | undefined)[] }

  /** @throws Error if the offer does not have our client's layout */
  constructor(peer: Peer, offer: string) {
    this.peer = peer
    const [sound, large, small] = sectionsOfOffer(offer).map((section, i) => this.#accept(section, i === 0)) as [
      IncomingStream,
      IncomingStream,
      IncomingStream,
    ]
    this.streams = { sound, large, small }
    peer.take(offer, 'offer')
  }

  #accept({ mid, type, text }: { mid: string; type: number; text: string }, isAudio: boolean): IncomingStream {
    const media = isAudio ? new Audio(mid, 'RecvOnly') : new Video(mid, 'RecvOnly')
    if ('addOpusCodec' in media) media.addOpusCodec(type)
    else media.addVP8Codec(type)
    const extension = Number(/^a=extmap:([1-9]|1[0-4]) \S+transport-wide-cc-extensions-01/m.exec(text)?.[1] ?? 0)
    if (extension > 0)
      for (const line of [`a=extmap:${extension} ${arrivalsExtension}`, `a=rtcp-fb:${type} transport-cc`]) media.parseSdpLine(line)
    const send = this.peer.add(media, (packet) => {
      const now = performance.now()
      if (isRtcp(packet)) return stream.hear(packet, now)
      if (packet.length < 12) return
      this.heardAt = now
      const number = extension > 0 ? extensionOf(packet, extension) : undefined
      if (number !== undefined) this.#note(number, packet.readUInt32BE(8), now)
      stream.arrive(packet)
    })
    const stream = new IncomingStream(isAudio, send)
    this.#send = send
    return stream
  }

  #note(number: number, ssrc: number, now: number): void {
    const arrivals = this.#arrivals
    const offset = (number - arrivals.first) & 0xffff
    // Ignore a packet that was already reported as lost. After a long gap, restart the count.
    if (arrivals.first >= 0 && offset > 0xffff - 1000) return
    if (arrivals.first < 0 || offset >= 400) Object.assign(arrivals, { first: number, times: [now] })
    else arrivals.times[offset] = now
    arrivals.ssrc = ssrc
  }

  /** Sends congestion feedback. Called ten times a second. */
  reportArrivals(): void {
    const { ssrc, count, first, times } = this.#arrivals
    if (times.length === 0) return
    this.#send(buildTransportFeedback(ssrc, count, first, [...times]))
    this.#arrivals = { ssrc, count: count + 1, first: (first + times.length) & 0xffff, times: [] }
  }
}
