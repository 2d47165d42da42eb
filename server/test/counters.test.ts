/**
 * Offline counters lose no application, create no duplicate and issue no number twice (docs/adr/0027). `npm run bench:counters` runs 10,000
 * histories.
 *
 * These tests fail without the lock between tabs, with overlapping leases, without merging of duplicates, without slips, or if a case is
 * dated by its arrival at the server.
 */
import { randomUUID } from 'node:crypto'
import fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { putLease } from '#contract/core/counter'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { drawNumber } from '#modules/core/cases'
import { setClock, sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import type { Application } from '../../web/console/core/cases/counter/taking.ts'
import { CounterDevice } from './counterDevice.ts'
import { days, History, history, seen, somebody, subsidy } from './counterHistory.ts'
import { type Desk, deskAt, fillOffices } from './offices.ts'

const histories = Number(process.env['HISTORIES'] ?? 30)
const seed = fc.readConfigureGlobal().seed ?? Math.trunc(Math.random() * 0x7fffffff)
const [town, village, elsewhere] = ['532530102000', '532530102201', '532301000000']

let testApp: TestApp
let centre: Desk
let station: Desk

beforeAll(async () => {
  // Updating every projection for 10,000 histories would take longer than the simulation itself.
  testApp = await createTestApp(undefined, histories > 1000 ? { spoilt: true } : {})
  await fillOffices(testApp)
  centre = await deskAt(testApp, '罗窗口', town)
  station = await deskAt(testApp, '盘代办', village)
})
afterAll(() => testApp.close())

const secret = 'ABCDEFGH23'
const leasing = ({ organisationId }: Desk, leaseId = randomUUID()) => ({ params: { organisationId, leaseId }, body: { count: 5 } })
const opening = ({ organisationId }: Desk, application: Application, more: object = {}) => ({
  params: { organisationId, caseId: randomUUID() },
  body: { ...application, secret, deviceAt: new Date().toISOString(), ...more },
})
const opens = (desk: Desk, application: Application, more?: object) => desk.person.call(contract.openCase, opening(desk, application, more))
const own = (body: Application) => ({ params: { caseId: randomUUID() }, body })
const daysAgo = (n: number) => new Date(Date.now() - n * 86_400_000)

async function phoneOf({ accountId }: Person): Promise<string> {
  const { sealed } = await testApp.inside((ctx) =>
    ctx.get(sql<{ sealed: Buffer }>`select phone_sealed as sealed from platform.account where id = ${accountId}`),
  )
  return testApp.app.services.secrets.open(sealed)
}

test('a case number that is in use is not drawn again', async () => {
  const { number, county, openedOn } = await opens(centre, subsidy(somebody(), village))
  const draws = [Number(number.slice(10)), 7]
  expect(await testApp.inside((ctx) => drawNumber(ctx, county, openedOn, () => draws.shift() ?? 0))).toBe(`${number.slice(0, 10)}0000007`)
})

test('a repeated lease request returns the same range, and its numbers are valid only at the leasing office', async () => {
  const asked = leasing(centre)
  const { first } = await centre.person.call(putLease, asked)
  expect(await centre.person.call(putLease, asked)).toEqual({ first, count: 5 })
  const refusal = async (desk: Desk, number: string) =>
    (await desk.person.refusal(contract.openCase, opening(desk, subsidy(somebody(), village), { number }))).fields[0]?.path
  expect(await refusal(station, first)).toBe('body.number')
  expect(await refusal(centre, String(BigInt(first) + 5n))).toBe('body.number')
  // A case cannot be dated before its number was leased.
  const whole = await opens(centre, subsidy(somebody(), village), { number: first, deviceAt: daysAgo(3).toISOString() })
  expect(whole).toMatchObject({ number: first, openedOn: dayOf(new Date()) })
})

test('a case is dated by the counter, at most 14 days back; only steps taken on the spot are backdated with it', async () => {
  const taken = (ago: number) => opens(centre, subsidy(somebody(), village), { deviceAt: daysAgo(ago).toISOString() })
  const [early, fresh] = [await taken(400), await taken(-3)]
  expect([early.openedOn, fresh.openedOn]).toEqual([dayOf(daysAgo(14)), dayOf(new Date())])
  expect(early.waitsFor[0]?.due?.localeCompare(fresh.waitsFor[0]?.due ?? '')).toBe(-1)
  const accepted = async (ago: number) => {
    const params = { organisationId: centre.organisationId, caseId: (await taken(5)).id, entryId: randomUUID() }
    const body = { step: 'accept', seen: 1, deviceAt: daysAgo(ago).toISOString() }
    return (await centre.person.call(contract.takeStep, { params, body })).entries.at(-1)?.on
  }
  expect([await accepted(5), await accepted(2)]).toEqual([dayOf(daysAgo(5)), dayOf(new Date())])
})

test('a duplicate application at a second station is merged; its clerk is informed and finds the case by the receipt number', async () => {
  const application = subsidy(somebody(), village)
  const first = await opens(centre, application)
  const device = new CounterDevice(station.person, station.organisationId)
  await device.connect()
  const { body } = await device.take(application)
  await device.connect()
  expect(device.told.map(({ receipt }) => receipt.said?.zh)).toEqual([expect.stringContaining(contract.numberInParts(first.number))])
  const { items } = await station.person.call(contract.listCases, {
    params: { organisationId: station.organisationId },
    query: { q: body.number ?? '' },
  })
  expect(items.map(({ id }) => id)).toEqual([first.id])
})

test('mobile and counter applications merge if the phone is the applicant’s; another user of the identity number cannot read or block the case', async () => {
  const [resident, stranger] = [await testApp.signIn('MEMBER', '甲村党支部'), await testApp.signIn('MEMBER', '乙村党支部')]
  const phone = await phoneOf(resident)
  const [before, after, stolen] = [0, 1, 2].map(() => subsidy(somebody(phone), village)) as [Application, Application, Application]
  const sent = await resident.call(contract.openMyCase, own(before))
  expect((await opens(station, before)).id).toBe(sent.id)
  const taken = await opens(station, after)
  expect((await resident.refusal(contract.openMyCase, own(after))).fields[0]?.message).toContain(taken.number.slice(-4))
  expect((await stranger.call(contract.openMyCase, own(after))).id).not.toBe(taken.id)
  const theirs = await stranger.call(contract.openMyCase, own(stolen))
  expect(await opens(station, stolen)).toMatchObject({ alike: [theirs.number] })
})

/** Number of histories that share their days and clerks. */
const wave = 100
const sideBySide = 8

async function inLanes(lived: readonly History[], work: (one: History) => Promise<void>): Promise<void> {
  const left = [...lived]
  const lane = async () => {
    for (let one = left.pop(); one !== undefined; one = left.pop()) await work(one)
  }
  await Promise.all(Array.from({ length: sideBySide }, lane))
}

test(`${histories} histories of three counters converge (SEED=${seed})`, { timeout: 60_000 + histories * 1000 }, async () => {
  const told = fc.sample(history, { numRuns: histories, seed, unbiased: true })
  const nextMonth = addMonths(`${dayOf(new Date()).slice(0, 7)}-01`, 2)
  const began = performance.now()
  for (let from = 0; from < histories; from += wave) {
    const morning = (day: number) => setClock(`${addDays(nextMonth, day - 2)}T10:00:00+08:00`)
    morning(0)
    // In every other batch, the third counter is outside its applicants' county.
    const isAbroad = from % (2 * wave) === 0
    const desks = [
      { ...(await deskAt(testApp, '罗窗口', town)), area: village },
      { ...(await deskAt(testApp, '盘代办', village)), area: village },
      { ...(await deskAt(testApp, '起窗口', isAbroad ? elsewhere : '532530102202')), area: town, isAbroad },
    ]
    const lived = told.slice(from, from + wave).map((one) => new History(one, desks))
    for (let day = 0; day < days; day += 1) {
      morning(day)
      await inLanes(lived, (one) => one.live(day))
    }
    await inLanes(lived, (one) => one.end(testApp))
    if (from % 500 === 400) console.log(`${from + wave} histories, ${new Date(performance.now() - began).toISOString().slice(11, 19)}`)
  }
  console.log(`${histories} histories in ${((performance.now() - began) / 1000).toFixed(0)} s, SEED=${seed}: ${JSON.stringify(seen)}`)
  expect(seen.joined).toBeGreaterThan(0)
})
