/** A certificate 证照 as an SD-JWT VC without disclosures, and the verdict on one. The format, for strangers: docs/certificates.md. */
import { secondsOf } from './cbor.ts'
import { type NamedKey, openJws, signJws } from './jws.ts'
import { maskName } from './pass.ts'
import type { Signer } from './sign1.ts'
import { openStatusesTwin, status } from './statuses.ts'

const typ = 'dc+sd-jwt'
const vct = 'urn:yigongli:certificate:1'

/** Its entry in a status list. 3 is the value that the draft leaves to each application. */
export const certificateStatus = { VALID: status.valid, TAKEN_BACK: status.revoked, REPLACED: 3 } as const

export interface CertificateContent {
  /** The address under which its keys are published. */
  issuer: string
  title: string
  /** Of the holder: masked before it is signed. Empty where the case names nobody. */
  name: string
  office: string
  /** That of its case. */
  number: string
  /** 1, and one more each time it is issued again. */
  edition: number
  /** When this edition was issued. */
  issuedAt: Date
  validFrom: Date
  /** At this second it has ended; null: never. */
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

/** `<JWT>~`: everything in it is printed on the paper too, so nothing is left to disclose. */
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

/** `UNCHECKED`: the signature fits, and no list says whether it was taken back. */
export type CertificateOutcome = 'GENUINE' | 'EXPIRED' | 'REPLACED' | 'TAKEN_BACK' | 'UNCHECKED' | 'NOT_OURS'

export interface CertificateVerdict {
  outcome: CertificateOutcome
  /** Null where nothing of it can be believed. */
  content: CertificateContent | null
}

/**
 * @param keys as the platform publishes them @param fetchList the status list at an address; undefined when it is not to be had
 * @param at the verifier's clock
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
  const stands = list?.uri === uri ? list.at(index) : undefined
  if (stands === certificateStatus.TAKEN_BACK) return { outcome: 'TAKEN_BACK', content }
  if (stands === certificateStatus.REPLACED) return { outcome: 'REPLACED', content }
  if (expiresAt !== null && expiresAt <= at) return { outcome: 'EXPIRED', content }
  // An old list may have been kept by whoever shows the certificate.
  const isFresh = list !== undefined && at < list.expiresAt
  return { outcome: stands === certificateStatus.VALID && isFresh ? 'GENUINE' : 'UNCHECKED', content }
}

/** The signed text that a PDF of the platform holds, attached and uncompressed; undefined where it holds none, or different ones. */
export function certificateIn(file: Uint8Array): string | undefined {
  const [found, ...others] = new Set(new TextDecoder('latin1').decode(file).match(/eyJ[\w-]{1,200}\.[\w-]{1,4000}\.[\w-]{86}~/g))
  return others.length === 0 ? found : undefined
}
