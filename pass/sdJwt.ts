/** The “twin”: the pass as an SD-JWT VC, for third-party wallets and verifiers. It has the same content and issuer key, but is longer. */
import { fromBase64url, toBase64url } from './base64url.ts'
import { secondsOf } from './cbor.ts'
import { encode, part, signJws } from './jws.ts'
import { jwkOf, pointOf } from './keys.ts'
import { maskName, type PassContent } from './pass.ts'
import type { Signer } from './sign1.ts'

/** The type of the credential. Its claims: docs/pass/README.md. */
export const vct = 'urn:yigongli:activity-pass:1'

const saltBytes = 16
const digestOf = async (text: string): Promise<string> => toBase64url(new Uint8Array(await crypto.subtle.digest('SHA-256', encode(text))))

/**
 * Signs a pass as `<JWT>~<name>~<branch>~`, with the masked name and the branch as selective disclosures. It shares the pass's copy id
 * (`jti`), times, status index and, except for a paper copy, holder key.
 * @param content `issuerUrl` is the origin whose `/.well-known/jwt-vc-issuer` lists the issuer's keys
 * @throws PassProblem MALFORMED if the holder's key is not a P-256 public key
 */
export async function signTwin(content: PassContent & { issuerUrl: string }, issuer: Signer): Promise<string> {
  const disclosures = [
    ['name', maskName(content.name)],
    ['branch', content.branch],
  ].map(([claim, value]) => part([toBase64url(crypto.getRandomValues(new Uint8Array(saltBytes))), claim, value]))
  const digests = await Promise.all(disclosures.map(digestOf))
  const payload = {
    iss: content.issuerUrl,
    vct,
    jti: content.copyId,
    iat: secondsOf(content.issuedAt),
    exp: secondsOf(content.expiresAt),
    status: { status_list: { idx: content.status.index, uri: content.status.uri } },
    ...(content.holder === null ? {} : { cnf: { jwk: jwkOf(pointOf(content.holder)) } }),
    _sd_alg: 'sha-256',
    // Sorted, so that the order does not reveal which digest belongs to which claim.
    _sd: digests.sort(),
  }
  const jwt = await signJws({ alg: 'ES256', typ: 'dc+sd-jwt', kid: issuer.kid }, payload, issuer.privateKey)
  return [jwt, ...disclosures, ''].join('~')
}

export interface TwinRequest {
  /** The nonce from the verifier's request. */
  nonce: string
  /** The verifier's client id. */
  audience: string
  at: Date
  /** The claims to disclose: `name`, `branch`, both or neither. */
  disclose: readonly string[]
}

/** Builds an OpenID4VP presentation: the selected disclosures and a key-binding JWT that covers exactly those. */
export async function presentTwin(twin: string, holderKey: CryptoKey, { nonce, audience, at, disclose }: TwinRequest): Promise<string> {
  const [jwt = '', ...disclosures] = twin.split('~').slice(0, -1)
  const selected = disclosures.filter((disclosure) => disclose.includes(claimOf(disclosure)))
  const text = `${[jwt, ...selected].join('~')}~`
  const payload = { iat: secondsOf(at), aud: audience, nonce, sd_hash: await digestOf(text) }
  return text + (await signJws({ alg: 'ES256', typ: 'kb+jwt' }, payload, holderKey))
}

function claimOf(disclosure: string): string {
  const [, claim] = JSON.parse(new TextDecoder().decode(fromBase64url(disclosure))) as [string, string, unknown]
  return claim
}
