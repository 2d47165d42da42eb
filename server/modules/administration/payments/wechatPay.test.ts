/** Dues by WeChat Pay. Each test has its own committee, merchant and member, who owes 10 元 for June 2026. */
import { randomUUID } from 'node:crypto'
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest'
import { finishAuthorization, putProviderSettings, startLinking } from '#contract/administration/integrations'
import * as contract from '#contract/administration/payments'
import { getMyDues, putMyOrder } from '#contract/membership/dues'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { type Node, setClock } from '#platform'
import { startMockWechat } from '../../../test/services/chatProviders.ts'
import { appointDuesClerks, assessDues, collectDues, fetchDuesLedger } from '../../../test/drivers/dues.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { smallTree, type TestOrganisation } from '../../../test/harness/tree.ts'
import { billLine, billOf, type MockOrder, type MockWechatPay, startMockWechatPay } from '../../../test/services/wechatPay.ts'

const today = '2026-06-10'
const towns = Array.from({ length: 40 }, (_, n): TestOrganisation[] => [
  { name: `镇${n}`, kind: 'GRASSROOTS_COMMITTEE', above: '甲县委', county: '532530' },
  { name: `村${n}`, kind: 'BRANCH', above: `镇${n}`, county: '532530' },
])
let testApp: TestApp
let mock: MockWechatPay
let town: Node, branch: Node
let admin: Person, treasurer: Person, clerk: Person, member: Person
let logged = ''
let count = 0

const setTime = (time: string) => setClock(new Date(`${time}+08:00`))
const merchantParams = () => ({ organisationId: testApp.node('省委').id, merchantId: mock.merchantId })
const saveMerchant = (changes = {}) =>
  admin.call(contract.putMerchant, { params: merchantParams(), body: { ...mock.settings, committeeId: town.id, ...changes } })

beforeAll(async () => {
  setTime(`${today}T09:00`)
  const logTo = { write: (line: string) => void (logged += line) }
  testApp = await createTestApp([...smallTree, ...towns.flat()], { publicUrl: 'https://dj.example', logLevel: 'debug', logTo })
})
afterAll(() => testApp.close())
beforeEach(async () => {
  setTime(`${today}T09:00`)
  ;[town, branch] = [testApp.node(`镇${count}`), testApp.node(`村${count}`)]
  mock = await startMockWechatPay(String(1_900_000_100 + count++))
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委')
  treasurer = await testApp.signIn('COMMITTEE_ADMIN', town)
  clerk = await testApp.signIn('BRANCH_SECRETARY', branch)
  const [memberId = ''] = await testApp.addMembers(branch, 1)
  member = await testApp.signIn('MEMBER', branch, { memberId })
  await appointDuesClerks(clerk, branch)
  await assessDues(clerk, branch, memberId, { fen: 200_000 })
  await saveMerchant()
})
afterEach(async () => {
  await mock.close()
  for (const secret of [mock.settings.apiKey, mock.oauth.appSecret, 'PRIVATE KEY', 'signature=']) expect(logged).not.toContain(secret)
})

async function createOrder(): Promise<{ orderId: string }> {
  const params = { orderId: randomUUID() }
  const { payAt } = await member.call(putMyOrder, { params, body: { provider: 'wechat', until: '2026-06', fen: 1000 } })
  expect(payAt).toBe(`/dues/wechat-pay/${params.orderId}`)
  return params
}

async function placeOrder(): Promise<{ params: { orderId: string }; order: MockOrder }> {
  const params = await createOrder()
  const { codeUrl = '' } = await member.call(contract.startPayment, { params, body: { method: 'NATIVE' } })
  return { params, order: mock.orders.get(codeUrl.split('pr=')[1] ?? '') as MockOrder }
}

const deliver = async (order: MockOrder, { headers, body }: ReturnType<MockWechatPay['notification']>) =>
  testApp.app.http.inject({ method: 'POST', url: new URL(order.notifyUrl).pathname, headers, payload: body })
