import { generateKeyPairSync, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { SignJWT } from 'jose'
import OidcProvider from 'oidc-provider'
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import * as contract from '#contract/administration/integrations'
import { searchSmsLog } from '#contract/administration/sms'
import { me, revokeSession, setPassword } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { getProcedurePaper } from '#contract/core/procedures'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, resetClock } from '#test-app'
import { type App, sendUrgently, setClock, sql, transact } from '#platform'
import { type MockChatProvider, startMockDingtalk, startMockWechat, startMockWecom } from '../../../test/services/chatProviders.ts'
import { startMockServer } from '../../../test/services/mockServer.ts'
import { setSignInPolicy } from '../../../test/drivers/signInPolicy.ts'
import { Person } from '../../../test/harness/person.ts'
import type { ProviderCode } from './providers/provider.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

const site = 'https://dj.example'
let testApp: TestApp
let admin: Person
let member: Person
let organisationId: string
let mock: MockChatProvider
let logged = ''

beforeAll(async () => {
  const logTo = { write: (line: string) => void (logged += line) }
  testApp = await createTestApp(undefined, { digests: undefined, publicUrl: site, logLevel: 'debug', logTo })
  organisationId = testApp.node('省委').id
})
afterAll(() => testApp.close())
beforeEach(async () => {
  for (const table of ['integrations.setting', 'platform.external_identity', 'sms.message'])
    await testApp.inside((ctx) => ctx.query(sql`delete from ${sql.table(table)}`))
  testApp.messages.length = 0
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
  member = await testApp.signIn('MEMBER', '甲村党支部')
})
afterEach(() => {
  resetClock()
  expect(logged).not.toMatch(/the-app-secret|access-token-|oidc-secret/)
})

const save = (provider: ProviderCode, body: MockChatProvider['settings']) =>
  admin.call(contract.putProviderSettings, { params: { organisationId, provider }, body })
const runTest = (provider: ProviderCode) => admin.call(contract.testProvider, { params: { organisationId, provider } })
const faultNote = async () => (await admin.call(listMyTasks)).items.find(({ kind }) => kind === 'integrations.fault')?.note?.zh
const deliveryLog = async () => (await admin.call(searchSmsLog, { params: { organisationId }, body: {} })).items

async function use(provider: ProviderCode, starting: Promise<MockChatProvider>): Promise<MockChatProvider> {
  const started = await starting
  onTestFinished(() => started.close())
  await save(provider, started.settings)
  return (mock = started)
}

/** Follows redirects with cookies, as a browser does. @returns the query with which the provider sends it back */
async function visit(address: string): Promise<string> {
  const cookies = new Map<string, string>()
  let url = new URL(address)
  while (url.origin !== site) {
    const response = await fetch(url, { redirect: 'manual', headers: { cookie: [...cookies.values()].join('; ') } })
    for (const cookie of response.headers.getSetCookie()) cookies.set(cookie.split('=')[0] ?? '', cookie.split(';')[0] ?? '')
    if (!response.headers.has('location')) throw new Error(`the provider answered ${response.status}: ${await response.text()}`)
    url = new URL(response.headers.get('location') ?? '', url)
  }
  expect(url.pathname).toBe(contract.callbackPath)
  return url.search.slice(1)
}

const newDevice = () => new Person(testApp.app.http, { accountId: '', postId: '', memberId: null, token: '', deviceId: randomUUID() })

async function begin(
  person: Person,
  provider: ProviderCode,
  operation: typeof contract.startLinking | typeof contract.startExternalSignIn,
  inApp = false,
) {
  const { url } = await person.call(operation, { params: { provider }, body: { returnTo: '/dues?a=1', inApp } })
  return { body: { query: await visit(url) } }
}
const beginSignIn = (device: Person, provider: ProviderCode, inApp = false) => begin(device, provider, contract.startExternalSignIn, inApp)
const link = async (person: Person, provider: ProviderCode) =>
  person.call(contract.finishAuthorization, await begin(person, provider, contract.startLinking))

