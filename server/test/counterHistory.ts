/**
 * Simulates one random history of three counters over four days around a month's end, and checks the invariants after all have synced.
 * Several histories run together, day by day, because the app has one clock.
 */
import fc from 'fast-check'
import { expect } from 'vitest'
import { followCase } from '#contract/core/cases'
import type { TestApp } from '#test-app'
import { sql } from '#platform'
import { addDays, checkCharacter, dayOf } from '#rules'
import type { Application, Opening } from '../../web/console/core/cases/counter/taking.ts'
import { CounterDevice } from './counterDevice.ts'
import type { Desk } from './offices.ts'

export const days = 4
const counter = fc.nat(2)
const day = fc.nat(days - 1)
const line = fc.array(fc.constantFrom('fine' as const, 'request lost' as const, 'answer lost' as const), { maxLength: 2 })
const taken = fc.record({ who: fc.nat(1), what: fc.nat(2) })
const is = <const T>(kind: T) => ({ kind: fc.constant(kind), counter, day })
const event = fc.oneof(
  { weight: 6, arbitrary: fc.record({ ...is('take'), taken }) },
  { weight: 1, arbitrary: fc.record({ ...is('take in two tabs'), taken, other: taken }) },
  { weight: 3, arbitrary: fc.record({ ...is('connect'), line }) },
  { weight: 1, arbitrary: fc.record({ ...is('connect in two tabs'), line }) },
  { weight: 1, arbitrary: fc.record(is('power fails')) },
  { weight: 1, arbitrary: fc.record({ ...is('take, restore, take'), taken, other: taken }) },
)
export const history = fc.record({
  events: fc.array(event, { minLength: 3, maxLength: 6 }),
  /** Hours by which each counter's clock is behind. */
  behind: fc.array(fc.constantFrom(0, 0, 30, -50), { minLength: 3, maxLength: 3 }),
})
type Told = typeof history extends fc.Arbitrary<infer H> ? H : never

let people = 0

/** Creates a person under 60 with an identity number that no real person has. */
export function somebody(phone = '') {
  people += 1
  const digits = `530000${addDays('1990-01-01', Math.floor(people / 1000)).replaceAll('-', '')}${String(people % 1000).padStart(3, '0')}`
  return { name: `居民${people}`, identityNumber: `${digits}${checkCharacter(digits)}`, phone }
}

export const subsidy = (person: object, areaCode: string, account = '6230000000001234'): Application => ({
  procedure: 'disability-subsidy',
  version: 1,
  areaCode,
  answers: { person, kinds: ['CARE'], grade: '1', account },
})

/** Counts across all histories, to show that each situation really occurs. */
export const seen = { receipts: 0, joined: 0, withoutNumber: 0, ofLastMonth: 0, numberTwice: 0, issued: 0 }

/** Every case number issued in any history. */
const givenOut = new Set<string>()

/** A separate IP address for each applicant, to stay within the rate limit per network. */
const homeOf = (n: number): string => `10.${(n >> 8) & 255}.${n & 255}.1`

/** A receipt given to an applicant. */
interface Paper extends Opening {
  on: string
  /** Equal for duplicate applications. An office in another county merges only applications that it received itself. */
  same: string
  /** The counter was restored from a backup earlier, so it may reuse numbers. */
  restored: boolean
}

export class History {
  readonly #told: Told
  readonly #counters: { device: CounterDevice; area: string; isAbroad: boolean; restored: boolean }[]
  readonly #people = [somebody(), somebody()]
  readonly #papers: Paper[] = []
  /** Receipts of applications granted on the spot, by offline command id. */
  readonly #issued = new Map<string, Paper>()