const entries = async () => (await member.call(getMyDues)).account?.entries ?? []
const reconciliation = () => treasurer.call(contract.getReconciliation, { params: { organisationId: town.id } })
const differences = async () => (await reconciliation()).differences.map(({ kind, fen }) => `${kind} ${fen}`).sort()
const hasTask = async () => (await treasurer.call(listMyTasks)).items.some(({ kind }) => kind === 'payments.differences')
const faultNote = async () => (await admin.call(listMyTasks)).items.find(({ title }) => title.zh.includes(mock.merchantId))?.note?.zh
const runTest = () => admin.call(contract.testMerchant, { params: merchantParams() })
async function runJobAt(time: string, name: string) {
  setTime(time)
  await runJobToEnd(testApp.app, name)
}

test('a QR payment is booked once however often it is notified, and the branch has nothing to remit @main', async () => {
  const { params, order } = await placeOrder()
  expect(order).toMatchObject({ total: 1000, notifyUrl: `https://dj.example/api/wechat-pay/${mock.merchantId}/notices` })
  expect(await member.call(contract.checkPayment, { params })).toEqual({ state: 'PENDING', fen: 1000 })
  const notification = mock.notification(mock.pay(order))
  const responses = await Promise.all([1, 2, 3].map(() => deliver(order, notification)))
  expect(responses.map(({ statusCode }) => statusCode)).toEqual([200, 200, 200])
  expect(await entries()).toMatchObject([{ fen: 1000, way: 'ONLINE', note: `微信支付 ${order.transactionId}` }])
  expect((await member.call(contract.startPayment, { params, body: { method: 'NATIVE' } })).state).toBe('PAID')
  expect(await fetchDuesLedger(clerk, branch)).toMatchObject({ money: { balance: 0, toRemit: 0 }, remitted: [] })
  expect(await fetchDuesLedger(treasurer, town)).toMatchObject({ money: { balance: 1000 }, incoming: [], entries: [] })
  expect((await clerk.refusal(contract.checkPayment, { params })).code).toBe('NOT_FOUND')
})

/** Sets up the installation's service account. @returns a function that links the member's account to it */
async function setUpServiceAccount(): Promise<() => Promise<unknown>> {
  const wechat = await startMockWechat()
  onTestFinished(() => wechat.close())
  await admin.call(putProviderSettings, { params: { organisationId: testApp.node('省委').id, provider: 'WECHAT' }, body: wechat.settings })
  return async () => {
    const { url } = await member.call(startLinking, { params: { provider: 'WECHAT' }, body: { returnTo: '/' } })
    const query = (await fetch(url, { redirect: 'manual' })).headers.get('location')?.split('?')[1] ?? ''
    await member.call(finishAuthorization, { body: { query } })
  }
}

/** Replaces the test's merchant by one with the same number and an AppID of its own. */
async function useOwnAppId(): Promise<void> {
  await mock.close()
  mock = await startMockWechatPay(mock.merchantId, 'wxcounty')
  await saveMerchant()
}

/** Starts a JSAPI payment and lets WeChat authorize it. @returns the input of the second call */
async function authorize(params: { orderId: string }, user?: string) {
  const { authorizeUrl = '' } = await member.call(contract.startPayment, { params, body: { method: 'JSAPI' } })
  const { origin, pathname, searchParams } = mock.authorize(authorizeUrl, user)
  expect(origin + pathname).toBe(`https://dj.example/dues/wechat-pay/${params.orderId}`)
  const authorization = { code: searchParams.get('code') ?? '', state: searchParams.get('state') ?? '' }
  return { params, body: { method: 'JSAPI' as const, authorization } }
}

test('inside WeChat, a linked member gets a signed JSAPI order for their own openid, and is not told to link for another AppID', async () => {
  const link = await setUpServiceAccount()
  const input = { params: await createOrder(), body: { method: 'JSAPI' as const } }
  expect((await member.refusal(contract.startPayment, input)).code).toBe('IDENTITY_NOT_LINKED')
  await link()
  const { jsapi = {} } = await member.call(contract.startPayment, input)
  expect(mock.findJsapiOrder(jsapi)).toMatchObject({ openid: 'user1', total: 1000 })

  await useOwnAppId()
  const refuse = async () => member.refusal(contract.startPayment, { ...input, params: await createOrder() })
  expect(await refuse()).toMatchObject({ code: 'METHOD_UNAVAILABLE', detail: expect.stringMatching(/尚未开通微信内支付.*向支部交纳/) })
  await saveMerchant({ h5Enabled: true })
  expect((await refuse()).detail).toContain('手机浏览器')
  await saveMerchant(mock.oauth)
  const own = await member.call(contract.startPayment, await authorize(await createOrder()))
  expect(mock.findJsapiOrder(own.jsapi ?? {})).toMatchObject({ openid: 'payer@wxcounty' })
})

