/** Two apps on one database stand for two processes. Failover and a real standby are tested by `npm run test:cluster`. */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { request } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listMembers } from '#contract/directory/members'
import { signOut } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { type App, type Caller, consumeDailyQuota, openPool, setClock, sql, StandbyReader, transact } from '#platform'
import { createTestApp, runStatement, type TestApp, resetClock } from '#test-app'

const anonymousCaller: Caller = { account: null, post: null, purpose: null, language: 'zh', secret: null }

let testApp: TestApp
let other: App

beforeAll(async () => {
  testApp = await createTestApp()
  other = await testApp.openBeside(testApp.dataDir)
})
afterAll(async () => {
  await other.close()
  await testApp.close()
})

describe('revocations', () => {
  // The caches expire by Date.now(). While it stands still, only a message can empty them.
  const withFrozenTime = async (work: () => Promise<void>) => {
    const [realNow, frozen] = [Date.now, Date.now()]
    Date.now = () => frozen
    await work().finally(() => (Date.now = realNow))
  }
  const signedIn = async () => {
    const person = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
    const statusOnOther = async () => (await person.on(other.http).ask(listNotifications)).status
    expect(await statusOnOther()).toBe(200)
    return { person, statusOnOther }
  }

  test('signing out in one process ends the cached session in the other', () =>
    withFrozenTime(async () => {
      const { person, statusOnOther } = await signedIn()
      await person.call(signOut)
      await expect.poll(statusOnOther).toBe(401)
    }))

  test('a process that lost its listening connection drops its caches when it reconnects', () =>
    withFrozenTime(async () => {
      const { person, statusOnOther } = await signedIn()
      await runStatement(
        testApp.url,
        `update platform.session set revoked_at = platform.now() where account_id = '${person.accountId}';
         select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and query = 'listen cache'`,
      )
      await expect.poll(statusOnOther).toBe(401)
    }))
})

describe('daily quotas', () => {
  test('personal records read in one process count in the other', async () => {
    await testApp.addMembers('乙村党支部', 3)
    const person = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
    const list = (app: App, limit: number) =>
      person.on(app.http).ask(listMembers, { params: { organisationId: testApp.node('乙村党支部').id }, query: { limit } })
    expect((await list(testApp.app, 10)).status).toBe(200)
    await testApp.inside((ctx) => ctx.query(sql`update platform.daily_quota set used = used + 4995 where account_id = ${person.accountId}`))
    expect((await list(other, 11)).body).toMatchObject({ code: 'TOO_MANY_ATTEMPTS' })
    expect((await list(other, 2)).status, 'the last two of 5,000').toBe(200)
    expect((await list(other, 10)).status, 'a repeated request is free').toBe(200)
    setClock(new Date(Date.now() + 86_400_000))
    expect((await list(other, 11)).status, 'the next day').toBe(200)
    resetClock()
  })

  test('concurrent requests cannot exceed the limit together', async () => {
    const { accountId } = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
    const caller = { ...anonymousCaller, account: { id: accountId, subjectId: null, posts: [] } } as unknown as Caller
    const consume = (n: number) =>
      transact((n % 2 === 0 ? other : testApp.app).pool, (ctx) => consumeDailyQuota(ctx, 'export', n, 300, 1000), { caller })
    expect((await Promise.all([1, 2, 3, 4, 5, 6, 7, 8].map(consume))).filter(Boolean)).toHaveLength(3)
  })
})

describe('heavy reads', () => {
  test.each([
    ['is down', (url: string) => url.replace(/\/[^/]+$/, '/missing')],
    ['is not a standby', (url: string) => url.replace(/\/[^/]+$/, '/postgres')],
  ])('run on the primary when the standby %s', async (_, standbyUrl) => {
    const servers: string[] = []
    const reader = new StandbyReader(testApp.app.jobsPool, openPool(standbyUrl(testApp.url), 'jobs', 1), (server) => servers.push(server))
    const { name } = await reader.read((ctx) => ctx.get(sql<{ name: string }>`select current_database() as name`))
    await reader.close()
    expect([`/${name}`, servers]).toEqual([new URL(testApp.url).pathname, ['primary']])
  })

  test('show a caller only the rows in their scope', async () => {
    await testApp.addMembers('丙村党支部', 1)
    const count = (options: { caller?: Caller }) =>
      testApp.app.services.standby.read((ctx) => ctx.query(sql`select from members.member`), options)
    expect(await count({ caller: anonymousCaller })).toEqual([])
    expect(await count({})).not.toEqual([])
  })

  test('may neither write nor audit, also without a standby', async () => {
    const { standby } = testApp.app.services
    await expect(standby.read((ctx) => ctx.query(sql`delete from platform.attempt`))).rejects.toThrow('read-only')
    await expect(standby.read(async (ctx) => ctx.audit({ operation: 'x', county: '530000', subjectId: null, rows: 1 }))).rejects.toThrow(
      'must not audit',
    )
  })
})

test('a stopping process waits for an upload that is still arriving', async () => {
  const stopping = await testApp.openBeside(testApp.dataDir)
  const address = await stopping.http.listen({ host: '127.0.0.1', port: 0 })
  const { headers } = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const upload = request(`${address}/api/files/${randomUUID()}?name=a.pdf`, {
    method: 'PUT',
    headers: { ...headers, 'content-type': 'application/octet-stream' },
  })
  upload.write('%PDF-1.4\n')
  await once(stopping.http.server, 'request')
  const closed = stopping.close()
  await expect.poll(() => stopping.http.server.listening).toBe(false)
  await sleep(200)
  const [response] = await once(upload.end('the rest'), 'response')
  expect(response.resume().statusCode).toBe(200)
  await closed
})

test('a stopping process refuses new connections and finishes its running request', async () => {
  const stopping = await testApp.openBeside(testApp.dataDir)
  const address = await stopping.http.listen({ host: '127.0.0.1', port: 0 })
  const { headers } = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const pool = openPool(testApp.url, 'owner', 1)
  const blocker = await pool.connect()
  await blocker.query('begin; lock table platform.notification')
  const response = fetch(`${address}/api/me/notifications`, { headers })
  const blocked = `select from pg_locks where not granted and relation = 'platform.notification'::regclass`
  await expect.poll(async () => (await blocker.query(blocked)).rowCount).toBe(1)
  const closed = stopping.close()
  await expect.poll(() => stopping.http.server.listening).toBe(false)
  await blocker.query('commit')
  blocker.release()
  expect((await response).status).toBe(200)
  await Promise.all([closed, pool.end()])
})
