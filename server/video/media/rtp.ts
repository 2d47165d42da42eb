/** Parses RTP (RFC 3550), its header extensions (RFC 8285) and the VP8 payload descriptor (RFC 7741). Missing bytes read as 0. */

export const isRtcp = (packet: Buffer): boolean => (packet[1] ?? 0) >= 192 && (packet[1] ?? 0) <= 223

const hasExtension = (packet: Buffer) => ((packet[0] ?? 0) & 0x10) !== 0
const afterSources = (packet: Buffer) => 12 + 4 * ((packet[0] ?? 0) & 15)
const wordAt = (packet: Buffer, at: number) => ((packet[at] ?? 0) << 8) | (packet[at + 1] ?? 0)

/** Returns the payload. It is empty for padding-only packets, which browsers send to probe bandwidth. */
export function payloadOf(packet: Buffer): Buffer {
  const at = afterSources(packet)
  const padding = ((packet[0] ?? 0) & 0x20) === 0 ? 0 : (packet.at(-1) ?? 0)
  return packet.subarray(hasExtension(packet) ? at + 4 + 4 * wordAt(packet, at + 2) : at, Math.max(0, packet.length - padding))
}

/** Reads the 16-bit value of an extension in the one-byte header format. */
export function extensionOf(packet: Buffer, id: number): number | undefined {
  const start = afterSources(packet)
  if (!hasExtension(packet) || wordAt(packet, start) !== 0xbede) return undefined
  const end = Math.min(packet.length, start + 4 + 4 * wordAt(packet, start + 2))
  for (let at = start + 4; at < end;) {
    const head = packet[at] ?? 0
    if (head >> 4 === id) return wordAt(packet, at + 1)
    at += head === 0 ? 1 : 2 + (head & 15)
  }
  return undefined
}

/** Extends a 16-bit sequence number to the value closest to `near`. */
export const unwrapSequence = (sequence: number, near: number): number => near + (((sequence - near) << 16) >> 16)

export interface Vp8Descriptor {
  /** The first packet of a frame. */
  begins: boolean
  beginsKeyFrame: boolean
  /** Offset of the 15-bit picture id in the payload, or 0 if there is none. */
  pictureIdAt: number
  /** Length of the payload descriptor in bytes. */
  header: number
}

export function readVp8(payload: Buffer): Vp8Descriptor {
  const first = payload[0] ?? 0
  const flags = (first & 0x80) === 0 ? 0 : (payload[1] ?? 0)
  const isLongId = (flags & 0x80) !== 0 && ((payload[2] ?? 0) & 0x80) !== 0
  const header = 1 + [first & 0x80, flags & 0x80, isLongId, flags & 0x40, flags & 0x30].filter(Boolean).length
  const begins = (first & 0x17) === 0x10 && payload.length > header
  return { begins, beginsKeyFrame: begins && ((payload[header] ?? 1) & 1) === 0, pictureIdAt: isLongId ? 2 : 0, header }
}