/** Signs in on a new device. @returns the signed-in client, or the error's code */
async function signIn(provider: ProviderCode, inApp = false): Promise<Person | string> {
  const device = newDevice()
  const { body } = await beginSignIn(device, provider, inApp)
  const response = await testApp.app.http.inject({ method: 'POST', url: '/api/sign-in/callback', headers: device.headers, payload: body })
  if (response.statusCode !== 200) return response.json<{ code: string }>().code
  expect(response.json()).toEqual({ returnTo: '/dues?a=1' })
  const token = response.cookies.find(({ name }) => name === 'yigongli')?.value ?? ''
  return new Person(testApp.app.http, { accountId: '', postId: '', memberId: null, token, deviceId: device.headers['x-device-id'] ?? '' })
}
const accountOf = async (result: Person | string) => (typeof result === 'string' ? result : (await result.call(me)).accountId)

const notify = (people: Person[], app: App = testApp.app) =>
  sendUrgently(
    (work) => transact(app.jobsPool, work),
    app.services.digests,
    people.map(({ accountId }) => accountId),
    { title: { zh: '支部党员大会', en: 'Meeting' }, href: '/meetings' },
  )

describe.each([
  ['WECHAT', startMockWechat],
  ['WECOM', startMockWecom],
  ['DINGTALK', startMockDingtalk],
] as const)('%s', (provider, startMock) => {
  beforeEach(async () => void (await use(provider, startMock())))

  test('an identity signs in only while it is linked, and its session is no fresh proof @main', async () => {
    expect(await signIn(provider)).toBe('IDENTITY_NOT_LINKED')
    await link(member, provider)
    expect((await member.call(listNotifications)).items.map(({ kind }) => kind)).toContain('integrations.linked')
    expect(await accountOf(await signIn(provider, true))).toBe(member.accountId)
    const session = (await signIn(provider)) as Person
    expect((await session.refusal(setPassword, { body: { password: 'a new password' } })).code).toBe('PROOF_NEEDED')
    expect((await session.refusal(contract.unlinkAccount, { params: { provider } })).code).toBe('PROOF_NEEDED')
    await member.call(contract.unlinkAccount, { params: { provider } })
    expect(await signIn(provider)).toBe('IDENTITY_NOT_LINKED')
  })

  test('signing out a lost phone unlinks the app and ends its sessions, unless the user keeps the links', async () => {
    await link(member, provider)
    const newSession = async () => ({ sessionId: (await (await member.elsewhere(testApp.app)).call(me)).sessionId })
    await member.call(revokeSession, { params: await newSession(), query: { links: 'keep' } })
    const inApp = (await signIn(provider)) as Person
    await member.call(revokeSession, { params: await newSession() })
    expect([await signIn(provider), (await inApp.refusal(me)).code]).toEqual(['IDENTITY_NOT_LINKED', 'NOT_SIGNED_IN'])
  })

  test('staff still need a second factor under the sign-in policy', async () => {
    await link(admin, provider)
    await setSignInPolicy(testApp)
    onTestFinished(() => setSignInPolicy(testApp, { enabled: false }))
    expect((await ((await signIn(provider)) as Person).refusal(listMyTasks)).code).toBe('STAFF_SIGN_IN_NEEDED')
  })

  test('a replayed code, a wrong state, another device and an outsider are refused', async () => {
    await link(member, provider)
    const device = newDevice()
    const refusal = async (query: string, from = device) => (await from.refusal(contract.finishAuthorization, { body: { query } })).code
    const first = await beginSignIn(device, provider)
    expect(await refusal(first.body.query.replace(/state=../, 'state=zz'))).toBe('AUTHORIZATION_REFUSED')
    expect(await refusal(first.body.query, newDevice())).toBe('AUTHORIZATION_REFUSED')
    await device.call(contract.finishAuthorization, first)
    expect(await refusal(first.body.query)).toBe('AUTHORIZATION_REFUSED')
    const newState = /state=\w+/.exec((await beginSignIn(device, provider)).body.query)?.[0] ?? ''
    expect(await refusal(first.body.query.replace(/state=\w+/, newState))).toBe('AUTHORIZATION_REFUSED')
    mock.user = 'outsider'
    expect(await signIn(provider)).toBe('AUTHORIZATION_REFUSED')
  })

  test('a notification names no content, is logged, and falls back to SMS only when the provider refuses it', async () => {
    await link(member, provider)
    await notify([member])
    expect(mock.messages).toEqual([{ to: 'user1', text: '您有1条新提醒，请点击查看', url: `${site}/meetings` }])
    expect(testApp.messages).toEqual([])
    mock.unreachable.add('user1')
    await notify([member])
    expect(testApp.messages).toHaveLength(1)
    expect(await deliveryLog()).toMatchObject([
      { provider, outcome: 'REFUSED', explanation: { zh: expect.stringContaining('接收人') } },
      { provider, outcome: 'ACCEPTED', template: 'DIGEST' },
    ])
    await member.call(contract.putLinkNotifications, { params: { provider }, body: { on: false } })
    await notify([member])
    expect([testApp.messages.length, (await deliveryLog()).length]).toEqual([1, 2])
  })

  test('two processes renew an expired token once', async () => {
    await link(member, provider)
    await notify([member])
    const other = await testApp.openBeside(testApp.dataDir)
    onTestFinished(() => other.close())
    const sendFromBoth = () => Promise.all([testApp.app, other, testApp.app, other].map((app) => notify([member], app)))
    mock.token = undefined
    await sendFromBoth()
    expect([mock.tokensIssued, mock.messages.length]).toEqual([2, 5])
    setClock(new Date(Date.now() + 7_200_000))
    await sendFromBoth()
    expect([mock.tokensIssued, mock.messages.length, testApp.messages.length]).toEqual([3, 9, 0])
  })

  test('the test button checks the credentials, and sends a message once the administrator is linked', async () => {
    expect(await runTest(provider)).toMatchObject({ ok: true, explanation: { zh: expect.stringContaining('绑定本人账号') } })
    await link(admin, provider)
    expect((await runTest(provider)).ok).toBe(true)
    expect(mock.messages).toMatchObject([{ text: '这是一条测试消息' }])
    await save(provider, { ...mock.settings, secret: 'wrong' })
    expect(await runTest(provider)).toMatchObject({ ok: false, explanation: { zh: expect.stringContaining('密钥不正确') } })
    const kinds = (await admin.call(listMyTasks)).items.map(({ kind }) => kind)
    expect(kinds.filter((kind) => kind.endsWith('.fault'))).toEqual(['integrations.fault'])
  })
})

