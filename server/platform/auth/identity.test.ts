/** Sign-in: codes, passwords, devices, rate limits, session caching, and identical responses for unknown numbers. */
import { createHash, randomBytes, randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listSessions, me, requestCode, revokeSession, setPassword, signOut } from '#contract/portal/identity'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { rateLimit, type Context, DomainError, createSessionToken, newKeys, Secrets, sql, transact } from '#platform'
import { Sessions } from './sessions.ts'

let testApp: TestApp
let phoneCounter = 0

beforeAll(async () => {
  testApp = await createTestApp()
})

afterAll(() => testApp.close())

/** An account with a number of its own. */
async function createAccount(): Promise<{ phone: string; accountId: string }> {
  phoneCounter += 1
  const phone = `1991${String(phoneCounter).padStart(7, '0')}`
  const accountId = await testApp.inside((ctx) =>
    testApp.app.services.identity.ensureAccount(ctx, { id: randomUUID(), name: '王五', phone, subjectId: null }),
  )
  return { phone, accountId }
}

/** The code of the last text message to this number. */
const codeFor = (phone: string): string =>
  /\d{6,}/.exec(testApp.messages.findLast((message) => message.phone === phone)?.text ?? '')?.[0] ?? ''

/** Signs in over HTTP and gives the headers of that device. */
async function signInWith(phone: string, secret: { code?: string; password?: string }, deviceId: string = randomUUID()) {
  const response = await testApp.app.http.inject({
    method: 'POST',
    url: '/api/sign-in',
    payload: { phone, deviceId, deviceName: '手机', ...secret },
  })
  const token = /yigongli=([^;]+)/.exec(String(response.headers['set-cookie'] ?? ''))?.[1] ?? ''
  return {
    status: response.statusCode,
    body: response.json<{ code?: string; accountId?: string }>(),
    headers: { cookie: `yigongli=${token}`, 'x-device-id': deviceId },
  }
}

const getMeStatus = (headers: Record<string, string>) =>
  testApp.app.http.inject({ url: '/api/me', headers }).then((response) => response.statusCode)

const tokenOf = (person: Person): string => person.headers['cookie']?.split('=')[1] ?? ''
/** Runs SQL as an attacker who has the web role's database login. */
const queryAsWebRole = (statement: Parameters<Context['query']>[0]) => transact(testApp.app.pool, (ctx) => ctx.query(statement))

async function signInByCode(phone: string, deviceId?: string) {
  await testApp.stranger.call(requestCode, { body: { phone } })
  return signInWith(phone, { code: codeFor(phone) }, deviceId)
}

