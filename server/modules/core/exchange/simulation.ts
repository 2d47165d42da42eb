/**
 * Simulates random package deliveries in both directions between two zones, with real keys and files. Used by protocol.test.ts and `npm run
 * bench -- discs`. Each zone keeps its state in memory and calls the server's protocol functions. The reference model tracks only the
 * numbers that arrived and the last value written.
 */
import assert from 'node:assert/strict'
import type { Zone } from '#contract/core/exchange'
import { newKeys, Secrets } from '#platform'
import { keyCardOf, sha256Hex, type PackagePayload, decodePackage, encodePackage } from './envelope.ts'
import * as core from './protocol.ts'

const keysOf = (zone: Zone, secrets = new Secrets(newKeys())) => ({ zone, secrets, card: keyCardOf(zone, secrets) })
const [extranet, intranet] = [keysOf('extranet'), keysOf('intranet')]
const unpairedZones = { extranet: keysOf('extranet'), intranet: keysOf('intranet') }
const ids = ['1', '2', '3'].map((n) => `00000000-0000-4000-8000-00000000000${n}`)
const upTo = (n: number) => Array.from({ length: n }, (_, i) => i + 1)

const secret = '机密'
const disallowedItems: Partial<core.Item>[] = [
  { stream: 'cadre', value: { title: secret } },
  { key: secret },
  { value: { title: '', birthday: secret } },
  { value: { title: { kin: secret } } },
  { value: { text: [{ sanction: secret }] } },
  { value: { [secret]: [] } },
  { value: secret },
]

interface Disc extends core.PackageHeader {
  letter: PackagePayload
  file: Buffer
}

const createZoneState = (keys: typeof extranet) => ({
  ...keys,
  clock: 0,
  known: { heard: null, typed: null, reach: 0 } as core.Acknowledgements,
  sent: [] as Disc[],
  receipts: [] as Disc[],
  held: [] as core.PackageHeader[],
  copy: new Map<string, { stamp: number; value: unknown }>(),
  model: { arrived: new Set<number>(), written: new Map<string, unknown>() },
})
type ZoneState = ReturnType<typeof createZoneState>
type Count = (what: string) => void

/** Creates a package, or a receipt if `items` is omitted. */
async function createDisc(from: ZoneState, to: ZoneState, now: number, items?: core.Item[]): Promise<Disc> {
  const stamp = (from.clock = core.nextStamp(from.clock, now))
  const letter = { code: '', receipt: { stamp, runs: core.contiguousRuns(from.held), refused: 0 }, items: items ?? [] }
  const mark = items ? core.nextHeader(from.sent.at(-1), stamp) : { number: 0, stamp, previous: 0 }
  const disc = { ...mark, letter, file: await encodePackage(from.zone, from.secrets, to.card, mark, letter) }
  ;(items ? from.sent : from.receipts).push(disc)
  return disc
}

async function deliver(from: ZoneState, to: ZoneState, { file, number }: Disc, count: Count): Promise<void> {
  const opened = await decodePackage(to.zone, to.secrets, from.card, file)
  assert('mark' in opened, 'a valid file is decoded')
  const { mark, letter } = opened
  assert(!JSON.stringify(letter).includes(secret), 'only allowlisted data leaves')
  assert(!file.includes('"title"'), 'the file contains no plaintext')
  const { arrived } = to.model
  if (number > 0) {
    const findings = core.classifyArrival(to.held, mark)
    const newest = Math.max(0, ...arrived)
    const code = arrived.has(number) ? 'TWICE' : number < newest ? 'LATE' : 'TAKEN'
    arrived.add(number)
    const lost = upTo(Math.max(newest, number)).filter((n) => !arrived.has(n))
    assert.deepEqual(findings, [
      { code, numbers: [number] },
      ...(lost.length > 0 && code !== 'TWICE' ? [{ code: 'GAP', numbers: lost }] : []),
    ])
    for (const finding of findings) count(finding.code)
    if (code !== 'TWICE') {
      to.held.push(mark)
      for (const { key, value } of core.filterNewerItems(letter.items, mark.stamp, (item) => to.copy.get(item.key)?.stamp))
        to.copy.set(key, { stamp: mark.stamp, value })
    }
    assert.equal(core.summariseReceived(to.held).whole?.number ?? 0, (lost[0] ?? arrived.size + 1) - 1)
  }
  const update = core.applyReceipt(to.known, to.sent, letter.receipt)
  to.known = update?.known ?? to.known
  for (const { code } of update?.findings ?? []) {
    assert.equal(code, 'ASKED')
    count(code)
  }
  for (const one of to.sent) assert(core.deliveryStatus(to.known, one) !== 'CONFIRMED' || from.model.arrived.has(one.number))
}

/**
 * Applies a random fault to a file.
 * @returns the expected fault code, and the result in the receiving zone
 */
