/** SHA-256 of a value's JSON, used to recognise repeated requests and content. */
import { hash } from 'node:crypto'

/**
 * Derives a version 8 UUID from a hash (RFC 9562, 5.8).
 * @param variant the first hex digit of the fourth group: 8, 9, a or b
 */
export function uuidFromHash(hashed: Buffer, variant = '8'): string {
  const hex = hashed.toString('hex')
  return `${hex.slice(0, 8)}-${hex.slice(8, 12)}-8${hex.slice(13, 16)}-${variant}${hex.slice(17, 20)}-${hex.slice(20, 32)}`
}

export const hashOf = (content: unknown): Buffer => hash('sha256', JSON.stringify(content), 'buffer')
