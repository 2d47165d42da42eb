/**
 * The protocol, without database, keys or clock. A package is known by its stamp, the sender's time in milliseconds, and names the stamp of the one before
 * it. Numbers are for people: a zone that is restored from a backup counts the same numbers again, and never the same stamps.
 * Nothing waits for a package that is missing: of each key the value with the latest stamp holds, in whatever order they come.
 */
import type { findings, Zone } from '#contract/core/exchange'
import { released } from './exportAllowlist.ts'

export interface Item {
  stream: string
  key: string
  /** Null: it is gone. */
  value: unknown
}

export interface Mark {
  number: number
  stamp: number
  /** Stamp of the package before it; 0 for the first. */
  previous: number
}

/** What a zone holds at `stamp`: the first and last stamp of each unbroken run of packages, and how many items it could not enter. */
export interface Receipt {
  stamp: number
  runs: [number, number][]
  refused: number
}

/** What a sender knows of the other side. */
export interface Known {
  heard: Receipt | null
  /** The package up to which a typed code has confirmed all, until a newer receipt comes. */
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
    // The name of an empty field could say something too.
    return fields.length === 0 ? [inner] : fields
  })
}

/** May this item leave that zone? */
export function mayLeave(from: Zone, { stream, key, value }: Item): boolean {
  if (from === 'extranet') return true
  const fields = Object.hasOwn(released, stream) ? released[stream] : undefined
  if (fields === undefined || !/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(key)) return false
  return value === null || fieldsOf(value).every((field) => fields.includes(field))
}

/** What was seen on the outside of a file (envelope.ts). */
export interface Seen {
  isWhole: boolean
  /** Its signatures fit the keys that it names. */
  isSigned: boolean
  signer: 'us' | 'them' | 'stranger'
  from: Zone
  isForUs: boolean
}

/** Why a file is not opened in this zone; undefined when it may be. */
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

/** Missing packages that are named, the earliest first: the number of a package is the other zone's word. */
const mostMissing = 1000

/** The sender's present history as far as it is here: the newest number, those missing before it, and the last package before the first gap. */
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

/** What is to be said of a genuine package. Unless it is here `TWICE`, it is to be taken. */
export function arrive(held: readonly Mark[], mark: Mark): Finding[] {
  if (held.some(({ stamp }) => stamp === mark.stamp)) return found('TWICE', [mark.number])
  const isFork = held.some(({ number, stamp }) => (stamp < mark.stamp ? number >= mark.number : number <= mark.number))
  return [
    ...found(held.some(({ stamp }) => stamp > mark.stamp) ? 'LATE' : 'TAKEN', [mark.number]),
    ...found('THEY_WERE_RESTORED', isFork ? [mark.number] : []),
    ...found('GAP', standingOf([...held, mark]).missing),
  ]
}

/** The items that nothing later has overtaken. @param stampOf of the package from which a key has its present value */
export const newerOf = (items: readonly Item[], stamp: number, stampOf: (item: Item) => number | undefined): Item[] =>
  items.filter((item) => (stampOf(item) ?? 0) < stamp)

export function runsOf(held: readonly Mark[]): Receipt['runs'] {
  const firsts = new Map<number, number>()
  for (const { stamp, previous } of held.toSorted((a, b) => a.stamp - b.stamp)) firsts.set(stamp, firsts.get(previous) ?? stamp)
  const followed = new Set(held.map(({ previous }) => previous))
  return [...firsts].filter(([last]) => !followed.has(last)).map(([last, first]) => [first, last])
}

const holds = (receipt: Receipt | null, { stamp }: Mark) => receipt?.runs.some(([first, last]) => first <= stamp && stamp <= last) === true

/** Of a package that was approved: has it arrived, or is it missed? Undefined while it may be on its way. */
export function fateOf({ heard, typed, reach }: Known, mark: Mark): 'CONFIRMED' | 'ASKED' | undefined {
  if (typed === null ? holds(heard, mark) : mark.stamp <= typed) return 'CONFIRMED'
  return mark.stamp <= reach ? 'ASKED' : undefined
}

const askedOf = (known: Known, sent: readonly Mark[]) => found('ASKED', numbersOf(sent.filter((mark) => fateOf(known, mark) === 'ASKED')))

/** A receipt has come. Undefined when it is no newer than the last: it says nothing. */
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

/** The code of this package was typed: the other side shows it only while it holds all up to it. */
export function hearCode(before: Known, sent: readonly Mark[], { number, stamp }: Mark): { known: Known; findings: Finding[] } {
  const known = { ...before, typed: stamp, reach: Math.max(before.reach, stamp) }
  return { known, findings: [...found('RECEIPT', [number]), ...askedOf(known, sent)] }
}
