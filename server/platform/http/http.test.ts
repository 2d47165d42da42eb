/** Every malformed request gets a problem+json response that explains the error, and responses have security headers. */
import { randomUUID } from 'node:crypto'
import { connect } from 'node:net'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { me, requestCode, revokeSession, signIn, signOut } from '#contract/portal/identity'
import { putNotificationChoices } from '#contract/portal/notifications'
import { createTestApp, type TestApp, type Person, type Problem } from '#test-app'

let testApp: TestApp
let person: Person
let port: number

beforeAll(async () => {
  testApp = await createTestApp()
  person = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  await testApp.app.http.listen({ port: 0, host: '127.0.0.1' })
  port = (testApp.app.http.server.address() as AddressInfo).port
})

afterAll(() => testApp.close())

interface RawRequest {
  method?: string
  headers?: Record<string, string>
  body?: string | Buffer
}

/** Sends a raw request, by default to the notification settings. */
async function send({ method = 'PUT', headers = {}, body }: RawRequest, path = '/api/me/notification-choices') {
  const response = await testApp.app.http.inject({
    method: method as 'PUT',
    url: path,
    headers: { ...person.headers, ...(body === undefined ? {} : { 'content-type': 'application/json' }), ...headers },
    ...(body === undefined ? {} : { payload: body }),
  })
  return {
    status: response.statusCode,
    type: response.headers['content-type'],
    problem: response.json<Problem>(),
    headers: response.headers,
  }
}

const validBody = { muted: [], digest: true }

describe('a body', () => {
  test.each([
    ['that is not JSON', { body: '{"muted": [' }, 400, 'NOT_JSON', []],
    ['that is broken UTF-8', { body: Buffer.from([0x22, 0xff, 0xfe, 0x22]) }, 400, 'NOT_JSON', []],
    ['that is missing', {}, 400, 'INVALID', ['body']],
    ['that is empty', { body: '' }, 400, 'INVALID', ['body']],
    ['that is null', { body: 'null' }, 400, 'INVALID', ['body']],
    ['of another type', { body: 'muted=1', headers: { 'content-type': 'application/x-www-form-urlencoded' } }, 415, 'BODY_TYPE', []],
    ['of plain text', { body: '{"muted":[],"digest":true}', headers: { 'content-type': 'text/plain' } }, 415, 'BODY_TYPE', []],
    ['with unknown fields', { body: JSON.stringify({ ...validBody, admin: true, x: 1 }) }, 400, 'INVALID', ['body.admin', 'body.x']],
    ['with a wrong type deep inside', { body: JSON.stringify({ ...validBody, muted: ['a', 7] }) }, 400, 'INVALID', ['body.muted.1']],
    ['with over-long text', { body: JSON.stringify({ ...validBody, muted: ['长'.repeat(61)] }) }, 400, 'INVALID', ['body.muted.0']],
    ['with a null character', { body: String.raw`{"muted":["a\u0000b"],"digest":true}` }, 400, 'INVALID', ['body.muted.0']],
    ['with an unpaired surrogate', { body: String.raw`{"muted":["\ud800"],"digest":true}` }, 400, 'INVALID', ['body.muted.0']],
    ['with a __proto__ key', { body: '{"muted":[],"digest":true,"__proto__":{"admin":true}}' }, 400, 'INVALID', ['body.__proto__']],
    [
      'with an escaped __proto__ key',
      { body: String.raw`{"muted":[],"digest":true,"\u005f_proto__":1}` },
      400,
      'INVALID',
      ['body.__proto__'],
    ],
    ['with a number that overflows', { body: '{"muted":[],"digest":1e400}' }, 400, 'INVALID', ['body.digest']],
    [
      'nested ten thousand deep',
      { body: `{"muted":${'['.repeat(10_000)}${']'.repeat(10_000)},"digest":true}` },
      400,
      'INVALID',
      [`body.muted${'.0'.repeat(31)}`],
    ],
    [
      'nested deep with an escape in it',
      { body: `{"muted":${'['.repeat(99)}"\\u4e00"${']'.repeat(99)},"digest":true}` },
      400,
      'INVALID',
      undefined,
    ],
    ['of more than a megabyte', { body: JSON.stringify({ ...validBody, muted: ['x'.repeat(1_100_000)] }) }, 413, 'TOO_LARGE', []],
  ] as [string, RawRequest, number, string, string[] | undefined][])('%s is rejected', async (_name, sent, status, code, fields) => {
    const response = await send(sent)
    expect(response).toMatchObject({
      status,
      type: 'application/problem+json; charset=utf-8',
      problem: { status, code, instance: expect.any(String) },
    })
    if (fields !== undefined) expect(response.problem.fields.map((field) => field.path)).toEqual(fields)
    for (const field of response.problem.fields) expect(field.message).not.toBe('')
    // `Object.prototype` is not polluted.
    expect(({} as Record<string, unknown>)['admin']).toBeUndefined()
  })

  test('of twenty megabytes is rejected over a real connection, and the next request is served', async () => {
    const url = `http://127.0.0.1:${port}/api/me/notification-choices`
    const response = await fetch(url, {
      method: 'PUT',
      headers: { ...person.headers, 'content-type': 'application/json' },
      body: 'x'.repeat(20 * 1024 * 1024),
    })
    expect(response.status).toBe(413)
    expect(response.headers.get('connection')).not.toBe('close')
    expect(await response.text()).toContain('1 MB')
    expect((await fetch(`http://127.0.0.1:${port}/api/me`, { headers: person.headers })).status).toBe(200)
  })

  test('is rejected when the operation takes none, unless it is an empty object', async () => {
    expect(await send({ method: 'POST', body: '{"all":true}' }, '/api/sign-out')).toMatchObject({
      status: 400,
      problem: { code: 'INVALID', fields: [{ path: 'body' }] },
    })
    const other = await testApp.signIn('MEMBER', '甲村党支部')
    expect(await other.call(signOut, { body: {} as never })).toEqual({ done: true })
  })

  test('for a file upload is rejected when the caller is not signed in', async () => {
    const response = await testApp.app.http.inject({
      method: 'PUT',
      url: `/api/files/${randomUUID()}?name=a.jpg`,
      headers: { 'content-type': 'application/octet-stream' },
      payload: Buffer.alloc(1024),
    })
    expect(response.json<Problem>()).toMatchObject({ status: 401, code: 'NOT_SIGNED_IN' })
  })
})

