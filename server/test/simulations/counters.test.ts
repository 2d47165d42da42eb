/**
 * Offline counters lose no application, create no duplicate and issue no number twice (docs/adr/0027). `npm run bench -- counters` runs
 * 10,000 histories.
 *
 * These tests fail without the lock between tabs, with overlapping leases, without merging of duplicates, without slips, or if a case is
 * dated by its arrival at the server.
 */
import { randomUUID } from 'node:crypto'
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { putLease } from '#contract/core/counter'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { generateCaseNumber } from '#modules/core/cases'
import { setClock, sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import type { Application } from '../../../web/console/core/cases/counter/commands.ts'
import { CounterDevice } from './counterDevice.ts'
import {
  simulatedDays,
  CounterSimulation,
  historyArbitrary,
  simulationStats,
  createApplicant,
  subsidyApplication,
} from './counterSimulation.ts'
import { type Desk, deskAt, seedOffices } from '../fixtures/offices.ts'

const histories = Number(process.env['HISTORIES'] ?? 30)
const seed = fc.readConfigureGlobal().seed ?? Math.trunc(Math.random() * 0x7fffffff)
const [town, village, otherCounty] = ['532530102000', '532530102201', '532301000000']

let testApp: TestApp
let centre: Desk
let station: Desk

beforeAll(async () => {
  // Updating every projection for 10,000 histories would take longer than the simulation itself.
  testApp = await createTestApp(undefined, histories > 1000 ? { spoilt: true } : {})
  await seedOffices(testApp)
  centre = await deskAt(testApp, '罗窗口', town)
  station = await deskAt(testApp, '盘代办', village)
})
afterAll(() => testApp.close())

const secret = 'ABCDEFGH23'
const leaseRequest = ({ organisationId }: Desk, leaseId = randomUUID()) => ({ params: { organisationId, leaseId }, body: { count: 5 } })
const caseRequest = ({ organisationId }: Desk, application: Application, more: object = {}) => ({
  params: { organisationId, caseId: randomUUID() },
  body: { ...application, secret, deviceAt: new Date().toISOString(), ...more },
})
const openAtCounter = (desk: Desk, application: Application, more?: object) =>
  desk.person.call(contract.openCase, caseRequest(desk, application, more))
const selfServiceRequest = (body: Application) => ({ params: { caseId: randomUUID() }, body })
const daysAgo = (n: number) => new Date(Date.now() - n * 86_400_000)

async function phoneOf({ accountId }: Person): Promise<string> {
  const { sealed } = await testApp.inside((ctx) =>
    ctx.get(sql<{ sealed: Buffer }>`select phone_sealed as sealed from platform.account where id = ${accountId}`),
  )
  return testApp.app.services.secrets.open(sealed)
}

test('a case number that is in use is not drawn again', async () => {
  const { number, county, openedOn } = await openAtCounter(centre, subsidyApplication(createApplicant(), village))
  const draws = [Number(number.slice(10)), 7]
  expect(await testApp.inside((ctx) => generateCaseNumber(ctx, county, openedOn, () => draws.shift() ?? 0))).toBe(
    `${number.slice(0, 10)}0000007`,
  )
})

test('a repeated lease request returns the same range, and its numbers are valid only at the leasing office', async () => {
  const request = leaseRequest(centre)
  const { first } = await centre.person.call(putLease, request)
  expect(await centre.person.call(putLease, request)).toEqual({ first, count: 5 })
  const refusal = async (desk: Desk, number: string) =>
    (await desk.person.refusal(contract.openCase, caseRequest(desk, subsidyApplication(createApplicant(), village), { number }))).fields[0]
      ?.path
  expect(await refusal(station, first)).toBe('body.number')
  expect(await refusal(centre, String(BigInt(first) + 5n))).toBe('body.number')
  // A case cannot be dated before its number was leased.
  const detail = await openAtCounter(centre, subsidyApplication(createApplicant(), village), {
    number: first,
    deviceAt: daysAgo(3).toISOString(),
  })
  expect(detail).toMatchObject({ number: first, openedOn: dayOf(new Date()) })
})

test('a case is dated by the counter, at most 14 days back; only steps taken on the spot are backdated with it', async () => {
  const taken = (ago: number) =>
    openAtCounter(centre, subsidyApplication(createApplicant(), village), { deviceAt: daysAgo(ago).toISOString() })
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
  const application = subsidyApplication(createApplicant(), village)
  const first = await openAtCounter(centre, application)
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
  const [resident, impostor] = [await testApp.signIn('MEMBER', '甲村党支部'), await testApp.signIn('MEMBER', '乙村党支部')]
  const phone = await phoneOf(resident)
  const [before, after, stolen] = [0, 1, 2].map(() => subsidyApplication(createApplicant(phone), village)) as [
    Application,
    Application,
    Application,
  ]
  const sent = await resident.call(contract.openMyCase, selfServiceRequest(before))
  expect((await openAtCounter(station, before)).id).toBe(sent.id)
  const taken = await openAtCounter(station, after)
  expect((await resident.refusal(contract.openMyCase, selfServiceRequest(after))).fields[0]?.message).toContain(taken.number.slice(-4))
  expect((await impostor.call(contract.openMyCase, selfServiceRequest(after))).id).not.toBe(taken.id)
  const theirs = await impostor.call(contract.openMyCase, selfServiceRequest(stolen))
  expect(await openAtCounter(station, stolen)).toMatchObject({ alike: [theirs.number] })
})

/** Number of histories that share their days and clerks. */
const batchSize = 100
const concurrency = 8

async function runConcurrently(simulations: readonly CounterSimulation[], work: (one: CounterSimulation) => Promise<void>): Promise<void> {
  const left = [...simulations]
  const lane = async () => {
    for (let one = left.pop(); one !== undefined; one = left.pop()) await work(one)
  }
  await Promise.all(Array.from({ length: concurrency }, lane))
}

test(`${histories} histories of three counters converge (SEED=${seed})`, { timeout: 60_000 + histories * 1000 }, async () => {
  const scenarios = await fc.sample<ConstructorParameters<typeof CounterSimulation>[0]>(historyArbitrary, {
    numRuns: histories,
    seed,
    plugins: [fc.unbiased()],
  })
  const nextMonth = addMonths(`${dayOf(new Date()).slice(0, 7)}-01`, 2)
  const began = performance.now()
  for (let from = 0; from < histories; from += batchSize) {
    const morning = (day: number) => setClock(`${addDays(nextMonth, day - 2)}T10:00:00+08:00`)
    morning(0)
    // In every other batch, the third counter is outside its applicants' county.
    const isAbroad = from % (2 * batchSize) === 0
    const desks = [
      { ...(await deskAt(testApp, '罗窗口', town)), area: village },
      { ...(await deskAt(testApp, '盘代办', village)), area: village },
      { ...(await deskAt(testApp, '起窗口', isAbroad ? otherCounty : '532530102202')), area: town, isAbroad },
    ]
    const simulations = scenarios.slice(from, from + batchSize).map((one) => new CounterSimulation(one, desks))
    for (let day = 0; day < simulatedDays; day += 1) {
      morning(day)
      await runConcurrently(simulations, (one) => one.live(day))
    }
    await runConcurrently(simulations, (one) => one.end(testApp))
    if (from % 500 === 400) console.log(`${from + batchSize} histories, ${new Date(performance.now() - began).toISOString().slice(11, 19)}`)
  }
  console.log(
    `${histories} histories in ${((performance.now() - began) / 1000).toFixed(0)} s, SEED=${seed}: ${JSON.stringify(simulationStats)}`,
  )
  expect(simulationStats.joined).toBeGreaterThan(0)
})
