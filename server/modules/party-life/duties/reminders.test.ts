/**
 * Tests duty reminders, their delivery channels, the secretary's call list and the superior's list of branches that need help.
 *
 * These tests fail if a signed-out device is notified, or if duties that are not yet due appear on the help list.
 */
import { createDecipheriv, createECDH, hkdfSync, randomBytes, randomUUID } from 'node:crypto'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listToHelp, listToRing } from '#contract/party-life/duties'
import { listSessions, revokeSession } from '#contract/portal/identity'
import { askLeave } from '#contract/party-life/attendance'
import { cancelGathering, notifyGathering, putGathering } from '#contract/party-life/meetings'
import { getChannels, listNotifications, putNotificationChoices, putPush, putSms, removePush } from '#contract/portal/notifications'
import { openRatings, putReview } from '#contract/party-life/reviews'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { Channels, type Context, type Node, notify, sendDigests, sql, transact } from '#platform'
import { addDays, addMonths, dayOf, formatDayWithYear } from '#rules'
import { beginThemeDay, backdatePosts, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { sendDutyReminders } from './jobs.ts'
import { recompute } from './recompute.ts'

let testApp: TestApp
let secretary: Person
let recorder: Person
const branch = (): Node => testApp.node('甲村党支部')
const runAt = <T>(moment: Date, work: (ctx: Context) => Promise<T>) => transact(testApp.app.jobsPool, work, { now: moment })
const morningOf = (day: string) => new Date(`${day}T09:10:00+08:00`)
const inbox = async (person: Person) => (await person.call(listNotifications, { query: { limit: 200 } })).items

const today = dayOf(new Date())
/** Last day of next month, so that gatherings planned for it are in the future. */
const end = addDays(`${addMonths(today, 2).slice(0, 7)}-01`, -1)

beforeAll(async () => {
  testApp = await createTestApp()
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch(), { name: '李书记' })
  recorder = await testApp.signIn('RECORDER', branch(), { name: '王记录' })
  await testApp.catchUp()
})
afterAll(() => testApp.close())

async function planFor(day: string, title: string, kind: 'PARTY_LECTURE' | 'THEME_DAY' | 'GENERAL_MEETING') {
  const params = { organisationId: branch().id, gatheringId: randomUUID() }
  const body = {
    title,
    segments: [{ id: randomUUID(), kind }],
    mode: 'ONSITE' as const,
    place: '活动室',
    plannedStart: `${day}T19:30:00+08:00`,
  }
  await recorder.call(putGathering, { params, body })
  return params
}

const runRemindersOn = async (day: string, kind = '主题党日') => {
  await runAt(morningOf(day), (ctx) => recompute(ctx, [branch().id]))
  await runAt(morningOf(day), sendDutyReminders)
  return (await inbox(secretary)).filter(({ kind: of, title }) => of === 'duties.reminder' && title.zh.includes(kind))
}

test('the secretary is reminded seven days and one day before the deadline, with the easiest way to meet the duty', async () => {
  const member = await testApp.signIn('MEMBER', branch())
  expect(await runRemindersOn(addDays(end, -8))).toEqual([])
  const [first, ...others] = await runRemindersOn(addDays(end, -7))
  expect(others).toEqual([])
  expect(first?.title.zh).toBe(`请在${formatDayWithYear(end).zh}前开展主题党日`)
  expect(first?.body.zh).toMatch(/^暂无可合并的活动，建议于\d+月\d+日开展主题党日。\d{4}年\d+月应开展主题党日1次.*第十六条$/)
  expect(first?.because.zh).toContain('期末前7天提醒一次')
  expect(first?.href).toMatch(/^\/meetings\/plan\?kind=THEME_DAY&day=\d{4}-\d\d-\d\d$/)

  const lecture = await planFor(end, '边疆治理党课', 'PARTY_LECTURE')
  const second = (await runRemindersOn(addDays(end, -1))).find(({ id }) => id !== first?.id)
  expect(second?.body.zh).toMatch(/^建议与\d+月\d+日“边疆治理党课”合并召开。/)
  expect(second?.href).toBe(`/meetings/${branch().id}/${lecture.gatheringId}/edit?kind=THEME_DAY`)
  expect(await runRemindersOn(addDays(end, -1))).toHaveLength(2)
  // Every notification must give a reason. Ordinary members get no duty reminders.
  const message = { zh: '有事', en: 'Something' }
  const silent = {
    accountId: member.accountId,
    kind: 'duties.reminder',
    title: message,
    body: message,
    because: { zh: '', en: '' },
    href: '/',
    once: 'x',
  }
  await expect(testApp.inside((ctx) => notify(ctx, [silent]))).rejects.toThrow('notification_says_why')
  expect(await inbox(member)).toEqual([])
})

