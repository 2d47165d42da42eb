/** Given more reports than the line holds, and members beside them. How long members wait is measured by `npm run bench:reports`. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { listNotifications } from '#contract/notifications'
import { putReport } from '#contract/reports'
import { type OpenTestHouse, openTestHouse } from '#house'
import { KnownDevice, knownCookie, openPool, sql, transact } from '#platform'
import { fillOffices } from '../../test/offices.ts'
import { asReport } from '../../test/reporting.ts'

let place: OpenTestHouse

beforeAll(async () => {
  place = await openTestHouse()
  await fillOffices(place)
})
afterAll(() => place.close())

/** Whoever needs this table stands still. @returns `waiting` counts them, `pausing` reports that stand still of their own will */
async function lock(table: string) {
  const pool = openPool(place.url, 'owner', 2)
  const held = await pool.connect()
  await held.query(`begin; lock ${table}`)
  let opened: Promise<void> | undefined
  const open = () => (opened ??= held.query('rollback').then(() => (held.release(), pool.end())))
  onTestFinished(open)
  const waiters = sql`select from pg_locks where relation = ${table}::regclass and not granted
    and database = (select oid from pg_database where datname = current_database())`
  const pausers = sql`select from pg_stat_activity where datname = current_database() and application_name = 'yigongli-app'
    and state = 'idle in transaction' and state_change < now() - interval '0.1 second'`
  const count = (rows: typeof waiters) => async () => (await transact(pool, (ctx) => ctx.query(rows))).length
  return { open, waiting: count(waiters), pausing: count(pausers) }
}

/** A report that would be refused as broken, if it were read. */
const unreadable = (remoteAddress: string, headers: Record<string, string> = {}) =>
  place.house.app.inject({
    method: 'PUT',
    url: `/api/report-tokens/${randomUUID()}`,
    remoteAddress,
    headers: { 'content-type': 'application/json', ...headers },
    payload: '{',
  })

test('who finds the line full is asked to come back unread; a known device has its own line, and all who waited are served', async () => {
  const tokens = await lock('reports.token')
  const send = (count: number, more = {}) => Array.from({ length: count }, () => place.stranger.ask(putReport, { ...asReport(), ...more }))
  const statusOf = async (from: string, headers = {}) => (await unreadable(from, headers)).statusCode
  const [one, other] = ['198.51.100.1', '198.51.100.2']

  const sent = send(26, { from: one })
  await expect.poll(() => statusOf(one)).toBe(503)
  expect((await unreadable(one)).json()).toMatchObject({ code: 'BUSY', title: expect.stringContaining('您前面的几项') })
  expect(await statusOf(other), 'one network fills a quarter').toBe(400)

  sent.push(...send(75))
  await expect.poll(() => statusOf(other)).toBe(503)
  const [zh, en] = [await unreadable(other), await unreadable(other, { 'accept-language': 'en' })]
  expect([zh, en].map(({ body }) => /\p{Script=Han}/u.test(body))).toEqual([true, false])
  expect(en.headers).toMatchObject({
    'retry-after': '5',
    'content-type': 'application/problem+json; charset=utf-8',
    'x-content-type-options': 'nosniff',
    'cache-control': 'no-store',
  })
  const id = randomUUID()
  const cookie = `${knownCookie}=${new KnownDevice(place.house.services.secrets, id, undefined).remember('19912345678')}`
  expect(await statusOf(other, { cookie, 'x-device-id': id })).toBe(400)
  expect(await statusOf(other, { cookie, 'x-device-id': randomUUID() }), 'the mark of another device').toBe(503)
  const metrics = await place.house.app.inject({ url: '/metrics', headers: { authorization: 'Bearer the operator of this test' } })
  expect(metrics.body, 'the operator sees it').toContain(`operation="${putReport.id}",status="5xx"`)

  await tokens.open()
  expect(new Set((await Promise.all(sent)).map(({ status }) => status))).toEqual(new Set([200]))
})

test('a report that has begun pauses while a member is being answered, and goes on afterwards', async () => {
  const member = await place.signIn('MEMBER', '甲村党支部')
  const [tokens, notifications] = [await lock('reports.token'), await lock('platform.notification')]
  // So that its patience does not end.
  const clock = vi.spyOn(performance, 'now').mockReturnValue(performance.now())
  onTestFinished(() => clock.mockRestore())
  const reported = place.stranger.ask(putReport, asReport())
  await expect.poll(tokens.waiting).toBe(1)
  const read = member.ask(listNotifications)
  await expect.poll(notifications.waiting).toBe(1)
  await tokens.open()
  await expect.poll(notifications.pausing, { timeout: 20_000 }).toBe(1)
  await notifications.open()
  expect([(await read).status, (await reported).status]).toEqual([200, 200])
})
