/** Sign-in, phone number changes, passwords, sessions and granting posts. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest'
import { listDemoPeople, listSessions, me, requestCode, revokeSession, setPassword, signIn, signOut } from '#contract/portal/identity'
import { grantPost, listPosts } from '#contract/portal/posts'
import { getMember, putMember } from '#contract/directory/members'
import { getNotificationChoices, listNotifications, putNotificationChoices } from '#contract/portal/notifications'
import { getOrganisation } from '#contract/directory/organisations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sessionCookie, sql } from '#platform'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let securityAdmin: Person
let department: Person

beforeAll(async () => {
  testApp = await createTestApp()
  securityAdmin = await testApp.signIn('SECURITY_ADMIN', '省委', { name: '孙静' })
  department = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '王海燕' })
})
afterAll(() => testApp.close())

let phoneCounter = 0
const nextPhone = () => `198${String((phoneCounter += 1)).padStart(8, '0')}`

/** Creates an account with a post but no session. @returns its phone number */
async function createAccount(role: 'BRANCH_SECRETARY' | 'AUDITOR' = 'BRANCH_SECRETARY'): Promise<string> {
  const phone = nextPhone()
  await grant(phone, role, role === 'AUDITOR' ? { at: '省委' } : {})
  return phone
}
const grant = (
  phone: string,
  role: Parameters<typeof testApp.signIn>[0],
  more: { postId?: string; at?: string; until?: string | null } = {},
) => {
  const postId = more.postId ?? randomUUID()
  return withApproval(department, () =>
    securityAdmin.call(grantPost, {
      params: { organisationId: testApp.node(more.at ?? '甲村党支部').id, postId },
      body: { phone, name: '李阿普', role, from: '2026-01-01', until: more.until ?? null },
    }),
  )
}

/** Requests a sign-in code and returns its six digits. */
async function codeFor(phone: string): Promise<string> {
  await testApp.stranger.call(requestCode, { body: { phone } })
  return /\d{6}/.exec(testApp.messages.findLast((message) => message.phone === phone)?.text ?? '')?.[0] ?? ''
}

interface Session {
  cookie: string
  deviceId: string
  headers: Record<string, string>
}

/** Signs in over HTTP and returns the session cookie. */
async function signInOverHttp(
  phone: string,
  credentials: { code?: string; password?: string; idEnd?: string; name?: string },
  deviceId: string = randomUUID(),
): Promise<Session> {
  const response = await testApp.app.http.inject({
    method: 'POST',
    url: '/api/sign-in',
    payload: { phone, ...credentials, deviceId, deviceName: '红米' },
  })
  if (response.statusCode !== 200) throw new Error(`${response.statusCode} ${response.body}`)
  const cookie = String(response.headers['set-cookie'])
  expect(cookie).toMatch(/HttpOnly; SameSite=Strict/)
  const [pair = ''] = cookie.split(';')
  return { cookie: pair, deviceId, headers: { cookie: pair, 'x-device-id': deviceId } }
}
const sessionStatus = async (headers: Record<string, string>) =>
  (await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers })).statusCode
const signInError = (body: { phone: string; code?: string; password?: string }) =>
  testApp.stranger.refusal(signIn, { body: { ...body, deviceId: randomUUID() } })

