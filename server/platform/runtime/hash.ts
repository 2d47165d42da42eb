/** SHA-256 of what was asked or kept, as JSON: the same once more is known by it. */
import { hash } from 'node:crypto'

/** The id that follows from a hash, a UUID of version 8 (RFC 9562, 5.8). @param variant one of 8, 9, a, b */
export function idOf(hashed: Buffer, variant = '8'): string {
  const hex = hashed.toString('hex')
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}

export const hashOf = (content: unknown): Buffer => hash('sha256', JSON.stringify(content), 'buffer')
