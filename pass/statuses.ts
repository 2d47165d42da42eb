/** Pass revocation: a Token Status List (IETF draft-ietf-oauth-status-list) as CWT, with two bits per pass, compressed with zlib. */
import { fromBase64url, toBase64url } from './base64url.ts'
import { type Bytes, malformed, must, read, secondsOf, write } from './cbor.ts'
import { PassProblem } from './problem.ts'
import { type NamedKey, openJws, signJws } from './jws.ts'
import { readSign1, sign1, type Signed, type Signer } from './sign1.ts'

/** Values from the draft's registry. 3 is application-specific; a verifier that does not know it treats it as SUSPENDED. */
export const status = { valid: 0, revoked: 1, suspended: 2 } as const

/** Maximum entries per list, so 2.3 million passes need three lists. Also limits the memory used to open a list. */
export const mostStatuses = 2 ** 20

/** How often an online verifier refreshes the list, in seconds: often enough to learn of a lost phone on the same morning. */
const refreshSeconds = 4 * 3600

const typ = 'application/statuslist+cwt'
const jwtTyp = 'statuslist+jwt'
const claim = { subject: 2, expires: 4, issued: 6, list: 65_533, lookAgain: 65_534 } as const
const bits = 2
const perByte = 8 / bits

export interface StatusesContent {
  /** The name by which passes refer to the list, such as `ygl:53:0`. */
  uri: string
  issuedAt: Date
  /** After this time, verdicts warn about the list's age. */
  expiresAt: Date
  /** One status 0…3 for each index, at most 2²⁰. */
  statuses: Uint8Array
}

/** @throws RangeError for more than 2²⁰ entries or a status beyond 3 */
export async function signStatuses(list: StatusesContent, root: Signer): Promise<Uint8Array> {
  const claims = new Map<number, unknown>([
    [claim.subject, list.uri],
    [claim.issued, secondsOf(list.issuedAt)],
    [claim.expires, secondsOf(list.expiresAt)],
    [claim.lookAgain, refreshSeconds],
    [claim.list, { bits, lst: await deflate(pack(list.statuses)) }],
  ])
  return sign1(write(claims), root.privateKey, { kid: root.kid, typ })
}

/**
 * Signs the list as a JWT for SD-JWT VC verifiers (`Accept: application/statuslist+jwt`). It is a third longer than the CWT.
 * @throws RangeError for more than 2²⁰ entries or a status above 3
 */
export async function signStatusesTwin({ uri, issuedAt, expiresAt, statuses }: StatusesContent, root: Signer): Promise<string> {
  const payload = {
    sub: uri,
    iat: secondsOf(issuedAt),
    exp: secondsOf(expiresAt),
    ttl: refreshSeconds,
    status_list: { bits, lst: toBase64url(await deflate(pack(statuses))) },
  }
  return signJws({ alg: 'ES256', typ: jwtTyp, kid: root.kid }, payload, root.privateKey)
}

/** Packs the statuses as the draft specifies, with index 0 in the lowest bits of the first byte. */
function pack(statuses: Uint8Array): Bytes {
  if (statuses.length > mostStatuses) throw new RangeError(`a status list holds ${mostStatuses} entries`)
  const packed = new Uint8Array(Math.ceil(statuses.length / perByte))
  for (let index = 0; index < statuses.length; index += 1) {
    const value = statuses[index] ?? 0
    if (value > 3) throw new RangeError('a status is 0, 1, 2 or 3')
    const at = Math.floor(index / perByte)
    packed[at] = (packed[at] ?? 0) | (value << (bits * (index % perByte)))
  }
  return packed
}

export interface Statuses {
  uri: string
  issuedAt: Date
  expiresAt: Date
  /** The status at an index; undefined where the list has none. */
  at(index: number): number | undefined
}

/** Checks whether a signed message is a status list. */
export const isStatuses = (signed: Signed): boolean => signed.typ === typ

/** @throws PassProblem MALFORMED */
export async function readStatuses(bytes: Uint8Array): Promise<Statuses> {
  const claims = must.map(read(readSign1(bytes).payload), 'status list')
  const list = must.map(claims.get(claim.list), 'status_list')
  if (list.get('bits') !== bits) throw malformed('a status list of other than 2 bits')
  const packed = await inflate(must.bytes(list.get('lst'), 'lst'))
  return {
    uri: must.text(claims.get(claim.subject), 'sub'),
    issuedAt: must.time(claims.get(claim.issued), 'iat'),
    expiresAt: must.time(claims.get(claim.expires), 'exp'),
    at: (index) => statusAt(packed, index),
  }
}

/**
 * Verifies and decodes a JWT status list. Returns undefined unless one of the keys signed it.
 * @throws PassProblem MALFORMED
 */
export async function openStatusesTwin(text: string, keys: readonly NamedKey[]): Promise<Statuses | undefined> {
  const claims = (await openJws(text, jwtTyp, keys)) as { sub: string; iat: number; exp: number; status_list: { lst: string } } | undefined
  if (claims === undefined) return undefined
  const packed = await inflate(fromBase64url(claims.status_list.lst) ?? new Uint8Array())
  const [issuedAt, expiresAt] = [new Date(claims.iat * 1000), new Date(claims.exp * 1000)]
  return { uri: claims.sub, issuedAt, expiresAt, at: (index) => statusAt(packed, index) }
}

function statusAt(packed: Bytes, index: number): number | undefined {
  const byte = packed[Math.floor(index / perByte)]
  return byte === undefined ? undefined : (byte >> (bits * (index % perByte))) & 3
}

async function deflate(bytes: Bytes): Promise<Bytes> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate'))).arrayBuffer())
}

/** Decompresses up to the size of a full list, which protects phones from decompression bombs. */
async function inflate(bytes: Bytes): Promise<Bytes> {
  const maxBytes = mostStatuses / perByte
  const output = new Uint8Array(maxBytes)
  let length = 0
  try {
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader()
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      if (length + part.value.length > maxBytes) {
        await reader.cancel()
        throw malformed('a status list of more than 2²⁰ entries')
      }
      output.set(part.value, length)
      length += part.value.length
    }
  } catch (error) {
    throw error instanceof PassProblem ? error : malformed('a status list that is not compressed with zlib')
  }
  return output.slice(0, length)
}
