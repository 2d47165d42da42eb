/**
 * The package file format. It has five lines: the format name, the manifest, the payload encrypted for both zones (JWE, RFC 7516), Ed25519
 * signatures of the first three lines, and the SHA-256 of the first four. The checksum distinguishes accidental damage from tampering. An
 * import decrypts only after verifying a known zone's signature.
 */
import { createHash, createPublicKey, verify } from 'node:crypto'
import { GeneralEncrypt, generalDecrypt, type GeneralJWE } from 'jose'
import { z } from 'zod'
import { mostBytes, type Zone, zones } from '#contract/core/exchange'
import type { Secrets } from '#platform'
import { findEnvelopeFault, type Finding, type Item, type PackageHeader, type Receipt } from './protocol.ts'

const format = 'yigongli exchange 1'
const Stamp = z.int().min(0)
/** A string that PostgreSQL can store. */
const storableString = (max: number) =>
  z
    .string()
    .max(max)
    .refine((text) => text.isWellFormed() && !text.includes('\0'))
const Coordinate = z.base64url().length(43)

/** A zone's public keys: all its signing keys, and its encryption key. */
const KeyCard = z.strictObject({
  zone: z.enum(zones),
  signers: z.array(storableString(200)).min(1).max(32),
  key: z.strictObject({ kty: z.literal('EC'), crv: z.literal('P-256'), x: Coordinate, y: Coordinate, kid: Coordinate }),
})
export type KeyCard = z.output<typeof KeyCard>

/** Number 0 marks a standalone receipt. `to` is the `kid` of the recipient's key. */
const Manifest = z.strictObject({ from: KeyCard, to: Coordinate, number: z.int().min(0).max(1_000_000), stamp: Stamp, previous: Stamp })

const Letter = z.strictObject({
  /** The package's eight-character receipt code. Knowing it proves that the package was decrypted. */
  code: storableString(8),
  receipt: z.strictObject({ stamp: Stamp, runs: z.array(z.tuple([Stamp, Stamp])).max(10_000), refused: z.int().min(0) }),
  items: z
    .array(z.strictObject({ stream: storableString(60), key: storableString(200), value: z.unknown() }))
    .max(10_000)
    .refine((items) => new Set(items.map(({ stream, key }) => `${stream} ${key}`)).size === items.length),
})
export interface PackagePayload {
  code: string
  receipt: Receipt
  items: Item[]
}

export const sha256Hex = (text: string | Buffer): string => createHash('sha256').update(text).digest('hex')

export function keyCardOf(zone: Zone, secrets: Secrets): KeyCard {
  return KeyCard.parse({ zone, signers: secrets.signers, key: secrets.packages[0]?.publicKey })
}

/** Returns a card's fingerprint: 80 bits in five groups, for two people to compare. */
export const fingerprintOf = ({ zone, signers, key }: KeyCard): string =>
  sha256Hex(JSON.stringify([zone, signers, key.x, key.y, key.kid]))
    .slice(0, 20)
    .toUpperCase()
    .replaceAll(/(.{4})(?=.)/g, '$1-')

export const encodeKeyCard = (card: KeyCard): string => Buffer.from(JSON.stringify(card)).toString('base64url')

/** Parses a key card. Returns undefined if the card or its keys are invalid. */
export function parseKeyCard(text: string): KeyCard | undefined {
  try {
    const card = KeyCard.parse(JSON.parse(Buffer.from(text, 'base64url').toString()))
    createPublicKey({ key: card.key, format: 'jwk' })
    return card.signers.every((signer) => createPublicKey(signer).asymmetricKeyType === 'ed25519') ? card : undefined
  } catch {
    return undefined
  }
}

export const packageFileName = (from: Zone, { number, stamp }: PackageHeader): string =>
  `${from}-${number === 0 ? 'receipt' : String(number).padStart(6, '0')}-${stamp}.yglx`

/**
 * Encrypts and signs a package file. The sender can decrypt it too, so that it can be inspected before it leaves (`npm run package:read`).
 */
