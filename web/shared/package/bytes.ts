/** Byte-to-text encodings and a checksum. */
import { fromBase45 as read45 } from '#pass'

/** @returns undefined for a text that is not base45 (RFC 9285) */
export function fromBase45(text: string): Uint8Array | undefined {
  try {
    return read45(text)
  } catch {
    return undefined
  }
}

const crcTable = Uint32Array.from({ length: 256 }, (_, byte) => {
  let value = byte
  for (let bit = 0; bit < 8; bit += 1) value = value & 1 ? (value >>> 1) ^ 0xed_b8_83_20 : value >>> 1
  return value
})

/**
 * Calculates CRC-32 (ISO-HDLC), from 0 to 2³² − 1. It detects every burst error of up to 32 bits. It does not prevent forgery; the
 * signature does that.
 */
export function crc32(bytes: Uint8Array): number {
  let value = 0xff_ff_ff_ff
  for (const byte of bytes) value = (value >>> 8) ^ (crcTable[(value ^ byte) & 255] ?? 0)
  return (value ^ 0xff_ff_ff_ff) >>> 0
}
