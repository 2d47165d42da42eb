/** COSE_Sign1 (RFC 9052 §4.2) with ES256: the signature format of passes, proofs and lists. */
import { type Bytes, malformed, must, read, readTagged, tagged, write } from './cbor.ts'
import { kidBytes, kidFrom, signing } from './keys.ts'
import { toBase64url } from './base64url.ts'

/** Header parameters, RFC 9052 §3.1 and RFC 9596. */
const header = { algorithm: 1, kid: 4, typ: 16 } as const
const es256 = -7
const signatureBytes = 64
const emptyBytes = new Uint8Array()

/** A private key and the id by which verifiers find its public key. */
export interface Signer {
  /** base64url of 8 bytes, see `kidOf`. */
  kid: string
  /** An ECDSA P-256 key with the `sign` usage. */
  privateKey: CryptoKey
}

export interface Signed {
  /** As base64url; null where the key is known from elsewhere. */
  kid: string | null
  /** The content type; null for passes and proofs. */
  typ: string | null
  payload: Bytes
  /** The protected header as it was signed. */
  head: Bytes
  signature: Bytes
}

const toBeSigned = (head: Bytes, context: Bytes, payload: Bytes): Bytes => write(['Signature1', head, context, payload])

interface SignOptions {
  kid?: string
  typ?: string
  /** external_aad: data that is signed but not transmitted. */
  context?: Bytes
}

/** Signs a payload and returns a COSE_Sign1 with tag 18. */
export async function sign1(payload: Bytes, privateKey: CryptoKey, { kid, typ, context = emptyBytes }: SignOptions): Promise<Bytes> {
  const parameters = new Map<number, unknown>([[header.algorithm, es256]])
  if (kid !== undefined) parameters.set(header.kid, kidFrom(kid))
  if (typ !== undefined) parameters.set(header.typ, typ)
  const head = write(parameters)
  const signature = await crypto.subtle.sign(signing, privateKey, toBeSigned(head, context, payload))
  return tagged([head, new Map(), payload, new Uint8Array(signature)])
}

/**
 * Parses a COSE_Sign1 without verifying its signature.
 * @throws PassProblem MALFORMED, also for unsupported headers
 */
export function readSign1(bytes: Uint8Array): Signed {
  const parts = must.list(readTagged(bytes), 'COSE_Sign1')
  if (parts.length !== 4) throw malformed('a COSE_Sign1 has four parts')
  const head = must.bytes(parts[0], 'protected header')
  const parameters = must.map(read(head), 'protected header')
  must.only(parameters, Object.values(header), 'protected header')
  if (parameters.get(header.algorithm) !== es256) throw malformed('signed with another algorithm than ES256')
  if (must.map(parts[1], 'unprotected header').size > 0) throw malformed('the unprotected header must be empty')
  const [kid, typ] = [parameters.get(header.kid), parameters.get(header.typ)]
  return {
    kid: kid === undefined ? null : toBase64url(must.bytes(kid, 'kid', kidBytes)),
    typ: typ === undefined ? null : must.text(typ, 'typ'),
    payload: must.bytes(parts[2], 'payload'),
    head,
    signature: must.bytes(parts[3], 'signature', signatureBytes),
  }
}

/** Verifies the signature against a public key. */
export async function isSignedBy(
  { head, payload, signature }: Signed,
  publicKey: CryptoKey,
  context: Bytes = emptyBytes,
): Promise<boolean> {
  return crypto.subtle.verify(signing, publicKey, signature, toBeSigned(head, context, payload))
}
