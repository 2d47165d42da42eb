/** Encodes, signs and parses a pass. A pass must never contain an identity number, phone number, photo or member id. */
import { type Bytes, type Claims, malformed, must, read, secondsOf, write } from './cbor.ts'
import { passText, presentationText, qrLevel } from './code.ts'
import { jwkOf, type Point, pointOf } from './keys.ts'
import { PassProblem } from './problem.ts'
import { proofBytes } from './proof.ts'
import { readSign1, sign1, type Signed, type Signer } from './sign1.ts'

export interface PassContent {
  /** A new UUID for each signed copy. Never the member's id. */
  copyId: string
  issuedAt: Date
  /** The pass is invalid from this time on. */
  expiresAt: Date
  /** The full name. Only its `maskName` form is signed. */
  name: string
  /** The home branch's short name. Truncated with `…` if it does not fit the QR code. */
  branch: string
  /** The status list to check for revocation, such as `ygl:53:0`, and the index in it. */
  status: { uri: string; index: number }
  /** The public key of the holder's phone; null for a paper copy. */
  holder: JsonWebKey | null
}

/** Claims: RFC 8392, RFC 8747, Token Status List; below −65536 is private use. */
const claim = { expires: 4, issued: 6, copy: 7, confirmation: 8, status: 65_535, name: -65_537, branch: -65_538 } as const
const coseKey = 1
/** RFC 9053 §7.1: key type 2 is EC2, curve 1 is P-256. */
const ec2 = { type: 1, curve: -1, x: -2, y: -3 } as const
const [typeEc2, curveP256] = [2, 1]

/** Firefox before 125 has none. It only verifies passes, and never masks a name. */
const segmenter = 'Segmenter' in Intl ? new Intl.Segmenter('zh', { granularity: 'grapheme' }) : undefined

function charactersOf(text: string): string[] {
  const normalized = text.normalize('NFC').trim()
  return segmenter === undefined ? Array.from(normalized) : Array.from(segmenter.segment(normalized), ({ segment }) => segment)
}

/** Masks a name, with one star for any number of hidden characters: 王小明 → 王*明, 王明 → 王*, 阿卜杜拉·买买提 → 阿*提. */
export function maskName(name: string): string {
  const [first = '', ...rest] = charactersOf(name)
  return rest.length < 2 ? `${first}*` : `${first}*${rest.at(-1) ?? ''}`
}

function uuidToBytes(id: string): Bytes {
  if (!/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(id)) throw malformed('copyId must be a UUID')
  return Uint8Array.from(id.replaceAll('-', '').match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
}

function bytesToUuid(bytes: Uint8Array): string {
  const hex = Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('')
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-')
}

function encodeClaims({ copyId, issuedAt, expiresAt, name, status, holder }: PassContent, branch: string): Bytes {
  const claims = new Map<number, unknown>([
    [claim.expires, secondsOf(expiresAt)],
    [claim.issued, secondsOf(issuedAt)],
    [claim.copy, uuidToBytes(copyId)],
    [claim.status, { status_list: { idx: must.number(status.index, 'index'), uri: status.uri } }],
    [claim.name, maskName(name)],
    [claim.branch, branch],
  ])
  if (holder !== null) claims.set(claim.confirmation, new Map([[coseKey, toCoseKey(pointOf(holder))]]))
  return write(claims)
}

const toCoseKey = ({ x, odd }: Point) =>
  new Map<number, unknown>([
    [ec2.type, typeEc2],
    [ec2.curve, curveP256],
    [ec2.x, x],
    [ec2.y, odd],
  ])

/** Size of the envelope around the claims: tag, header with kid, signature, and up to three bytes for the claims' length. */
const envelopeBytes = 86

/** Checks whether the claims fit a version 13 QR code: alone on paper, or with a proof on a screen. */
function fitsQrCode(claims: Bytes, bound: boolean): boolean {
  const pass = new Uint8Array(envelopeBytes + claims.length)
  try {
    return qrLevel(bound ? presentationText(pass, new Uint8Array(proofBytes)) : passText(pass)) === 'M' || bound
  } catch {
    return false
  }
}

/**
 * Encodes the claims, truncating the branch name until they fit the QR code.
 * @throws PassProblem TOO_LONG if they do not fit even without it
 */
function encodeClaimsToFit(content: PassContent): Bytes {
  const bound = content.holder !== null
  const characters = charactersOf(content.branch)
  for (let length = characters.length; length >= 0; length -= 1) {
    const branch = characters.slice(0, length).join('') + (length < characters.length ? '…' : '')
    const claims = encodeClaims(content, branch)
    if (fitsQrCode(claims, bound)) return claims
  }
  throw new PassProblem('TOO_LONG', '姓名和名单地址太长，二维码放不下 / name and status list address do not fit a QR code of version 13')
}

/**
 * Signs a pass as a CWT in a COSE_Sign1 (tag 18) with ES256.
 * @throws PassProblem TOO_LONG if it does not fit a QR code
 * @throws PassProblem MALFORMED if the copy id is not a UUID, the kid is not 8 bytes, or the holder's key is not a P-256 public key
 */
export async function signPass(content: PassContent, issuer: Signer): Promise<Uint8Array> {
  if (content.expiresAt <= content.issuedAt) throw new RangeError('expiresAt must be after issuedAt')
  return sign1(encodeClaimsToFit(content), issuer.privateKey, { kid: issuer.kid })
}

/** A parsed pass that is not yet verified. */
export interface ReadPass {
  kid: string
  signed: Signed
  copyId: string
  issuedAt: Date
  expiresAt: Date
  /** Masked. */
  name: string
  branch: string
  status: { uri: string; index: number }
  holder: Point | null
}

/** @throws PassProblem MALFORMED */
export function readPass(bytes: Uint8Array): ReadPass {
  const signed = readSign1(bytes)
  if (signed.kid === null || signed.typ !== null) throw malformed('the signed message is not a pass')
  const claims = must.map(read(signed.payload), 'claims')
  must.only(claims, Object.values(claim), 'the pass')
  const list = must.map(must.map(claims.get(claim.status), 'status').get('status_list'), 'status_list')
  return {
    kid: signed.kid,
    signed,
    copyId: bytesToUuid(must.bytes(claims.get(claim.copy), 'cti', 16)),
    issuedAt: must.time(claims.get(claim.issued), 'iat'),
    expiresAt: must.time(claims.get(claim.expires), 'exp'),
    name: must.text(claims.get(claim.name), 'name'),
    branch: must.text(claims.get(claim.branch), 'branch'),
    status: { uri: must.text(list.get('uri'), 'uri'), index: must.number(list.get('idx'), 'idx') },
    holder: claims.has(claim.confirmation) ? readHolderKey(must.map(claims.get(claim.confirmation), 'cnf')) : null,
  }
}

function readHolderKey(confirmation: Claims): Point {
  const key = must.map(confirmation.get(coseKey), 'COSE_Key')
  const odd = key.get(ec2.y)
  if (key.get(ec2.type) !== typeEc2 || key.get(ec2.curve) !== curveP256 || typeof odd !== 'boolean')
    throw malformed('the holder’s key is not a compressed point of P-256')
  return { x: must.bytes(key.get(ec2.x), 'x', 32), odd }
}

/**
 * Decodes a pass for display to its holder, without verifying it.
 * @throws PassProblem MALFORMED
 */
export function contentOf(pass: Uint8Array) {
  const { copyId, issuedAt, expiresAt, name, branch, status, holder, kid } = readPass(pass)
  return { kid, copyId, issuedAt, expiresAt, name, branch, status, holder: holder === null ? null : jwkOf(holder) }
}
