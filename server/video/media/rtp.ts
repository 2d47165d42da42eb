/** Reading RTP (RFC 3550), its header extensions (RFC 8285) and the first bytes of VP8 in it (RFC 7741). Bytes that are missing read as 0. */

export const isRtcp = (packet: Buffer): boolean => (packet[1] ?? 0) >= 192 && (packet[1] ?? 0) <= 223

const hasExtension = (packet: Buffer) => ((packet[0] ?? 0) & 0x10) !== 0
const afterSources = (packet: Buffer) => 12 + 4 * ((packet[0] ?? 0) & 15)
const wordAt = (packet: Buffer, at: number) => ((packet[at] ?? 0) << 8) | (packet[at + 1] ?? 0)

/** Empty when it is padding alone, with which browsers try the line. */
export function payloadOf(packet: Buffer): Buffer {
  const at = afterSources(packet)
  const padding = ((packet[0] ?? 0) & 0x20) === 0 ? 0 : (packet.at(-1) ?? 0)
  return packet.subarray(hasExtension(packet) ? at + 4 + 4 * wordAt(packet, at + 2) : at, Math.max(0, packet.length - padding))
}

/** The two bytes of a one-byte header extension. */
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

/** The number nearest to `near` that ends in these 16 bits. */
export const unwrap = (sequence: number, near: number): number => near + (((sequence - near) << 16) >> 16)

export interface Vp8 {
  /** The first packet of a frame. */
  begins: boolean
  beginsKeyFrame: boolean
  /** Where in the payload its picture id of 15 bits stands; 0: it has none. */
  pictureIdAt: number
  /** Bytes before those of the frame. */
  header: number
}

export function readVp8(payload: Buffer): Vp8 {
  const first = payload[0] ?? 0
  const has = (first & 0x80) === 0 ? 0 : (payload[1] ?? 0)
  const isLongId = (has & 0x80) !== 0 && ((payload[2] ?? 0) & 0x80) !== 0
  const header = 1 + [first & 0x80, has & 0x80, isLongId, has & 0x40, has & 0x30].filter(Boolean).length
  const begins = (first & 0x17) === 0x10 && payload.length > header
  return { begins, beginsKeyFrame: begins && ((payload[header] ?? 1) & 1) === 0, pictureIdAt: isLongId ? 2 : 0, header }
}
