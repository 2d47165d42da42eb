/**
 * The exchange protocol as pure functions, without database, keys or clock. A package is identified by its stamp (the sender's time in
 * milliseconds) and includes the previous package's stamp. Package numbers are for people: a zone restored from a backup reuses numbers,
 * but never stamps.
 * A missing package blocks nothing. For each key the value with the latest stamp wins, in any order of arrival.
 */
import type { findings, Zone } from '#contract/core/exchange'
import { exportAllowlist } from './exportAllowlist.ts'

export interface Item {
  stream: string
  key: string
  /** Null means deleted. */
  value: unknown
}

export interface PackageHeader {
  number: number
  stamp: number
  /** The previous package's stamp, or 0 for the first package. */
  previous: number
}

/** What a zone had received at `stamp`: the first and last stamp of each unbroken run of packages, and the number of rejected items. */
export interface Receipt {
  stamp: number
  runs: [number, number][]
  refused: number
}

/** The acknowledgements that a sender has received. `heard` is the latest receipt. */
export interface Acknowledgements {
  heard: Receipt | null
  /** The stamp up to which a typed receipt code has confirmed all packages. A newer receipt clears it. */
  typed: number | null
  /** The latest stamp that was ever confirmed. */
  reach: number
}

export interface Finding {
  code: (typeof findings)[number]
  numbers: number[]
}

const findingIfAny = (code: Finding['code'], numbers: number[]): Finding[] => (numbers.length === 0 ? [] : [{ code, numbers }])
const numbersOf = (headers: readonly PackageHeader[]) => headers.map(({ number }) => number)
const newestOf = <M extends PackageHeader>(headers: readonly M[]) =>
  headers.reduce<M | undefined>((a, b) => (a && a.stamp > b.stamp ? a : b), undefined)

function listFieldPaths(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => listFieldPaths(one, path))
  if (typeof value !== 'object' || value === null) return [path]
  return Object.entries(value).flatMap(([name, one]) => {
    const inner = path === '' ? name : `${path}.${name}`
    const fields = listFieldPaths(one, inner)
    // Even the name of an empty field could leak information.
    return fields.length === 0 ? [inner] : fields
  })
}

/** Checks whether the item may leave the given zone. Only the intranet restricts exports. */
export function mayLeaveZone(from: Zone, { stream, key, value }: Item): boolean {
  if (from === 'extranet') return true
  const fields = Object.hasOwn(exportAllowlist, stream) ? exportAllowlist[stream] : undefined
  if (fields === undefined || !/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(key)) return false
  return value === null || listFieldPaths(value).every((field) => fields.includes(field))
}

/** The results of checking a file before decryption (envelope.ts). */
export interface EnvelopeChecks {
  isWhole: boolean
  /** The signatures match the keys in the manifest. */
  isSigned: boolean
  signer: 'us' | 'them' | 'stranger'
  from: Zone
  isForUs: boolean
}

/** Returns the reason to reject a file in this zone, or undefined if it may be decrypted. */
export function findEnvelopeFault(zone: Zone, { isWhole, isSigned, signer, from, isForUs }: EnvelopeChecks): Finding['code'] | undefined {
  if (!isWhole) return 'DAMAGED'
  if (!isSigned) return 'FORGED'
  if (signer === 'us') return 'CARRIED_BACK'
  if (from === zone || !isForUs) return 'WRONG_ZONE'
  return signer === 'them' ? undefined : 'UNKNOWN_SENDER'
}

export const nextStamp = (last: number, now: number): number => Math.max(last + 1, now)

export const nextHeader = (last: PackageHeader | undefined, stamp: number): PackageHeader => ({
  number: (last?.number ?? 0) + 1,
  stamp,
  previous: last?.stamp ?? 0,
})

/** Limits the missing packages reported (earliest first), because package numbers from the other zone are untrusted. */
const maxMissingReported = 1000

/**
 * Summarises the packages received from the sender's current history: the newest number, the missing numbers, and the last package before
 * the first gap.
 */
