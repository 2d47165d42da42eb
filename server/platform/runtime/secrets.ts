/**
 * Keys and what is done with them: sealing personal numbers, keyed hashes to find them, signing. Each purpose has keys of its own, by number: the
 * highest is in use, the others still open, find and check what they made. A key is changed while the platform runs: `npm run keys` adds one to the
 * key file, every process reads it anew (`follow`), and what the old one sealed is sealed again (../events/keyRotation.ts).
 */
import {
  createCipheriv,
  createDecipheriv,
  createECDH,
  createHash,
  createHmac,
  createPrivateKey,
  createPublicKey,
  createSecretKey,
  hkdfSync,
  type KeyObject,
  randomBytes,
  sign,
} from 'node:crypto'
import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { z } from 'zod'
import type { Logger } from 'pino'

/** What each key is for. */
export const purposes = {
  seal: '数据库里的个人号码和密封内容 / personal numbers and sealed texts in the database',
  find: '按号码查找用的散列 / keyed hashes by which sealed numbers are found',
  code: '验证码和限流，几分钟到一天 / one-time codes and throttles, good for minutes up to a day',
  sign: '平台的声明 / what the platform states',
  certifier: '最高一级的签发根密钥 / the root that certifies the keys of others',
  certificate: '发给群众的证照 / certificates that people are issued',
  package: '设备之间代带的包裹 / packages that devices carry for each other',
  receipt: '包裹的回执 / receipts for packages',
  push: '浏览器推送 / Web Push',
} as const
export type Purpose = keyof typeof purposes

/** Numbers 1–255: one byte tells which key made something. */
const Keys = z
  .record(z.string().regex(/^([1-9]\d?|1\d\d|2[0-4]\d|25[0-5])$/), z.base64())
  .refine((keys) => Object.keys(keys).length > 0 && Object.values(keys).every((key) => Buffer.from(key, 'base64').length === 32))
const KeyFile = z.strictObject(Object.fromEntries(Object.keys(purposes).map((purpose) => [purpose, Keys])) as Record<Purpose, typeof Keys>)
/** By purpose and number, 32 bytes each, base64. */
export type KeyFile = z.output<typeof KeyFile>

export const newKey = (): string => randomBytes(32).toString('base64')

/** A first key for each purpose. */
export const newKeys = (): KeyFile => KeyFile.parse(Object.fromEntries(Object.keys(purposes).map((purpose) => [purpose, { 1: newKey() }])))

/** The first form of the key file, in which one secret had six uses. */
const FirstForm = z.object({ data: Keys, lookup: z.base64(), signing: z.string(), packages: z.int().min(1).max(255).default(1) })

function fromFirstForm({ data, lookup, signing, packages }: z.output<typeof FirstForm>): KeyFile {
  const derived = Object.fromEntries(Array.from({ length: packages }, (_, n) => [String(n + 1), lookup]))
  const seed = createPrivateKey(signing).export({ format: 'jwk' }).d ?? ''
  const one = { '1': lookup }
  return {
    seal: data,
    find: one,
    code: one,
    sign: { '1': Buffer.from(seed, 'base64url').toString('base64') },
    certifier: derived,
    certificate: derived,
    package: derived,
    receipt: derived,
    push: one,
  }
}

/** The public part of a P-256 pair as others read it (RFC 7517); `kid` is its thumbprint (RFC 7638). */
export interface PublicKey {
  kty: 'EC'
  crv: 'P-256'
  x: string
  y: string
  kid: string
}

/** A pair on P-256: what is sealed to `publicKey` is opened by `privateKey`, or what this signed is checked by that. */
export interface Pair {
  /** Its number in the key file. */
  number: number
  publicKey: PublicKey
  privateKey: KeyObject
}

/** Keys of one purpose, the newest first. */
type Held = readonly { number: number; key: KeyObject }[]

const heldOf = (keys: Record<string, string>): Held =>
  Object.entries(keys)
    .map(([number, key]) => ({ number: Number(number), key: createSecretKey(key, 'base64') }))
    .toSorted((a, b) => b.number - a.number)

/** Everything that follows from one reading of the key file. Key objects, since OpenSSL then prepares a key once and not at every call. */
function prepare(file: KeyFile) {
  const held = Object.fromEntries(Object.entries(file).map(([purpose, keys]) => [purpose, heldOf(keys)])) as Record<Purpose, Held>
  const pairs = (purpose: Purpose): Pair[] =>
    held[purpose].map(({ number, key }) => ({ number, ...derivePair(key, `${purpose}:${number}`) }))
  const signing = held.sign.map(({ key }) =>
    createPrivateKey({ key: Buffer.concat([ed25519, key.export()]), format: 'der', type: 'pkcs8' }),
  )
  return {
    held,
    packages: pairs('package'),
    receipts: pairs('receipt'),
    certifiers: pairs('certifier'),
    certificates: pairs('certificate'),
    push: pairs('push'),
    signing,
    signers: signing.map((key) => createPublicKey(key).export({ type: 'spki', format: 'pem' }).toString()),
  }
}

