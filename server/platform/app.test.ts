/** Operating the app: health, readiness, metrics, logs without personal data, and shutdown with open streams. */
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { operations } from '#contract'
import { me, requestCode, signIn } from '#contract/portal/identity'
import { findMember } from '#contract/directory/members'
import { createTestApp, type TestApp } from '#test-app'
import { DomainError, handle, sql } from '#platform'
import { buildHttp, type HttpDependencies } from './http/http.ts'
import type { CachedHierarchy } from './db/hierarchy.ts'
import { createLogger } from './runtime/log.ts'
import { Metrics } from './load/metrics.ts'
import { LowPriorityScheduler } from './load/lowPriority.ts'
import { Sessions } from './auth/sessions.ts'

let testApp: TestApp

beforeAll(async () => {
  testApp = await createTestApp()
})

afterAll(() => testApp.close())

/** Dependencies for an HTTP server on the test app's database. */
function createHttpDependencies(overrides: Partial<HttpDependencies>): HttpDependencies {
  const { pool, services } = testApp.app
  return {
    pool,
    strangersPool: pool,
    sessions: new Sessions(pool, services.identity),
    secrets: services.secrets,
    hierarchy: services.hierarchy as CachedHierarchy,
    log: createLogger('silent'),
    metrics: new Metrics(pool),
    lowPriority: new LowPriorityScheduler(),
    publicUrl: undefined,
    proxies: [],
    checkAnswers: false,
    ...overrides,
  }
}

const get = (path: string) => testApp.app.http.inject(path)

describe('operator endpoints', () => {
  test('/health and /ready succeed while the database is available', async () => {
    expect((await get('/health')).json()).toEqual({ alive: true })
    expect((await get('/ready')).json()).toEqual({ ready: true })
  })

  test('/metrics needs the token and reports by operation and status, without personal data', async () => {
    await testApp.stranger.call(requestCode, { body: { phone: '19912345678' } })
    const metrics = (authorization?: string) =>
      testApp.app.http.inject({ url: '/metrics', headers: authorization === undefined ? {} : { authorization } })
    for (const header of [undefined, '', 'Bearer', 'Bearer x'])
      expect((await metrics(header)).statusCode, 'hidden without the right token').toBe(404)
    await testApp.catchUp()
    const { body, headers } = await metrics('Bearer the operator of this test')
    for (const { name } of testApp.app.projections) expect(body).toContain(`yigongli_projection_lag_seconds{projection="${name}"} 0`)
    expect(headers['content-type']).toMatch(/^text\/plain/)
    expect(body).toMatch(/yigongli_request_seconds_count\{operation="identity.requestCode",status="2xx"\} 1/)
    expect(body).toMatch(/yigongli_database_connections\{state="total"\} \d/)
    expect(body).toContain('yigongli_projection_lag_seconds')
    expect(body).not.toContain('19912345678')
  })

  test('/ready fails but /health succeeds while the database is unavailable', async () => {
    const other = await createTestApp()
    const person = await other.signIn('MEMBER', '甲村党支部')
    await other.app.pool.end()
    expect(await other.app.http.inject('/ready')).toMatchObject({ statusCode: 503 })
    expect(await other.app.http.inject('/health')).toMatchObject({ statusCode: 200 })
    expect((await person.refusal(me)).code).toBe('DATABASE_AWAY')
    await other.app.jobsPool.end()
  })
})