export function summariseReceived<M extends PackageHeader>(
  received: readonly M[],
): { newest: number; missing: number[]; whole: M | undefined } {
  const byNumber = Map.groupBy(received, ({ number }) => number)
  const newest = newestOf(received)
  const missing: number[] = []
  let [lastContiguous, later] = [newest, newest]
  for (let number = (newest?.number ?? 0) - 1; number > 0 && later !== undefined; number--) {
    const { previous, number: its }: PackageHeader = later
    const one: M | undefined = newestOf(
      (byNumber.get(number) ?? []).filter(({ stamp }) => (its === number + 1 ? stamp === previous : stamp < previous)),
    )
    if (one === undefined) missing.push(number)
    lastContiguous = one && (lastContiguous ?? one)
    later = one ?? later
  }
  return { newest: newest?.number ?? 0, missing: missing.slice(-maxMissingReported).toReversed(), whole: lastContiguous }
}

/** Returns the findings for a verified package. The caller should import it unless the finding is `TWICE`. */
export function classifyArrival(received: readonly PackageHeader[], header: PackageHeader): Finding[] {
  if (received.some(({ stamp }) => stamp === header.stamp)) return findingIfAny('TWICE', [header.number])
  const isFork = received.some(({ number, stamp }) => (stamp < header.stamp ? number >= header.number : number <= header.number))
  return [
    ...findingIfAny(received.some(({ stamp }) => stamp > header.stamp) ? 'LATE' : 'TAKEN', [header.number]),
    ...findingIfAny('THEY_WERE_RESTORED', isFork ? [header.number] : []),
    ...findingIfAny('GAP', summariseReceived([...received, header]).missing),
  ]
}

/**
 * Keeps the items that no later package has superseded.
 * @param stampOf returns the stamp of a key's current value
 */
export const filterNewerItems = (items: readonly Item[], stamp: number, stampOf: (item: Item) => number | undefined): Item[] =>
  items.filter((item) => (stampOf(item) ?? 0) < stamp)

export function contiguousRuns(received: readonly PackageHeader[]): Receipt['runs'] {
  const firsts = new Map<number, number>()
  for (const { stamp, previous } of received.toSorted((a, b) => a.stamp - b.stamp)) firsts.set(stamp, firsts.get(previous) ?? stamp)
  const followed = new Set(received.map(({ previous }) => previous))
  return [...firsts].filter(([last]) => !followed.has(last)).map(([last, first]) => [first, last])
}

const receiptCovers = (receipt: Receipt | null, { stamp }: PackageHeader) =>
  receipt?.runs.some(([first, last]) => first <= stamp && stamp <= last) === true

/** Returns whether an approved package has arrived (`CONFIRMED`) or is missing (`ASKED`). Undefined while it may be in transit. */
export function deliveryStatus({ heard, typed, reach }: Acknowledgements, header: PackageHeader): 'CONFIRMED' | 'ASKED' | undefined {
  if (typed === null ? receiptCovers(heard, header) : header.stamp <= typed) return 'CONFIRMED'
  return header.stamp <= reach ? 'ASKED' : undefined
}

const resendFindings = (known: Acknowledgements, sent: readonly PackageHeader[]) =>
  findingIfAny('ASKED', numbersOf(sent.filter((header) => deliveryStatus(known, header) === 'ASKED')))

/** Applies a receipt. Returns undefined if it is not newer than the previous one. */
export function applyReceipt(
  before: Acknowledgements,
  sent: readonly PackageHeader[],
  receipt: Receipt,
): { known: Acknowledgements; findings: Finding[] } | undefined {
  if (receipt.stamp <= (before.heard?.stamp ?? 0)) return undefined
  const lasts = receipt.runs.map(([, last]) => last)
  const known = { heard: receipt, typed: null, reach: Math.max(before.reach, ...lasts) }
  const confirmsUnknownPackage = lasts.some((last) => last > before.reach && !sent.some(({ stamp }) => stamp === last))
  const findings = [
    ...findingIfAny(
      'THEY_WERE_RESTORED',
      numbersOf(sent.filter((header) => receiptCovers(before.heard, header) && !receiptCovers(receipt, header))),
    ),
    ...(confirmsUnknownPackage ? [{ code: 'WE_WERE_RESTORED' as const, numbers: [] }] : []),
    ...resendFindings(known, sent),
  ]
  return { known, findings }
}

/** Applies a package's typed receipt code. The other zone displays that code only when it has all packages up to this one. */
export function applyReceiptCode(
  before: Acknowledgements,
  sent: readonly PackageHeader[],
  { number, stamp }: PackageHeader,
): { known: Acknowledgements; findings: Finding[] } {
  const known = { ...before, typed: stamp, reach: Math.max(before.reach, stamp) }
  return { known, findings: [...findingIfAny('RECEIPT', [number]), ...resendFindings(known, sent)] }
}
