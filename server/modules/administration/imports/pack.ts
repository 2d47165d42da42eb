/** JSON as compressed text, ready to be sealed. Has no other imports, so that the worker thread can use it. */
import { deflateRawSync, inflateRawSync } from 'node:zlib'

export const pack = (value: unknown): string => deflateRawSync(JSON.stringify(value), { level: 1 }).toString('base64')

export const unpack = (packed: string): unknown => JSON.parse(inflateRawSync(Buffer.from(packed, 'base64')).toString('utf8'))

/** Returns consecutive slices of `size` elements; the last may be shorter. */
export const inSlices = <T>(list: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(list.length / size) }, (_, n) => list.slice(n * size, (n + 1) * size))
