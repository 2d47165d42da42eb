/** A pass and a presentation as the text of a QR code. */
import { type Bytes, malformed, must, read, write } from './cbor.ts'
import { fromBase45, toBase45 } from './base45.ts'
import { PassProblem } from './problem.ts'

/** Prefix of a pass without a proof, as printed or stored on the phone. */
export const markOfPass = 'YGL1:'
/** Prefix of a presentation: a pass plus proof that the bound phone is showing it now. */
export const markOfPresentation = 'YGL2:'

/**
 * Alphanumeric capacity of a version 13 QR code (ISO/IEC 18004, table 7). Its 69 modules are the most that a slow phone can read from
 * another screen, or from paper at 35 mm. Level M corrects 15 % of a code. L corrects 7 %, enough for a screen, which has no creases.
 */
const version13Capacity = { M: 483, L: 619 } as const

export type QrLevel = keyof typeof version13Capacity

/**
 * Chooses the error correction level at which a text fits a version 13 QR code: M if possible, otherwise L.
 * @throws PassProblem TOO_LONG
 */
export function qrLevel(text: string): QrLevel {
  if (text.length <= version13Capacity.M) return 'M'
  if (text.length <= version13Capacity.L) return 'L'
  throw new PassProblem('TOO_LONG', `${text.length} letters are more than a QR code of version 13 holds`)
}

/** Encodes a pass as `YGL1:…`, the code on a paper copy. For a phone-bound pass this alone proves nothing: see `present`. */
export const passText = (pass: Uint8Array): string => markOfPass + toBase45(pass)

export const presentationText = (pass: Bytes, proof: Bytes): string => markOfPresentation + toBase45(write([pass, proof]))

/** The capacity of the largest QR code. A longer text was pasted and cannot be a pass. */
const maxQrLength = 4296

interface Code {
  pass: Bytes
  proof: Bytes | null
}

/**
 * Splits scanned text into pass and proof.
 * @returns undefined if the text is not a pass code
 * @throws PassProblem MALFORMED if it has a pass prefix but cannot be decoded
 */
export function readCode(text: string): Code | undefined {
  // Trimming and upper-casing are safe: base45 has no lower case and no group ends in a space. This supports scanners affected by Caps
  // Lock.
  if (text.length > maxQrLength) return undefined
  const code = text.trim().toUpperCase()
  if (code.startsWith(markOfPass)) return { pass: fromBase45(code.slice(markOfPass.length)), proof: null }
  if (!code.startsWith(markOfPresentation)) return undefined
  const parts = must.list(read(fromBase45(code.slice(markOfPresentation.length))), 'presentation')
  if (parts.length !== 2) throw malformed('a presentation has two parts')
  return { pass: must.bytes(parts[0], 'pass'), proof: must.bytes(parts[1], 'proof') }
}