test.each([
  ['WECOM', startMockWecom],
  ['DINGTALK', startMockDingtalk],
] as const)('an external contact in %s cannot link', async (provider, startMock) => {
  ;(await use(provider, startMock())).user = 'otherCorp/lisi'
  await expect(link(member, provider)).rejects.toThrow('不属于本单位')
})

test('an untrusted server address fails the test, and gives a task until a sign-in works', async () => {
  await use('WECOM', startMockWecom())
  await link(member, 'WECOM')
  const device = newDevice()
  const callback = await beginSignIn(device, 'WECOM')
  mock.override = (response) => response.end('{"errcode":60020,"errmsg":"not allow to access from your ip"}')
  expect(await runTest('WECOM')).toMatchObject({ ok: false, providerCode: '60020' })
  const { code } = await device.refusal(contract.finishAuthorization, callback)
  expect([code, await faultNote()]).toEqual(['PROVIDER_UNAVAILABLE', expect.stringContaining('白名单')])
  mock.override = undefined
  expect([await accountOf(await signIn('WECOM')), await faultNote()]).toEqual([member.accountId, undefined])
})

test('an identity belongs to one account, and an account has one identity', async () => {
  await use('WECHAT', startMockWechat())
  await link(member, 'WECHAT')
  await expect(link(admin, 'WECHAT')).rejects.toThrow('IDENTITY_TAKEN')
  mock.user = 'user2'
  await expect(link(member, 'WECHAT')).rejects.toThrow('IDENTITY_TAKEN')
})

