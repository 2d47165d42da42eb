/** RTCP packet types (RFC 3550, 4585). */

export const rtcpTypes = { senderReport: 200, receiverReport: 201, transport: 205, payload: 206 } as const

/** Builds an RTCP packet. @param words the 32-bit words after the header */
export function buildRtcp(type: number, count: number, words: readonly number[], rest: Buffer = Buffer.alloc(0)): Buffer {
  const packet = Buffer.alloc(4 + 4 * words.length + 4 * Math.ceil(rest.length / 4))
  packet.writeUInt32BE((((0x80 | count) << 24) | (type << 16) | (packet.length / 4 - 1)) >>> 0)
  words.forEach((word, i) => packet.writeUInt32BE(word >>> 0, 4 + 4 * i))
  rest.copy(packet, 4 + 4 * words.length)
  return packet
}

/** Splits a compound packet, skipping parts that are too short to contain a source. */
export function* splitCompoundRtcp(compound: Buffer): Generator<{ type: number; count: number; part: Buffer }> {
  for (let at = 0; at + 4 <= compound.length;) {
    const end = at + 4 * (compound.readUInt16BE(at + 2) + 1)
    if (end > compound.length) return
    if (end - at >= 12) yield { type: compound.readUInt8(at + 1), count: compound.readUInt8(at) & 31, part: compound.subarray(at, end) }
    at = end
  }
}

/** Yields the sequence numbers that a NACK requests. */
export function* nackedSequences(part: Buffer): Generator<number> {
  for (let at = 12; at + 4 <= part.length; at += 4) {
    const [first, mask] = [part.readUInt16BE(at), part.readUInt16BE(at + 2)]
    yield first
    for (let bit = 0; bit < 16; bit++) if ((mask & (1 << bit)) !== 0) yield (first + bit + 1) & 0xffff
  }
}

/**
 * Builds transport-wide congestion feedback. The arrival times let the browser lower its bitrate before packets are lost.
 * Source: draft-holmer-rmcat-transport-wide-cc-extensions-01, 3.1.
 * @param arrivals milliseconds, by sequence number from `first`; undefined for a lost packet
 */
export function buildTransportFeedback(ssrc: number, count: number, first: number, arrivals: readonly (number | undefined)[]): Buffer {
  const reference = Math.floor((arrivals.find((at) => at !== undefined) ?? 0) / 64)
  const chunks = Buffer.alloc(2 * Math.ceil(arrivals.length / 7))
  const deltas: number[] = []
  let before = reference * 256
  arrivals.forEach((at, i) => {
    const delta = at === undefined ? 0 : Math.max(-0x8000, Math.min(0x7fff, Math.round(at * 4) - before))
    const bytes = at === undefined ? [] : delta >= 0 && delta < 256 ? [delta] : [(delta >> 8) & 255, delta & 255]
    before += delta
    deltas.push(...bytes)
    const offset = 2 * Math.floor(i / 7)
    chunks.writeUInt16BE(chunks.readUInt16BE(offset) | 0xc000 | (bytes.length << (12 - 2 * (i % 7))), offset)
  })
  const words = [1, ssrc, (first << 16) | arrivals.length, (reference << 8) | (count & 255)]
  return buildRtcp(rtcpTypes.transport, 15, words, Buffer.concat([chunks, Buffer.from(deltas)]))
}
