/** Signs and verifies certificates (证照) as SD-JWT VCs without disclosures. The public specification is docs/certificates.md. */
import { secondsOf } from './cbor.ts'
import { type NamedKey, openJws, signJws } from './jws.ts'
import { maskName } from './pass.ts'
import type { Signer } from './sign1.ts'
import { openStatusesTwin, status } from './statuses.ts'

const typ = 'dc+sd-jwt'
const vct = 'urn:yigongli:certificate:1'

/** Status list values. The IETF draft reserves 3 for application-specific use. */
export const certificateStatus = { VALID: status.valid, TAKEN_BACK: status.revoked, REPLACED: 3 } as const

export interface CertificateContent {
  /** The URL at which the issuer's keys are published. */
  issuer: string
  title: string
  /** The holder's name, masked before signing. Empty if the case names no person. */
  name: string
  office: string
  /** The case number. */
  number: string
  /** Starts at 1 and increases with each reissue. */
  edition: number
  /** When this edition was issued. */
  issuedAt: Date
  validFrom: Date
  /** The first second at which the certificate is expired; null if it never expires. */
  expiresAt: Date | null
  status: { index: number; uri: string }
}

interface Claims extends Pick<CertificateContent, 'title' | 'name' | 'office' | 'number' | 'edition'> {
  iss: string
  vct: string
  iat: number
  nbf: number
  exp?: number
  status: { status_list: { idx: number; uri: string } }
}

/** Signs a certificate as `<JWT>~`. It has no disclosures, because all its claims are also printed on the document. */
export async function signCertificate(content: CertificateContent, { kid, privateKey }: Signer): Promise<string> {
  const { issuer, title, name, office, number, edition, issuedAt, validFrom, expiresAt, status: entry } = content
  const claims: Claims = {
    iss: issuer,
    vct,
    iat: secondsOf(issuedAt),
    nbf: secondsOf(validFrom),
    ...(expiresAt === null ? {} : { exp: secondsOf(expiresAt) }),
    title,
    name: name === '' ? '' : maskName(name),
    office,
    number,
    edition,
    status: { status_list: { idx: entry.index, uri: entry.uri } },
  }
  return `${await signJws({ alg: 'ES256', typ, kid }, claims, privateKey)}~`
}

/** `UNCHECKED`: the signature is valid, but no current status list is available. */
export type CertificateOutcome = 'GENUINE' | 'EXPIRED' | 'REPLACED' | 'TAKEN_BACK' | 'UNCHECKED' | 'NOT_OURS'

export interface CertificateVerdict {
  outcome: CertificateOutcome
  /** Null if the signature is not trusted. */
  content: CertificateContent | null
}

/**
 * Verifies a certificate's signature, status and expiry.
 * @param keys the platform's published keys
 * @param fetchList fetches the status list at a URI; returns undefined if it is unavailable
 * @param at the verifier's current time
 */
export async function verifyCertificate(
  text: string,
  keys: readonly NamedKey[],
  fetchList: (uri: string) => Promise<string | undefined>,
  at: Date,
): Promise<CertificateVerdict> {
  const claims = (text.endsWith('~') ? await openJws(text.slice(0, -1), typ, keys) : undefined) as Claims | undefined
  if (claims?.vct !== vct) return { outcome: 'NOT_OURS', content: null }
  const { iss, iat, nbf, exp, title, name, office, number, edition } = claims
  const { idx: index, uri } = claims.status.status_list
  const expiresAt = exp === undefined ? null : new Date(exp * 1000)
  const times = { issuedAt: new Date(iat * 1000), validFrom: new Date(nbf * 1000), expiresAt }
  const content = { issuer: iss, title, name, office, number, edition, ...times, status: { index, uri } }
  const list = await openStatusesTwin((await fetchList(uri)) ?? '', keys)
  const listedStatus = list?.uri === uri ? list.at(index) : undefined
  if (listedStatus === certificateStatus.TAKEN_BACK) return { outcome: 'TAKEN_BACK', content }
  if (listedStatus === certificateStatus.REPLACED) return { outcome: 'REPLACED', content }
  if (expiresAt !== null && expiresAt <= at) return { outcome: 'EXPIRED', content }
  // The presenter could have saved an old list from before the revocation.
  const isFresh = list !== undefined && at < list.expiresAt
  return { outcome: listedStatus === certificateStatus.VALID && isFresh ? 'GENUINE' : 'UNCHECKED', content }
}

/**
 * Extracts the signed certificate from a platform PDF, where it is an uncompressed attachment. Returns undefined if there is none or
 * several different ones.
 */
export function certificateIn(file: Uint8Array): string | undefined {
  const [found, ...others] = new Set(new TextDecoder('latin1').decode(file).match(/eyJ[\w-]{1,200}\.[\w-]{1,4000}\.[\w-]{86}~/g))
  return others.length === 0 ? found : undefined
}