test('a link cannot be finished by another account on the same device, or after ten minutes', async () => {
  await use('WECHAT', startMockWechat())
  const signedOut = new Person(testApp.app.http, {
    accountId: '',
    postId: '',
    memberId: null,
    token: '',
    deviceId: member.headers['x-device-id'] ?? '',
  })
  expect((await signedOut.refusal(contract.finishAuthorization, await begin(member, 'WECHAT', contract.startLinking))).code).toBe(
    'AUTHORIZATION_REFUSED',
  )
  const late = await begin(member, 'WECHAT', contract.startLinking)
  setClock(new Date(Date.now() + 601_000))
  expect((await member.refusal(contract.finishAuthorization, late)).code).toBe('AUTHORIZATION_REFUSED')
})

test('an account reset ends its links, and so does another API address', async () => {
  await use('WECHAT', startMockWechat())
  await link(member, 'WECHAT')
  await testApp.inside((ctx) => testApp.app.services.identity.shutOut(ctx, member.accountId))
  expect(await signIn('WECHAT')).toBe('IDENTITY_NOT_LINKED')
  await link(admin, 'WECHAT')
  await use('WECHAT', startMockWechat())
  expect(await signIn('WECHAT')).toBe('IDENTITY_NOT_LINKED')
  await link(admin, 'WECHAT')
})

test.each(['https://evil.example', '//evil.example', '/\\evil.example', '/\t/evil.example'])(
  'the return address %j is refused',
  async (returnTo) => {
    const problem = await newDevice().refusal(contract.startExternalSignIn, { params: { provider: 'WECHAT' }, body: { returnTo } })
    expect(problem.fields).toMatchObject([{ path: 'body.returnTo' }])
  },
)

test('the secret is never returned, and is not sent to a new address', async () => {
  await use('WECOM', startMockWecom())
  const [params, { secret, ...rest }] = [{ organisationId, provider: 'WECOM' as const }, mock.settings]
  expect(JSON.stringify(await admin.call(contract.getProviderSettings, { params }))).not.toContain(secret)
  await admin.call(contract.putProviderSettings, { params, body: rest })
  expect((await runTest('WECOM')).ok).toBe(true)
  const problem = await admin.refusal(contract.putProviderSettings, {
    params,
    body: { ...rest, apiUrl: `${mock.origin}/other`, agentId: '' },
  })
  expect(problem.fields.map(({ path }) => path)).toEqual(['body.secret', 'body.agentId'])
})

test('a provider that is down is skipped after three tries, and the next channel takes its messages', async () => {
  const wechat = await use('WECHAT', startMockWechat())
  await link(member, 'WECHAT')
  const wecom = await use('WECOM', startMockWecom())
  await link(member, 'WECOM')
  wecom.override = (response) => response.destroy()
  wecom.requests.length = 0
  for (let n = 0; n < 6; n += 1) await notify([member])
  expect([wecom.requests.length, wechat.messages.length, testApp.messages.length]).toEqual([3, 6, 0])
  const device = newDevice()
  const { url } = await device.call(contract.startExternalSignIn, { params: { provider: 'WECOM' }, body: { returnTo: '/' } })
  const query = `code=x&state=${new URL(url).searchParams.get('state')}`
  expect(await device.refusal(contract.finishAuthorization, { body: { query } })).toMatchObject({
    code: 'PROVIDER_UNAVAILABLE',
    status: 503,
  })
})

test('while one provider hangs, another signs users in', async () => {
  const wecom = await use('WECOM', startMockWecom())
  const hanging = await Promise.all(
    Array.from({ length: 8 }, newDevice).map(async (device) => ({ device, input: await beginSignIn(device, 'WECOM') })),
  )
  await use('WECHAT', startMockWechat())
  await link(member, 'WECHAT')
  const held: { destroy(): unknown }[] = []
  wecom.override = (response) => void held.push(response)
  let finished = 0
  const waiting = hanging.map(({ device, input }) => device.refusal(contract.finishAuthorization, input).then(() => (finished += 1)))
  await expect.poll(() => held.length).toBe(1)
  expect([await accountOf(await signIn('WECHAT')), finished]).toEqual([member.accountId, 0])
  wecom.override = (response) => response.destroy()
  for (const response of held) response.destroy()
  await Promise.all(waiting)
})

