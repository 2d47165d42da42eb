/**
 * The trust bundle that a verifier needs offline: root keys, issuer lists and status lists. It is verified once and then queried many
 * times.
 */
import { malformed, must, read, write } from './cbor.ts'
import { type IssuerEntry, isIssuers, readIssuers } from './issuers.ts'
import { compressed, jwkOf, kidOf, pointFrom, pointOf, verifyingKey } from './keys.ts'
import { PassProblem } from './problem.ts'
import { isSignedBy, readSign1 } from './sign1.ts'
import { isStatuses, readStatuses, type Statuses } from './statuses.ts'

/** A province's key, which certifies its committees' keys and signs its status lists. An area has several during key rotation. */
export interface RootKey {
  publicKey: JsonWebKey
  /** The owner's display name. */
  name: string
  /** The root's area, such as `53`. Its lists apply only to passes of that area. */
  areaCode: string
}

export interface TrustContent {
  roots: readonly RootKey[]
  /** Results of `signIssuers`. */
  issuers: readonly Uint8Array[]
  /** Results of `signStatuses`. */
  statuses: readonly Uint8Array[]
}

const bundleField = { roots: 1, issuers: 2, statuses: 3 } as const

/** Encodes the bundle for download. It needs no signature of its own, because the roots sign its lists. */
export function packTrust({ roots, issuers, statuses }: TrustContent): Uint8Array {
  return write(
    new Map<number, unknown>([
      [bundleField.roots, roots.map(({ publicKey, name, areaCode }) => [compressed(pointOf(publicKey)), name, areaCode])],
      [bundleField.issuers, [...issuers]],
      [bundleField.statuses, [...statuses]],
    ]),
  )
}

interface CertifiedIssuer extends IssuerEntry {
  /** Area of the root that certified the issuer. */
  area: string
  /** Issue and expiry times of the list that contains the issuer. */
  listedAt: Date
  listExpiresAt: Date
}

export interface KnownList {
  uri: string
  issuedAt: Date
  expiresAt: Date
}

/** A verified trust bundle, created by `openTrust`. */
export class Trust {
  readonly roots: readonly RootKey[]
  readonly #issuers: ReadonlyMap<string, CertifiedIssuer>
  readonly #statuses: ReadonlyMap<string, Statuses>
  readonly #keys = new Map<CertifiedIssuer, Promise<CryptoKey>>()

  constructor(roots: readonly RootKey[], issuers: ReadonlyMap<string, CertifiedIssuer>, statuses: ReadonlyMap<string, Statuses>) {
    this.roots = roots
    this.#issuers = issuers
    this.#statuses = statuses
  }

  /** All known issuers, including withdrawn and expired ones. */
  get issuers(): IssuerEntry[] {
    return [...this.#issuers.values()]
  }

  /** The status lists, each with when it was signed. */
  get lists(): KnownList[] {
    return Array.from(this.#statuses.values(), ({ uri, issuedAt, expiresAt }) => ({ uri, issuedAt, expiresAt }))
  }

  /** The signing time of the oldest status list, up to which revocations are known; null without lists. */
  get asOf(): Date | null {
    const times = this.lists.map(({ issuedAt }) => issuedAt.getTime())
    return times.length === 0 ? null : new Date(Math.min(...times))
  }

  /** Finds a pass's issuer. Only the roots of the area named in `statusUri` count, because another province may list the same key. */
  issuer(kid: string, statusUri: string): CertifiedIssuer | undefined {
    const root = this.roots.find(({ areaCode }) => statusUri.startsWith(`ygl:${areaCode}`))
    return root && this.#issuers.get(areaScopedKey(root.areaCode, kid))
  }

  /** Returns an issuer's CryptoKey, cached after the first import. */
  keyOf(issuer: CertifiedIssuer): Promise<CryptoKey> {
    const key = this.#keys.get(issuer) ?? verifyingKey(pointOf(issuer.publicKey))
    this.#keys.set(issuer, key)
    return key
  }

  statuses({ area }: CertifiedIssuer, uri: string): Statuses | undefined {
    return this.#statuses.get(areaScopedKey(area, uri))
  }
}

const areaScopedKey = (area: string, name: string) => `${area} ${name}`

interface OpenOptions {
  /** The verifier's own trusted roots. Default: the roots in the bundle, which is then only as trustworthy as its transport. */
  anchors?: readonly RootKey[]
}

/**
 * Parses a bundle and verifies its signatures. Ignores lists from untrusted roots. Of two lists with the same name, the newer wins.
 * @throws PassProblem MALFORMED if the bytes are not a bundle
 * @throws PassProblem SIGNATURE if a list was not signed by the root that it names
 */
export async function openTrust(bytes: Uint8Array, { anchors }: OpenOptions = {}): Promise<Trust> {
  const bundle = must.map(read(bytes), 'trust bundle')
  const roots = anchors ?? must.list(bundle.get(bundleField.roots), 'roots').map(readRoot)
  const keys = new Map(
    await Promise.all(
      roots.map(async ({ publicKey, areaCode }) => {
        const key = await verifyingKey(pointOf(publicKey))
        return [await kidOf(publicKey), { key, area: areaCode }] as const
      }),
    ),
  )
  /** Verifies a list and returns its root's area, or undefined if the root is not trusted. */
  async function areaOf(list: Uint8Array, isKind: typeof isIssuers): Promise<string | undefined> {
    const signed = readSign1(list)
    if (!isKind(signed)) throw malformed('a list of another kind')
    const root = keys.get(signed.kid ?? '')
    if (root === undefined) return undefined
    if (!(await isSignedBy(signed, root.key))) throw new PassProblem('SIGNATURE', 'a list was changed after it was signed')
    return root.area
  }
  const listsOf = (which: number, what: string) => must.list(bundle.get(which), what).map((list) => must.bytes(list, what))

  const issuerLists = new Map<string, Omit<CertifiedIssuer, keyof IssuerEntry> & { issuers: readonly IssuerEntry[] }>()
  for (const list of listsOf(bundleField.issuers, 'issuers')) {
    const area = await areaOf(list, isIssuers)
    if (area === undefined) continue
    const { uri, issuedAt, expiresAt, issuers } = readIssuers(list)
    const existing = issuerLists.get(areaScopedKey(area, uri))
    if (existing === undefined || existing.listedAt < issuedAt)
      issuerLists.set(areaScopedKey(area, uri), { area, listedAt: issuedAt, listExpiresAt: expiresAt, issuers })
  }
  const known = new Map<string, CertifiedIssuer>()
  for (const { issuers, ...of } of [...issuerLists.values()].sort((one, other) => one.listedAt.getTime() - other.listedAt.getTime()))
    for (const issuer of issuers) known.set(areaScopedKey(of.area, issuer.kid), { ...issuer, ...of })

  const statuses = new Map<string, Statuses>()
  for (const list of listsOf(bundleField.statuses, 'statuses')) {
    const area = await areaOf(list, isStatuses)
    if (area === undefined) continue
    const opened = await readStatuses(list)
    const existing = statuses.get(areaScopedKey(area, opened.uri))
    if (existing === undefined || existing.issuedAt < opened.issuedAt) statuses.set(areaScopedKey(area, opened.uri), opened)
  }
  return new Trust(roots, known, statuses)
}

function readRoot(value: unknown): RootKey {
  const [key, name, areaCode, ...more] = must.list(value, 'root')
  if (more.length > 0) throw malformed('a root has three parts')
  return {
    publicKey: jwkOf(pointFrom(must.bytes(key, 'root key', 33))),
    name: must.text(name, 'name of a root'),
    areaCode: must.text(areaCode, 'area of a root'),
  }
}
