/** Tests calls and rooms through the API, with the real video engine. */
import { randomUUID } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import sharp from 'sharp'
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest'
import { putAttendance } from '#contract/party-life/attendance'
import { getVideo, openVideo } from '#contract/party-life/hybrid'
import { signOut } from '#contract/portal/identity'
import * as meetings from '#contract/party-life/meetings'
import { listNotifications } from '#contract/portal/notifications'
import { putEntry } from '#contract/directory/registers'
import * as rooms from '#contract/core/rooms'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { type Context, runJobBatch, onBehalfOf, sql, transact } from '#platform'
import { callOrganisation, joinTestRoom, enterByLink, parseInvitationLink, type SeatClient } from '../../../test/drivers/rooms.ts'
import { handleVideoEvent } from './engine.ts'
import { removeFromRoom, getRoomStatuses } from './index.ts'

let testApp: TestApp
let origin: string
let secretary: Person
let recorder: Person
let outsider: Person
let caller: Person
const pollOptions = { timeout: 10_000 }

beforeAll(async () => {
  testApp = await createTestApp()
  origin = await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普' })
  recorder = await testApp.signIn('RECORDER', '甲村党支部', { name: '白云芬' })
  outsider = await testApp.signIn('BRANCH_SECRETARY', '丙村党支部', { name: '外人' })
})
afterAll(() => testApp.close())

const branch = () => testApp.node('甲村党支部').id
const tasksOf = async (person: Person, kind: string) => (await person.call(listMyTasks)).items.filter((task) => task.kind === kind)
const runSql = (statement: ReturnType<typeof sql>) => testApp.inside((ctx) => ctx.query(statement))
const runJob = (name: string, payload = {}) =>
  Promise.all(testApp.app.jobs.filter((job) => job.name === name).map((job) => runJobBatch(testApp.app.jobsPool, job, payload)))
const picture = () =>
  sharp({ create: { width: 64, height: 36, channels: 3, background: '#0b6e5b' } })
    .png()
    .toBuffer()
const invite = (host: SeatClient, invitationId = randomUUID()) => host.do(rooms.putInvitation, { params: { invitationId }, body: {} })

async function ringBranch() {
  caller = await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '周丽萍' })
  const roomId = await callOrganisation(caller, branch())
  return { roomId, host: await joinTestRoom(caller, roomId) }
}

async function createAnsweredCall() {
  const { roomId, host } = await ringBranch()
  return { roomId, host, called: await joinTestRoom(secretary, roomId) }
}

/** Connects a participant, and waits until the other participant sees them as present. */
async function connectAndWait(sitter: SeatClient, by: SeatClient) {
  const sitting = await sitter.sit(origin)
  await expect.poll(async () => (await by.sees()).people.find(({ seatId }) => seatId === sitter.seatId)?.here, pollOptions).toBe(true)
  return sitting
}

afterEach(() => runSql(sql`update rooms.ring set state = 'MISSED' where state = 'RINGING'`))