/** Starts a mock push service that records requests and responds with a configurable status. */
async function startMockPushService() {
  const posted: { path: string; authorization: string; body: Buffer }[] = []
  let status = 201
  const server: Server = createServer((request, answer) => {
    const parts: Buffer[] = []
    request.on('data', (part: Buffer) => parts.push(part))
    request.on('end', () => {
      posted.push({ path: request.url ?? '', authorization: request.headers.authorization ?? '', body: Buffer.concat(parts) })
      answer.writeHead(status).end()
    })
  })
  await new Promise<void>((ready) => void server.listen(0, '127.0.0.1', ready))
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return {
    posted,
    answerWith: (code: number) => void (status = code),
    post: (url: string, init: RequestInit) => fetch(url.replace('https://fcm.googleapis.com', base), init),
    close: () => new Promise((closed) => void server.close(closed)),
  }
}

/** Creates a mock browser subscription that can decrypt push messages (RFC 8188, 8291). */
function newBrowser(name: string) {
  const pair = createECDH('prime256v1')
  const publicKey = pair.generateKeys()
  const auth = randomBytes(16)
  const hkdf = (key: Buffer, salt: Buffer, info: Buffer, length: number) => Buffer.from(hkdfSync('sha256', key, salt, info, length))
  return {
    subscription: {
      endpoint: `https://fcm.googleapis.com/fcm/send/${name}`,
      keys: { p256dh: publicKey.toString('base64url'), auth: auth.toString('base64url') },
    },
    open(body: Buffer): unknown {
      const [salt, sender, sealed] = [body.subarray(0, 16), body.subarray(21, 86), body.subarray(86)]
      const info = Buffer.concat([Buffer.from('WebPush: info\0'), publicKey, sender])
      const key = hkdf(pair.computeSecret(sender), auth, info, 32)
      const open = createDecipheriv(
        'aes-128-gcm',
        hkdf(key, salt, Buffer.from('Content-Encoding: aes128gcm\0'), 16),
        hkdf(key, salt, Buffer.from('Content-Encoding: nonce\0'), 12),
      )
      open.setAuthTag(sealed.subarray(-16))
      const text = Buffer.concat([open.update(sealed.subarray(0, -16)), open.final()])
      return JSON.parse(text.subarray(0, text.lastIndexOf(2)).toString())
    },
  }
}