describe('a URL', () => {
  test.each([
    ['that does not exist', 'GET', '/api/nothing', 404, 'NOT_FOUND'],
    ['with an unsupported method', 'DELETE', '/api/me', 404, 'NOT_FOUND'],
    ['with broken percent signs', 'GET', '/api/organisations/%E0%A4%A', 400, 'BAD_ADDRESS'],
    ['with a null character', 'GET', '/api/areas/%00', 400, 'INVALID'],
    ['with a malformed id', 'GET', '/api/organisations/1', 400, 'INVALID'],
    ['with an id much too long', 'GET', `/api/organisations/${'a'.repeat(5000)}`, 414, 'BAD_ADDRESS'],
    ['with an unknown query parameter', 'GET', '/api/me?admin=1', 400, 'INVALID'],
    ['with a repeated query parameter', 'GET', '/api/areas?q=a&q=b', 400, 'INVALID'],
    ['with path traversal', 'GET', '/..%2f..%2fetc/passwd', 404, 'NOT_FOUND'],
  ])('%s is rejected', async (_name, method, path, status, code) => {
    expect(await send({ method }, path)).toMatchObject({
      status,
      type: 'application/problem+json; charset=utf-8',
      problem: { status, code },
    })
  })

  test('appears in an error without its query, which may contain user input', async () => {
    expect((await send({ method: 'GET' }, '/api/nothing?q=张三')).problem.instance).toBe('/api/nothing')
  })
})

