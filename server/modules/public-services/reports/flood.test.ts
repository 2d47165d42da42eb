/**
 * Tests overload: more reports than the request queue holds, alongside members' requests. `npm run bench -- reports` measures members'
 * latency.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { listNotifications } from '#contract/portal/notifications'
import { getSurroundings, putReport } from '#contract/public-services/reports'
import { type TestApp, createTestApp } from '#test-app'
import { openPool, sql, transact } from '#platform'
import { seedOffices } from '../../../test/fixtures/offices.ts'
import { reportRequest, community, joinTestReport, submitTestReport } from '../../../test/drivers/reporting.ts'

let testApp: TestApp

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
})
afterAll(() => testApp.close())

/**
 * Locks a table. @returns `open` to unlock it, `waiting` to count blocked queries, and `pausing` to count requests that yield voluntarily
 */
async function lockTable(table: string, mode = 'access exclusive') {
  const pool = openPool(testApp.url, 'owner', 2)
  const connection = await pool.connect()
  await connection.query(`begin; lock ${table} in ${mode} mode`)
  let opened: Promise<void> | undefined
  const open = () => (opened ??= connection.query('rollback').then(() => (connection.release(), pool.end())))
  onTestFinished(open)
  const waiters = sql`select from pg_locks where relation = ${table}::regclass and not granted
    and database = (select oid from pg_database where datname = current_database())`
  const pausers = sql`select from pg_stat_activity where datname = current_database() and application_name = 'yigongli-app'
    and state = 'idle in transaction' and state_change < pg_catalog.now() - interval '0.1 second'`
  const count = (rows: typeof waiters) => async () => (await transact(pool, (ctx) => ctx.query(rows))).length
  return { open, waiting: count(waiters), pausing: count(pausers) }
}

/** Sends a malformed report. It gets 400 only if the server parses the body. */
const sendMalformedReport = (remoteAddress: string, headers: Record<string, string> = {}) =>
  testApp.app.http.inject({
    method: 'PUT',
    url: `/api/report-tokens/${randomUUID()}`,
    remoteAddress,
    headers: { 'content-type': 'application/json', ...headers },
    payload: '{',
  })

test('a full queue returns 503 without parsing the body, and all queued requests succeed', async () => {
  const tokens = await lockTable('reports.token')
  const send = (count: number, more = {}) =>
    Array.from({ length: count }, () => testApp.stranger.ask(putReport, { ...reportRequest(), ...more }))
  const statusOf = async (from: string, headers = {}) => (await sendMalformedReport(from, headers)).statusCode
  const [one, other] = ['198.51.100.1', '198.51.100.2']

  const sent = send(26, { from: one })
  await expect.poll(() => statusOf(one)).toBe(503)
  expect((await sendMalformedReport(one)).json()).toMatchObject({ code: 'BUSY', title: expect.stringContaining('您有操作正在处理中') })
  expect(await statusOf(other), 'one network can use only a quarter of the capacity').toBe(400)

  sent.push(...send(75))
  await expect.poll(() => statusOf(other)).toBe(503)
  const [zh, en] = [await sendMalformedReport(other), await sendMalformedReport(other, { 'accept-language': 'en' })]
  expect([zh, en].map(({ body }) => /\p{Script=Han}/u.test(body))).toEqual([true, false])
  expect(en.headers).toMatchObject({
    'retry-after': '5',
    'content-type': 'application/problem+json; charset=utf-8',
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-store',
  })
  const endless = await sendMalformedReport(other, { 'content-length': '9000000000' })
  expect([en, endless].map(({ statusCode, headers }) => [statusCode, headers.connection])).toEqual([
    [503, 'keep-alive'],
    [503, 'close'],
  ])
  const metrics = await testApp.app.http.inject({ url: '/metrics', headers: { authorization: 'Bearer the operator of this test' } })
  expect(metrics.body, 'rejections appear in the metrics').toContain(`operation="${putReport.id}",status="5xx"`)

  await tokens.open()
  expect(new Set((await Promise.all(sent)).map(({ status }) => status))).toEqual(new Set([200]))
})

/** Starts an anonymous request, and unblocks it once a member's request is running and blocked. */
async function runDuringMemberRequest<T>(sendRequest: () => Promise<T>, mode?: string) {
  const member = await testApp.signIn('MEMBER', '甲村党支部')
  const [reports, notifications] = [await lockTable('reports.report', mode), await lockTable('platform.notification')]
  // Fake timers prevent timeouts.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const stranger = sendRequest()
  await waitForNonZero(reports.waiting)
  const read = member.ask(listNotifications)
  await waitForNonZero(notifications.waiting)
  await reports.open()
  return { stranger, pausing: notifications.pausing, answerMember: () => notifications.open().then(() => read) }
}

async function waitForNonZero(count: () => Promise<number>): Promise<void> {
  while ((await count()) === 0) await sleep(20)
}

test.each([
  ['a report', () => testApp.stranger.ask(putReport, reportRequest())],
  ['a query for nearby reports', () => testApp.stranger.ask(getSurroundings, { body: { areaCode: community } })],
])("%s pauses while a member's request is running, and resumes afterwards", async (_what, sendRequest) => {
  const { stranger, pausing, answerMember } = await runDuringMemberRequest(sendRequest)
  await waitForNonZero(pausing)
  expect([(await answerMember()).status, (await stranger).status]).toEqual([200, 200])
})

// If it paused with the row locked, the request would wait for an officer who waits for the lock.
test('a “me too” request does not pause after it has locked the report', async () => {
  const { id, number } = await submitTestReport(testApp.stranger)
  const { stranger, answerMember } = await runDuringMemberRequest(() => joinTestReport(testApp.stranger, id), 'share')
  expect((await stranger).number).toBe(number)
  await answerMember()
})