describe('a call', () => {
  test('rings at once for all officers of the organisation, and stops for all when one answers @main', async () => {
    const stop = new AbortController()
    const stream = await fetch(`${origin}/api/me/rings`, { headers: recorder.headers, signal: stop.signal })
    let received = ''
    stream.body
      ?.pipeThrough(new TextDecoderStream())
      .pipeTo(new WritableStream({ write: (text) => void (received += text) }))
      .catch(() => {})
    const { roomId, host } = await ringBranch()
    await expect.poll(() => received, pollOptions).toContain('甲县委 周丽萍')
    stop.abort()
    expect((await host.sees()).rung).toEqual([{ whom: '甲村党支部', state: 'RINGING' }])
    expect(await tasksOf(recorder, 'rooms.answer')).toMatchObject([{ href: `/rooms/${roomId}`, act: { zh: '接听' } }])
    await runJob('rooms.wake', { id: roomId, people: [secretary.accountId] })
    expect(testApp.digests.map(({ accountId }) => accountId)).toEqual([secretary.accountId])
    expect(await outsider.refusal(rooms.enterRoom, { params: { roomId }, body: {} })).toMatchObject({ status: 404 })
    await joinTestRoom(secretary, roomId)
    expect((await host.sees()).rung).toEqual([])
    expect(await tasksOf(recorder, 'rooms.answer')).toEqual([])
  })

  test('that is declined or missed is reported to the caller, and the callee gets a notification', async () => {
    const { roomId, host } = await ringBranch()
    await secretary.call(rooms.declineRing, { params: { roomId } })
    expect((await host.sees()).rung).toMatchObject([{ state: 'RINGING' }])
    await recorder.call(rooms.declineRing, { params: { roomId } })
    expect((await host.sees()).rung).toMatchObject([{ state: 'DECLINED' }])
    const givenUp = await (await ringBranch()).host.sit(origin)
    expect(await tasksOf(secretary, 'rooms.answer')).toHaveLength(1)
    givenUp.leave()
    await expect.poll(() => tasksOf(secretary, 'rooms.answer'), pollOptions).toEqual([])
    const second = await ringBranch()
    await runSql(sql`update rooms.ring set at = at - interval '61 seconds' where room_id = ${second.roomId}`)
    expect((await second.host.sees()).rung).toMatchObject([{ state: 'MISSED' }])
    await second.host.do(rooms.endRoom)
    expect(await tasksOf(secretary, 'rooms.answer')).toEqual([])
    expect((await secretary.call(listNotifications)).items[0]).toMatchObject({ href: `/rooms/${second.roomId}` })
    expect(await secretary.refusal(rooms.enterRoom, { params: { roomId: second.roomId }, body: {} })).toMatchObject({ code: 'ROOM_ENDED' })
  })

  test("needs an officer's post and a callee in range, is idempotent, and is rate-limited", async () => {
    const refusal = (person: Person, name: string) =>
      person.refusal(rooms.putCall, { params: { callId: randomUUID() }, body: { organisationId: testApp.node(name).id } })
    expect(await refusal(outsider, '甲村党支部')).toMatchObject({ code: 'OUT_OF_REACH' })
    expect(await refusal(secretary, '省委')).toMatchObject({ code: 'OUT_OF_REACH' })
    expect(await refusal(await testApp.signIn('MEMBER', '乙村党支部'), '甲村党支部')).toMatchObject({ code: 'OUT_OF_REACH' })
    expect(await refusal(secretary, '乙村党支部')).toMatchObject({ code: 'NOBODY_ANSWERS' })
    const eager = await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委')
    const request = (callId: string) => ({ params: { callId }, body: { organisationId: testApp.node('丙村党支部').id } })
    const once = request(randomUUID())
    expect(await eager.call(rooms.putCall, once)).toEqual(await eager.call(rooms.putCall, once))
    const statuses: number[] = []
    // Enough calls for two rate-limit windows, in case one ends during the test.
    for (let n = 0; n < 11; n++) statuses.push((await eager.ask(rooms.putCall, request(randomUUID()))).status)
    expect(statuses).toContain(429)
  })

  test('to a shift rings only the staff on duty', async () => {
    const id = randomUUID()
    const clerk = await testApp.signIn('RECORDER', '甲镇党委', { name: '罗小琴' })
    const other = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '赵国华' })
    const town = testApp.node('甲镇党委').id
    const answers = { name: '夜班', who: '罗小琴', leader: '赵国华', phone: '0873-5221234' }
    await other.call(putEntry, { params: { organisationId: town, register: 'shifts', entryId: id }, body: { answers } })
    await callOrganisation(secretary, town, id)
    expect([await tasksOf(clerk, 'rooms.answer'), await tasksOf(other, 'rooms.answer')].map(({ length }) => length)).toEqual([1, 0])
  })
})

