/**
 * Whoever changed any part of a record does not confirm it, from whatever account, post or phone; there is always somebody who may, and they are told.
 *
 * Seen to fail as the platform was: a secretary corrected the roll and confirmed alone; so did a recorder from a second account with a
 * secretary's post; where the secretary had written the record nobody could confirm it, and nobody was told.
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
import { beginThemeDay } from '../../../test/gathering.ts'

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
  // Whoever registered them looks after the branch no longer.
  await testApp.inside((ctx) =>
    ctx.query(sql`update platform.post set until_day = current_date - 1 where node_id = ${testApp.node(branch).id}`),
  )
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李阿普', memberId: id(0) })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬', memberId: id(1) })
  committee = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
})
afterAll(() => testApp.close())

const id = (n: number): string => ids[n] ?? ''
const see = (params: Params, by = recorder) => by.call(getGathering, { params })
const mark = (by: Person, params: Params, memberId: string, state: 'PRESENT_ONSITE' | 'ABSENT') =>
  by.call(putAttendance, { params, body: { rows: [{ memberId, state, deviceAt: new Date().toISOString() }] } })

async function write(by: Person, params: Params): Promise<void> {
  const { version, actualStart } = await see(params)
  const from = actualStart ?? new Date().toISOString()
  const body = { actualStart: from, actualEnd: new Date().toISOString(), hostId: id(0), agenda: [], minutes: '学习。', version }
  await by.call(putRecord, { params, body })
}

const confirmation = async (params: Params, by = recorder) => ({ params, body: { version: (await see(params, by)).version } })
const toldTo = async (person: Person, { gatheringId }: Params) => {
  const { items } = await person.call(listNotifications)
  return items.filter(({ href, title }) => href.includes(gatheringId) && title.zh.startsWith('请您确认')).length
}

test('a secretary who corrected the roll does not confirm; the refusal and the page name who may, and they are told', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await write(recorder, params)
  expect(await see(params, secretary)).toMatchObject({ may: expect.arrayContaining(['confirm']), confirmers: [{ name: '李阿普' }] })
  expect([await toldTo(secretary, params), await toldTo(committee, params)]).toEqual([1, 0])

  await mark(secretary, params, id(2), 'PRESENT_ONSITE')
  expect(await see(params, secretary)).toMatchObject({
    may: expect.not.arrayContaining(['confirm']),
    confirmers: [{ name: '周丽萍', organisationName: '甲镇党委' }],
  })
  const refused = await secretary.refusal(confirmGathering, await confirmation(params))
  expect(refused).toMatchObject({ status: 409, code: 'SAME_PERSON' })
  expect(refused.detail).toContain('周丽萍')
  expect(await toldTo(committee, params)).toBe(1)
  expect(await committee.call(confirmGathering, await confirmation(params))).toMatchObject({
    state: 'CONFIRMED',
    confirmedByName: '周丽萍',
  })
  // Seen to fail: who had been asked was asked for ever, whoever had confirmed.
  expect([await toldTo(secretary, params), await toldTo(committee, params)]).toEqual([0, 0])
})

// Was: the record of a committee was confirmed by the one whom it calls absent.
test('whoever was not there does not confirm what was said there', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await write(recorder, params)
  expect(await toldTo(secretary, params)).toBe(1)
  await mark(recorder, params, id(0), 'ABSENT')
  expect(await see(params, secretary)).toMatchObject({ may: expect.not.arrayContaining(['confirm']), confirmers: [{ name: '周丽萍' }] })
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
  expect([await toldTo(secretary, params), await toldTo(committee, params)]).toEqual([0, 1])
})

// Was: whoever found something wrong could only confirm it all the same, or write it anew and lose the right to confirm.
test('a record is given back with a word what is wrong, and comes again when it is written again', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await write(recorder, params)
  const asked = async () =>
    (await recorder.call(listNotifications, { query: { asking: 'true' } })).items.filter(({ href }) => href.includes(params.gatheringId))
  const back = { params, body: { reason: '结束时间不对', version: (await see(params)).version } }
  expect(await recorder.refusal(giveRecordBack, back)).toMatchObject({ code: 'SAME_PERSON' })
  await secretary.call(giveRecordBack, back)
  await secretary.call(giveRecordBack, back)
  // Was: 今天 looked through the newest notices only, and what waited longest was gone.
  await testApp.inside(async (ctx) => {
    const word = { zh: '新', en: 'new' }
    const news = { accountId: recorder.accountId, kind: 'a.word', title: word, body: word, because: word, href: '/' }
    await notify(
      ctx,
      Array.from({ length: 60 }, (_, n) => ({ ...news, once: `${n}` })),
    )
  })
  expect(await asked()).toMatchObject([{ body: { zh: '李阿普：结束时间不对' }, href: expect.stringMatching(/\/record$/) as string }])
  expect(await toldTo(secretary, params)).toBe(0)
  // Was: it could be confirmed unchanged all the same, and a mark on the roll took the objection away and asked for that again.
  await mark(recorder, params, id(2), 'PRESENT_ONSITE')
  expect([(await asked()).length, await toldTo(secretary, params)]).toEqual([1, 0])
  expect(await see(params, secretary)).toMatchObject({ may: expect.not.arrayContaining(['confirm']), givenBack: true, confirmers: [] })
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'WRONG_STATE' })
  await write(recorder, params)
  expect([await asked(), await toldTo(secretary, params)]).toEqual([[], 1])
  expect(await secretary.call(confirmGathering, await confirmation(params))).toMatchObject({ state: 'CONFIRMED' })
})

test('in a branch of three the recorder confirms what the secretary wrote, and nobody above is asked', async () => {
  const { params } = await beginThemeDay(secretary, testApp.node(branch))
  await mark(secretary, params, id(2), 'PRESENT_ONSITE')
  await write(secretary, params)
  expect(await see(params)).toMatchObject({ may: expect.arrayContaining(['confirm']), confirmers: [{ name: '白云芬' }] })
  expect([await toldTo(recorder, params), await toldTo(committee, params)]).toEqual([1, 0])
  expect(await recorder.call(confirmGathering, await confirmation(params))).toMatchObject({ state: 'CONFIRMED' })
})

test('two accounts of one person are one person', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await write(recorder, params)
  const second = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '白云芬', memberId: id(1) })
  expect(await second.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
  expect((await see(params)).confirmers.map(({ name }) => name)).toEqual(['李阿普'])
})

// Was: a secretary whose post was given to a number that is not in their file signed in with the one that is, and confirmed their own record.
test('an account without a record and one of the same name with a record are one person', async () => {
  const unknown = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '白云芬' })
  const { params } = await beginThemeDay(unknown, testApp.node(branch))
  await write(unknown, params)
  expect(await recorder.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
  expect((await see(params)).confirmers.map(({ name }) => name)).toEqual(['李阿普'])
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = current_date - 1 where id = ${unknown.postId}`))
})

test('marking oneself before it is written, and saying again what stands there already, is no change of the record', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await mark(recorder, params, id(2), 'PRESENT_ONSITE')
  await mark(secretary, params, id(0), 'PRESENT_ONSITE')
  await write(recorder, params)
  await mark(secretary, params, id(2), 'PRESENT_ONSITE')
  expect(await secretary.call(confirmGathering, await confirmation(params))).toMatchObject({ state: 'CONFIRMED' })
})

// Was: an absent secretary marked himself present in a record that was one short, and confirmed it alone.
test('marking oneself in a written record is a change of it', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await write(recorder, params)
  await mark(secretary, params, id(0), 'PRESENT_ONSITE')
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
})

// Was: whoever sent record and confirmation in one moment confirmed their own minutes.
test('a confirmation that arrives while the record is being written finds whose it is', async () => {
  const { params } = await beginThemeDay(secretary, testApp.node(branch))
  await write(secretary, params)
  const { version } = await see(params)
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

test('what was changed without a network and arrives later counts alike', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  await write(recorder, params)
  const now = new Date().toISOString()
  const rows = [{ memberId: id(2), state: 'ABSENT', deviceAt: now }]
  const act = { operation: putAttendance.id, params, body: { rows }, postId: secretary.postId, seq: 1, deviceAt: now, offsetMs: 0 }
  await secretary.call(putAct, { params: { actId: randomUUID() }, body: act })
  expect((await see(params)).roster.find(({ memberId }) => memberId === id(2))?.state).toBe('ABSENT')
  expect(await secretary.refusal(confirmGathering, await confirmation(params))).toMatchObject({ code: 'SAME_PERSON' })
})

/** Seen to fail: only posts confirmed, and a branch whose secretary wrote the minutes waited for its township. */
test('where the secretary alone holds a post, another of the branch committee confirms, is named and told; a member without a seat does not', async () => {
  const small = testApp.node('乙村党支部')
  const [first = '', second = '', third = ''] = await testApp.addMembers(small, 3)
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update platform.post set until_day = current_date - 1 where node_id = ${small.id}`)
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
  const { version } = await see(params, alone)
  const body = { actualStart: at, actualEnd: new Date().toISOString(), hostId: first, agenda: [], minutes: '学习。', version }
  await alone.call(putRecord, { params, body })

  expect(await see(params, alone)).toMatchObject({
    may: expect.not.arrayContaining(['confirm']),
    confirmers: [{ name: '李小河', role: { zh: '组织委员' } }],
  })
  expect([await toldTo(seated, params), await toldTo(other, params), await toldTo(committee, params)]).toEqual([1, 0, 0])
  expect(await asMember.refusal(confirmGathering, await confirmation(params, alone))).toMatchObject({ code: 'SAME_PERSON' })
  expect(await see(params, other)).toMatchObject({ may: expect.not.arrayContaining(['confirm']) })
  expect(await other.refusal(confirmGathering, await confirmation(params, alone))).toMatchObject({ status: 403, code: 'NOT_ALLOWED' })
  expect(await see(params, seated)).toMatchObject({ may: expect.arrayContaining(['confirm']) })
  expect(await seated.call(confirmGathering, await confirmation(params, alone))).toMatchObject({ confirmedByName: '李小河' })

  // What was confirmed is corrected by two who hold a post: a seat in the committee confirms, and does no more.
  const corrected = { params: { ...params, amendmentId: randomUUID() }, body: { field: 'place' as const, new: '村委会', reason: '写错了' } }
  expect(await alone.refusal(amendGathering, corrected)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  expect((await Promise.all([seated, other, committee].map((one) => one.call(listAgreements)))).map(({ others }) => others.length)).toEqual(
    [0, 0, 1],
  )
})

// Was: 今天 showed it as waiting for confirmation to whoever had written it, and to whoever had given it back.
test('in the list of a branch a record waits for whoever confirms it, and for nobody while it is given back', async () => {
  const { params } = await beginThemeDay(recorder, testApp.node(branch))
  const waits = () =>
    Promise.all(
      [recorder, secretary].map(async (person) => {
        const { items } = await person.call(listGatherings, { params: { organisationId: params.organisationId }, query: { reach: 'own' } })
        return items.find((row) => row.id === params.gatheringId)?.may.includes('confirm')
      }),
    )
  await write(recorder, params)
  expect(await waits()).toEqual([false, true])
  await secretary.call(giveRecordBack, { params, body: { reason: '结束时间不对', version: (await see(params)).version } })
  expect(await waits()).toEqual([false, false])
})
