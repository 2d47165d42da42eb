/** What sender and receiver tell each other beside the packets (RFC 3550, 4585). */

export const types = { senderReport: 200, receiverReport: 201, transport: 205, payload: 206 } as const

/** @param words what follows the head, 32 bits each */
export function rtcp(type: number, count: number, words: readonly number[], rest: Buffer = Buffer.alloc(0)): Buffer {
  const packet = Buffer.alloc(4 + 4 * words.length + 4 * Math.ceil(rest.length / 4))
  packet.writeUInt32BE((((0x80 | count) << 24) | (type << 16) | (packet.length / 4 - 1)) >>> 0)
  words.forEach((word, i) => packet.writeUInt32BE(word >>> 0, 4 + 4 * i))
  rest.copy(packet, 4 + 4 * words.length)
  return packet
}

/** The parts of a compound packet that are long enough to name a source. */
export function* partsOf(compound: Buffer): Generator<{ type: number; count: number; part: Buffer }> {
  for (let at = 0; at + 4 <= compound.length;) {
    const end = at + 4 * (compound.readUInt16BE(at + 2) + 1)
    if (end > compound.length) return
    if (end - at >= 12) yield { type: compound.readUInt8(at + 1), count: compound.readUInt8(at) & 31, part: compound.subarray(at, end) }
    at = end
  }
}

/** The sequence numbers that a NACK asks for. */
export function* askedAgain(part: Buffer): Generator<number> {
  for (let at = 12; at + 4 <= part.length; at += 4) {
    const [first, mask] = [part.readUInt16BE(at), part.readUInt16BE(at + 2)]
    yield first
    for (let bit = 0; bit < 16; bit++) if ((mask & (1 << bit)) !== 0) yield (first + bit + 1) & 0xffff
  }
}

/**
 * When each packet arrived: from this the browser sees a queue grow before anything is lost, and sends less.
 * Source: draft-holmer-rmcat-transport-wide-cc-extensions-01, 3.1.
 * @param arrivals milliseconds, by number from `first` on; undefined where one did not come
 */
export function arrivalReport(ssrc: number, count: number, first: number, arrivals: readonly (number | undefined)[]): Buffer {
  const reference = Math.floor((arrivals.find((at) => at !== undefined) ?? 0) / 64)
  const chunks = Buffer.alloc(2 * Math.ceil(arrivals.length / 7))
  const deltas: number[] = []
  let before = reference * 256
  arrivals.forEach((at, i) => {
    const delta = at === undefined ? 0 : Math.max(-0x8000, Math.min(0x7fff, Math.round(at * 4) - before))
    const bytes = at === undefined ? [] : delta >= 0 && delta < 256 ? [delta] : [(delta >> 8) & 255, delta & 255]
    before += delta
    deltas.push(...bytes)
    const place = 2 * Math.floor(i / 7)
    chunks.writeUInt16BE(chunks.readUInt16BE(place) | 0xc000 | (bytes.length << (12 - 2 * (i % 7))), place)
  })
  const words = [1, ssrc, (first << 16) | arrivals.length, (reference << 8) | (count & 255)]
  return rtcp(types.transport, 15, words, Buffer.concat([chunks, Buffer.from(deltas)]))
}