test('with the merchant’s AppSecret, a member pays inside WeChat without a link, and a code serves one order once', async () => {
  await useOwnAppId()
  await saveMerchant(mock.oauth)
  const input = await authorize(await createOrder())
  expect((await member.refusal(contract.startPayment, { ...input, params: await createOrder() })).code).toBe('AUTHORIZATION_REFUSED')
  const { jsapi = {} } = await member.call(contract.startPayment, input)
  expect((await member.refusal(contract.startPayment, input)).code).toBe('AUTHORIZATION_REFUSED')
  expect((await member.refusal(contract.startPayment, await authorize(input.params, 'relative'))).detail).toContain('其他微信号')
  const order = mock.pay(mock.findJsapiOrder(jsapi) as MockOrder)
  await deliver(order, mock.notification(order))
  expect([(await entries()).length, await faultNote()]).toEqual([1, undefined])
})

test('a wrong AppSecret is named to the administrators, and the member can pay the same order by QR code', async () => {
  await useOwnAppId()
  await saveMerchant({ ...mock.oauth, appSecret: 'wrong' })
  const input = await authorize(await createOrder())
  expect(await member.refusal(contract.startPayment, input)).toMatchObject({ status: 503, detail: expect.stringContaining('已通知管理员') })
  expect((await member.call(contract.startPayment, { ...input, body: { method: 'NATIVE' } })).codeUrl).toBeDefined()
  expect(await faultNote()).toContain('AppSecret')
  expect(await runTest()).toMatchObject({ ok: false, providerCode: '40125' })
  await saveMerchant(mock.oauth)
  expect((await runTest()).ok).toBe(true)
})

test('settings for phones are kept if left out, but the AppSecret does not follow a new AppID or address', async () => {
  async function fetchSettings() {
    const { items, idsWithAppSecret } = await admin.call(contract.listMerchants, { params: { organisationId: testApp.node('省委').id } })
    return [items.find(({ merchantId }) => merchantId === mock.merchantId)?.h5Enabled, idsWithAppSecret.includes(mock.merchantId)]
  }
  for (const changes of [{ appId: 'other' }, { oauthApiUrl: `${mock.origin}/other` }, { appSecret: '' }]) {
    await saveMerchant({ ...mock.oauth, h5Enabled: true })
    await saveMerchant()
    expect(await fetchSettings()).toEqual([true, true])
    await saveMerchant(changes)
    expect(await fetchSettings()).toEqual([true, false])
  }
})

test('in a phone’s browser, an H5 order has the member’s address and returns to the page, whose check books it', async () => {
  mock.products.add('h5')
  await saveMerchant({ h5Enabled: true })
  const input = { params: await createOrder(), body: { method: 'H5' as const }, from: '203.0.113.7' }
  const query = new URL((await member.call(contract.startPayment, input)).h5Url ?? '').searchParams
  expect(query.get('redirect_url')).toBe(`https://dj.example/dues/wechat-pay/${input.params.orderId}?returned`)
  expect(mock.pay(mock.orders.get(query.get('prepay_id')?.slice(2) ?? '') as MockOrder)).toMatchObject({ address: '203.0.113.7' })
  mock.override = (response) => response.writeHead(500).end('{"code":"SYSTEM_ERROR"}')
  const { detail } = await member.refusal(contract.startPayment, input)
  expect([detail.includes('未扣款'), detail.includes('请勿重复支付')]).toEqual([false, true])
  mock.override = undefined
  setTime(`${today}T09:01`)
  expect((await member.call(contract.checkPayment, { params: input.params })).state).toBe('PAID')
})