describe('sign-in by SMS code', () => {
  test('a code opens a session and works only once @main', async () => {
    const phone = await createAccount()
    const code = await codeFor(phone)
    const session = await signInOverHttp(phone, { code })
    const response = await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers: session.headers })
    expect(response.json()).toMatchObject({
      name: '李阿普',
      member: null,
      posts: [{ role: 'BRANCH_SECRETARY', organisationName: '甲村党支部' }],
    })
    expect(await signInError({ phone, code })).toMatchObject({ status: 401, code: 'SIGN_IN_REFUSED' })
  })

  test('five wrong attempts invalidate the code', async () => {
    const phone = await createAccount()
    const code = await codeFor(phone)
    const wrong = code === '000000' ? '111111' : '000000'
    for (let n = 0; n < 5; n += 1) expect(await signInError({ phone, code: wrong })).toMatchObject({ status: 401 })
    expect(await signInError({ phone, code })).toMatchObject({ status: 401, code: 'SIGN_IN_REFUSED' })
  })

  test('the code still works after four wrong attempts', async () => {
    const phone = await createAccount()
    const code = await codeFor(phone)
    for (let n = 0; n < 4; n += 1) await signInError({ phone, code: code === '000000' ? '111111' : '000000' })
    expect(await sessionStatus((await signInOverHttp(phone, { code })).headers)).toBe(200)
  })

  test('an unknown number gets identical responses, and can create a resident account with a name', async () => {
    const [known, unknown] = [await createAccount(), nextPhone()]
    const sent = await Promise.all([known, unknown].map((phone) => testApp.stranger.ask(requestCode, { body: { phone } })))
    expect(sent[0]).toEqual(sent[1])
    expect(sent[0]?.body).toEqual({ sent: true, validSeconds: 300 })
    const answers = [await signInError({ phone: known, code: '123456' }), await signInError({ phone: unknown, code: '123456' })]
    expect(answers[0]).toEqual(answers[1])
    const code = await codeFor(unknown)
    expect(await signInError({ phone: unknown, code })).toMatchObject({ code: 'NEW_HERE', fields: [{ path: 'body.name' }] })
    const { headers } = await signInOverHttp(unknown, { code, name: '李阿香' })
    expect((await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers })).json()).toMatchObject({
      name: '李阿香',
      member: null,
      posts: [],
    })
    expect(await signInError({ phone: known, password: 'x' })).toEqual(await signInError({ phone: unknown, password: 'x' }))
  })

  test('rejects a request with both a code and a password, or with neither', async () => {
    const phone = await createAccount()
    expect(await signInError({ phone })).toMatchObject({ status: 400, fields: [{ path: 'body.code' }] })
    expect(await signInError({ phone, code: '123456', password: 'x' })).toMatchObject({ status: 400 })
  })

  describe('after five minutes', () => {
    beforeEach(() => vi.useFakeTimers({ toFake: ['Date'] }))
    afterEach(() => vi.useRealTimers())

    test('the code is rejected', async () => {
      const phone = await createAccount()
      const code = await codeFor(phone)
      vi.setSystemTime(Date.now() + 301_000)
      expect(await signInError({ phone, code })).toMatchObject({ status: 401, code: 'SIGN_IN_REFUSED' })
    })
  })
})

describe('a member without an account', () => {
  const register = async (name: string, phone: string, at = '甲村党支部') => {
    const secretary = await testApp.signIn('BRANCH_SECRETARY', at)
    const params = { organisationId: testApp.node(at).id, memberId: randomUUID() }
    const body = memberBody({ name, phone, sharesPhone: true })
    const { signIn: state } = await secretary.call(putMember, { params, body })
    return { params, state, idEnd: body.identityNumber.slice(-4), now: async () => (await secretary.call(getMember, { params })).signIn }
  }

  test('signs in with the number in their record and gets a MEMBER post', async () => {
    const phone = nextPhone()
    const { params, state, now } = await register('白云芬', phone)
    expect(state).toBe('READY')
    const session = await signInOverHttp(phone, { code: await codeFor(phone) })
    const response = await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers: session.headers })
    expect(response.json()).toMatchObject({
      name: '白云芬',
      member: { memberId: params.memberId, organisationName: '甲村党支部' },
      posts: [{ role: 'MEMBER' }],
    })
    expect(await now()).toBe('OPEN')
  })

  test('is not linked to an existing account that has the same number', async () => {
    const taken = await createAccount()
    expect((await register('张会计', taken)).state).toBe('NUMBER_SHARED')
    const { headers } = await signInOverHttp(taken, { code: await codeFor(taken) })
    const response = await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers })
    expect(response.json()).toMatchObject({ name: '李阿普', member: null, posts: [{ role: 'BRANCH_SECRETARY' }] })
  })

  // A fake member with the same number must not lock out the real member, or reveal that the number is registered.
  test('who shares a number must give the last four characters of their identity number', async () => {
    const phone = nextPhone()
    const mine = await register('刀玉香', phone)
    const made = await register('某某某', phone, '丙村党支部')
    expect([made.state, await mine.now()]).toEqual(['READY', 'READY'])
    const code = await codeFor(phone)
    const deviceId = randomUUID()
    const attempt = (body: { code: string; idEnd?: string }) => testApp.stranger.refusal(signIn, { body: { phone, ...body, deviceId } })
    expect(await attempt({ code })).toMatchObject({ code: 'WHICH_MEMBER', fields: [{ path: 'body.idEnd' }] })
    // A wrong guess invalidates the code, which limits guesses to one per code.
    expect(await attempt({ code, idEnd: '9999' })).toMatchObject({ code: 'SIGN_IN_REFUSED' })
    expect(await attempt({ code, idEnd: mine.idEnd })).toMatchObject({ code: 'SIGN_IN_REFUSED' })
    const { headers } = await signInOverHttp(phone, { code: await codeFor(phone), idEnd: mine.idEnd.toLowerCase() })
    const response = await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers })
    expect(response.json()).toMatchObject({ name: '刀玉香', member: { memberId: mine.params.memberId } })
    expect([await made.now(), await mine.now()], 'other branches learn nothing').toEqual(['READY', 'OPEN'])
    expect((await register('盘文亮', phone)).state, 'the same branch sees the conflict').toBe('NUMBER_SHARED')
  })
})