describe('a code', () => {
  test('works once and creates a session bound to the device', async () => {
    const { phone, accountId } = await createAccount()
    const entered = await signInByCode(phone)
    expect(entered).toMatchObject({ status: 200, body: { accountId } })
    expect(await getMeStatus(entered.headers)).toBe(200)
    expect(await getMeStatus({ ...entered.headers, 'x-device-id': randomUUID() })).toBe(401)
    expect(await getMeStatus({ cookie: entered.headers.cookie })).toBe(401)
    expect(await signInWith(phone, { code: codeFor(phone) })).toMatchObject({ status: 401, body: { code: 'SIGN_IN_REFUSED' } })
  })

  test('is invalid after five wrong attempts', async () => {
    const { phone } = await createAccount()
    await testApp.stranger.call(requestCode, { body: { phone } })
    const right = codeFor(phone)
    const wrong = right === '000000' ? '000001' : '000000'
    for (let n = 0; n < 5; n += 1) expect(await signInWith(phone, { code: wrong })).toMatchObject({ status: 401 })
    expect(await signInWith(phone, { code: right })).toMatchObject({ status: 401 })
  })

  test('expires after five minutes', async () => {
    const { phone } = await createAccount()
    await testApp.stranger.call(requestCode, { body: { phone } })
    await testApp.inside((ctx) => ctx.query(sql`update platform.one_time_code set expires_at = platform.now() - interval '1 second'`))
    expect(await signInWith(phone, { code: codeFor(phone) })).toMatchObject({ status: 401 })
  })

  test('gets the same responses for registered and unregistered numbers', async () => {
    const phone = '19999999999'
    expect(await testApp.stranger.call(requestCode, { body: { phone } })).toEqual({ sent: true, validSeconds: 300 })
    const unknown = await signInWith(phone, { code: '123456' })
    const { phone: known } = await createAccount()
    await testApp.stranger.call(requestCode, { body: { phone: known } })
    const wrong = await signInWith(known, { code: codeFor(known) === '111111' ? '111112' : '111111' })
    expect(unknown.body).toEqual(wrong.body)
    expect(
      await testApp.inside((ctx) =>
        ctx.query(
          sql`select from platform.session s join platform.account a on a.id = s.account_id where a.name = '王五' and s.device_id = ${unknown.headers['x-device-id']}`,
        ),
      ),
    ).toEqual([])
  })

  test('is sent at most five times per number in ten minutes, followed by one long code valid for an hour', async () => {
    const { phone } = await createAccount()
    for (let n = 0; n < 5; n += 1) await testApp.stranger.call(requestCode, { body: { phone } })
    expect(codeFor(phone)).toHaveLength(6)
    expect(await testApp.stranger.call(requestCode, { body: { phone } })).toEqual({ sent: true, validSeconds: 3600 })
    const { validSeconds } = await testApp.stranger.call(requestCode, { body: { phone } })
    expect(validSeconds).toBeLessThanOrEqual(3600)
    expect(codeFor(phone)).toHaveLength(10)
    expect(testApp.messages.filter((message) => message.phone === phone)).toHaveLength(6)
    expect(await signInWith(phone, { code: codeFor(phone) })).toMatchObject({ status: 200 })
    expect((await testApp.stranger.call(requestCode, { body: { phone: (await createAccount()).phone } })).validSeconds).toBe(300)
  })

  test('is stored neither in plain text nor as an unkeyed hash', async () => {
    const { phone } = await createAccount()
    await testApp.stranger.call(requestCode, { body: { phone } })
    const everything = await testApp.inside((ctx) =>
      ctx.query(sql<{ row: string }>`select row_to_json(c)::text as row from platform.one_time_code c`),
    )
    const stored = everything.map((row) => row.row).join()
    const plain = createHash('sha256')
      .update(`${phone}:${codeFor(phone)}`)
      .digest('hex')
    expect(stored).not.toContain(codeFor(phone))
    expect(stored).not.toContain(phone)
    expect(stored).not.toContain(plain)
  })
})

describe('a password', () => {
  test('can be set and changed after recent authentication, and then signs the user in', async () => {
    const { phone, accountId } = await createAccount()
    const { headers } = await signInByCode(phone)
    const put = (body: object) =>
      testApp.app.http.inject({ method: 'PUT', url: '/api/me/password', headers, payload: body }).then((a) => a.statusCode)
    expect(await put({ password: 'short' })).toBe(400)
    expect(await put({ password: '金水河畔的一千零一夜' })).toBe(200)
    expect(await put({ password: 'another long one' })).toBe(200)
    expect(await signInWith(phone, { password: '金水河畔的一千零一夜' })).toMatchObject({ status: 401 })
    expect(await signInWith(phone, { password: 'another long one' })).toMatchObject({ status: 200, body: { accountId } })
    const [row] = await testApp.inside((ctx) =>
      ctx.query(sql<{ hash: string }>`select password_hash as hash from platform.account where id = ${accountId}`),
    )
    expect(row?.hash).toMatch(/^\$argon2id\$/)
    expect(setPassword.access).toEqual({ self: true, fresh: true })
  })

  test('does not block other requests during many concurrent attempts', async () => {
    const { phone } = await createAccount()
    const reader = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
    await reader.call(me)
    // The test app has six connections, so an attempt must not hold one while it is queued.
    const tries = Array.from({ length: 8 }, () => signInWith(phone, { password: 'wrong password' }))
    let waiting = true
    const all = Promise.all(tries).finally(() => (waiting = false))
    await reader.call(me)
    expect(waiting).toBe(true)
    for (const response of await all) expect(response.status).toBe(401)
  })
})