test('without H5 payment, the member is told what works instead, and a wrong setting is a fault until H5 works', async () => {
  await useOwnAppId()
  const input = { params: await createOrder(), body: { method: 'H5' as const } }
  const unavailable = (advice: string) => ({
    code: 'METHOD_UNAVAILABLE',
    detail: expect.stringMatching(`尚未开通手机浏览器支付.*${advice}`),
  })
  expect(await member.refusal(contract.startPayment, input)).toMatchObject(unavailable('向支部交纳'))
  await saveMerchant({ ...mock.oauth, h5Enabled: true })
  expect(await member.refusal(contract.startPayment, input)).toMatchObject(unavailable('在微信中打开'))
  expect(await member.call(contract.startPayment, { ...input, body: { method: 'NATIVE' } })).toMatchObject({
    codeUrl: expect.any(String),
    onePhoneAdvice: { zh: expect.stringContaining('在微信中打开') },
  })
  expect([await faultNote(), (await runTest()).explanation.zh]).toEqual([expect.stringContaining('H5'), expect.stringContaining('H5')])
  mock.products.add('h5')
  await member.call(contract.startPayment, { ...input, params: await createOrder() })
  expect(await faultNote()).toBeUndefined()
})

test('if JSAPI is not activated, the member is not sent into WeChat, and a QR order does not clear the fault', async () => {
  mock.products.delete('jsapi')
  await saveMerchant(mock.oauth)
  const input = await authorize(await createOrder())
  expect((await member.refusal(contract.startPayment, input)).detail).toMatch(/尚未开通微信内支付.*向支部交纳/)
  const { onePhoneAdvice } = await member.call(contract.startPayment, { ...input, body: { method: 'NATIVE' } })
  expect([onePhoneAdvice?.zh, await faultNote()]).toEqual([expect.stringContaining('向支部交纳'), expect.stringContaining('JSAPI')])
})

test('an AppID that is not associated with the merchant is named to the administrators, and the member is not told to retry soon', async () => {
  mock.appIds.clear()
  const { detail } = await member.refusal(contract.startPayment, { params: await createOrder(), body: { method: 'NATIVE' } })
  expect([detail, await faultNote()]).toEqual([expect.stringMatching(/未扣款.*已通知管理员/), expect.stringContaining('未关联')])
})

test('a forged, altered, old or foreign notification books nothing', async () => {
  const { order } = await placeOrder()
  const genuine = mock.notification(mock.pay(order))
  for (const forged of [
    mock.notification(order, {}, { signWith: mock.settings.privateKey }),
    mock.notification(order, {}, { ageSeconds: 600 }),
    { ...genuine, body: genuine.body.replace('支付成功', '支付成功 ') },
    { ...genuine, headers: { ...genuine.headers, 'wechatpay-signature': 'WECHATPAY/SIGNTEST/abc' } },
    { headers: { 'content-type': 'application/json' }, body: '{' },
  ]) {
    const response = await deliver(order, forged)
    expect([response.statusCode, response.json()]).toEqual([400, { code: 'FAIL', message: '签名无效。' }])
  }
  for (const changes of [{ mchid: '1900000001' }, { trade_state: 'PAYERROR' }]) await deliver(order, mock.notification(order, changes))
  expect([await entries(), await differences()]).toEqual([[], []])
})

test('a notification with another amount or currency books nothing and gives the committee a task', async () => {
  const { order } = await placeOrder()
  await deliver(order, mock.notification(mock.pay(order), { amount: { total: 1, currency: 'CNY' } }))
  await deliver(order, mock.notification(mock.pay(order), { amount: { total: 1000, currency: 'USD' } }))
  expect([await entries(), await differences(), await hasTask()]).toEqual([[], ['AMOUNT 1', 'AMOUNT 1000'], true])
  const ids = (await reconciliation()).differences.map(({ id }) => id)
  await treasurer.call(contract.resolveDifferences, { params: { organisationId: town.id }, body: { ids, note: '已原路退回' } })
  expect(await hasTask()).toBe(false)
})

test('a lost notification is made up for by the page’s query, or else by the job', async () => {
  const [first, second] = [await placeOrder(), await placeOrder()]
  for (const { order } of [first, second]) mock.pay(order)
  setTime(`${today}T09:01`)
  expect((await member.call(contract.checkPayment, { params: first.params })).state).toBe('PAID')
  await runJobAt(`${today}T09:02`, 'payments.queryPending')
  await deliver(second.order, mock.notification(second.order))
  expect((await entries()).map(({ fen }) => fen)).toEqual([1000, 1000])
  // The month was paid twice, so the second payment counts for the next one.
  expect((await member.call(getMyDues)).account?.months.find(({ month }) => month === '2026-06')).toMatchObject({ due: 1000, paid: 2000 })
})