describe('in a room', () => {
  test('the participant list includes connection times and watchers, and messages survive a reconnect', async () => {
    const { roomId, host, called } = await createAnsweredCall()
    const watcher = await joinTestRoom(recorder, roomId, true)
    const [first, watching] = [await called.sit(origin), await watcher.sit(origin)]
    const id = randomUUID()
    await Promise.all([called.says('听得到吗', id), called.says('听得到吗', id)])
    first.leave()
    const again = await called.sit(origin)
    const people = async () =>
      (await host.sees()).people.map(({ name, part, spans }) => [name, part, spans.map(({ until }) => until === null)])
    await expect.poll(people, pollOptions).toEqual([
      ['周丽萍', 'HOST', []],
      ['李阿普', 'MEMBER', [false, true]],
      ['白云芬', 'WATCHER', [true]],
    ])
    expect((await called.sees()).messages).toMatchObject([{ name: '李阿普', text: { zh: '听得到吗' } }])
    await expect.poll(() => again.all.find(({ name }) => name === '白云芬')?.mayPublish, pollOptions).toBe(false)
    const statuses = await transact(testApp.app.pool, (ctx) => getRoomStatuses(ctx, [roomId, randomUUID()]))
    expect([...statuses.values()].map((room) => room.people.length)).toEqual([2])
    expect(await called.refusal(rooms.endRoom)).toMatchObject({ code: 'NOT_HOST' })
    await host.do(rooms.endRoom)
    await expect.poll(() => [again.ending, watching.ending], pollOptions).toEqual(['closed', 'closed'])
    expect(await called.sees()).toMatchObject({ state: 'ENDED', messages: [] })
    expect(await called.refusal(rooms.getGrant)).toMatchObject({ code: 'ROOM_ENDED' })
  })

  test("a seat key works only for its seat and its signed-in owner, and a superior's scope cannot read the rows", async () => {
    const { roomId, host } = await ringBranch()
    const person = await secretary.elsewhere(testApp.app)
    const callee = await joinTestRoom(person, roomId)
    await callee.says('你好')
    expect(await person.refusal(rooms.getRoom, { params: { seatId: host.seatId }, secret: callee.key })).toMatchObject({ status: 404 })
    const stolen = { params: { seatId: callee.seatId }, secret: callee.key }
    expect(await outsider.refusal(rooms.getRoom, stolen)).toMatchObject({ status: 404 })
    await person.call(signOut)
    expect(await callee.refusal(rooms.getRoom)).toMatchObject({ status: 401 })
    const above = onBehalfOf(
      { id: caller.accountId },
      { id: caller.postId, role: 'ORG_DEPARTMENT', node: testApp.node('省委'), from: '', until: null },
    )
    const count = (ctx: Context) =>
      ctx.query(sql`select from rooms.seat union all select from rooms.message union all select from rooms.span`)
    expect(await transact(testApp.app.pool, count, { caller: above })).toEqual([])
  })

  test('a guest joins by link, is labelled as a guest, sees no earlier messages, and is removed when the link is revoked', async () => {
    const { host, called } = await createAnsweredCall()
    await called.says('内部的话')
    expect(await called.refusal(rooms.putInvitation, { params: { invitationId: randomUUID() }, body: {} })).toMatchObject({
      code: 'NOT_HOST',
    })
    const { url } = await invite(host)
    const { invitationId, secret } = parseInvitationLink(url)
    const look = (given = secret) => testApp.stranger.refusal(rooms.getInvitation, { params: { invitationId }, secret: given })
    expect(await look(`${secret}x`)).toMatchObject({ status: 404 })
    const guest = await enterByLink(testApp.stranger, url, '周丽萍')
    const sitting = await guest.sit(origin)
    expect(await guest.sees()).toMatchObject({ messages: [], invitations: [] })
    expect((await host.sees()).people.at(-1)).toMatchObject({ name: '周丽萍', part: 'GUEST' })
    await host.do(rooms.revokeInvitation, { params: { invitationId } })
    await expect.poll(() => sitting.ending, pollOptions).toBe('thrownOut')
    expect(await guest.sees()).toMatchObject({ state: 'REMOVED', isInvitationOver: true })
    expect(await look()).toMatchObject({ code: 'INVITATION_OVER' })
    const old = parseInvitationLink((await invite(host)).url)
    await runSql(sql`update rooms.invitation set until = until - interval '4 hours 1 second' where id = ${old.invitationId}`)
    expect(
      await testApp.stranger.refusal(rooms.getInvitation, { params: { invitationId: old.invitationId }, secret: old.secret }),
    ).toMatchObject({
      code: 'INVITATION_OVER',
    })
  })

  test('a removed participant cannot rejoin, even as a watcher, until the host readmits them', async () => {
    const { roomId, host, called } = await createAnsweredCall()
    const sitting = await called.sit(origin)
    const removal = (removed: boolean) => ({ params: { otherId: called.seatId }, body: { removed } })
    await host.do(rooms.putRemoval, removal(true))
    await expect.poll(() => sitting.ending, pollOptions).toBe('thrownOut')
    expect(await called.refusal(rooms.getGrant)).toMatchObject({ code: 'REMOVED' })
    expect(await secretary.refusal(rooms.enterRoom, { params: { roomId }, body: { watches: true } })).toMatchObject({ code: 'REMOVED' })
    await host.do(rooms.putRemoval, removal(false))
    const back = await called.sit(origin)
    await transact(testApp.app.pool, (ctx) => removeFromRoom(ctx, testApp.app.services, roomId, secretary.accountId))
    await expect.poll(() => back.ending, pollOptions).toBe('thrownOut')
  })

  test('after a link expires, its guests are disconnected, are told why, and cannot connect again', async () => {
    const { host } = await createAnsweredCall()
    const { url } = await invite(host)
    const [present, away] = [await enterByLink(testApp.stranger, url, '来宾'), await enterByLink(testApp.stranger, url, '另一个')]
    const sitting = await connectAndWait(present, host)
    await runSql(sql`update rooms.invitation set until = until - interval '5 hours' where id = ${parseInvitationLink(url).invitationId}`)
    await runJob('rooms.putOutLapsed')
    await expect.poll(() => sitting.ending, pollOptions).toBe('thrownOut')
    expect(await present.refusal(rooms.getRoom)).toMatchObject({ code: 'INVITATION_OVER', detail: expect.stringContaining('邀请已过期') })
    for (const guest of [present, away]) expect(await guest.refusal(rooms.getGrant)).toMatchObject({ code: 'INVITATION_OVER' })
    await expect(away.sees()).rejects.toThrow('INVITATION_OVER')
    await expect(away.says('回来了')).rejects.toThrow('INVITATION_OVER')
  })

  test('when one guest is removed, the others stay until the link would have expired', async () => {
    const { host } = await createAnsweredCall()
    const { url } = await invite(host)
    const [staying, removed] = [await enterByLink(testApp.stranger, url, '来宾'), await enterByLink(testApp.stranger, url, '另一个')]
    const sitting = await connectAndWait(staying, host)
    await host.do(rooms.putRemoval, { params: { otherId: removed.seatId }, body: { removed: true } })
    await runJob('rooms.forgetOld')
    await runJob('rooms.putOutLapsed')
    await staying.says('还在')
    expect(await removed.sees()).toMatchObject({ state: 'REMOVED', isInvitationOver: false })
    await runSql(
      sql`update rooms.invitation set stay_until = stay_until - interval '5 hours' where id = ${parseInvitationLink(url).invitationId}`,
    )
    await runJob('rooms.putOutLapsed')
    await expect.poll(() => sitting.ending, pollOptions).toBe('thrownOut')
  })

  test('a participant who loses their post or session is disconnected, and so are the guests if a host loses their post', async () => {
    const leaving = await testApp.signIn('RECORDER', '甲村党支部', { name: '卸任的' })
    const { roomId, host } = await ringBranch()
    const lost = await secretary.elsewhere(testApp.app)
    const [former, stolen, staying] = [
      await joinTestRoom(leaving, roomId),
      await joinTestRoom(lost, roomId),
      await joinTestRoom(recorder, roomId),
    ]
    const guest = await enterByLink(testApp.stranger, (await invite(host)).url, '来宾')
    const sittings = await Promise.all([former, stolen, host, guest, staying].map((sitter) => connectAndWait(sitter, staying)))
    const endPost = async ({ postId }: Person) => {
      await testApp.inside((ctx) => testApp.app.services.identity.endPost(ctx, postId))
      testApp.app.services.forget()
    }
    await Promise.all([endPost(leaving), lost.call(signOut)])
    for (const operation of [rooms.getRoom, rooms.getGrant]) expect(await former.refusal(operation)).toMatchObject({ status: 404 })
    await runJob('rooms.putOutLapsed')
    const out = () => sittings.map(({ ending }) => ending === 'thrownOut')
    await expect.poll(out, pollOptions).toEqual([true, true, false, false, false])
    await endPost(caller)
    expect(await host.refusal(rooms.putRecording, { body: { on: true } })).toMatchObject({ status: 404 })
    await runJob('rooms.putOutLapsed')
    await expect.poll(out, pollOptions).toEqual([true, true, true, true, false])
  })

  test("a disconnected guest reads nothing new, a removed guest loses spare seats, and a removed host's links are revoked", async () => {
    const { roomId, host, called } = await createAnsweredCall()
    const { url } = await invite(host)
    const [guest, spare] = [await enterByLink(testApp.stranger, url, '来宾'), await enterByLink(testApp.stranger, url, '另一个')]
    await called.says('内部的话')
    await called.do(rooms.putPicture, { params: { pictureId: randomUUID() }, body: await picture() })
    const page = { params: { pictureId: (await host.sees()).shown?.pictureId ?? '' } }
    await guest.says('进不来')
    expect(await guest.sees()).toMatchObject({ messages: [{ name: '来宾' }], shown: null })
    expect(await guest.refusal(rooms.getShown, page)).toMatchObject({ status: 404 })
    await connectAndWait(guest, host)
    expect(await guest.sees()).toMatchObject({ messages: [{ name: '李阿普' }, { name: '来宾' }], shown: page.params })
    await host.do(rooms.putRemoval, { params: { otherId: guest.seatId }, body: { removed: true } })
    expect(await spare.refusal(rooms.getGrant)).toMatchObject({ code: 'REMOVED' })
    const { invitationId, secret } = parseInvitationLink((await invite(host)).url)
    await transact(testApp.app.pool, (ctx) => removeFromRoom(ctx, testApp.app.services, roomId, caller.accountId))
    expect(await testApp.stranger.refusal(rooms.getInvitation, { params: { invitationId }, secret })).toMatchObject({
      code: 'INVITATION_OVER',
    })
  })

  test('actions are rate-limited per seat, but withdrawing consent is not', async () => {
    const { host } = await ringBranch()
    const guest = await enterByLink(testApp.stranger, (await invite(host)).url, '来宾')
    await host.do(rooms.putRecording, { body: { on: true } })
    const yes = { body: { consents: true } }
    await guest.do(rooms.putConsent, yes)
    await guest.do(rooms.getGrant)
    // Fill the next window too, in case this one ends during the test.
    await runSql(sql`
      insert into platform.attempt (kind, key, window_start, count)
      select kind, key, window_start + n * interval '1 minute', 1000 from platform.attempt, generate_series(0, 1) n
      where key = ${testApp.app.services.secrets.passing('seat', guest.seatId)} group by 1, 2, 3
      on conflict (kind, key, window_start) do update set count = 1000`)
    await guest.do(rooms.putConsent, { body: { consents: false } })
    for (const [operation, given] of [
      [rooms.putConsent, yes],
      [rooms.getGrant, {}],
      [rooms.putShownAway, { params: { pictureId: randomUUID() } }],
    ] as const)
      expect(await guest.refusal(operation, given)).toMatchObject({ status: 429 })
    for (const text of ['\u0000', '\ud800'])
      expect(
        (await caller.ask(rooms.putMessage, { params: { seatId: host.seatId, messageId: randomUUID() }, body: { text }, secret: host.key }))
          .status,
      ).toBeLessThan(500)
  })

  test('a shared document is deleted when the room ends, and a snapshot is announced and kept', async () => {
    const { roomId, host, called } = await createAnsweredCall()
    const page = { params: { pictureId: randomUUID() }, body: await picture() }
    await called.do(rooms.putPicture, page)
    const { shown } = await host.sees()
    const bytes = (await host.do(rooms.getShown, { params: { pictureId: shown?.pictureId ?? '' } })) as Buffer
    expect((await sharp(bytes).metadata()).format).toBe('jpeg')
    const pdf = { params: { pictureId: randomUUID() }, body: Buffer.from('%PDF-1.4') }
    expect((await called.refusal(rooms.putPicture, pdf)).title).toContain('其他材料请拍照')
    const taken = { params: { pictureId: randomUUID() }, query: { of: called.seatId }, body: page.body }
    expect(await host.refusal(rooms.putPicture, taken)).toMatchObject({ code: 'NOT_FOR_THIS_PART' })
    await connectAndWait(called, host)
    await host.do(rooms.putPicture, taken)
    await host.do(rooms.putPicture, taken)
    expect((await called.sees()).messages.map(({ text }) => text.zh)).toEqual(['周丽萍已对李阿普的画面拍照留证。'])
    await host.do(rooms.endRoom)
    expect((await caller.call(rooms.getRoomRecord, { params: { roomId } })).pictures).toMatchObject([{ ofName: '李阿普' }])
    expect(await runSql(sql`select from platform.file where id = ${shown?.pictureId}`)).toEqual([])
  })
})