test('the digest uses only the chosen channels, reveals no content, and is not sent to signed-out devices', async () => {
  const service = await startMockPushService()
  const { secrets } = testApp.app.services
  const channels = new Channels(
    secrets,
    { send: async (phone, text) => void testApp.messages.push({ phone, text }) },
    'https://yigongli.example',
    service.post,
  )
  const digestAt = (now: Date) => sendDigests((work) => runAt(now, work), channels)
  const digest = (day: string) => digestAt(morningOf(day))
  const notifySecretary = (zh: string) => {
    const message = { zh, en: zh }
    const kind = 'duties.reminder'
    return testApp.inside((ctx) =>
      notify(ctx, [
        { accountId: secretary.accountId, kind, title: message, body: message, because: message, href: '/', once: randomUUID() },
      ]),
    )
  }
  try {
    const browser = newBrowser('one')
    expect(await secretary.call(getChannels)).toMatchObject({ push: false, sms: false, messages: [], onlyShown: false })
    expect(
      await secretary.refusal(putPush, { body: { ...browser.subscription, endpoint: 'https://elsewhere.example/hook' } }),
    ).toMatchObject({ status: 400, fields: [{ path: 'body.endpoint' }] })
    await secretary.call(putPush, { body: browser.subscription })
    await secretary.call(putPush, { body: browser.subscription })
    const { push, pushKey } = await secretary.call(getChannels)
    expect([push, Buffer.from(pushKey, 'base64url').length]).toEqual([true, 65])

    // The reminders from the first test are pending. They produce one push in total, and none at night.
    await digestAt(new Date(`${today}T22:00:00+08:00`))
    expect(service.posted).toEqual([])
    await digest(today)
    await digest(today)
    expect(service.posted).toHaveLength(1)
    const [{ path, authorization, body } = { path: '', authorization: '', body: Buffer.alloc(0) }] = service.posted
    expect([path, authorization.includes(`k=${pushKey}`)]).toEqual(['/fcm/send/one', true])
    expect(browser.open(body)).toEqual({
      title: { zh: '消息提醒', en: 'Notification' },
      body: { zh: '您有新消息，请点击查看。', en: 'You have a new notification. Tap to view.' },
      href: '/notices',
    })
    expect(testApp.messages).toEqual([])

    // SMS is opt-in and gives only the number of notifications.
    await secretary.call(putSms, { body: { on: true } })
    await notifySecretary('请在月底前召开支部党员大会')
    await digest(addDays(today, 1))
    expect(testApp.messages.map(({ text }) => text)).toEqual(['您有1条新提醒，请打开“一公里”查看。'])
    expect((await secretary.call(getChannels)).messages.map(({ text }) => text)).toEqual(testApp.messages.map(({ text }) => text))
    expect(service.posted).toHaveLength(2)
    await secretary.call(putSms, { body: { on: false } })

    // After a 503 the push is retried on the next run. After a 410 the subscription is deleted.
    service.answerWith(503)
    await notifySecretary('还没有到')
    await digest(addDays(today, 2))
    service.answerWith(410)
    await digest(addDays(today, 2))
    expect(service.posted).toHaveLength(4)
    expect((await secretary.call(getChannels)).push).toBe(false)
    service.answerWith(201)

    // A subscription belongs to the browser's latest user and ends with that user's session.
    await secretary.call(putPush, { body: browser.subscription })
    await recorder.call(putPush, { body: browser.subscription })
    expect((await secretary.call(getChannels)).push).toBe(false)
    await recorder.call(removePush)
    await secretary.call(putPush, { body: browser.subscription })
    const other = await testApp.signIn('MEMBER', branch())
    await other.call(putPush, { body: newBrowser('two').subscription })
    const [session] = (await secretary.call(listSessions)).items
    await secretary.call(revokeSession, { params: { sessionId: session?.id ?? '' } })
    await notifySecretary('已退出的设备')
    await digest(addDays(today, 3))
    expect(service.posted).toHaveLength(4)
    secretary = await testApp.signIn('BRANCH_SECRETARY', branch(), { name: '李书记' })
  } finally {
    await service.close()
  }
})

