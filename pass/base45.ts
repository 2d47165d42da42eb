/** Base45 (RFC 9285) encodes bytes for a QR code's alphanumeric mode. Implemented here because the npm package needs Node's Buffer. */
import { PassProblem } from './problem.ts'

const alphabet = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:'
const digits = new Map(Array.from(alphabet, (letter, digit) => [letter, digit]))

/** Encodes each pair of bytes as three characters, and a final single byte as two. */
export function toBase45(bytes: Uint8Array): string {
  let text = ''
  for (let i = 0; i < bytes.length; i += 2) {
    const pair = i + 1 < bytes.length
    let rest = pair ? (bytes[i] ?? 0) * 256 + (bytes[i + 1] ?? 0) : (bytes[i] ?? 0)
    for (let left = pair ? 3 : 2; left > 0; left -= 1) {
      text += alphabet[rest % 45] ?? ''
      rest = Math.floor(rest / 45)
    }
  }
  return text
}

/** @throws PassProblem MALFORMED if the text is not valid base45 */
export function fromBase45(text: string): Uint8Array<ArrayBuffer> {
  if (text.length % 3 === 1) throw new PassProblem('MALFORMED', 'invalid base45 length')
  const bytes = new Uint8Array(Math.floor(text.length / 3) * 2 + (text.length % 3 === 2 ? 1 : 0))
  let at = 0
  for (let i = 0; i < text.length; i += 3) {
    const group = text.slice(i, i + 3)
    let value = 0
    for (let n = group.length - 1; n >= 0; n -= 1) {
      const digit = digits.get(group[n] ?? '')
      if (digit === undefined) throw new PassProblem('MALFORMED', 'invalid base45 character')
      value = value * 45 + digit
    }
    if (value >= (group.length === 3 ? 65_536 : 256)) throw new PassProblem('MALFORMED', 'base45 group out of range')
    if (group.length === 3) bytes[at++] = value >> 8
    bytes[at++] = value & 255
  }
  return bytes
}
