/** CBOR (RFC 8949) for the pass format: deterministic encoding, strict decoding and integer keys. */
import { decode, encode, rfc8949EncodeOptions, Tagged } from 'cborg'
import { PassProblem } from './problem.ts'

export type Bytes = Uint8Array<ArrayBuffer>
export type Claims = ReadonlyMap<unknown, unknown>

/** COSE_Sign1. */
const tagOfSign1 = 18

export const write = (value: unknown): Bytes => new Uint8Array(encode(value, rfc8949EncodeOptions))

export const tagged = (value: unknown): Bytes => write(new Tagged(tagOfSign1, value))

const options = {
  useMaps: true,
  strict: true,
  allowIndefinite: false,
  allowUndefined: false,
  allowBigInt: false,
  rejectDuplicateMapKeys: true,
}

/** @throws PassProblem MALFORMED */
export function read(bytes: Uint8Array): unknown {
  try {
    return decode(bytes, options) as unknown
  } catch (error) {
    throw malformed(`not CBOR: ${(error as Error).message}`)
  }
}

/**
 * Decodes the value inside tag 18.
 * @throws PassProblem MALFORMED
 */
export function readTagged(bytes: Uint8Array): unknown {
  let value: unknown
  try {
    value = decode(bytes, { ...options, tags: Tagged.preserve(tagOfSign1) })
  } catch (error) {
    throw malformed(`not CBOR: ${(error as Error).message}`)
  }
  if (!(value instanceof Tagged)) throw malformed('not a COSE_Sign1 with its tag 18')
  return value.value as unknown
}

export const malformed = (reason: string): PassProblem => new PassProblem('MALFORMED', reason)

/** Type checks for decoded values. Each throws PassProblem MALFORMED with the name of the invalid field. */
export const must = {
  map(value: unknown, label: string): Claims {
    if (value instanceof Map) return value as Claims
    throw malformed(`${label} is not a map`)
  },
  list(value: unknown, label: string): readonly unknown[] {
    if (Array.isArray(value)) return value as unknown[]
    throw malformed(`${label} is not an array`)
  },
  bytes(value: unknown, label: string, length?: number): Bytes {
    if (value instanceof Uint8Array && (length === undefined || value.length === length)) return new Uint8Array(value)
    throw malformed(`${label} is not a byte string${length === undefined ? '' : ` of ${length}`}`)
  },
  text(value: unknown, label: string): string {
    if (typeof value === 'string') return value
    throw malformed(`${label} is not a text string`)
  },
  /** Requires a non-negative integer. */
  number(value: unknown, label: string): number {
    if (typeof value === 'number' && Number.isSafeInteger(value) && value >= 0) return value
    throw malformed(`${label} is not a non-negative integer`)
  },
  time(value: unknown, label: string): Date {
    const time = new Date(must.number(value, label) * 1000)
    if (Number.isNaN(time.getTime())) throw malformed(`${label} is not a valid time`)
    return time
  },
  /** Rejects unknown keys, so that no claim is silently ignored. */
  only(value: Claims, keys: readonly unknown[], label: string): void {
    for (const key of value.keys()) if (!keys.includes(key)) throw malformed(`${label} has an unknown key: ${String(key)}`)
  },
}

/**
 * Converts a time to a NumericDate: whole seconds since 1970.
 * @throws RangeError for an invalid date or one before 1970
 */
export function secondsOf(time: Date): number {
  const seconds = Math.floor(time.getTime() / 1000)
  if (!Number.isSafeInteger(seconds) || seconds < 0) throw new RangeError('not a time after 1970')
  return seconds
}
