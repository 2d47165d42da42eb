/**
 * Encodes an offline package or its receipt as a series of QR codes. Each frame identifies its package, so frames can be scanned in any
 * order and more than once. Layout, with sizes in bytes:
 *
 * 'YGL:' + base45( version 1 · kind 1 · package id 16 · payload CRC-32 4 · number 2 · total 2 · payload part · frame CRC-32 4 )
 */
import { fromBase64url, toBase45, toBase64url } from '#pass'
import { crc32, fromBase45 } from './bytes.ts'

export type FrameKind = 'PACKAGE' | 'RECEIPT'
const kinds: readonly FrameKind[] = ['PACKAGE', 'RECEIPT']

const framePrefix = 'YGL:'
const version = 1
const headBytes = 26
const checkBytes = 4
/**
 * With the header, checksum and error correction M, this gives QR version 12 (65 modules), which a slow phone can scan from another phone's
 * screen.
 */
const partBytes = 240
/** Users cannot hold two phones still for more frames than this. Larger packages are transferred as a file. */
export const maxQrFrames = 80

/** Encodes a compact JOSE string (`a.b.c`) as length-prefixed bytes, which removes base64url's one-third overhead. */
function pack(compact: string): Uint8Array {
  const parts = compact.split('.').map((part) => fromBase64url(part))
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + 4 + (part?.length ?? 0), 0))
  const view = new DataView(bytes.buffer)
  let offset = 0
  for (const part of parts) {
    if (part === undefined) throw new Error('not a compact serialisation')
    view.setUint32(offset, part.length)
    bytes.set(part, offset + 4)
    offset += 4 + part.length
  }
  return bytes
}

function unpack(bytes: Uint8Array): string {
  const view = new DataView(bytes.buffer, bytes.byteOffset)
  const parts: string[] = []
  for (let offset = 0; offset + 4 <= bytes.length;) {
    const length = view.getUint32(offset)
    parts.push(toBase64url(bytes.subarray(offset + 4, offset + 4 + length)))
    offset += 4 + length
  }
  return parts.join('.')
}

function uuidToBytes(id: string): Uint8Array {
  return Uint8Array.from(id.replaceAll('-', '').match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
}

function bytesToUuid(bytes: Uint8Array): string {
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-')
}

/**
 * Splits a payload into QR code texts, in order. Each fits the alphanumeric mode.
 * @param compact the encrypted package or signed receipt, in JOSE compact form
 * @returns the frames; more than `maxQrFrames` means that the payload is too large to display
 */
export function splitIntoFrames(kind: FrameKind, packageId: string, compact: string): string[] {
  const payload = pack(compact)
  const total = Math.ceil(payload.length / partBytes)
  return Array.from({ length: total }, (_, number) => {
    const part = payload.subarray(number * partBytes, (number + 1) * partBytes)
    const frame = new Uint8Array(headBytes + part.length + checkBytes)
    const view = new DataView(frame.buffer)
    frame[0] = version
    frame[1] = kinds.indexOf(kind)
    frame.set(uuidToBytes(packageId), 2)
    view.setUint32(18, crc32(payload))
    view.setUint16(22, number)
    view.setUint16(24, total)
    frame.set(part, headBytes)
    view.setUint32(headBytes + part.length, crc32(frame.subarray(0, headBytes + part.length)))
    return framePrefix + toBase45(frame)
  })
}

interface Frame {
  kind: FrameKind
  packageId: string
  /** CRC-32 of the complete payload. */
  whole: number
  /** Zero-based. */
  number: number
  total: number
  part: Uint8Array
}

/** Why a code was rejected. `FOREIGN`: from another system. `NEWER`: from a later app version. `DAMAGED`: misread or altered. */
export type FrameRejection = 'FOREIGN' | 'NEWER' | 'DAMAGED'

function parseFrame(text: string): Frame | FrameRejection {
  if (!text.startsWith(framePrefix)) return 'FOREIGN'
  const bytes = fromBase45(text.slice(framePrefix.length))
  if (bytes === undefined || bytes.length <= headBytes + checkBytes) return 'DAMAGED'
  const view = new DataView(bytes.buffer)
  const end = bytes.length - checkBytes
  if (crc32(bytes.subarray(0, end)) !== view.getUint32(end)) return 'DAMAGED'
  const kind = kinds[bytes[1] ?? -1]
  if (bytes[0] !== version || kind === undefined) return 'NEWER'
  const [number, total] = [view.getUint16(22), view.getUint16(24)]
  if (number >= total) return 'DAMAGED'
  return {
    kind,
    packageId: bytesToUuid(bytes.subarray(2, 18)),
    whole: view.getUint32(18),
    number,
    total,
    part: bytes.slice(headBytes, end),
  }
}

/**
 * The result of scanning a code. `NEW`: accepted. `AGAIN`: a duplicate, ignored. `OTHER`: from a different package than the first frame.
 */
export type FrameScanResult = 'NEW' | 'AGAIN' | 'OTHER' | FrameRejection

/** Reassembles a package from its scanned frames. */
export class FrameAssembler {
  #first: Frame | undefined
  readonly #parts = new Map<number, Uint8Array>()

  /** Adds a scanned code. A rejected code changes nothing. */
  take(text: string): FrameScanResult {
    const frame = parseFrame(text)
    if (typeof frame === 'string') return frame
    this.#first ??= frame
    const { kind, packageId, whole, total } = this.#first
    if (frame.kind !== kind || frame.packageId !== packageId || frame.whole !== whole || frame.total !== total) return 'OTHER'
    if (this.#parts.has(frame.number)) return 'AGAIN'
    this.#parts.set(frame.number, frame.part)
    return 'NEW'
  }

  get kind(): FrameKind | undefined {
    return this.#first?.kind
  }

  get packageId(): string | undefined {
    return this.#first?.packageId
  }

  get have(): number {
    return this.#parts.size
  }

  /** The number of frames, or 0 before the first scan. */
  get total(): number {
    return this.#first?.total ?? 0
  }

  /** The missing frame numbers, starting at 1 as displayed under the codes. */
  get missing(): number[] {
    return Array.from({ length: this.total }, (_, number) => number + 1).filter((number) => !this.#parts.has(number - 1))
  }

  /** The complete payload, or undefined if a frame is missing or the checksum does not match. */
  get whole(): string | undefined {
    if (this.#first === undefined || this.missing.length > 0) return undefined
    const parts = Array.from({ length: this.total }, (_, number) => this.#parts.get(number) ?? new Uint8Array())
    const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0))
    let offset = 0
    for (const part of parts) {
      bytes.set(part, offset)
      offset += part.length
    }
    return crc32(bytes) === this.#first.whole ? unpack(bytes) : undefined
  }
}

/** Returns an eight-character label, such as `7F3A-21C9`, that two users can compare to identify a package. */
export function shortPackageId(packageId: string): string {
  const end = packageId.replaceAll('-', '').slice(-8).toUpperCase()
  return `${end.slice(0, 4)}-${end.slice(4)}`
}