test('a member who muted notices gets none, and unreachable members stay on the call list until they reply', async () => {
  const ids = await testApp.addMembers(branch(), 3)
  const [withPhone = '', withoutPhone = '', away = ''] = ids
  const quiet = await testApp.signIn('MEMBER', branch(), { memberId: withPhone })
  await quiet.call(putNotificationChoices, { body: { muted: ['meetings.notice'], digest: true } })
  const params = await planFor(addDays(today, 9), '冬季巡边', 'THEME_DAY')
  await recorder.call(notifyGathering, { params })
  expect(await inbox(quiet)).toEqual([])
  const getCallList = async () => {
    const { items } = await secretary.call(listToRing, { params: { organisationId: branch().id } })
    return items.map(({ title, people }) => [title, people.map(({ memberId }) => memberId).toSorted()])
  }
  expect(await getCallList()).toEqual([['冬季巡边', [withoutPhone, away].toSorted()]])
  const back = await testApp.signIn('MEMBER', branch(), { memberId: away })
  await back.call(askLeave, { params: { ...params, memberId: away }, body: { reason: 'BORDER_PATROL', note: '' } })
  expect(await getCallList()).toEqual([['冬季巡边', [withoutPhone]]])
  // Members without a phone must also learn of a cancellation.
  await recorder.call(cancelGathering, { params, body: { reason: '大雪封山' } })
  const { items } = await secretary.call(listToRing, { params: { organisationId: branch().id } })
  expect(items).toMatchObject([{ title: '冬季巡边', calledOff: true, people: [{ memberId: withoutPhone }] }])
  // Members without a phone must also learn of a peer rating, or too few may vote.
  const year = dayOf(new Date()).slice(0, 4)
  const review = { organisationId: branch().id, year }
  const { version } = await secretary.call(putReview, { params: review, body: {} })
  await secretary.call(openRatings, { params: review, body: { version } })
  const [first] = (await secretary.call(listToRing, { params: { organisationId: branch().id } })).items
  expect(first).toMatchObject({ review: year, plannedStart: null })
  expect(first?.people.map(({ memberId }) => memberId)).toContain(withoutPhone)
  expect(first?.people.map(({ memberId }) => memberId)).not.toContain(withPhone)
  expect(
    (await (await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')).refusal(listToRing, { params: { organisationId: branch().id } }))
      .status,
  ).toBe(404)
})

test('the help list shows missed and due duties per branch in area order, with advice and without counts', async () => {
  const office = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const getHelpList = async (query = {}) => office.call(listToHelp, { params: { organisationId: testApp.node('甲镇党委').id }, query })
  const branches = ['甲村党支部', '乙村党支部'].toSorted((a, b) => (testApp.node(a).path < testApp.node(b).path ? -1 : 1))
  for (const name of branches) await backdatePosts(testApp, testApp.node(name), addMonths(today, -12))
  await testApp.inside((ctx) =>
    recompute(
      ctx,
      branches.map((name) => testApp.node(name).id),
    ),
  )
  const last = addMonths(today, -2).slice(0, 7)
  const themeDay = async (name: string) =>
    (await getHelpList()).items
      .find(({ organisationName }) => organisationName === name)
      ?.items.find((item) => item.ruleId === 'MEET-THEME' && item.period === last)
  const { items } = await getHelpList()
  expect(items.map(({ organisationName }) => organisationName)).toEqual(branches)
  // Duties due this month are included, so that the superior can call before the deadline.
  const running = items.flatMap((of) => of.items).filter(({ periodEnd }) => periodEnd >= today)
  expect(running.filter(({ periodEnd }) => !periodEnd.startsWith(today.slice(0, 7)))).toEqual([])
  expect(JSON.stringify(items)).not.toMatch(/"(count|done|required|rank|score)/)
  expect((await themeDay('甲村党支部'))?.help.zh).toContain('暂无安排')

  // A gathering without a quorum and an unconfirmed gathering each get their own advice.
  await holdThemeDay(recorder, secretary, branch(), 3, `${last}-15T15:00:00+08:00`)
  await testApp.catchUp()
  expect((await themeDay('甲村党支部'))?.help.zh).toContain('人数不足')
  const chair = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  await testApp.addMembers('乙村党支部', 3)
  await beginThemeDay(chair, testApp.node('乙村党支部'), `${last}-15T15:00:00+08:00`)
  expect((await themeDay('乙村党支部'))?.help.zh).toContain('会议记录待确认')

  // Paging omits nothing. A branch secretary has no subordinate branches, so their list is empty.
  const first = await getHelpList({ limit: 1 })
  expect([...first.items, ...(await getHelpList({ limit: 1, cursor: first.next })).items].map((of) => of.organisationName)).toEqual(
    branches,
  )
  expect((await secretary.call(listToHelp, { params: { organisationId: branch().id } })).items).toEqual([])
  expect(
    await office.refusal(listToHelp, { params: { organisationId: testApp.node('甲镇党委').id }, query: { cursor: 'elsewhere' } }),
  ).toMatchObject({
    status: 400,
  })

  const [nearest = '', other = ''] = branches
  await testApp.inside((ctx) =>
    ctx.query(
      sql`delete from duties.duty where organisation_id = ${testApp.node(nearest).id} and state = 'MISSED' and period_end < ${`${last}-01`}`,
    ),
  )
  const { items: longest } = await getHelpList({ order: 'waiting' })
  expect(
    longest.map((of) => of.organisationName),
    'the longest wait is listed first',
  ).toEqual([other, nearest])
  await testApp.inside((ctx) => recompute(ctx, [testApp.node(nearest).id]))
})