export async function encodePackage(
  zone: Zone,
  secrets: Secrets,
  to: KeyCard,
  { number, stamp, previous }: PackageHeader,
  payload: PackagePayload,
): Promise<Buffer> {
  const from = keyCardOf(zone, secrets)
  const encrypt = new GeneralEncrypt(Buffer.from(JSON.stringify(payload))).setProtectedHeader({ enc: 'A256GCM' })
  for (const { key } of [to, from])
    encrypt.addRecipient(createPublicKey({ key, format: 'jwk' })).setUnprotectedHeader({ alg: 'ECDH-ES+A256KW', kid: key.kid })
  const manifest = { from, to: to.key.kid, number, stamp, previous }
  const content = `${format}\n${JSON.stringify(manifest)}\n${JSON.stringify(await encrypt.encrypt())}\n`
  const signatures = secrets.signAll(Buffer.from(content)).map(({ signature }) => signature.toString('base64url'))
  const signed = `${content}${signatures.join(' ')}\n`
  return Buffer.from(`${signed}${sha256Hex(signed)}\n`)
}

interface Envelope {
  manifest: z.output<typeof Manifest>
  /** True if every signing key on the sender's card has signed the file. */
  isSigned: boolean
  encrypted: string
}

/** Parses a file and checks its checksum and signatures. Needs no private key. */
export function parseEnvelope(file: Buffer): Envelope | 'NOT_A_PACKAGE' | 'DAMAGED' | 'FORGED' {
  if (file.length > mostBytes) return 'NOT_A_PACKAGE'
  if (file.subarray(-65).toString('latin1') !== `${sha256Hex(file.subarray(0, -65))}\n`)
    return file.subarray(0, 200).includes(format) || file.subarray(0, 200).includes('"signers"') ? 'DAMAGED' : 'NOT_A_PACKAGE'
  const [name, head = '', encrypted = '', signed = '', , ...rest] = file.toString().split('\n', 7)
  if (name !== format) return 'NOT_A_PACKAGE'
  if (head.length > 20_000 || rest.length !== 1) return 'FORGED'
  try {
    const manifest = Manifest.parse(JSON.parse(head))
    const content = Buffer.from(`${format}\n${head}\n${encrypted}\n`)
    const signatures = signed.split(' ', 33)
    const { signers } = manifest.from
    const isSigned =
      signatures.length === signers.length &&
      signers.every((key, n) => verify(null, content, key, Buffer.from(signatures[n] ?? '', 'base64url')))
    return { manifest, isSigned, encrypted }
  } catch {
    return 'FORGED'
  }
}

/** Decrypts the payload. Returns undefined if none of these keys fits. */
export async function decryptPayload({ encrypted }: Envelope, secrets: Secrets): Promise<PackagePayload | undefined> {
  const algorithms = { keyManagementAlgorithms: ['ECDH-ES+A256KW'], contentEncryptionAlgorithms: ['A256GCM'] }
  for (const { privateKey } of secrets.packages) {
    try {
      const { plaintext } = await generalDecrypt(JSON.parse(encrypted) as GeneralJWE, privateKey, algorithms)
      return Letter.parse(JSON.parse(Buffer.from(plaintext).toString()))
    } catch {
      // Wrong key or invalid payload: try the next key.
    }
  }
  return undefined
}

export type DecodedPackage = { fault: Finding['code'] } | { mark: PackageHeader; from: KeyCard; letter: PackagePayload }

/** Verifies that a file comes from the paired zone and decrypts it. Returns a fault code if a check fails. */
export async function decodePackage(zone: Zone, secrets: Secrets, peer: KeyCard, file: Buffer): Promise<DecodedPackage> {
  const envelope = parseEnvelope(file)
  if (envelope === 'NOT_A_PACKAGE') return { fault: envelope }
  const manifest = typeof envelope === 'string' ? undefined : envelope.manifest
  const isBy = (keys: readonly string[]) => manifest?.from.signers.some((key) => keys.includes(key)) === true
  const fault = findEnvelopeFault(zone, {
    isWhole: envelope !== 'DAMAGED',
    isSigned: typeof envelope !== 'string' && envelope.isSigned,
    signer: isBy(secrets.signers) ? 'us' : isBy(peer.signers) ? 'them' : 'stranger',
    from: manifest?.from.zone ?? zone,
    isForUs: secrets.packages.some(({ publicKey }) => publicKey.kid === manifest?.to),
  })
  if (fault !== undefined || typeof envelope === 'string') return { fault: fault ?? 'FORGED' }
  const payload = await decryptPayload(envelope, secrets)
  const { number, stamp, previous, from } = envelope.manifest
  return payload === undefined ? { fault: 'FORGED' } : { mark: { number, stamp, previous }, from, letter: payload }
}