describe('OpenID Connect', () => {
  const secret = 'oidc-secret-0123456789-0123456789'

  /** Starts oidc-provider. Its sign-in page accepts `sso-user` at once. */
  async function useOidc(
    method: 'client_secret_basic' | 'client_secret_post' = 'client_secret_basic',
  ): Promise<MockChatProvider['settings']> {
    const server = createServer()
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => server.close().closeAllConnections())
    const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
    const provider = new OidcProvider(issuer, {
      clients: [
        {
          client_id: 'yigongli',
          client_secret: secret,
          redirect_uris: [`${site}${contract.callbackPath}`],
          token_endpoint_auth_method: method,
        },
      ],
      clientAuthMethods: [method],
      pkce: { required: () => true },
      jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
      features: { devInteractions: { enabled: false } },
      findAccount: (_ctx, accountId) => ({ accountId, claims: () => ({ sub: accountId }) }),
      ttl: { Interaction: 600, Session: 600, Grant: 600, AccessToken: 600, IdToken: 600 },
    })
    const serve = provider.callback()
    server.on('request', async (request, response) => {
      if (request.url?.startsWith('/interaction/') !== true) return serve(request, response)
      const grant = new provider.Grant({ accountId: 'sso-user', clientId: 'yigongli' })
      grant.addOIDCScope('openid')
      await provider.interactionFinished(request, response, { login: { accountId: 'sso-user' }, consent: { grantId: await grant.save() } })
    })
    const settings = { apiUrl: issuer, clientId: 'yigongli', secret, label: '省政务统一认证' }
    await save('OIDC', settings)
    return settings
  }

  test.each(['client_secret_basic', 'client_secret_post'] as const)(
    'a linked user signs in with %s, and gets no messages there',
    async (method) => {
      await useOidc(method)
      expect((await testApp.stranger.call(contract.listSignInProviders)).items).toMatchObject([
        { provider: 'OIDC', name: { zh: '省政务统一认证' } },
      ])
      expect((await runTest('OIDC')).ok).toBe(true)
      expect(await signIn('OIDC')).toBe('IDENTITY_NOT_LINKED')
      await link(member, 'OIDC')
      expect(await accountOf(await signIn('OIDC'))).toBe(member.accountId)
      expect((await member.call(contract.listLinkedAccounts)).items).toMatchObject([{ linkedAt: expect.any(String), notifies: null }])
    },
  )

  test('a code from another attempt and a declined consent are refused, and wrong settings are reported', async () => {
    const settings = await useOidc()
    await link(member, 'OIDC')
    const device = newDevice()
    const [stolen, own, declined] = [
      await beginSignIn(newDevice(), 'OIDC'),
      await beginSignIn(device, 'OIDC'),
      await beginSignIn(device, 'OIDC'),
    ]
    const injected = own.body.query.replace(/code=[^&]+/, /code=[^&]+/.exec(stolen.body.query)?.[0] ?? '')
    for (const query of [injected, declined.body.query.replace(/code=[^&]+/, 'error=access_denied')])
      expect((await device.refusal(contract.finishAuthorization, { body: { query } })).code).toBe('AUTHORIZATION_REFUSED')
    await save('OIDC', { ...settings, secret: 'wrong' })
    expect(await signIn('OIDC')).toBe('PROVIDER_UNAVAILABLE')
    await save('OIDC', { ...settings, apiUrl: `${settings.apiUrl}/wrong` })
    expect(await runTest('OIDC')).toMatchObject({ ok: false, explanation: { zh: expect.stringContaining('核对接口地址') } })
  })
})

