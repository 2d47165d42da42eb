/**
 * The exchange protocol as pure functions, without database, keys or clock. A package is identified by its stamp (the sender's time in
 * milliseconds) and includes the previous package's stamp. Package numbers are for people: a zone restored from a backup reuses numbers,
 * but never stamps.
 * A missing package blocks nothing. For each key the value with the latest stamp wins, in any order of arrival.
 */
import type { findings, Zone } from '#contract/core/exchange'
import { released } from './exportAllowlist.ts'

export interface Item {
  stream: string
  key: string
  /** Null means deleted. */
  value: unknown
}

export interface Mark {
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
export interface Known {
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

const found = (code: Finding['code'], numbers: number[]): Finding[] => (numbers.length === 0 ? [] : [{ code, numbers }])
const numbersOf = (marks: readonly Mark[]) => marks.map(({ number }) => number)
const newestOf = <M extends Mark>(marks: readonly M[]) => marks.reduce<M | undefined>((a, b) => (a && a.stamp > b.stamp ? a : b), undefined)

function fieldsOf(value: unknown, path = ''): string[] {
  if (Array.isArray(value)) return value.flatMap((one) => fieldsOf(one, path))
  if (typeof value !== 'object' || value === null) return [path]
  return Object.entries(value).flatMap(([name, one]) => {
    const inner = path === '' ? name : `${path}.${name}`
    const fields = fieldsOf(one, inner)
    // Even the name of an empty field could leak information.
    return fields.length === 0 ? [inner] : fields
  })
}

/** Checks whether the item may leave the given zone. Only the intranet restricts exports. */
export function mayLeave(from: Zone, { stream, key, value }: Item): boolean {
  if (from === 'extranet') return true
  const fields = Object.hasOwn(released, stream) ? released[stream] : undefined
  if (fields === undefined || !/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(key)) return false
  return value === null || fieldsOf(value).every((field) => fields.includes(field))
}

/** The results of checking a file before decryption (envelope.ts). */
export interface Seen {
  isWhole: boolean
  /** The signatures match the keys in the manifest. */
  isSigned: boolean
  signer: 'us' | 'them' | 'stranger'
  from: Zone
  isForUs: boolean
}

/** Returns the reason to reject a file in this zone, or undefined if it may be decrypted. */
export function faultOf(zone: Zone, { isWhole, isSigned, signer, from, isForUs }: Seen): Finding['code'] | undefined {
  if (!isWhole) return 'DAMAGED'
  if (!isSigned) return 'FORGED'
  if (signer === 'us') return 'CARRIED_BACK'
  if (from === zone || !isForUs) return 'WRONG_ZONE'
  return signer === 'them' ? undefined : 'UNKNOWN_SENDER'
}

export const nextStamp = (last: number, now: number): number => Math.max(last + 1, now)

export const markAfter = (last: Mark | undefined, stamp: number): Mark => ({
  number: (last?.number ?? 0) + 1,
  stamp,
  previous: last?.stamp ?? 0,
})

/** Limits the missing packages reported (earliest first), because package numbers from the other zone are untrusted. */
const mostMissing = 1000

/**
 * Summarises the packages received from the sender's current history: the newest number, the missing numbers, and the last package before
 * the first gap.
 */
export function standingOf<M extends Mark>(held: readonly M[]): { newest: number; missing: number[]; whole: M | undefined } {
  const byNumber = Map.groupBy(held, ({ number }) => number)
  const newest = newestOf(held)
  const missing: number[] = []
  let [whole, later] = [newest, newest]
  for (let number = (newest?.number ?? 0) - 1; number > 0 && later !== undefined; number--) {
    const { previous, number: its }: Mark = later
    const one: M | undefined = newestOf(
      (byNumber.get(number) ?? []).filter(({ stamp }) => (its === number + 1 ? stamp === previous : stamp < previous)),
    )
    if (one === undefined) missing.push(number)
    whole = one && (whole ?? one)
    later = one ?? later
  }
  return { newest: newest?.number ?? 0, missing: missing.slice(-mostMissing).toReversed(), whole }
}

/** Returns the findings for a verified package. The caller should import it unless the finding is `TWICE`. */
export function arrive(held: readonly Mark[], mark: Mark): Finding[] {
  if (held.some(({ stamp }) => stamp === mark.stamp)) return found('TWICE', [mark.number])
  const isFork = held.some(({ number, stamp }) => (stamp < mark.stamp ? number >= mark.number : number <= mark.number))
  return [
    ...found(held.some(({ stamp }) => stamp > mark.stamp) ? 'LATE' : 'TAKEN', [mark.number]),
    ...found('THEY_WERE_RESTORED', isFork ? [mark.number] : []),
    ...found('GAP', standingOf([...held, mark]).missing),
  ]
}

/**
 * Keeps the items that no later package has superseded.
 * @param stampOf returns the stamp of a key's current value
 */
export const newerOf = (items: readonly Item[], stamp: number, stampOf: (item: Item) => number | undefined): Item[] =>
  items.filter((item) => (stampOf(item) ?? 0) < stamp)

export function runsOf(held: readonly Mark[]): Receipt['runs'] {
  const firsts = new Map<number, number>()
  for (const { stamp, previous } of held.toSorted((a, b) => a.stamp - b.stamp)) firsts.set(stamp, firsts.get(previous) ?? stamp)
  const followed = new Set(held.map(({ previous }) => previous))
  return [...firsts].filter(([last]) => !followed.has(last)).map(([last, first]) => [first, last])
}

const holds = (receipt: Receipt | null, { stamp }: Mark) => receipt?.runs.some(([first, last]) => first <= stamp && stamp <= last) === true

/** Returns whether an approved package has arrived (`CONFIRMED`) or is missing (`ASKED`). Undefined while it may be in transit. */
export function fateOf({ heard, typed, reach }: Known, mark: Mark): 'CONFIRMED' | 'ASKED' | undefined {
  if (typed === null ? holds(heard, mark) : mark.stamp <= typed) return 'CONFIRMED'
  return mark.stamp <= reach ? 'ASKED' : undefined
}

const askedOf = (known: Known, sent: readonly Mark[]) => found('ASKED', numbersOf(sent.filter((mark) => fateOf(known, mark) === 'ASKED')))

/** Applies a receipt. Returns undefined if it is not newer than the previous one. */
export function hear(before: Known, sent: readonly Mark[], receipt: Receipt): { known: Known; findings: Finding[] } | undefined {
  if (receipt.stamp <= (before.heard?.stamp ?? 0)) return undefined
  const lasts = receipt.runs.map(([, last]) => last)
  const known = { heard: receipt, typed: null, reach: Math.max(before.reach, ...lasts) }
  const isForgotten = lasts.some((last) => last > before.reach && !sent.some(({ stamp }) => stamp === last))
  const findings = [
    ...found('THEY_WERE_RESTORED', numbersOf(sent.filter((mark) => holds(before.heard, mark) && !holds(receipt, mark)))),
    ...(isForgotten ? [{ code: 'WE_WERE_RESTORED' as const, numbers: [] }] : []),
    ...askedOf(known, sent),
  ]
  return { known, findings }
}

/** Applies a package's typed receipt code. The other zone displays that code only when it has all packages up to this one. */
export function hearCode(before: Known, sent: readonly Mark[], { number, stamp }: Mark): { known: Known; findings: Finding[] } {
  const known = { ...before, typed: stamp, reach: Math.max(before.reach, stamp) }
  return { known, findings: [...found('RECEIPT', [number]), ...askedOf(known, sent)] }
}