  /** @param desks three desks, each with its applicants' area; the first belongs to their township and issues on the spot */
  constructor(told: Told, desks: readonly (Desk & { area: string; isAbroad?: boolean })[]) {
    this.#told = told
    this.#counters = desks.map(({ person, organisationId, area, isAbroad = false }, n) => ({
      device: new CounterDevice(person, organisationId, (told.behind[n] ?? 0) * 3_600_000),
      area,
      isAbroad,
      restored: false,
    }))
  }

  async #take(at: number, { who, what }: { who: number; what: number }, tab = 0): Promise<void> {
    const [here, person] = [this.#counters[at], this.#people[who]]
    if (here === undefined || person === undefined) throw new Error('no such counter or applicant')
    const card = { procedure: 'senior-card', version: 1, areaCode: here.area, answers: { person } }
    const opening = await here.device.take(what === 2 ? card : subsidy(person, here.area, `623000000000123${what}`), tab)
    const paper = { ...opening, on: dayOf(new Date()), same: `${who} ${what} ${here.isAbroad}`, restored: here.restored }
    this.#papers.push(paper)
    if (what === 2 && at === 0) this.#issued.set((await here.device.step(opening, 'issue', 2)).id, paper)
  }

  /** Runs one day's events. @param today day index; on the morning of day 0, counters that will take applications are online */
  async live(today: number): Promise<void> {
    const { events } = this.#told
    for (const [n, { device }] of this.#counters.entries())
      if (today === 0 && events.some((each) => each.counter === n && 'taken' in each)) await device.connect()
    for (const each of events.filter((one) => one.day === today)) {
      const here = this.#counters[each.counter]
      if (here === undefined) throw new Error('no such counter or applicant')
      const { device } = here
      if (each.kind === 'take') await this.#take(each.counter, each.taken)
      if (each.kind === 'take in two tabs')
        await Promise.all([this.#take(each.counter, each.taken), this.#take(each.counter, each.other, 1)])
      if (each.kind === 'connect') await device.connect(each.line)
      if (each.kind === 'connect in two tabs') await Promise.all([device.connect(each.line), device.connect([], 1)])
      if (each.kind === 'power fails') await device.fail()
      if (each.kind !== 'take, restore, take') continue
      device.backUp()
      await this.#take(each.counter, each.taken)
      device.restore()
      here.restored = true
      await this.#take(each.counter, each.other)
    }
  }

  /** Syncs all three counters concurrently, then checks the invariants. */
  async end(testApp: TestApp): Promise<void> {
    await Promise.all(
      this.#counters.map(async ({ device }) => {
        while ((await device.waiting()).length > 0) await device.connect([], 0, 0)
      }),
    )
    await this.#judge(testApp).catch((error: unknown) => {
      throw new Error(`${String(error)} in ${JSON.stringify(this.#told)}`, { cause: error })
    })
  }

  async #judge(testApp: TestApp): Promise<void> {
    const told = this.#counters.flatMap(({ device }) => device.told)
    const refused = told.filter(({ receipt }) => receipt.outcome === 'REFUSED').map(({ act }) => act.id)
    expect(
      refused.filter((id) => !this.#issued.has(id)),
      'openings that were refused',
    ).toEqual([])
    const hashes = this.#people.map(({ identityNumber }) => testApp.app.services.secrets.lookup('identity', identityNumber))
    const { cases, slips } = await testApp.inside(async (ctx) => ({
      cases: await ctx.query(sql<{ id: string; number: string }>`
        select k.id, k.number from cases.concerned c join cases.case k on k.county = c.county and k.id = c.case_id where c.identity_hash = any(${hashes}::bytea[])`),
      slips: await ctx.query(sql<{ id: string; number: string }>`
        select id, number from cases.slip where id = any(${this.#papers.map(({ params }) => params.caseId)}::uuid[])`),
    }))
    const running = new Map<string, string>()
    const reached = new Set<string>()
    for (const paper of this.#papers) {
      const { params, body, on, same } = paper
      // An application taken without a number gets one when it reaches the server.
      const number = body.number ?? [...slips, ...cases].find(({ id }) => id === params.caseId)?.number ?? ''
      const whole = await testApp.stranger.call(followCase, { params: { number }, secret: body.secret ?? '', from: homeOf(seen.receipts) })
      const { person, account } = body.answers as { person: { name: string }; account?: string }
      expect(whole.entries[0]?.answers, 'the receipt opens the right application').toMatchObject({
        person: { name: person.name },
        ...(account === undefined ? {} : { account: `****${account.slice(-4)}` }),
      })
      expect(whole.procedure).toBe(body.procedure)
      reached.add(whole.id)
      if (whole.id === params.caseId) expect(whole.openedOn, 'received on the day it was taken').toBe(on)
      else seen.joined += 1
      if (whole.end === null) expect(running.get(same) ?? whole.id, 'one running case').toBe(whole.id)
      if (whole.end === null) running.set(same, whole.id)
      for (const [actId] of [...this.#issued].filter(([, issued]) => issued === paper)) {
        if (whole.id === params.caseId) expect(whole.state, 'issued on the spot').toBe('ISSUED')
        if (!refused.includes(actId)) expect(whole.entries.filter(({ step }) => step === 'issue').length).toBe(1)
        if (!refused.includes(actId)) seen.issued += 1
      }
      count(paper)
    }
    expect(cases.map(({ id }) => id).toSorted(), 'no case without a receipt').toEqual([...reached].toSorted())
  }
}

function count({ body: { number }, on, restored }: Paper): void {
  seen.receipts += 1
  if (number === undefined) return void (seen.withoutNumber += 1)
  if (number.slice(8, 10) !== on.slice(5, 7)) seen.ofLastMonth += 1
  expect(givenOut.has(number) && !restored, `${number} was issued twice`).toBe(false)
  if (givenOut.has(number)) seen.numberTwice += 1
  givenOut.add(number)
}
