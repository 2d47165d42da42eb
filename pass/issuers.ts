/**
 * The list of committees that may issue passes, signed by the province's root key. A leaked issuer key can be withdrawn without affecting
 * the others.
 */
import { malformed, must, read, secondsOf, write } from './cbor.ts'
import { compressed, jwkOf, kidFrom, kidOf, pointFrom, pointOf } from './keys.ts'
import { readSign1, sign1, type Signed, type Signer } from './sign1.ts'
import { toBase64url } from './base64url.ts'

export interface IssuerEntry {
  /** See `kidOf`. */
  kid: string
  publicKey: JsonWebKey
  /** The committee's name, as shown to the person who checks the pass. */
  name: string
  areaCode: string
  /** Start of the period in which the key may sign, inclusive. */
  validFrom: Date
  /** End of the period in which the key may sign, inclusive. */
  validUntil: Date
  /**
   * Passes issued at or after this time are rejected; null for an active key. For a dissolved committee, use its end date, so that earlier
   * passes stay valid. For a leaked key, use `validFrom`, because an attacker can backdate; only this committee's passes need reissuing.
   */
  withdrawnAt: Date | null
}

export interface IssuersContent {
  /** The list's name, such as `ygl:53:issuers`. A newer list with the same name replaces it. */
  uri: string
  issuedAt: Date
  expiresAt: Date
  issuers: readonly IssuerEntry[]
}

const typ = 'application/yigongli-issuers+cwt'
const claim = { subject: 2, expires: 4, issued: 6, issuers: -65_539 } as const
/** kid, key, name, area, from, until, withdrawn. */
const partsOfEntry = 7

/**
 * Signs an issuer list with a root key.
 * @throws PassProblem MALFORMED if a key is not on P-256 or does not match its kid
 */
export async function signIssuers({ uri, issuedAt, expiresAt, issuers }: IssuersContent, root: Signer): Promise<Uint8Array> {
  const entries = issuers.map(async ({ kid, publicKey, name, areaCode, validFrom, validUntil, withdrawnAt }) => {
    if (kid !== (await kidOf(publicKey))) throw malformed(`${kid} does not match the key of ${name}`)
    const times = [secondsOf(validFrom), secondsOf(validUntil), withdrawnAt === null ? null : secondsOf(withdrawnAt)]
    return [kidFrom(kid), compressed(pointOf(publicKey)), name, areaCode, ...times]
  })
  const claims = new Map<number, unknown>([
    [claim.subject, uri],
    [claim.issued, secondsOf(issuedAt)],
    [claim.expires, secondsOf(expiresAt)],
    [claim.issuers, await Promise.all(entries)],
  ])
  return sign1(write(claims), root.privateKey, { kid: root.kid, typ })
}

/** Checks whether a signed message is an issuer list. */
export const isIssuers = (signed: Signed): boolean => signed.typ === typ

/** @throws PassProblem MALFORMED */
export function readIssuers(bytes: Uint8Array): IssuersContent {
  const claims = must.map(read(readSign1(bytes).payload), 'issuers')
  return {
    uri: must.text(claims.get(claim.subject), 'sub'),
    issuedAt: must.time(claims.get(claim.issued), 'iat'),
    expiresAt: must.time(claims.get(claim.expires), 'exp'),
    issuers: must.list(claims.get(claim.issuers), 'issuers').map(readEntry),
  }
}

function readEntry(value: unknown): IssuerEntry {
  const [kid, key, name, areaCode, from, until, withdrawn, ...more] = must.list(value, 'issuer')
  if (withdrawn === undefined || more.length > 0) throw malformed(`an issuer has ${partsOfEntry} parts`)
  return {
    kid: toBase64url(must.bytes(kid, 'kid', 8)),
    publicKey: jwkOf(pointFrom(must.bytes(key, 'key', 33))),
    name: must.text(name, 'name'),
    areaCode: must.text(areaCode, 'area'),
    validFrom: must.time(from, 'from'),
    validUntil: must.time(until, 'until'),
    withdrawnAt: withdrawn === null ? null : must.time(withdrawn, 'withdrawn'),
  }
}