describe('a recording', () => {
  test('includes only the participants who currently consent to this recording', async () => {
    const { roomId, host, called } = await createAnsweredCall()
    const sitting = await host.sit(origin)
    await called.sit(origin)
    const recorded = () => sitting.all.filter(({ isRecorded }) => isRecorded).map(({ name }) => name)
    const consent = (consents: boolean) => called.do(rooms.putConsent, { body: { consents } })
    expect(await called.refusal(rooms.putConsent, { body: { consents: true } })).toMatchObject({ code: 'NOT_RECORDING' })
    await host.do(rooms.putRecording, { body: { on: true } })
    await (await joinTestRoom(recorder, roomId)).sit(origin)
    await expect.poll(() => [sitting.all.length, recorded()], pollOptions).toEqual([3, ['周丽萍']])
    await consent(true)
    await expect.poll(recorded, pollOptions).toEqual(['周丽萍', '李阿普'])
    await consent(false)
    await expect.poll(recorded, pollOptions).toEqual(['周丽萍'])
    expect((await host.sees()).messages.at(-1)?.text.zh).toBe('李阿普不同意录像，其声音和画面不予录制。')
    const taken = { params: { pictureId: randomUUID() }, query: { of: called.seatId }, body: await picture() }
    expect(await host.refusal(rooms.putPicture, taken)).toMatchObject({ code: 'NO_CONSENT' })
    await host.do(rooms.putRecording, { body: { on: false } })
    expect(await host.refusal(rooms.putPicture, taken)).toMatchObject({ code: 'NO_CONSENT' })
    await host.do(rooms.putRecording, { body: { on: true } })
    await consent(true)
    await host.do(rooms.putRecording, { body: { on: false } })
    await expect.poll(recorded, pollOptions).toEqual([])
    await host.do(rooms.putRecording, { body: { on: true } })
    await expect.poll(recorded, pollOptions).toEqual(['周丽萍'])
    await host.do(rooms.endRoom)
  })

  test('is stored once and only with consent, is played only by authorised users with an audit row, and expires within a year', async () => {
    const { roomId, host, called } = await createAnsweredCall()
    await host.do(rooms.putRecording, { body: { on: true } })
    const path = join(testApp.dataDir, 'part.webm')
    await writeFile(path, 'a part')
    const part = { type: 'recorded', room: roomId, startedAt: new Date(), seconds: 3, path, bytes: 6, mediaType: 'video/webm' } as const
    const fileId = randomUUID()
    const quiet = { ...testApp.app.services, log: testApp.app.log.child({}, { level: 'silent' }) }
    for (const [person, id] of [
      [host.seatId, fileId],
      [host.seatId, fileId],
      [called.seatId, randomUUID()],
    ] as const)
      await handleVideoEvent(quiet, { ...part, person, id })
    await host.do(rooms.endRoom)
    const params = { roomId, fileId }
    expect((await secretary.call(rooms.getRoomRecord, { params: { roomId } })).recordings).toMatchObject([{ id: fileId, name: '周丽萍' }])
    for (const person of [outsider, recorder]) expect(await person.refusal(rooms.getRoomFile, { params })).toMatchObject({ status: 404 })
    expect(String(await secretary.call(rooms.getRoomFile, { params }))).toBe('a part')
    expect(await runSql(sql`select actor_name from platform.audit where operation = 'rooms.getRoomFile'`)).toEqual([
      { actorName: '李阿普' },
    ])
    const age = async (by: string) => {
      await runSql(sql`update rooms.recording set started_at = platform.now() - ${by}::interval`)
      await runJob('rooms.forgetOld')
      return runSql(sql`select from platform.file where id = ${fileId}`)
    }
    expect(await age('11 months')).toHaveLength(1)
    expect(await age('364 days 12 hours')).toHaveLength(0)
  })
})