/** What stands before the 32 bytes of an Ed25519 key in PKCS#8. Source: RFC 8410, 7. */
const ed25519 = Buffer.from('302e020100300506032b657004220420', 'hex')

export class Secrets {
  #now: ReturnType<typeof prepare>

  constructor(file: KeyFile) {
    this.#now = prepare(KeyFile.parse(file))
  }

  /** Public keys (SPKI, PEM) whose statements count, the present one first. */
  get signers(): readonly string[] {
    return this.#now.signers
  }

  /** Pairs to which packages carried from device to device are sealed (ECDH), the newest first; each opens what was sealed to it. */
  get packages(): readonly Pair[] {
    return this.#now.packages
  }

  /** Sign the receipts for them (ES256), the newest first. */
  get receipts(): readonly Pair[] {
    return this.#now.receipts
  }

  /** Certify the keys of others and sign lists for those who check without us (ES256), the newest first. */
  get certifiers(): readonly Pair[] {
    return this.#now.certifiers
  }

  /** Sign certificates and the lists of those taken back (ES256), the newest first. */
  get certificates(): readonly Pair[] {
    return this.#now.certificates
  }

  /** Sign what is pushed to browsers (VAPID), the newest first: a browser is bound to the one it subscribed with. */
  get push(): readonly Pair[] {
    return this.#now.push
  }