describe('a session', () => {
  test('can be listed and revoked only by its owner, with immediate effect', async () => {
    const { phone } = await createAccount()
    const [here, there] = [await signInByCode(phone), await signInByCode(phone)]
    const list = async (headers: Record<string, string>) =>
      (await testApp.app.http.inject({ url: '/api/me/sessions', headers })).json<{ items: { id: string; current: boolean }[] }>().items
    const other = (await list(here.headers)).find((session) => !session.current)
    const otherUser = await testApp.signIn('MEMBER', '甲村党支部')
    const params = { sessionId: other?.id ?? '' }
    expect(await otherUser.refusal(revokeSession, { params })).toMatchObject({ status: 404 })
    expect(await getMeStatus(there.headers)).toBe(200)
    const revoked = await testApp.app.http.inject({ method: 'DELETE', url: `/api/me/sessions/${other?.id}`, headers: here.headers })
    expect(revoked.statusCode).toBe(200)
    expect(await getMeStatus(there.headers)).toBe(401)
    expect(await list(here.headers)).toHaveLength(1)
    expect((await otherUser.call(listSessions)).items).toHaveLength(1)
  })

  test('ends on sign-out', async () => {
    const person = await testApp.signIn('MEMBER', '甲村党支部')
    await person.call(me)
    await person.call(signOut)
    expect(await person.refusal(me)).toMatchObject({ status: 401, code: 'NOT_SIGNED_IN' })
  })

  test('is rejected when it has expired or its account is closed', async () => {
    for (const change of [
      sql`update platform.session set expires_at = platform.now()`,
      sql`update platform.account set closed_at = platform.now()`,
    ]) {
      const person = await testApp.signIn('MEMBER', '甲村党支部')
      await testApp.inside((ctx) => ctx.query(change))
      testApp.app.services.forget()
      expect(await person.refusal(me)).toMatchObject({ status: 401 })
    }
  })

  test('is looked up once per burst and cached until invalidated', async () => {
    let lookups = 0
    const { identity } = testApp.app.services
    const account = { id: 'a', name: '赵六', subjectId: null, sessionId: 's', provenAt: null, posts: [] }
    let open = () => {}
    const gate = new Promise<void>((resolve) => (open = resolve))
    const slow = Object.assign(Object.create(identity), {
      accountOf: () => account.id,
      recognise: async (_ctx: unknown, wanted: unknown[]) => {
        lookups += wanted.length
        await gate
        return wanted.map(() => account)
      },
    })
    const sessions = new Sessions(testApp.app.pool, slow)
    const burst = Array.from({ length: 50 }, () => sessions.recognise('t', 'd'))
    await expect.poll(() => lookups).toBe(1)
    // A lookup that started before this revocation must not be cached.
    sessions.forget()
    open()
    expect(new Set(await Promise.all(burst))).toEqual(new Set([account]))
    await sessions.recognise('t', 'd')
    expect(lookups).toBe(2)
    await sessions.recognise('t', 'd')
    expect(lookups).toBe(2)
  })

  // A token hash in a session row must not be enough to act as that row's account.
  test('cannot be forged by inserting a row with the web role', async () => {
    const [victim, attacker] = [await testApp.signIn('ORG_DEPARTMENT', '省委'), await testApp.signIn('MEMBER', '甲村党支部')]
    const foreign = createSessionToken(new Secrets(newKeys()), victim.accountId)
    const [named, marked] = [foreign, tokenOf(attacker)].map((token) => Buffer.from(token, 'base64url'))
    const spliced = Buffer.concat([named?.subarray(0, 40) ?? Buffer.of(), marked?.subarray(40) ?? Buffer.of()]).toString('base64url')
    const answers = [randomBytes(36).toString('base64url'), foreign, spliced].map(async (token) => {
      const deviceId = randomUUID()
      await queryAsWebRole(sql`
        insert into platform.session (id, account_id, token_hash, device_id, device_name, expires_at, proven_at)
        values (${randomUUID()}, ${victim.accountId}, sha256(${token}::bytea), ${deviceId}, '', platform.now() + interval '1 day', platform.now())`)
      return getMeStatus({ cookie: `yigongli=${token}`, 'x-device-id': deviceId })
    })
    expect(await Promise.all(answers)).toEqual([401, 401, 401])
  })

  test('is rejected after the web role reassigns it to another account', async () => {
    const [victim, attacker] = [await testApp.signIn('ORG_DEPARTMENT', '省委'), await testApp.signIn('MEMBER', '甲村党支部')]
    await queryAsWebRole(sql`update platform.session set account_id = ${victim.accountId} where account_id = ${attacker.accountId}`)
    expect(await getMeStatus(attacker.headers)).toBe(401)
    expect(await getMeStatus(victim.headers)).toBe(200)
  })

  test('token is stored as a hash only', async () => {
    const person = await testApp.signIn('MEMBER', '甲村党支部')
    const token = tokenOf(person)
    const rows = await testApp.inside((ctx) => ctx.query(sql<{ row: string }>`select row_to_json(s)::text as row from platform.session s`))
    expect(token.length).toBeGreaterThan(40)
    expect(rows.map((row) => row.row).join()).not.toContain(token)
  })
})