test('an unpaid order is closed after 30 minutes, and a late notification is still booked on its day of payment', async () => {
  const { params, order } = await placeOrder()
  await runJobAt(`${today}T09:31`, 'payments.queryPending')
  expect([order.state, (await member.call(contract.checkPayment, { params })).state]).toEqual(['CLOSED', 'CLOSED'])
  mock.pay(order)
  await collectDues(clerk, branch, [member.memberId])
  setTime('2026-06-11T08:00')
  await deliver(order, mock.notification(order))
  expect(await entries()).toMatchObject([{ way: 'ONLINE', on: today }, { way: 'CASH' }])
})

test.each(['ORDERPAID', 'ORDER_PAID', 'ORDERCLOSED'])('an order that WeChat Pay answers with %s is no failure', async (code) => {
  const { params } = await placeOrder()
  mock.override = (response) => response.writeHead(400).end(JSON.stringify({ code }))
  expect(await member.call(contract.startPayment, { params, body: { method: 'NATIVE' } })).toMatchObject({ state: 'PENDING' })
})

test('an expired order that WeChat Pay answers with ORDERNOTEXIST is closed', async () => {
  const { params } = await placeOrder()
  mock.override = (response) => response.writeHead(404).end('{"code":"ORDERNOTEXIST"}')
  await runJobAt(`${today}T09:31`, 'payments.queryPending')
  expect((await member.call(contract.checkPayment, { params })).state).toBe('CLOSED')
})

test('while WeChat Pay is down, no order is placed and none is closed', async () => {
  const { params, order } = await placeOrder()
  mock.pay(order)
  mock.override = (response) => response.writeHead(500).end('{"code":"SYSTEM_ERROR"}')
  expect((await member.refusal(contract.startPayment, { params: await createOrder(), body: { method: 'NATIVE' } })).code).toBe(
    'PROVIDER_UNAVAILABLE',
  )
  await runJobAt(`${today}T10:00`, 'payments.queryPending')
  expect((await member.call(contract.checkPayment, { params })).state).toBe('PENDING')
  mock.override = undefined
  await runJobAt(`${today}T10:01`, 'payments.queryPending')
  expect(await entries()).toHaveLength(1)
})

test('a refused order and a wrong APIv3 key each give the administrators a task until they work again', async () => {
  mock.override = (response) => response.writeHead(403).end('{"code":"NO_AUTH"}')
  await expect(placeOrder()).rejects.toThrow('PROVIDER_UNAVAILABLE')
  expect(await faultNote()).toContain('支付产品已开通')
  mock.override = undefined
  const { order } = await placeOrder()
  expect(await faultNote()).toBeUndefined()
  await saveMerchant({ apiKey: 'x'.repeat(32) })
  expect((await deliver(order, mock.notification(mock.pay(order)))).statusCode).toBe(400)
  await placeOrder()
  expect(await faultNote()).toContain('APIv3')
})

test('an unsigned answer to a query books nothing', async () => {
  const { order } = await placeOrder()
  const paid = {
    mchid: mock.merchantId,
    out_trade_no: order.tradeNumber,
    trade_state: 'SUCCESS',
    transaction_id: '1',
    amount: { total: 1000 },
  }
  mock.override = (response) => response.end(JSON.stringify(paid))
  await runJobAt(`${today}T09:05`, 'payments.queryPending')
  expect(await entries()).toEqual([])
})

test('the daily bill books a missed payment and reports foreign orders, refunds and missing payments', async () => {
  const [missed, vanished] = [(await placeOrder()).order, (await placeOrder()).order]
  mock.pay(missed)
  await deliver(vanished, mock.notification(mock.pay(vanished)))
  mock.editBill = () =>
    billOf([
      billLine(missed),
      billLine({ tradeNumber: 'SHOP-1', transactionId: '4201', total: 250 }),
      billLine(missed, '5030'),
      billLine({ tradeNumber: 'SHOP-1', transactionId: '4201', total: 250 }, '5031'),
    ])
  await runJobAt('2026-06-11T09:20', 'payments.reconcile')
  expect((await reconciliation()).days).toEqual([])
  await runJobAt('2026-06-11T10:20', 'payments.reconcile')
  await runJobAt('2026-06-11T11:20', 'payments.reconcile')
  expect((await reconciliation()).days).toEqual([{ merchantId: mock.merchantId, day: today, count: 2, fen: 1250, failure: null }])
  expect(await differences()).toEqual(['NOT_IN_BILL 1000', 'REFUNDED 1000', 'UNKNOWN_ORDER 250'])
  expect(await entries()).toHaveLength(2)
})