  /** Encrypts with AES-256-GCM under the newest key: number(1) · nonce(12) · tag(16) · text. */
  seal(text: string): Buffer {
    const { number, key } = newest(this.#now.held.seal)
    const nonce = randomBytes(12)
    const cipher = createCipheriv('aes-256-gcm', key, nonce)
    const sealed = Buffer.concat([cipher.update(text, 'utf8'), cipher.final()])
    return Buffer.concat([Buffer.from([number]), nonce, cipher.getAuthTag(), sealed])
  }

  /** Opens what `seal` made, under whichever key sealed it. @throws Error when altered */
  open(sealed: Buffer): string {
    const found = this.#now.held.seal.find(({ number }) => number === sealed[0])
    if (found === undefined) throw new Error(`没有第 ${sealed[0]} 号数据密钥 / data key ${sealed[0]} is missing from the key file`)
    // A shorter tag would be easier to forge, so none is taken.
    const decipher = createDecipheriv('aes-256-gcm', found.key, sealed.subarray(1, 13), { authTagLength: 16 })
    decipher.setAuthTag(sealed.subarray(13, 29))
    return Buffer.concat([decipher.update(sealed.subarray(29)), decipher.final()]).toString('utf8')
  }

  /** HMAC-SHA-256 under the newest key, to be kept; `kind` keeps an identity number from matching a phone. To find what is kept, ask with `lookups`. */
  lookup(kind: string, text: string): Buffer {
    return hashed(newest(this.#now.held.find), kind, text)
  }

  /** Every hash under which this text may be kept: of the newest key, and of those before it while their rows are being hashed again. */
  lookups(kind: string, text: string): Buffer[] {
    return this.#now.held.find.map((held) => hashed(held, kind, text))
  }

  /** HMAC-SHA-256 for what is forgotten within a day: throttles and codes. After a change of key counting begins anew. */
  passing(kind: string, text: string): Buffer {
    return hashed(newest(this.#now.held.code), kind, text)
  }

  /** Ed25519 signature and the public key (SPKI PEM) that checks it. */
  sign(message: Buffer): { signature: Buffer; publicKey: string } {
    const [key] = this.#now.signing
    if (key === undefined) throw new Error('no key to sign with')
    return { signature: sign(null, message, key), publicKey: this.signers[0] ?? '' }
  }

  /** Signatures under every key there is, the newest first: whoever knows an earlier one is introduced to the newest. */
  signAll(message: Buffer): { signature: Buffer; publicKey: string }[] {
    return this.#now.signing.map((key, i) => ({ signature: sign(null, message, key), publicKey: this.signers[i] ?? '' }))
  }

  /** Numbers of the keys in use for sealing and for hashes that are kept: what bears others is to be made anew. */
  get numbers(): { seal: number; find: number } {
    return { seal: newest(this.#now.held.seal).number, find: newest(this.#now.held.find).number }
  }

  /** Which keys there are, by purpose and number. */
  get inventory(): string {
    return Object.entries(this.#now.held)
      .map(([purpose, keys]) => `${purpose} ${keys.map(({ number }) => number).join(',')}`)
      .join('; ')
  }

  /**
   * Reads the key file anew whenever it has changed. One that cannot be used is told, and the keys stay as they are.
   * @returns stops it
   */
  follow(path: string, log: Logger): () => void {
    let seen = changedAt(path)
    const timer = setInterval(() => {
      const now = changedAt(path)
      if (now === seen) return
      seen = now
      try {
        this.#now = prepare(parse(path, readFileSync(path, 'utf8')))
        log.info('the key file was read anew')
      } catch (error) {
        log.error({ error }, 'the key file cannot be used; the keys stay as they are')
      }
    }, lookMilliseconds)
    timer.unref()
    return () => clearInterval(timer)
  }
}

const lookMilliseconds = 2000

const changedAt = (path: string): number => statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0

function newest(held: Held): Held[number] {
  const [first] = held
  if (first === undefined) throw new Error('a purpose without a key')
  return first
}

/** The first key's hashes bear no number; others are a byte longer, so that it can be told which made them. */
function hashed({ number, key }: Held[number], kind: string, text: string): Buffer {
  const hash = createHmac('sha256', key).update(`${kind}\0${text}`).digest()
  return number === 1 ? hash : Buffer.concat([Buffer.from([number]), hash])
}

/** Order of the group of P-256. Source: SEC 2, 2.4.2. */
const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n

/** The pair of this name: always the same for the same secret, so that the key file holds nothing but secrets. Source: FIPS 186-5 A.2.1. */
function derivePair(secret: KeyObject, name: string): Omit<Pair, 'number'> {
  const bits = BigInt(`0x${Buffer.from(hkdfSync('sha256', secret, '', `yigongli ${name}`, 40)).toString('hex')}`)
  const scalar = Buffer.from(((bits % (order - 1n)) + 1n).toString(16).padStart(64, '0'), 'hex')
  const curve = createECDH('prime256v1')
  curve.setPrivateKey(scalar)
  const both = curve.getPublicKey()
  const [x, y] = [both.subarray(1, 33).toString('base64url'), both.subarray(33).toString('base64url')]
  const shape = { crv: 'P-256' as const, kty: 'EC' as const, x, y }
  const kid = createHash('sha256').update(JSON.stringify(shape)).digest('base64url')
  const key = { ...shape, d: scalar.toString('base64url') }
  return { publicKey: { ...shape, kid }, privateKey: createPrivateKey({ key, format: 'jwk' }) }
}

/** Where the keys stand: the named file, or in development one in the data folder. */
export const keyFileOf = (keyFile: string | undefined, dataDir: string): string => keyFile ?? join(dataDir, 'keys.json')

/**
 * Reads the key file; in development makes one in the data folder, readable by its owner only.
 * @throws Error when the named file cannot be read or is not a key file
 */
export const readSecrets = (keyFile: string | undefined, dataDir: string): Secrets => new Secrets(readKeys(keyFile, dataDir))

/** The same, as it is written. */
export function readKeys(keyFile: string | undefined, dataDir: string): KeyFile {
  const path = keyFileOf(keyFile, dataDir)
  const text = read(path) ?? (keyFile === undefined ? createKeyFile(path) : undefined)
  if (text === undefined)
    throw new Error(
      `找不到密钥文件 ${path}：新安装请运行 npm run setup，否则请从备份恢复 / the key file is not there: run npm run setup for a new installation, otherwise restore it`,
    )
  return parse(path, text)
}

function parse(path: string, text: string): KeyFile {
  try {
    const value = JSON.parse(text) as Partial<KeyFile>
    const first = FirstForm.safeParse(value)
    // A file from before there were certificates: their pairs follow from the root's secrets, and are others than its own (`derivePair`).
    return KeyFile.parse(first.success ? fromFirstForm(first.data) : { certificate: value.certifier, ...value })
  } catch {
    // The error itself may quote a key.
    throw new Error(
      `密钥文件 ${path} 不能用：每种用途都要有编号 1–255 的密钥，各 32 字节（base64）。请从备份恢复；新安装可删除该文件后运行 npm run setup。\n` +
        'The key file cannot be used: each purpose needs keys of 32 bytes (base64) under numbers 1–255. Restore it; for a new installation, delete it and run npm run setup.',
    )
  }
}

function read(path: string): string | undefined {
  try {
    return readFileSync(path, 'utf8')
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined
    throw new Error(`读不到密钥文件 ${path} / cannot read the key file`, { cause: error })
  }
}

/** Creates a key file that only its owner can read; an existing one is kept. @returns its text */
export function createKeyFile(path: string): string {
  const text = JSON.stringify(newKeys())
  mkdirSync(dirname(path), { recursive: true })
  try {
    writeFileSync(path, text, { mode: 0o600, flag: 'wx' })
    return text
  } catch (error) {
    // Another process made it meanwhile.
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return readFileSync(path, 'utf8')
    throw error
  }
}

/** Writes the key file beside and moves it into place, so that nobody reads half of it. */
export function writeKeys(path: string, keys: KeyFile): void {
  const beside = `${path}.new`
  writeFileSync(beside, `${JSON.stringify(keys, null, 2)}\n`, { mode: 0o600 })
  renameSync(beside, path)
}