describe('attempts', () => {
  const at = (moment: string, key: string, most = 3) =>
    transact(testApp.app.pool, (ctx) => rateLimit(ctx, 'test', Buffer.from(key), most, 60), { now: new Date(moment) })

  test('are counted by kind, key and window, and a rejection gives the retry time', async () => {
    for (let n = 0; n < 3; n += 1) await at('2026-03-31T10:00:10Z', 'a')
    const refused: unknown = await at('2026-03-31T10:00:20Z', 'a').catch((error: unknown) => error)
    expect(refused).toBeInstanceOf(DomainError)
    expect(refused).toMatchObject({ code: 'TOO_MANY_ATTEMPTS', status: 429, retryAfter: 40 })
    await at('2026-03-31T10:00:20Z', 'b')
    await at('2026-03-31T10:01:00Z', 'a')
  })

  test.each([
    [60, '40秒', '40 seconds'],
    [600, '10分钟', '10 minutes'],
    [86_400, '14小时', '14 hours'],
  ])('over the limit of a %i-second window are told to wait %s', async (seconds, zh, en) => {
    const now = new Date('2026-03-31T10:00:20Z')
    await expect(transact(testApp.app.pool, (ctx) => rateLimit(ctx, 'wait', Buffer.from(en), 0, seconds), { now })).rejects.toMatchObject({
      sentence: { zh: `尝试次数过多，请${zh}后再试。`, en: `Too many attempts. Try again in ${en}.` },
    })
  })

  test('that arrive at once are all counted', async () => {
    const outcomes = await Promise.allSettled(Array.from({ length: 20 }, () => at('2026-03-31T11:00:00Z', 'c', 5)))
    expect(outcomes.filter((outcome) => outcome.status === 'fulfilled')).toHaveLength(5)
  })
})

test('a post id that belongs to another account is rejected with ID_TAKEN', async () => {
  const [a, b] = [await createAccount(), await createAccount()]
  const { identity } = testApp.app.services
  const post = {
    id: randomUUID(),
    role: 'MEMBER' as const,
    nodeId: testApp.node('甲村党支部').id,
    from: '2020-01-01',
    until: null,
    grantedBy: null,
  }
  await testApp.inside((ctx) => identity.putPost(ctx, { ...post, accountId: a.accountId }))
  const taken = testApp.inside((ctx) => identity.putPost(ctx, { ...post, accountId: b.accountId }))
  await expect(taken).rejects.toMatchObject({ code: 'ID_TAKEN' })
})