describe('changing the phone number', () => {
  const register = async (phone: string) => {
    const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
    const params = { organisationId: testApp.node('甲村党支部').id, memberId: randomUUID() }
    await secretary.call(putMember, { params, body: memberBody({ name: '龙正华', phone }) })
    return async () => (await secretary.call(getMember, { params })).phoneMasked
  }
  const lastTo = (phone: string) => testApp.messages.findLast((message) => message.phone === phone)?.text ?? ''
  const ask = (headers: Record<string, string>, method: 'POST' | 'PUT', url: string, payload: object) =>
    testApp.app.http.inject({ method, url: `/api/me/phone${url}`, headers, payload })

  test('needs a code sent to the new number, notifies and unlinks the old one, and updates the member record', async () => {
    const [old, now] = [nextPhone(), nextPhone()]
    const onFile = await register(old)
    const { headers } = await signInOverHttp(old, { code: await codeFor(old) })
    expect((await ask(headers, 'POST', '/code', { phone: now })).statusCode).toBe(200)
    const code = /\d{6}/.exec(lastTo(now))?.[0] ?? ''
    const wrong = code === '000000' ? '111111' : '000000'
    expect((await ask(headers, 'PUT', '', { phone: now, code: wrong })).json()).toMatchObject({ code: 'SIGN_IN_REFUSED' })
    expect((await ask(headers, 'PUT', '', { phone: now, code })).statusCode).toBe(200)
    await expect.poll(() => lastTo(old)).toContain(`您以后用${await onFile()}登录`)
    expect(await onFile()).toBe(`198****${now.slice(-4)}`)
    expect((await signInOverHttp(now, { code: await codeFor(now) })).headers).toBeDefined()
    expect(await signInError({ phone: old, code: await codeFor(old) }), 'the old number counts as a new user').toMatchObject({
      code: 'NEW_HERE',
    })
  })

  // Otherwise access to an open session would be enough to take over the account.
  test("rejects another account's number, and requires recent authentication", async () => {
    const [mine, theirs, officer, free] = [nextPhone(), await createAccount(), await createAccount(), nextPhone()]
    await register(mine)
    const member = await signInOverHttp(mine, { code: await codeFor(mine) })
    const move = async (headers: Record<string, string>, phone: string) => {
      await ask(headers, 'POST', '/code', { phone })
      return (await ask(headers, 'PUT', '', { phone, code: /\d{6}/.exec(lastTo(phone))?.[0] })).json<{ code?: string }>()
    }
    expect(await move(member.headers, theirs)).toMatchObject({ code: 'PHONE_TAKEN' })
    const office = await signInOverHttp(officer, { code: await codeFor(officer) })
    const long = sql`update platform.session set proven_at = platform.now() - interval '11 minutes' where device_id = any(${[member.deviceId, office.deviceId]}::uuid[])`
    await testApp.inside((ctx) => ctx.query(long))
    testApp.app.services.forget()
    expect(await move(office.headers, free)).toMatchObject({ code: 'PROOF_NEEDED' })
    expect(await move(member.headers, free)).toMatchObject({ code: 'PROOF_NEEDED' })
  })
})

