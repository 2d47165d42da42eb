/** SHA-256 of a value's JSON, used to recognise repeated requests and content. */
import { hash } from 'node:crypto'

/** An id derived from a hash, a UUID of version 8 (RFC 9562, 5.8). @param variant one of 8, 9, a, b */
export function uuidFromHash(hashed: Buffer, variant = '8'): string {
  const hex = hashed.toString('hex')
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}

export const hashOf = (content: unknown): Buffer => hash('sha256', JSON.stringify(content), 'buffer')
