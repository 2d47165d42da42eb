/** Daily digests through chat apps: the providers' limits, and the text messages that replace failed ones. */
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import * as contract from '#contract/administration/integrations'
import { searchSmsLog } from '#contract/administration/sms'
import { listNotifications, putSms } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type Person, type TestApp, resetClock } from '#test-app'
import { findNotifiableSubjects, notifyAll, notifyUrgently, setClock, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'
import { type MockChatProvider, startMockDingtalk, startMockWechat, startMockWecom } from '../../../test/services/chatProviders.ts'
import { storeLink } from './links.ts'
import { getSettings } from './settings.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

const mocks = { WECHAT: startMockWechat, WECOM: startMockWecom, DINGTALK: startMockDingtalk }
const firstDay = dayOf(new Date())
let testApp: TestApp
let admin: Person
let params: { organisationId: string }
let sequence = 0

/** @param time `HH:mm` in Asia/Shanghai */
const setTime = (days: number, time: string) => setClock(`${addDays(firstDay, days)}T${time}:00+08:00`)
const signInAdmin = async () => (admin = await testApp.signIn('ORG_DEPARTMENT', '省委'))

beforeAll(async () => {
  testApp = await createTestApp(undefined, { digests: undefined, publicUrl: 'https://dj.example' })
  params = { organisationId: testApp.node('省委').id }
})
afterAll(() => testApp.close())
beforeEach(async () => {
  const tables = ['integrations.setting', 'integrations.sms_fallback', 'platform.external_identity', 'platform.notification', 'sms.message']
  for (const table of tables) await testApp.inside((ctx) => ctx.query(sql`delete from ${sql.table(table)}`))
  testApp.messages.length = 0
  setTime(1, '08:00')
  await signInAdmin()
})
afterEach(() => resetClock())

/** Turns a provider on, and links new members to it as `user0`, `user1` and so on. */
async function setUp(provider: keyof typeof mocks, count: number): Promise<{ mock: MockChatProvider; people: Person[] }> {
  const mock = await mocks[provider]()
  onTestFinished(() => mock.close())
  await admin.call(contract.putProviderSettings, { params: { ...params, provider }, body: mock.settings })
  const people: Person[] = []
  for (let n = 0; n < count; n += 1) people.push(await testApp.signIn('MEMBER', '甲村党支部'))
  const { secrets } = testApp.app.services
  await testApp.inside(async (ctx) => {
    const settings = await getSettings(ctx, secrets, provider)
    for (const [n, { accountId }] of people.entries()) await storeLink(ctx, secrets, accountId, { provider, settings, subject: `user${n}` })
  })
  return { mock, people }
}

function newNotice(href = '/meetings') {
  const text = { zh: '支部党员大会', en: 'Meeting' }
  return { kind: 'test.meeting', title: text, body: text, because: text, href, once: `meeting ${(sequence += 1)}` }
}
const notify = (people: Person[], href?: string) => testApp.inside((ctx) => notifyAll(ctx, people, newNotice(href)))

async function alarm(people: Person[]): Promise<void> {
  const ids = people.map(({ accountId }) => accountId)
  await testApp.inside((ctx) => notifyUrgently(ctx, ids, newNotice()))
  await runQueuedJobs(testApp.app, 'platform.pushUrgent')
}

async function runDigests(days: number, time: string): Promise<void> {
  setTime(days, time)
  await runJobToEnd(testApp.app, 'platform.sendDigests')
}

const deliveryLog = async () => (await (await signInAdmin()).call(searchSmsLog, { params, body: {} })).items
const faultNote = async () =>
  (await (await signInAdmin()).call(listMyTasks)).items.find(({ kind }) => kind === 'integrations.fault')?.note?.zh
const setLimit = async (dailyLimit: number) => (await signInAdmin()).call(contract.putSmsFallback, { params, body: { dailyLimit } })

describe('batches and pacing', () => {
  test('钉钉 gets one call for each 100 recipients, although their notifications differ', async () => {
    const { mock, people } = await setUp('DINGTALK', 105)
    await notify(people.slice(0, 50), '/meetings/1')
    await notify(people.slice(50), '/meetings/2')
    const startedAt = performance.now()
    await runDigests(1, '08:05')
    expect(mock.calls.map(({ recipients }) => recipients)).toEqual([100, 5])
    expect([new Set(mock.messages.map(({ to }) => to)).size, testApp.messages.length]).toEqual([105, 0])
    // 钉钉 delivers to 5,000 people a minute.
    expect(mock.calls[1]?.at).toBeGreaterThan(startedAt + 1200)
  })

  test('企业微信 gets one call for each text and link, and a recipient whom it leaves out is logged as refused', async () => {
    const { mock, people } = await setUp('WECOM', 4)
    mock.unreachable.add('user1')
    await notify(people)
    await notify(people.slice(3))
    await runDigests(1, '08:05')
    expect(mock.calls.map(({ recipients }) => recipients).toSorted((a, b) => a - b)).toEqual([1, 3])
    expect(mock.messages.toSorted((a, b) => a.to.localeCompare(b.to))).toEqual([
      { to: 'user0', text: '您有1条新提醒，请点击查看', url: 'https://dj.example/meetings' },
      { to: 'user2', text: '您有1条新提醒，请点击查看', url: 'https://dj.example/meetings' },
      { to: 'user3', text: '您有2条新提醒，请点击查看', url: 'https://dj.example/notices' },
    ])
    expect((await deliveryLog()).map(({ outcome }) => outcome).toSorted()).toEqual(['ACCEPTED', 'ACCEPTED', 'ACCEPTED', 'REFUSED'])
  })

  test('two processes together stay below 钉钉’s 20 calls a second', async () => {
    const { mock, people } = await setUp('DINGTALK', 30)
    const other = await testApp.openBeside(testApp.dataDir)
    onTestFinished(() => other.close())
    const [{ digests }, startedAt] = [testApp.app.services, performance.now()]
    await Promise.all(
      people.map(({ accountId }, n) =>
        (n % 2 === 0 ? digests : other.services.digests).send(accountId, [newNotice()], (work) => testApp.inside(work)),
      ),
    )
    expect([mock.messages.length, testApp.messages.length]).toEqual([30, 0])
    // Ten calls a second in all, not for each process.
    expect(mock.calls.at(-1)?.at).toBeGreaterThan(startedAt + 2800)
  })

  test('a provider that hangs delays an urgent message only for its own users', async () => {
    const [wecom, wechat] = [await setUp('WECOM', 1), await setUp('WECHAT', 1)]
    const unlinked = await testApp.signIn('MEMBER', '甲村党支部')
    await unlinked.call(putSms, { body: { on: true } })
    const held: { destroy(): unknown }[] = []
    wecom.mock.override = (response) => void held.push(response)
    const sending = alarm([...wecom.people, ...wechat.people, unlinked])
    await expect.poll(() => [held.length, wechat.mock.messages.length, testApp.messages.length]).toEqual([1, 1, 1])
    held[0]?.destroy()
    await sending
    expect(testApp.messages).toHaveLength(2)
  })
})

describe('a provider that cannot take a digest now', () => {
  test.each(['WECHAT', 'WECOM', 'DINGTALK'] as const)('a rate limit of %s sends no SMS, and the next run delivers', async (provider) => {
    const { mock, people } = await setUp(provider, 3)
    mock.callsPerSecond = 0
    await notify(people)
    await runDigests(1, '08:05')
    expect([mock.messages.length, testApp.messages.length]).toEqual([0, 0])
    expect(await deliveryLog()).toMatchObject(
      people.map(() => ({ outcome: 'RETRY', explanation: { zh: expect.stringContaining('限流') } })),
    )
    mock.callsPerSecond = 20
    await runDigests(1, '12:05')
    await runDigests(1, '18:05')
    expect([mock.messages.length, testApp.messages.length]).toEqual([3, 0])
  })

  test('a rate limit that ends within a second does not delay the digest to the next run', async () => {
    const { mock, people } = await setUp('DINGTALK', 1)
    mock.override = (response) => {
      if (mock.requests.length === 1) return void response.end(JSON.stringify({ accessToken: (mock.token = 'token'), expireIn: 7200 }))
      mock.override = undefined
      response.end('{"errcode":90002}')
    }
    await notify(people)
    await runDigests(1, '08:05')
    expect([mock.messages.length, testApp.messages.length]).toEqual([1, 0])
  })

  test('a call without an answer sends no SMS, and the next run delivers', async () => {
    const { mock, people } = await setUp('WECOM', 2)
    mock.override = (response) => response.destroy()
    await notify(people)
    await runDigests(1, '08:05')
    expect((await deliveryLog()).map(({ outcome }) => outcome)).toEqual(['RETRY', 'RETRY'])
    mock.override = undefined
    await runDigests(1, '12:05')
    expect([mock.messages.length, testApp.messages.length]).toEqual([2, 0])
  })

  test('WeChat’s spent quota ends the calls, tells the administrator, and the rest go out the next day', async () => {
    const { mock, people } = await setUp('WECHAT', 40)
    mock.quota = 2
    await notify(people)
    await runDigests(1, '08:05')
    expect([mock.messages.length, testApp.messages.length]).toEqual([2, 0])
    expect(mock.calls.length).toBeLessThan(30)
    expect(await faultNote()).toContain('今日调用额度已用完')
    mock.quota = 100_000
    await runDigests(2, '08:05')
    expect([mock.messages.length, testApp.messages.length]).toEqual([40, 0])
  })

  test('a digest that has waited for a day goes out by SMS, and an urgent message does so at once', async () => {
    const { mock, people } = await setUp('WECHAT', 1)
    mock.quota = 0
    await notify(people)
    await runDigests(1, '18:05')
    expect(testApp.messages).toHaveLength(0)
    await runDigests(2, '08:05')
    expect(testApp.messages).toHaveLength(1)
    await alarm(people)
    expect(testApp.messages).toHaveLength(2)
  })
})

describe('the daily limit of the SMS fallback', () => {
  const limitNotices = async (person: Person) =>
    (await person.call(listNotifications)).items.filter(({ kind }) => kind === 'integrations.smsLimit')

  test('holds further digests, tells the administrators once, and a higher limit releases them', async () => {
    const { mock, people } = await setUp('DINGTALK', 20)
    expect(await admin.call(contract.getSmsFallback, { params })).toMatchObject({ dailyLimit: 1000, usedToday: 0 })
    await setLimit(3)
    mock.quota = 0
    await notify(people)
    await runDigests(1, '08:05')
    expect(testApp.messages).toHaveLength(3)
    expect(await admin.call(contract.getSmsFallback, { params })).toMatchObject({ dailyLimit: 3, usedToday: 3 })
    expect(await limitNotices(admin)).toMatchObject([{ body: { zh: expect.stringContaining('3 条') } }])
    expect(await faultNote()).toContain('额度不足')
    await setLimit(5)
    await runDigests(1, '12:05')
    expect(testApp.messages).toHaveLength(5)
    await runDigests(2, '08:05')
    expect(testApp.messages).toHaveLength(10)
  })

  test('does not hold or count urgent messages, or the digests of people who chose SMS', async () => {
    const { mock, people } = await setUp('WECHAT', 2)
    await people[0]?.call(putSms, { body: { on: true } })
    await setLimit(0)
    mock.isTemplateBanned = true
    await notify(people)
    await runDigests(1, '08:05')
    expect(testApp.messages).toHaveLength(1)
    await alarm(people)
    expect(testApp.messages).toHaveLength(3)
    expect(await admin.call(contract.getSmsFallback, { params })).toMatchObject({ dailyLimit: 0, usedToday: 0 })
    expect(await limitNotices(admin)).toEqual([])
  })

  test.each([-1, 1.5, 1_000_001])('cannot be %d', async (dailyLimit) => {
    const { fields } = await admin.refusal(contract.putSmsFallback, { params, body: { dailyLimit } })
    expect(fields).toMatchObject([{ path: 'body.dailyLimit' }])
  })
})

test('a member who does not follow the account gets one digest by SMS, sees why, and gets messages again after following', async () => {
  const { mock, people } = await setUp('WECHAT', 1)
  const isRefused = async () => {
    const again = await people[0]?.elsewhere(testApp.app)
    return (await again?.call(contract.listLinkedAccounts))?.items[0]?.isRefused
  }
  mock.unreachable.add('user0')
  for (const day of [1, 2, 3]) {
    await notify(people)
    await runDigests(day, '08:05')
    await runDigests(day, '12:05')
  }
  expect([mock.calls.length, testApp.messages.length, await isRefused(), await faultNote()]).toEqual([3, 1, true, undefined])
  await alarm(people)
  expect(testApp.messages).toHaveLength(2)
  mock.unreachable.clear()
  await runDigests(4, '08:05')
  expect([mock.messages.length, testApp.messages.length, await isRefused()]).toEqual([1, 2, false])
})

test('a member whose only channel refuses messages needs a phone call', async () => {
  const { mock, people } = await setUp('WECHAT', 1)
  const ids = await testApp.addMembers('甲村党支部', 1)
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update platform.account set subject_id = ${ids[0]} where id = ${people[0]?.accountId}`)
    await ctx.query(sql`update platform.session set revoked_at = ${ctx.now}`)
  })
  const countNotifiable = async () => (await testApp.inside((ctx) => findNotifiableSubjects(ctx, ids))).size
  expect(await countNotifiable()).toBe(1)
  mock.unreachable.add('user0')
  await alarm(people)
  expect(await countNotifiable()).toBe(0)
})

test('a banned WeChat template has its own explanation and gives the administrators a task', async () => {
  const { mock, people } = await setUp('WECHAT', 1)
  mock.isTemplateBanned = true
  await alarm(people)
  expect(await deliveryLog()).toMatchObject([{ outcome: 'BROKEN', providerCode: '43116' }])
  expect(await faultNote()).toContain('模板已被微信限制')
})

test('a fallback limit based on an outdated version is refused', async () => {
  const person = await signInAdmin()
  await expectNoLostUpdate({
    readVersion: async () => (await person.call(contract.getSmsFallback, { params })).version,
    save: (which, version) => person.ask(contract.putSmsFallback, { params, body: { dailyLimit: 70 + which, version } }),
  })
})