describe('sign-in by password', () => {
  test('a user who just signed in can set and change the password', async () => {
    const phone = await createAccount()
    const { headers } = await signInOverHttp(phone, { code: await codeFor(phone) })
    const set = async (payload: object) =>
      (await testApp.app.http.inject({ method: 'PUT', url: '/api/me/password', headers, payload })).statusCode
    expect(await set({ password: 'short' })).toBe(400)
    expect(await set({ password: 'long enough 1' })).toBe(200)
    expect(await set({ password: 'long enough 2' })).toBe(200)
    // The notification must link to a page where a password can be set.
    const inbox = await testApp.app.http.inject({ url: `/api${listNotifications.path}`, headers })
    const { items } = inbox.json<{ items: { kind: string; href: string }[] }>()
    expect(items.find(({ kind }) => kind === 'identity.password')?.href).toBe('/me/password')
    expect(await signInError({ phone, password: 'long enough 1' })).toMatchObject({ status: 401 })
    await signInOverHttp(phone, { password: 'long enough 2' })
    expect(await testApp.stranger.refusal(setPassword, { body: { password: 'long enough 3' } })).toMatchObject({ status: 401 })
  })
})

describe('devices', () => {
  test('a session works on its own device only', async () => {
    const phone = await createAccount()
    const { headers } = await signInOverHttp(phone, { code: await codeFor(phone) })
    expect(await sessionStatus(headers)).toBe(200)
    expect(await sessionStatus({ ...headers, 'x-device-id': randomUUID() })).toBe(401)
    expect(await sessionStatus({ cookie: headers['cookie'] ?? '' })).toBe(401)
    expect(await sessionStatus({ ...headers, cookie: `${sessionCookie}=${'a'.repeat(43)}` })).toBe(401)
  })

  test('a user can list their sessions and revoke one', async () => {
    const phone = await createAccount()
    const first = await signInOverHttp(phone, { code: await codeFor(phone) })
    const second = await signInOverHttp(phone, { code: await codeFor(phone) })
    const list = async () =>
      (await testApp.app.http.inject({ method: 'GET', url: '/api/me/sessions', headers: second.headers })).json<{
        items: { id: string; current: boolean; deviceName: string }[]
      }>().items
    const sessions = await list()
    expect(sessions.map((session) => session.deviceName)).toEqual(['红米', '红米'])
    const other = sessions.find((session) => !session.current)?.id ?? ''
    const revoke = await testApp.app.http.inject({ method: 'DELETE', url: `/api/me/sessions/${other}`, headers: second.headers })
    expect(revoke.statusCode).toBe(200)
    expect(await sessionStatus(first.headers)).toBe(401)
    expect(await sessionStatus(second.headers)).toBe(200)
    expect(await list()).toHaveLength(1)
    expect(await securityAdmin.refusal(revokeSession, { params: { sessionId: sessions.find((s) => s.current)?.id ?? '' } })).toMatchObject({
      status: 404,
    })
  })

  test('signing in again on a device replaces its previous session', async () => {
    const phone = await createAccount()
    const first = await signInOverHttp(phone, { code: await codeFor(phone) })
    const again = await signInOverHttp(phone, { code: await codeFor(phone) }, first.deviceId)
    const { items } = (await testApp.app.http.inject({ method: 'GET', url: '/api/me/sessions', headers: again.headers })).json<{
      items: unknown[]
    }>()
    expect(items).toHaveLength(1)
  })

  test('requests return 401 after sign-out', async () => {
    const person = await testApp.signIn('RECORDER', '甲村党支部')
    await person.call(signOut)
    expect(await person.refusal(me)).toMatchObject({ status: 401 })
    expect(await person.refusal(listSessions)).toMatchObject({ status: 401 })
  })
})

