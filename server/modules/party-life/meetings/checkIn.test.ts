/** Tests check-in to a gathering: who may check in and how, code expiry, and concurrent requests. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import type { BodyIn } from '#contract/operation'
import { askLeave, getSignInCode, signInToGathering } from '#contract/party-life/attendance'
import { getGathering, leaveReasons, notifyGathering, putGathering, startGathering } from '#contract/party-life/meetings'
import { confirmGathering, putRecord } from '#contract/party-life/record'
import { listNotifications } from '#contract/portal/notifications'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql, openPool, transact } from '#platform'

let testApp: TestApp
let secretary: Person
let people: Person[]

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const ids = await testApp.addMembers('甲村党支部', 100)
  people = []
  for (const memberId of ids) people.push(await testApp.signIn('MEMBER', '甲村党支部', { memberId }))
})
afterAll(() => testApp.close())

const now = () => new Date().toISOString()
const person = (n: number): Person => {
  const found = people[n]
  if (found === undefined) throw new Error(`no person ${n}`)
  return found
}
const paramsFor = (gatheringId: string) => ({ organisationId: testApp.node('甲村党支部').id, gatheringId })

async function createStartedGathering(mode: 'ONSITE' | 'HYBRID' = 'HYBRID'): Promise<string> {
  const gatheringId = await createAnnouncedGathering(mode)
  await secretary.call(startGathering, { params: paramsFor(gatheringId), body: { at: now() } })
  return gatheringId
}

async function createAnnouncedGathering(mode: 'ONSITE' | 'HYBRID' = 'HYBRID'): Promise<string> {
  const gatheringId = randomUUID()
  const body = { title: '主题党日', segments: [{ id: randomUUID(), kind: 'THEME_DAY' as const }], mode, plannedStart: now() }
  await secretary.call(putGathering, { params: paramsFor(gatheringId), body })
  await secretary.call(notifyGathering, { params: paramsFor(gatheringId) })
  return gatheringId
}

const codeOf = (gatheringId: string) => secretary.call(getSignInCode, { params: paramsFor(gatheringId) })
type CheckInBody = BodyIn<typeof signInToGathering>
const checkInRequest = (gatheringId: string, memberId: string, body: Omit<CheckInBody, 'deviceAt'>) => ({
  params: { ...paramsFor(gatheringId), memberId },
  body: { ...body, deviceAt: now() },
})
const checkInOnline = (gatheringId: string, by: Person) =>
  by.call(signInToGathering, checkInRequest(gatheringId, by.memberId, { how: 'ONLINE' }))
const countWrites = (gatheringId: string) =>
  testApp.inside((ctx) =>
    ctx.get(sql<{ events: number; audits: number; present: number }>`
      select (select count(*)::int from platform.event where type = 'meetings.attendance.signedIn' and data->>'gatheringId' = ${gatheringId}) as events,
        (select count(*)::int from platform.audit where operation = 'meetings.signInToGathering'
          and subject_id in (select member_id from meetings.attendance where gathering_id = ${gatheringId} and state like 'PRESENT%')
          and at >= (select actual_start from meetings.gathering where id = ${gatheringId})) as audits,
        (select count(*)::int from meetings.attendance where gathering_id = ${gatheringId} and state like 'PRESENT%') as present`),
  )

describe('check-in with the displayed code', () => {
  beforeEach(() => vi.useFakeTimers({ toFake: ['Date'] }))
  afterEach(() => vi.useRealTimers())

  test('a QR code is valid until its stated expiry, at most sixty seconds', async () => {
    const gatheringId = await createStartedGathering('ONSITE')
    const { token, validUntil, url } = await codeOf(gatheringId)
    expect(url).toContain(token)
    const lifetimeMs = Date.parse(validUntil) - Date.now()
    expect(lifetimeMs).toBeLessThanOrEqual(60_000)
    vi.setSystemTime(Date.now() + lifetimeMs - 1)
    const signedIn = await person(0).call(signInToGathering, checkInRequest(gatheringId, person(0).memberId, { how: 'CODE', token }))
    expect(signedIn).toMatchObject({ state: 'PRESENT_ONSITE', repeated: false })
    vi.setSystemTime(Date.now() + 2)
    const refused = await person(1).refusal(signInToGathering, checkInRequest(gatheringId, person(1).memberId, { how: 'CODE', token }))
    expect(refused).toMatchObject({ status: 409, code: 'CODE_EXPIRED' })
    expect((await codeOf(gatheringId)).token).not.toBe(token)
  })

  test('a six-digit code lasts one to two minutes, and wrong attempts are limited per person and gathering', async () => {
    const gatheringId = await createStartedGathering('ONSITE')
    const typed = (by: Person, token: string) => by.ask(signInToGathering, checkInRequest(gatheringId, by.memberId, { how: 'CODE', token }))
    const { digits } = await codeOf(gatheringId)
    expect(digits).toMatch(/^\d{6}$/)
    vi.setSystemTime(Date.now() + 60_000)
    expect(await typed(person(0), digits)).toMatchObject({ status: 200, body: { state: 'PRESENT_ONSITE' } })
    vi.setSystemTime(Date.now() + 60_000)
    expect(await typed(person(1), digits)).toMatchObject({ status: 409, body: { code: 'CODE_EXPIRED' } })

    const { digits: right, token } = await codeOf(gatheringId)
    const wrong = String((Number(right) + 1) % 1_000_000).padStart(6, '0')
    for (let n = 0; n < 11; n += 1) await typed(person(3), wrong)
    expect(await typed(person(3), right), 'the correct code fails after too many guesses').toMatchObject({
      status: 409,
      body: { code: 'CODE_EXPIRED' },
    })
    expect(await typed(person(4), right), 'another member is not blocked').toMatchObject({ status: 200 })
    expect(await typed(person(3), token), 'the QR code still works').toMatchObject({ status: 200 })
  })

  test('a code from another gathering, an invented code and a missing code are rejected', async () => {
    const gatheringId = await createStartedGathering('ONSITE')
    const { token } = await codeOf(await createStartedGathering('ONSITE'))
    for (const given of [{ token }, { token: 'AAAAAAAAAAAAAAAA' }, { token: '长' }, {}]) {
      const refused = await person(0).refusal(signInToGathering, checkInRequest(gatheringId, person(0).memberId, { how: 'CODE', ...given }))
      expect(refused).toMatchObject({ code: 'CODE_EXPIRED' })
    }
    expect(await countWrites(gatheringId)).toEqual({ events: 0, audits: 0, present: 0 })
  })
})

describe("a member's own check-in and leave", () => {
  test('online check-in is idempotent, only for oneself, and rejected at on-site gatherings', async () => {
    const [hybrid, onsite] = [await createStartedGathering('HYBRID'), await createStartedGathering('ONSITE')]
    const first = await checkInOnline(hybrid, person(0))
    expect(first).toMatchObject({ state: 'PRESENT_ONLINE', repeated: false })
    expect(await checkInOnline(hybrid, person(0))).toEqual({ ...first, repeated: true })
    expect(await countWrites(hybrid)).toEqual({ events: 1, audits: 1, present: 1 })
    expect(await person(1).refusal(signInToGathering, checkInRequest(hybrid, person(2).memberId, { how: 'ONLINE' }))).toMatchObject({
      status: 403,
      code: 'NOT_YOURS',
    })
    expect(await person(1).refusal(signInToGathering, checkInRequest(onsite, person(1).memberId, { how: 'ONLINE' }))).toMatchObject({
      code: 'OUTSIDE_WINDOW',
    })
    expect(await secretary.refusal(signInToGathering, checkInRequest(hybrid, person(1).memberId, { how: 'ONLINE' }))).toMatchObject({
      status: 403,
    })
  })

  test('check-in is rejected before the start, after the record is written, and for people not on the roster', async () => {
    const early = await createAnnouncedGathering()
    expect(await person(0).refusal(signInToGathering, checkInRequest(early, person(0).memberId, { how: 'ONLINE' }))).toMatchObject({
      code: 'WRONG_STATE',
    })
    expect(await person(0).refusal(signInToGathering, checkInRequest(randomUUID(), person(0).memberId, { how: 'ONLINE' }))).toMatchObject({
      status: 404,
    })
    const guest = await testApp.signIn('MEMBER', '甲村党支部', { memberId: randomUUID() })
    const gatheringId = await createStartedGathering()
    expect(await guest.refusal(signInToGathering, checkInRequest(gatheringId, guest.memberId, { how: 'ONLINE' }))).toMatchObject({
      code: 'NOT_ON_ROSTER',
    })
    const [other] = await testApp.addMembers('丙村党支部', 1)
    const stranger = await testApp.signIn('MEMBER', '丙村党支部', { memberId: other ?? '' })
    expect(await stranger.refusal(signInToGathering, checkInRequest(gatheringId, stranger.memberId, { how: 'ONLINE' }))).toMatchObject({
      status: 404,
    })
    const { version, actualStart } = await secretary.call(getGathering, { params: paramsFor(gatheringId) })
    const began = actualStart ?? now()
    const actualEnd = new Date(Date.parse(began) + 60_000).toISOString()
    const body = { actualStart: began, actualEnd, hostId: person(0).memberId, agenda: [], minutes: '开过了', version }
    const recorded = await secretary.call(putRecord, { params: paramsFor(gatheringId), body })
    expect(await person(0).refusal(signInToGathering, checkInRequest(gatheringId, person(0).memberId, { how: 'ONLINE' }))).toMatchObject({
      code: 'WRONG_STATE',
    })
    expect(
      await secretary.refusal(confirmGathering, { params: paramsFor(gatheringId), body: { version: recorded.version } }),
    ).toMatchObject({
      code: 'SAME_PERSON',
    })
  })

  test('every leave reason is accepted and stored', async () => {
    const gatheringId = await createAnnouncedGathering()
    const one = person(0)
    for (const reason of leaveReasons) {
      await one.call(askLeave, { params: { ...paramsFor(gatheringId), memberId: one.memberId }, body: { reason } })
      const { roster } = await secretary.call(getGathering, { params: paramsFor(gatheringId) })
      expect(roster.find(({ memberId }) => memberId === one.memberId)?.leaveReason).toBe(reason)
    }
  })

  test('leave is only for oneself, notifies the secretary once, and is cancelled by checking in', async () => {
    const gatheringId = await createAnnouncedGathering()
    const one = person(0)
    const params = { ...paramsFor(gatheringId), memberId: one.memberId }
    const leave = () => one.call(askLeave, { params, body: { reason: 'BORDER_PATROL', note: '三号界碑' } })
    await leave()
    await leave()
    const notices = (await secretary.call(listNotifications)).items.filter(
      (item) => item.kind === 'meetings.leave' && item.href.includes(gatheringId),
    )
    expect(notices).toHaveLength(1)
    const events = await testApp.inside((ctx) =>
      ctx.query(
        sql<{
          data: unknown
        }>`select data from platform.event where type = 'meetings.attendance.leaveAsked' and data->>'gatheringId' = ${gatheringId}`,
      ),
    )
    expect(events).toEqual([{ data: { gatheringId } }])
    expect(await person(1).refusal(askLeave, { params, body: { reason: 'OTHER' } })).toMatchObject({ status: 403, code: 'NOT_YOURS' })
    await secretary.call(startGathering, { params: paramsFor(gatheringId), body: { at: now() } })
    const row = async () =>
      (await secretary.call(getGathering, { params: paramsFor(gatheringId) })).roster.find((r) => r.memberId === one.memberId)
    expect(await row()).toMatchObject({ state: 'LEAVE', leaveReason: 'BORDER_PATROL', confirmedBy: 'SELF' })
    await checkInOnline(gatheringId, one)
    expect(await row()).toMatchObject({ state: 'PRESENT_ONLINE', leaveReason: null })
    expect(await one.refusal(askLeave, { params, body: { reason: 'OTHER' } })).toMatchObject({ code: 'WRONG_STATE' })
  })
})

describe('concurrent check-ins', () => {
  test('a hundred members each get their own response, one event and one audit row', async () => {
    const gatheringId = await createStartedGathering()
    const answers = await Promise.all(people.map((one) => checkInOnline(gatheringId, one)))
    expect(answers.map((answer) => answer.memberId)).toEqual(people.map((one) => one.memberId))
    expect(answers.every((answer) => !answer.repeated)).toBe(true)
    expect(await countWrites(gatheringId)).toEqual({ events: 100, audits: 100, present: 100 })
    const actors = await testApp.inside((ctx) =>
      ctx.query(sql<{ accountId: string }>`
        select distinct account_id as "accountId" from platform.event where type = 'meetings.attendance.signedIn' and data->>'gatheringId' = ${gatheringId}`),
    )
    expect(actors.map((row) => row.accountId).toSorted()).toEqual(people.map((one) => one.accountId).toSorted())
  })

  test('duplicate requests from one member check in once and report the rest as repeated', async () => {
    const gatheringId = await createStartedGathering()
    const answers = await Promise.all(Array.from({ length: 30 }, () => checkInOnline(gatheringId, person(0))))
    expect(answers.filter((answer) => !answer.repeated)).toHaveLength(1)
    expect(new Set(answers.map((answer) => answer.confirmedAt)).size).toBe(1)
    expect(await countWrites(gatheringId)).toEqual({ events: 1, audits: 1, present: 1 })
  })

  test('rejected requests do not affect the others in their batch', async () => {
    const gatheringId = await createStartedGathering()
    const calls = people
      .slice(0, 30)
      .map((one, n) =>
        n % 3 === 0
          ? one.ask(signInToGathering, checkInRequest(gatheringId, one.memberId, { how: 'CODE', token: 'wrong' }))
          : n % 3 === 1
            ? one.ask(signInToGathering, checkInRequest(randomUUID(), one.memberId, { how: 'ONLINE' }))
            : one.ask(signInToGathering, checkInRequest(gatheringId, one.memberId, { how: 'ONLINE' })),
      )
    const statuses = (await Promise.all(calls)).map((answer) => answer.status)
    expect(statuses).toEqual(statuses.map((_, n) => [409, 404, 200][n % 3]))
    expect(await countWrites(gatheringId)).toEqual({ events: 10, audits: 10, present: 10 })
  })

  test('a request that violates a database constraint does not fail the rest of its batch', async () => {
    const gatheringId = await createStartedGathering()
    const unlucky = person(5)
    const owner = openPool(testApp.url, 'owner', 1)
    const alter = (change: string) => transact(owner, (ctx) => ctx.query(sql.raw(`alter table meetings.attendance ${change}`)))
    await alter(
      `add constraint unlucky check (member_id <> '${unlucky.memberId}' or gathering_id <> '${gatheringId}' or state = 'EXPECTED')`,
    )
    try {
      const answers = await Promise.all(
        people.slice(0, 12).map((one) => one.ask(signInToGathering, checkInRequest(gatheringId, one.memberId, { how: 'ONLINE' }))),
      )
      expect(answers.map((answer) => answer.status)).toEqual(answers.map((_, n) => (n === 5 ? 500 : 200)))
      expect(await countWrites(gatheringId)).toMatchObject({ events: 11, present: 11 })
    } finally {
      await alter('drop constraint unlucky').finally(() => owner.end())
    }
  })
})