async function injectFault(from: ZoneState, to: ZoneState, disc: Disc, randomBelow: (n: number) => number) {
  const { file, letter } = disc
  const read = (bytes: Buffer) => decodePackage(to.zone, to.secrets, from.card, bytes)
  const flipBit = (at: number) => {
    const bytes = Buffer.from(file)
    bytes.writeUInt8(file.readUInt8(at) ^ (1 << randomBelow(8)), at)
    return bytes
  }
  switch (randomBelow(8)) {
    case 0:
      return { name: 'DAMAGED', said: await read(file.subarray(0, 30 + randomBelow(file.length - 30))) }
    case 1: {
      // An attacker changes the number, or flips a bit of the manifest or payload, and then fixes the checksum.
      const [first, last] = [file.indexOf('\n') + 1, file.lastIndexOf('\n', -67)]
      const renumbered = Buffer.from(file.toString().replace('"number":', '"number":1'))
      const altered = (randomBelow(2) === 0 ? renumbered : flipBit(first + randomBelow(last - first))).subarray(0, -65)
      return { name: 'FORGED', said: await read(Buffer.concat([altered, Buffer.from(`${sha256Hex(altered)}\n`)])) }
    }
    case 2:
      return randomBelow(2) === 0
        ? { name: 'WRONG_ZONE', said: await read(await encodePackage(from.zone, from.secrets, unpairedZones[to.zone].card, disc, letter)) }
        : {
            name: 'UNKNOWN_SENDER',
            said: await read(await encodePackage(from.zone, unpairedZones[from.zone].secrets, to.card, disc, letter)),
          }
    case 3:
    case 4:
      return { name: 'CARRIED_BACK', said: await decodePackage(from.zone, from.secrets, to.card, file) }
    default:
      return { name: 'DAMAGED', said: await read(flipBit(randomBelow(file.length))) }
  }
}

/**
 * Runs one simulation.
 * @param count called for each finding, and with `KEPT_INSIDE` for each blocked item
 * @throws AssertionError
 */
async function simulateOnce(seed: number, count: Count): Promise<void> {
  let state = seed * 7919
  const randomBelow = (n: number) => (state = (state * 48271) % 2147483647) % n
  const [one, other] = [createZoneState(extranet), createZoneState(intranet)]
  const directions = [[one, other] as const, [other, one] as const]

  for (let step = 2 + randomBelow(15); step > 0; step--) {
    const [from, to] = randomBelow(2) === 0 ? [one, other] : [other, one]
    const discs = [...from.sent, ...from.receipts]
    const [what, disc] = [randomBelow(12), discs[randomBelow(discs.length || 1)]]
    if (what < 3 || disc === undefined) {
      const item = { stream: 'notice', key: ids[randomBelow(3)] ?? '', value: randomBelow(5) === 0 ? null : { title: String(step) } }
      const tried = from.zone === 'intranet' ? [{ ...item, ...disallowedItems[randomBelow(disallowedItems.length)] }, item] : [item]
      const items = tried.filter((each) => core.mayLeaveZone(from.zone, each))
      if (items.length < tried.length) count('KEPT_INSIDE')
      from.model.written.set(item.key, item.value)
      // The clock may also go backwards.
      await createDisc(from, to, randomBelow(500), items)
    } else if (what < 9) await deliver(from, to, disc, count)
    else if (what < 11) {
      const { name, said } = await injectFault(from, to, disc, randomBelow)
      assert.deepEqual(said, { fault: name })
      count(name)
    } else await createDisc(from, to, randomBelow(500))
  }

  // Undelivered packages are lost. Send a receipt in each direction, then resend the packages that it does not confirm.
  for (const [from, to] of directions) {
    await deliver(to, from, await createDisc(to, from, 0), count)
    const { arrived } = to.model
    for (const disc of from.sent) {
      const status = arrived.has(disc.number) ? 'CONFIRMED' : disc.number < Math.max(0, ...arrived) ? 'ASKED' : undefined
      assert.equal(core.deliveryStatus(from.known, disc), status)
    }
    for (const disc of from.sent.filter((each) => core.deliveryStatus(from.known, each) !== 'CONFIRMED'))
      await deliver(from, to, disc, count)
    assert.deepEqual(new Map([...to.copy].map(([key, { value }]) => [key, value])), from.model.written, 'both zones converge')
  }
}

/**
 * Runs `runs` deterministic simulations.
 * @returns the count of each outcome
 */
export async function runSimulations(runs: number): Promise<Record<string, number>> {
  const counts: Record<string, number> = {}
  for (const seed of upTo(runs))
    await simulateOnce(seed, (what) => void (counts[what] = (counts[what] ?? 0) + 1)).catch((cause: unknown) => {
      throw new Error(`simulation ${seed}: ${String(cause)}`, { cause })
    })
  return counts
}