describe('a request', () => {
  test('is rejected from another origin and served from the same origin', async () => {
    const body = JSON.stringify(validBody)
    expect(await send({ body, headers: { origin: 'https://evil.example' } })).toMatchObject({
      status: 403,
      problem: { code: 'WRONG_ORIGIN' },
    })
    expect(await send({ body, headers: { origin: 'null' } })).toMatchObject({ status: 403 })
    // The second host simulates a forwarded port.
    for (const host of ['localhost:3000', '127.0.0.1:8080'])
      expect(await send({ body, headers: { origin: `http://${host}`, host } }), host).toMatchObject({ status: 200 })
    expect(await send({ body, headers: { origin: 'http://localhost:9999', host: 'localhost:3000' } }), 'another port').toMatchObject({
      status: 403,
    })
    // DNS rebinding: an attacker's host name is another origin, although both headers match.
    expect(await send({ body, headers: { origin: 'http://evil.example', host: 'evil.example' } })).toMatchObject({ status: 403 })
  })

  test.each([
    ['with oversized headers', `GET /api/me HTTP/1.1\r\nhost: x\r\nx-long: ${'a'.repeat(40_000)}\r\n\r\n`, 431, 'HEADERS_TOO_LARGE'],
    ['that is not HTTP', 'HELLO\r\n\r\n', 400, 'BAD_REQUEST'],
    ['with two lengths', 'PUT /api/me HTTP/1.1\r\nhost: x\r\ncontent-length: 3\r\ncontent-length: 4\r\n\r\nabc', 400, 'BAD_REQUEST'],
  ])('%s gets a problem response on the raw socket', async (_name, sent, status, code) => {
    const socket = connect(port, '127.0.0.1')
    socket.write(sent)
    const response = await text(socket)
    expect(response).toMatch(new RegExp(`^HTTP/1.1 ${status} `))
    expect(JSON.parse(response.slice(response.indexOf('\r\n\r\n')))).toMatchObject({ status, code })
  })

  test.each([
    ['x-device-id', '------------------------------------', 401],
    ['x-device-id', '{"a":1}', 401],
    ['cookie', 'yigongli=', 401],
    ['cookie', `yigongli=${'A'.repeat(43)}`, 401],
    ['x-post', randomUUID(), 200],
    ['x-purpose', '%E0%A4%A', 200],
    ['accept-language', 'x;q=,'.repeat(400), 200],
  ])('with an invalid %s: %.40s', async (header, value, status) => {
    expect(await send({ method: 'GET', headers: { [header]: value } }, '/api/me')).toMatchObject({ status })
  })

  test('in a post that the user does not hold is rejected when the operation needs a post', async () => {
    const path = `/api/organisations/${testApp.node('甲村党支部').id}`
    expect(await send({ method: 'GET', headers: { 'x-post': randomUUID() } }, path)).toMatchObject({
      status: 403,
      problem: { code: 'NOT_ALLOWED' },
    })
    expect(await send({ method: 'GET' }, path)).toMatchObject({ status: 200 })
  })
})

describe('a response', () => {
  test('forbids sniffing, framing and caching', async () => {
    for (const path of ['/api/me', '/api/nothing']) {
      expect((await send({ method: 'GET' }, path)).headers).toMatchObject({
        'x-content-type-options': 'nosniff',
        'content-security-policy': "default-src 'none'; frame-ancestors 'none'",
        'cache-control': 'no-store',
        'referrer-policy': 'no-referrer',
      })
    }
  })

  test('uses the preferred language, also in field errors', async () => {
    const errorTexts = async (header: string) => {
      const { problem } = await send({ body: '{"muted":[],"digest":true,"x":1}', headers: { 'accept-language': header } })
      return [problem.title, problem.fields[0]?.message]
    }
    const english = ['Please correct the highlighted fields.', 'no such field; remove it']
    const chinese = ['填写内容有误，请修改标记项。', '未知字段，请删除后重试']
    for (const header of ['en', 'en-GB,en;q=0.9', 'fr, en;q=0.8, zh;q=0.5', 'zh;q=0.1, en'])
      expect(await errorTexts(header), header).toEqual(english)
    for (const header of ['', 'zh-CN,zh;q=0.9,en;q=0.8', 'fr', 'en;q=0.1, zh', '*'])
      expect(await errorTexts(header), header).toEqual(chinese)
  })

  test('sets the cookie as HttpOnly and SameSite=Strict', async () => {
    const phone = '19900009999'
    await testApp.stranger.call(requestCode, { body: { phone } })
    expect(await testApp.stranger.refusal(signIn, { body: { phone, code: '000000', deviceId: randomUUID() } })).toMatchObject({
      code: 'SIGN_IN_REFUSED',
    })
    const response = await testApp.app.http.inject({
      method: 'POST',
      url: '/api/sign-out',
      headers: (await testApp.signIn('MEMBER', '甲村党支部')).headers,
    })
    expect(response.headers['set-cookie']).toBe('yigongli=out; Path=/; HttpOnly; SameSite=Strict; Max-Age=0')
  })
})

test('a user can read their account and change their settings, but cannot revoke an unknown session', async () => {
  expect(await person.call(me)).toMatchObject({ accountId: person.accountId })
  expect(await person.call(putNotificationChoices, { body: validBody })).toEqual(validBody)
  expect(await person.refusal(revokeSession, { params: { sessionId: randomUUID() } })).toMatchObject({ status: 404 })
})