test('the log names the error and the operation, without personal data', async () => {
  const lines: string[] = []
  const log = createLogger('debug', { write: (line) => void lines.push(line) })
  const parts = createHttpDependencies({ log })
  const secrets = ['13812345678', '张三丰', '530000190001010002', '密码是一二三']
  const app = buildHttp(
    parts,
    [requestCode, signIn, findMember],
    [
      handle(requestCode, async (ctx, { body }) => ctx.get(sql<never>`select ${`张三丰 ${body.phone}`}::int`)),
      handle(signIn, async (ctx, { body }) => {
        await ctx.query(
          sql`insert into platform.account (id, name, phone_hash, phone_sealed) values (gen_random_uuid(), ${'张三丰'.repeat(30)}, '', '')`,
        )
        throw new Error(body.phone)
      }),
      handle(findMember, async () => JSON.parse('{"张三丰": 530000190001010002x')),
    ],
  )
  const person = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const send = (url: string, payload: object) => app.inject({ method: 'POST', url, headers: person.headers, payload })
  const responses = [
    await send('/api/sign-in/code', { phone: '13812345678' }),
    await send('/api/sign-in', { phone: '13812345678', password: '密码是一二三', deviceId: crypto.randomUUID() }),
    await send('/api/members/find', { identityNumber: '530000190001010002' }),
  ]
  expect(responses.map((response) => response.statusCode)).toEqual([500, 500, 500])
  expect(lines).toHaveLength(3)
  const written = lines.map((line) => JSON.parse(line) as { operation: string; error: { code?: string; stack: string } })
  expect(written.map((line) => [line.operation, line.error.code])).toEqual([
    ['identity.requestCode', '22P02'],
    ['identity.signIn', '23514'],
    ['members.findMember', undefined],
  ])
  for (const line of written) expect(line.error.stack).toMatch(/\bat /)
  for (const secret of secrets) {
    expect(lines.join('')).not.toContain(secret)
    expect(responses.map((response) => response.body).join('')).not.toContain(secret)
  }
})

describe('an operation', () => {
  const build = (...handlers: Parameters<typeof buildHttp>[2]) => {
    return buildHttp(createHttpDependencies({ publicUrl: 'https://yigongli.example', checkAnswers: true }), [requestCode], handlers)
  }
  const send = (app: ReturnType<typeof build>) =>
    app.inject({ method: 'POST', url: '/api/sign-in/code', payload: { phone: '13812345678' } })

  test('with no handler or two handlers fails at start-up', () => {
    const handler = handle(requestCode, async () => ({ sent: true as const, validSeconds: 1 }))
    expect(() => build()).toThrow('identity.requestCode has no handler')
    expect(() => build(handler, handler)).toThrow('two handlers')
  })

  test('that returns fields outside its contract fails in tests', async () => {
    const leakingHandler = handle(requestCode, async () => ({ sent: true as const, validSeconds: 1, code: '123456' }))
    expect((await send(build(leakingHandler))).statusCode).toBe(500)
    expect((await send(build(handle(requestCode, async () => ({ sent: true as const, validSeconds: 1 }))))).statusCode).toBe(200)
  })

  test('sets no cookie from a rolled-back attempt, and marks cookies Secure over HTTPS', async () => {
    let runs = 0
    const refusing = handle(requestCode, async (_ctx, { answer }) => {
      answer.cookie('yigongli', 'secret', 60)
      throw new DomainError('WRONG_STATE')
    })
    expect((await send(build(refusing))).headers['set-cookie']).toBeUndefined()
    const repeating = handle(requestCode, async (_ctx, { answer }) => {
      runs += 1
      answer.cookie('yigongli', `run-${runs}`, 60)
      if (runs === 1) throw Object.assign(new Error('deadlock'), { code: '40P01' })
      return { sent: true as const, validSeconds: 1 }
    })
    expect((await send(build(repeating))).headers['set-cookie']).toBe(
      'yigongli=run-2; Path=/; HttpOnly; SameSite=Strict; Max-Age=60; Secure',
    )
  })
})

test('closing ends open streams at once and leaves no connection', async () => {
  const other = await createTestApp(undefined, { newDatabase: true })
  await other.app.startWorker()
  await other.app.http.listen({ port: 0, host: '127.0.0.1' })
  const { port } = other.app.http.server.address() as AddressInfo
  const secretary = await other.signIn('BRANCH_SECRETARY', '甲村党支部')
  const stream = operations.find((operation) => operation.stream === true)
  const path = (stream?.path ?? '').replace(':organisationId', other.node('甲村党支部').id)
  const subscribers = await Promise.all(
    Array.from({ length: 20 }, () => fetch(`http://127.0.0.1:${port}/api${path}`, { headers: secretary.headers })),
  )
  expect(subscribers.map((subscriber) => subscriber.headers.get('content-type'))).toEqual(subscribers.map(() => 'text/event-stream'))
  const ends = subscribers.map((subscriber) =>
    subscriber.text().then(
      () => 'ended',
      () => 'ended',
    ),
  )
  // If shutdown waits for the subscribers, this test times out.
  await other.close()
  expect(await Promise.all(ends)).toEqual(subscribers.map(() => 'ended'))
  expect(other.app.pool.load().total).toBe(0)
})