test('an abandoned call ends automatically, and an occupied one does not', async () => {
  const [left, going] = [await createAnsweredCall(), await createAnsweredCall()]
  await going.called.sit(origin)
  await expect.poll(async () => (await going.host.sees()).people.some(({ here }) => here), pollOptions).toBe(true)
  await runSql(sql`update rooms.room set opened_at = opened_at - interval '1 hour' where id in (${left.roomId}, ${going.roomId})`)
  await runJob('rooms.endLeft')
  expect([(await left.host.sees()).state, (await going.host.sees()).state]).toEqual(['ENDED', 'OPEN'])
  await going.host.do(rooms.endRoom)
})

test('a hybrid gathering gives attendees a task on 今天, and connection times suggest attendance for the recorder to confirm', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 2)
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  const params = { organisationId: branch(), gatheringId: randomUUID() }
  const at = new Date().toISOString()
  const plan = { title: '主题党日', segments: [{ id: randomUUID(), kind: 'THEME_DAY' as const }], plannedStart: at }
  const { version } = await recorder.call(meetings.putGathering, { params, body: { ...plan, mode: 'ONSITE' } })
  expect(await recorder.refusal(openVideo, { params, body: {} })).toMatchObject({ code: 'NO_VIDEO' })
  await recorder.call(meetings.putGathering, { params, body: { ...plan, mode: 'HYBRID', version } })
  await recorder.call(meetings.notifyGathering, { params })
  await recorder.call(meetings.startGathering, { params, body: { at } })
  expect(await tasksOf(member, 'meetings.video')).toHaveLength(1)
  const above = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  expect(await above.refusal(openVideo, { params, body: {} })).toMatchObject({ code: 'NOT_ON_ROSTER' })
  const { roomId } = await member.call(openVideo, { params, body: {} })
  expect(await above.refusal(rooms.enterRoom, { params: { roomId }, body: { watches: true } })).toMatchObject({ status: 404 })
  const sitting = await (await joinTestRoom(member, roomId)).sit(origin)
  await expect.poll(async () => (await recorder.call(getVideo, { params })).wereThere, pollOptions).toMatchObject([{ memberId }])
  expect((await member.call(getVideo, { params })).wereThere).toEqual([])
  expect((await recorder.call(meetings.getGathering, { params })).present).toBe(0)
  const rows = [{ memberId, state: 'PRESENT_ONLINE' as const, deviceAt: at }]
  expect((await recorder.call(putAttendance, { params, body: { rows } })).present).toBe(1)
  await runJob('rooms.putOutLapsed')
  await (await joinTestRoom(recorder, roomId)).do(rooms.endRoom)
  await expect.poll(() => sitting.ending, pollOptions).toBe('closed')
  await member.call(openVideo, { params, body: {} })
  expect(await member.refusal(rooms.enterRoom, { params: { roomId }, body: {} })).toMatchObject({ code: 'ROOM_ENDED' })
})