describe('posts', () => {
  test('only a security administrator grants posts, within their scope and never to themselves', async () => {
    const phone = nextPhone()
    const body = { phone, name: '某', role: 'RECORDER' as const, from: '2026-01-01', until: null }
    const params = { organisationId: testApp.node('甲村党支部').id, postId: randomUUID() }
    for (const role of ['SYSTEM_ADMIN', 'AUDITOR', 'ORG_DEPARTMENT', 'BRANCH_SECRETARY'] as const) {
      expect(await (await testApp.signIn(role, '省委')).refusal(grantPost, { params, body })).toMatchObject({ status: 403 })
    }
    const local = await testApp.signIn('SECURITY_ADMIN', '乙县委')
    expect(await local.refusal(grantPost, { params, body })).toMatchObject({ status: 404 })
    const own = nextPhone()
    await grant(own, 'SECURITY_ADMIN', { at: '省委' })
    const session = await signInOverHttp(own, { code: await codeFor(own) })
    const toOneself = await testApp.app.http.inject({
      method: 'PUT',
      url: `/api/organisations/${params.organisationId}/posts/${params.postId}`,
      headers: session.headers,
      payload: { ...body, phone: own },
    })
    expect(toOneself.json()).toMatchObject({ status: 409, code: 'SAME_PERSON' })
  })

  test('the security administrator cannot read organisation records', async () => {
    expect(await securityAdmin.refusal(getOrganisation, { params: { organisationId: testApp.node('省委').id } })).toMatchObject({
      status: 403,
    })
  })

  test('an auditor cannot hold any other post except MEMBER', async () => {
    const phone = await createAccount('AUDITOR')
    for (const role of ['SYSTEM_ADMIN', 'SECURITY_ADMIN', 'BRANCH_SECRETARY'] as const) {
      const asked = {
        params: { organisationId: testApp.node(role === 'BRANCH_SECRETARY' ? '甲村党支部' : '省委').id, postId: randomUUID() },
        body: { phone, name: '吴凯', role, from: '2026-01-01', until: null },
      }
      expect(await securityAdmin.refusal(grantPost, asked)).toMatchObject({
        status: 409,
        code: 'POSTS_SEPARATE',
        fields: [{ path: 'body.role' }],
      })
    }
    await grant(phone, 'MEMBER')
  })

  test('a grant is idempotent, and rejects a reused id or an end before the start', async () => {
    const [phone, postId] = [nextPhone(), randomUUID()]
    await grant(phone, 'RECORDER', { postId })
    await grant(phone, 'RECORDER', { postId })
    const { headers } = await signInOverHttp(phone, { code: await codeFor(phone) })
    const posts = async () =>
      (await testApp.app.http.inject({ method: 'GET', url: '/api/me', headers })).json<{ posts: { until: string | null }[] }>().posts
    expect(await posts()).toHaveLength(1)
    await expect(grant(nextPhone(), 'RECORDER', { postId })).rejects.toThrow('ID_TAKEN')
    await expect(grant(phone, 'RECORDER', { postId, at: '乙村党支部' })).rejects.toThrow('ID_TAKEN')
    await expect(grant(phone, 'RECORDER', { postId, until: '2025-12-31' })).rejects.toThrow('body.until')
    await grant(phone, 'RECORDER', { postId, until: '2026-01-02' })
    expect(await posts()).toEqual([])
  })
})

test('lists no demo users outside demo mode', async () => {
  expect(await testApp.stranger.call(listDemoPeople)).toEqual({ zone: 'extranet', items: [] })
})

test('reminder settings based on an outdated version are refused', async () => {
  const person = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  await expectNoLostUpdate({
    readVersion: async () => (await person.call(getNotificationChoices)).version,
    save: (which, version) => person.ask(putNotificationChoices, { body: { muted: ['meetings.notice'], digest: which === 0, version } }),
  })
})

test('new dates for a post are refused if they are based on an outdated version', async () => {
  const [phone, postId] = [nextPhone(), randomUUID()]
  const organisationId = testApp.node('乙村党支部').id
  await grant(phone, 'RECORDER', { postId, at: '乙村党支部' })
  await expectNoLostUpdate({
    readVersion: async () =>
      (await securityAdmin.call(listPosts, { params: { organisationId } })).items.find(({ id }) => id === postId)?.version,
    save: (which, version) =>
      securityAdmin.ask(grantPost, {
        params: { organisationId, postId },
        body: { phone, name: '李阿普', role: 'RECORDER', from: `2026-02-1${which}`, until: null, version },
      }),
  })
})