describe('an OpenID provider that bends the standard', () => {
  /** Signs with HS256, lists both ways of sending the secret but takes only Basic, and has a path in its issuer. */
  async function useProvider(claims: object): Promise<void> {
    let nonce: string | null = null
    const server = await startMockServer(async ({ url: { pathname, searchParams: query }, headers }) => {
      const issuer = `${server.origin}/sso`
      if (pathname.endsWith('/authorize')) {
        nonce = query.get('nonce')
        return { status: 302, headers: { location: `${query.get('redirect_uri')}?code=1&state=${query.get('state')}` } }
      }
      const supported = {
        token_endpoint_auth_methods_supported: ['client_secret_basic', 'client_secret_post'],
        id_token_signing_alg_values_supported: ['HS256'],
      }
      if (!pathname.endsWith('/token'))
        return { body: { issuer, authorization_endpoint: `${issuer}/authorize`, token_endpoint: `${issuer}/token`, ...supported } }
      if (headers['authorization'] === undefined) return { status: 401, body: { error: 'invalid_client' } }
      const now = Math.floor(Date.now() / 1000)
      const payload = { iss: issuer, aud: 'web', sub: 'u1', nonce, iat: now + 90, nbf: now + 90, exp: now + 600, ...claims }
      const idToken = await new SignJWT(payload).setProtectedHeader({ alg: 'HS256' }).sign(Buffer.from('oidc-secret'))
      return { body: { access_token: 'a', token_type: 'Bearer', id_token: idToken } }
    })
    onTestFinished(() => server.close())
    await save('OIDC', { apiUrl: `${server.origin}/sso/`, clientId: 'web', secret: 'oidc-secret' })
  }

  test('signs users in, although its clock is 90 seconds ahead and its issuer was typed with a slash', async () => {
    await useProvider({})
    await link(member, 'OIDC')
    expect(await accountOf(await signIn('OIDC'))).toBe(member.accountId)
  })

  test.each([{ aud: 'other' }, { nonce: 'other' }, { exp: 1 }, { sub: 7 }])('a token with %j is refused and reported', async (claims) => {
    await useProvider(claims)
    expect([await signIn('OIDC'), await faultNote()]).toEqual(['PROVIDER_UNAVAILABLE', expect.stringContaining('令牌未通过校验')])
  })
})

describe('download links', () => {
  const pdf = Buffer.from('%PDF-1.4 党费收据')

  test('a link needs no session, works twice, ends after five minutes, and the database cannot read it', async () => {
    const { url } = await member.call(contract.createMyDownloadLink, { query: { name: '收据 1.pdf' }, body: pdf })
    for (const response of [await testApp.app.http.inject(url), await testApp.app.http.inject(url)]) {
      expect(response.rawPayload).toEqual(pdf)
      expect(response.headers).toMatchObject({
        'content-type': 'application/pdf',
        'content-disposition': expect.stringContaining(encodeURIComponent('收据 1.pdf')),
      })
    }
    const { content } = await testApp.inside((ctx) => ctx.get(sql<{ content: Buffer }>`select content from integrations.download`))
    expect(content.includes('%PDF')).toBe(false)
    setClock(new Date(Date.now() + 301_000))
    expect(await testApp.app.http.inject(url)).toMatchObject({ statusCode: 404, body: expect.stringMatching(/^下载链接已失效/) })
  })

  test('a page is never served as a page, and a visitor may link only a PDF', async () => {
    const page = { query: { name: 'a.html' }, body: Buffer.from('<script>alert(1)</script>') }
    const { url } = await member.call(contract.createMyDownloadLink, page)
    expect((await testApp.app.http.inject(url)).headers['content-type']).toBe('application/octet-stream')
    expect((await testApp.stranger.refusal(contract.createVisitorDownloadLink, page)).code).toBe('FILE_TYPE_REFUSED')
  })

  test('a visitor can link a PDF that the server sent, but no other or altered one', async () => {
    const query = { name: '申请表.pdf' }
    const form = (await testApp.stranger.ask(getProcedurePaper, { params: { code: 'service.identity-card-replacement' } })).body as Buffer
    const { url } = await testApp.stranger.call(contract.createVisitorDownloadLink, { query, body: form })
    expect((await testApp.app.http.inject(url)).rawPayload.equals(form)).toBe(true)
    for (const body of [pdf, Buffer.concat([form, pdf])])
      expect((await testApp.stranger.refusal(contract.createVisitorDownloadLink, { query, body })).code).toBe('FILE_TYPE_REFUSED')
  })
})

test('settings based on an outdated version are refused', async () => {
  const params = { organisationId, provider: 'WECHAT' } as const
  await expectNoLostUpdate({
    readVersion: async () => (await admin.call(contract.getProviderSettings, { params })).version,
    save: (which, version) =>
      admin.ask(contract.putProviderSettings, { params, body: { clientId: `wx${which}`, secret: 'the-app-secret', version } }),
  })
})
