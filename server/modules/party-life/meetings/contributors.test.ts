/**
 * Tests separation of duties for records. A person who changed any part of a record cannot confirm it, from any account, post or device.
 * Another person who can confirm it is always found and notified.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as pause } from 'node:timers/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putAttendance } from '#contract/party-life/attendance'
import { getGathering, listGatherings } from '#contract/party-life/meetings'
import { listAgreements } from '#contract/portal/agreements'
import { listNotifications } from '#contract/portal/notifications'
import { amendGathering, confirmGathering, giveRecordBack, putRecord } from '#contract/party-life/record'
import { putAct } from '#contract/portal/sync'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setSeats } from '#modules/directory/organisations'
import { notify, sql } from '#platform'
import { beginThemeDay } from '../../../test/drivers/gathering.ts'

let testApp: TestApp
let ids: string[]
let secretary: Person
let recorder: Person
let committee: Person

const branch = '甲村党支部'
type Params = { organisationId: string; gatheringId: string }

beforeAll(async () => {
  testApp = await createTestApp()
  ids = await testApp.addMembers(branch, 3)
  // End the post that the test setup used to register the members.
  await testApp.inside((ctx) =>
    ctx.query(sql`update platform.post set until_day = platform.today() - 1 where node_id = ${testApp.node(branch).id}`),
  )
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李阿普', memberId: memberIdAt(0) })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬', memberId: memberIdAt(1) })
  committee = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
})
afterAll(() => testApp.close())

const memberIdAt = (n: number): string => ids[n] ?? ''
const fetchGathering = (params: Params, by = recorder) => by.call(getGathering, { params })
const markAttendance = (by: Person, params: Params, memberId: string, state: 'PRESENT_ONSITE' | 'ABSENT') =>
  by.call(putAttendance, { params, body: { rows: [{ memberId, state, deviceAt: new Date().toISOString() }] } })

async function writeRecord(by: Person, params: Params): Promise<void> {
  const { version, actualStart } = await fetchGathering(params)
  const from = actualStart ?? new Date().toISOString()
  const body = { actualStart: from, actualEnd: new Date().toISOString(), hostId: memberIdAt(0), agenda: [], minutes: '学习。', version }
  await by.call(putRecord, { params, body })
}

const confirmation = async (params: Params, by = recorder) => ({ params, body: { version: (await fetchGathering(params, by)).version } })
const countConfirmRequests = async (person: Person, { gatheringId }: Params) => {
  const { items } = await person.call(listNotifications)
  return items.filter(({ href, title }) => href.includes(gatheringId) && title.zh.startsWith('会议记录待确认')).length
}

test('a secretary who changed attendance cannot confirm, and the next confirmer is named and notified', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await writeRecord(recorder, params)
  expect(await fetchGathering(params, secretary)).toMatchObject({
    may: expect.arrayContaining(['confirm']),
    confirmers: [{ name: '李阿普' }],
  })
  expect([await countConfirmRequests(secretary, params), await countConfirmRequests(committee, params)]).toEqual([1, 0])

  await markAttendance(secretary, params, memberIdAt(2), 'PRESENT_ONSITE')
  expect(await fetchGathering(params, secretary)).toMatchObject({
    may: expect.not.arrayContaining(['confirm']),
    confirmers: [{ name: '周丽萍', organisationName: '甲镇党委' }],
  })
  const refused = await secretary.refusal(confirmGathering, await confirmation(params))
  expect(refused).toMatchObject({ status: 409, code: 'SAME_PERSON' })
  expect(refused.detail).toContain('周丽萍')
  expect(await countConfirmRequests(committee, params)).toBe(1)
  expect(await committee.call(confirmGathering, await confirmation(params))).toMatchObject({
    state: 'CONFIRMED',
    confirmedByName: '周丽萍',
  })
  // Confirming retracts all requests to confirm.
  expect([await countConfirmRequests(secretary, params), await countConfirmRequests(committee, params)]).toEqual([0, 0])
})

test('a person marked absent cannot confirm the record', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await writeRecord(recorder, params)
  expect(await countConfirmRequests(secretary, params)).toBe(1)
  await markAttendance(recorder, params, memberIdAt(0), 'ABSENT')
  expect(await fetchGathering(params, secretary)).toMatchObject({
    may: expect.not.arrayContaining(['confirm']),
    confirmers: [{ name: '周丽萍' }],
  })
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
  expect([await countConfirmRequests(secretary, params), await countConfirmRequests(committee, params)]).toEqual([0, 1])
})

test('a record returned with a reason cannot be confirmed until it is rewritten', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await writeRecord(recorder, params)
  const openRequests = async () =>
    (await recorder.call(listNotifications, { query: { asking: 'true' } })).items.filter(({ href }) => href.includes(params.gatheringId))
  const back = { params, body: { reason: '结束时间不对', version: (await fetchGathering(params)).version } }
  expect(await recorder.refusal(giveRecordBack, back)).toMatchObject({ code: 'SAME_PERSON' })
  await secretary.call(giveRecordBack, back)
  await secretary.call(giveRecordBack, back)
  // The request must stay on the Today page (今天) even after many newer notifications.
  await testApp.inside(async (ctx) => {
    const word = { zh: '新', en: 'new' }
    const news = { accountId: recorder.accountId, kind: 'a.word', title: word, body: word, because: word, href: '/' }
    await notify(
      ctx,
      Array.from({ length: 60 }, (_, n) => ({ ...news, once: `${n}` })),
    )
  })
  expect(await openRequests()).toMatchObject([{ body: { zh: '李阿普：结束时间不对' }, href: expect.stringMatching(/\/record$/) as string }])
  expect(await countConfirmRequests(secretary, params)).toBe(0)
  // An attendance change does not count as rewriting the record.
  await markAttendance(recorder, params, memberIdAt(2), 'PRESENT_ONSITE')
  expect([(await openRequests()).length, await countConfirmRequests(secretary, params)]).toEqual([1, 0])
  expect(await fetchGathering(params, secretary)).toMatchObject({
    may: expect.not.arrayContaining(['confirm']),
    givenBack: true,
    confirmers: [],
  })
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'WRONG_STATE' })
  await writeRecord(recorder, params)
  expect([await openRequests(), await countConfirmRequests(secretary, params)]).toEqual([[], 1])
  expect(await secretary.call(confirmGathering, await confirmation(params))).toMatchObject({ state: 'CONFIRMED' })
})

test('the recorder confirms a record written by the secretary, and the superior is not asked', async () => {
  const { params } = await beginThemeDay(secretary, testApp.node(branch))
  await markAttendance(secretary, params, memberIdAt(2), 'PRESENT_ONSITE')
  await writeRecord(secretary, params)
  expect(await fetchGathering(params)).toMatchObject({ may: expect.arrayContaining(['confirm']), confirmers: [{ name: '白云芬' }] })
  expect([await countConfirmRequests(recorder, params), await countConfirmRequests(committee, params)]).toEqual([1, 0])
  expect(await recorder.call(confirmGathering, await confirmation(params))).toMatchObject({ state: 'CONFIRMED' })
})

test('two accounts of the same member count as one person', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await writeRecord(recorder, params)
  const second = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '白云芬', memberId: memberIdAt(1) })
  expect(await second.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
  expect((await fetchGathering(params)).confirmers.map(({ name }) => name)).toEqual(['李阿普'])
})

// This happens when a post was granted to a phone number that is not in the member's file.
test('an account without a member file and a member account of the same name count as one person', async () => {
  const unknown = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '白云芬' })
  const { params } = await beginThemeDay(unknown, testApp.node(branch))
  await writeRecord(unknown, params)
  expect(await recorder.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
  expect((await fetchGathering(params)).confirmers.map(({ name }) => name)).toEqual(['李阿普'])
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = platform.today() - 1 where id = ${unknown.postId}`))
})

test('marking oneself before the record is written, or repeating an existing mark, still allows confirming', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await markAttendance(recorder, params, memberIdAt(2), 'PRESENT_ONSITE')
  await markAttendance(secretary, params, memberIdAt(0), 'PRESENT_ONSITE')
  await writeRecord(recorder, params)
  await markAttendance(secretary, params, memberIdAt(2), 'PRESENT_ONSITE')
  expect(await secretary.call(confirmGathering, await confirmation(params))).toMatchObject({ state: 'CONFIRMED' })
})

// Otherwise an absent secretary could complete the quorum and then confirm alone.
test('marking oneself after the record is written prevents confirming', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await writeRecord(recorder, params)
  await markAttendance(secretary, params, memberIdAt(0), 'PRESENT_ONSITE')
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
})

test('the author cannot confirm by sending the confirmation while the record is being written', async () => {
  const { params } = await beginThemeDay(secretary, testApp.node(branch))
  await writeRecord(secretary, params)
  const { version } = await fetchGathering(params)
  let ready = () => {}
  const written = new Promise<void>((done) => (ready = done))
  const state = (to: string) => sql`update meetings.gathering set state = ${to} where id = ${params.gatheringId}`
  await testApp.inside((ctx) => ctx.query(state('IN_PROGRESS')))
  const slow = testApp.inside(async (ctx) => {
    await ctx.query(state('DRAFT_MINUTES'))
    ready()
    await pause(300)
  })
  await written
  const refused = await secretary.refusal(confirmGathering, { params, body: { version } })
  await slow
  expect(refused).toMatchObject({ code: 'SAME_PERSON' })
})

test('an offline change that is synced later also prevents confirming', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await writeRecord(recorder, params)
  const now = new Date().toISOString()
  const rows = [{ memberId: memberIdAt(2), state: 'ABSENT', deviceAt: now }]
  const act = { operation: putAttendance.id, params, body: { rows }, postId: secretary.postId, seq: 1, deviceAt: now, offsetMs: 0 }
  await secretary.call(putAct, { params: { actId: randomUUID() }, body: act })
  expect((await fetchGathering(params)).roster.find(({ memberId }) => memberId === memberIdAt(2))?.state).toBe('ABSENT')
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
})

test('if the secretary is the only officer, a branch committee member is asked to confirm, but an ordinary member cannot', async () => {
  const small = testApp.node('乙村党支部')
  const [first = '', second = '', third = ''] = await testApp.addMembers(small, 3)
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update platform.post set until_day = platform.today() - 1 where node_id = ${small.id}`)
    await ctx.query(
      sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on) values (${small.id}, 1, '2024-01-01', '2099-01-01')`,
    )
    const seat = { name: '-', from: '2024-01-01', until: null, source: 'ELECTED' as const }
    await setSeats(ctx, [
      {
        organisationId: small.id,
        seats: [
          { ...seat, role: '书记', memberId: first },
          { ...seat, role: '组织委员', memberId: second },
        ],
      },
    ])
  })
  const alone = await testApp.signIn('BRANCH_SECRETARY', small, { name: '王大山', memberId: first })
  const asMember = await testApp.signIn('MEMBER', small, { name: '王大山', memberId: first })
  const seated = await testApp.signIn('MEMBER', small, { name: '李小河', memberId: second })
  const other = await testApp.signIn('MEMBER', small, { name: '张三', memberId: third })
  const { params, at } = await beginThemeDay(alone, small)
  const { version } = await fetchGathering(params, alone)
  const body = { actualStart: at, actualEnd: new Date().toISOString(), hostId: first, agenda: [], minutes: '学习。', version }
  await alone.call(putRecord, { params, body })

  expect(await fetchGathering(params, alone)).toMatchObject({
    may: expect.not.arrayContaining(['confirm']),
    confirmers: [{ name: '李小河', role: { zh: '组织委员' } }],
  })
  expect([
    await countConfirmRequests(seated, params),
    await countConfirmRequests(other, params),
    await countConfirmRequests(committee, params),
  ]).toEqual([1, 0, 0])
  expect(await asMember.refusal(confirmGathering, await confirmation(params, alone))).toMatchObject({ code: 'SAME_PERSON' })
  expect(await fetchGathering(params, other)).toMatchObject({ may: expect.not.arrayContaining(['confirm']) })
  expect(await other.refusal(confirmGathering, await confirmation(params, alone))).toMatchObject({ status: 403, code: 'NOT_ALLOWED' })
  expect(await fetchGathering(params, seated)).toMatchObject({ may: expect.arrayContaining(['confirm']) })
  expect(await seated.call(confirmGathering, await confirmation(params, alone))).toMatchObject({ confirmedByName: '李小河' })

  // An amendment needs two officers. A committee seat allows confirming, but not approving an amendment.
  const corrected = { params: { ...params, amendmentId: randomUUID() }, body: { field: 'place' as const, new: '村委会', reason: '写错了' } }
  expect(await alone.refusal(amendGathering, corrected)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect((await Promise.all([seated, other, committee].map((one) => one.call(listAgreements)))).map(({ others }) => others.length)).toEqual(
    [0, 0, 1],
  )
})

test('the list offers confirmation only to a confirmer, and not while the record is returned', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  const waits = () =>
    Promise.all(
      [recorder, secretary].map(async (person) => {
        const { items } = await person.call(listGatherings, { params: { organisationId: params.organisationId }, query: { reach: 'own' } })
        return items.find((row) => row.id === params.gatheringId)?.may.includes('confirm')
      }),
    )
  await writeRecord(recorder, params)
  expect(await waits()).toEqual([false, true])
  await secretary.call(giveRecordBack, { params, body: { reason: '结束时间不对', version: (await fetchGathering(params)).version } })
  expect(await waits()).toEqual([false, false])
})