test('a bill that is cut short is not used, gives a task on the next day, and is tried again', async () => {
  mock.pay((await placeOrder()).order)
  mock.editBill = (text) => (text === billOf([]) ? text : text.slice(0, text.indexOf('总交易单数')))
  await runJobAt('2026-06-12T10:20', 'payments.reconcile')
  expect((await reconciliation()).days).toMatchObject([{ count: 0, failure: null }, { failure: { zh: expect.stringContaining('不完整') } }])
  expect([await entries(), await hasTask()]).toEqual([[], true])
  mock.editBill = (text) => text
  await runJobAt('2026-06-12T11:20', 'payments.reconcile')
  expect([(await entries()).length, await hasTask()]).toEqual([1, false])
})

test('a disabled merchant takes no orders but still books earlier ones', async () => {
  const { order } = await placeOrder()
  await saveMerchant({ enabled: false, privateKey: undefined, apiKey: undefined })
  expect((await member.call(getMyDues)).providers).toEqual([])
  await deliver(order, mock.notification(mock.pay(order)))
  expect(await entries()).toHaveLength(1)
})

test('the test button names a wrong key or AppID, and leaves no open order', async () => {
  expect((await runTest()).ok).toBe(true)
  expect([...mock.orders.values()].map(({ state }) => state)).toEqual(['CLOSED'])
  const other = await startMockWechatPay()
  await other.close()
  for (const [changes, text] of [
    [{ privateKey: other.settings.privateKey }, '商户私钥'],
    [{ publicKey: other.settings.publicKey }, '微信支付公钥'],
    [{ appId: 'other' }, 'AppID'],
  ] as const) {
    await saveMerchant(changes)
    expect(await runTest()).toMatchObject({ ok: false, explanation: { zh: expect.stringContaining(text) } })
  }
})

test('an older merchant is told to start the switch to the public key, and a stale certificate is named', async () => {
  mock.signing = 'certificate'
  expect(await runTest()).toMatchObject({
    ok: false,
    explanation: { zh: expect.stringContaining('发起更换') },
    providerCode: mock.certificate.publicKeyId,
  })
  await saveMerchant(mock.certificate)
  expect((await runTest()).ok).toBe(true)
  mock.signing = 'publicKey'
  expect(await runTest()).toMatchObject({
    ok: false,
    explanation: { zh: expect.stringContaining('另一份') },
    providerCode: mock.settings.publicKeyId,
  })
})

test('during the switch, a notification with the old signature is no fault, and the query books its payment', async () => {
  mock.signing = 'switching'
  const { order } = await placeOrder()
  expect((await deliver(order, mock.notification(mock.pay(order), {}, { withCertificate: true }))).statusCode).toBe(400)
  await runJobAt(`${today}T09:02`, 'payments.queryPending')
  expect(await entries()).toHaveLength(1)
  expect(await faultNote()).toBeUndefined()
})

test('wrong settings name their fields, and secrets are never returned', async () => {
  const body = {
    ...mock.settings,
    committeeId: branch.id,
    privateKey: 'x',
    publicKey: mock.settings.privateKey,
    apiKey: 'short',
    appSecret: '密 钥',
    oauthApiUrl: 'api',
  }
  const { fields } = await admin.refusal(contract.putMerchant, { params: merchantParams(), body })
  expect(fields.map(({ path }) => path)).toEqual([
    'body.committeeId',
    'body.privateKey',
    'body.publicKey',
    'body.apiKey',
    'body.appSecret',
    'body.oauthApiUrl',
  ])
  await saveMerchant(mock.oauth)
  const listed = JSON.stringify(await admin.call(contract.listMerchants, { params: { organisationId: testApp.node('省委').id } }))
  expect(listed).not.toContain(mock.oauth.appSecret)
  expect([listed.includes(mock.merchantId), listed.includes(mock.settings.apiKey), listed.includes('PRIVATE')]).toEqual([
    true,
    false,
    false,
  ])
})
