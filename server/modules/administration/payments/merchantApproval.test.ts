/** The second person for a change of merchant. The tests build on each other. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listMerchants, putMerchant, testMerchant } from '#contract/administration/payments'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { sql } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { enableSafeguards } from '../../../test/fixtures/safeguards.ts'
import { type MockWechatPay, startMockWechatPay } from '../../../test/services/wechatPay.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let mock: MockWechatPay
let admin: Person, approver: Person

beforeAll(async () => {
  testApp = await createTestApp()
  mock = await startMockWechatPay('1900000200')
  admin = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '周丽萍' })
})
afterAll(() => Promise.all([mock.close(), testApp.close()]))

const inputOf = (changes = {}, merchantId = mock.merchantId) => ({
  params: { organisationId: testApp.node('省委').id, merchantId },
  body: { ...mock.settings, committeeId: testApp.node('甲县委').id, ...changes },
})
const fetchMerchants = async () => (await admin.call(listMerchants, { params: { organisationId: testApp.node('省委').id } })).items

test('the only administrator saves a merchant alone', async () => {
  await enableSafeguards(testApp)
  await admin.call(putMerchant, inputOf({ apiKey: 'a'.repeat(32) }))
  expect(await fetchMerchants()).toHaveLength(1)
})

test('a merchant based on an outdated version is refused', async () => {
  await expectNoLostUpdate({
    readVersion: async () => (await fetchMerchants())[0]?.version,
    save: (which, version) => admin.ask(putMerchant, inputOf({ serialNumber: `AB0${which}`, version })),
  })
  await admin.call(putMerchant, inputOf({ apiKey: 'a'.repeat(32) }))
})

test('with a second person, every change that can redirect dues waits for approval', async () => {
  approver = await testApp.signIn('APPROVER', '省委', { name: '李阿普' })
  await enableSafeguards(testApp)
  const [before, committeeId] = [await fetchMerchants(), testApp.node('甲镇党委').id]
  const keptKeys = { apiKey: undefined, privateKey: undefined }
  for (const input of [
    inputOf(),
    inputOf({ ...keptKeys, enabled: false }),
    inputOf({ ...keptKeys, committeeId }),
    inputOf({ apiKey: 'a'.repeat(32), apiUrl: `${mock.settings.apiUrl}/other` }),
    inputOf({ committeeId }, '1900000201'),
  ])
    expect((await admin.refusal(putMerchant, input)).code).toBe('AGREEMENT_NEEDED')
  expect(await fetchMerchants()).toEqual(before)
  const { others } = await approver.call(listAgreements)
  expect(others.map(({ about }) => about.zh).join()).toContain(`${mock.settings.apiUrl}/other`)
  const params = { agreementId: others[0]?.id ?? '' }
  expect((await admin.refusal(decideAgreement, { params, body: { agreed: true } })).code).toBe('NOT_FOUND')
})

test('the merchant list names each pending change and its approvers until it is decided', async () => {
  await enableSafeguards(testApp)
  const fetchPending = async (person: Person) =>
    (await person.call(listMerchants, { params: { organisationId: testApp.node('省委').id } })).pendingChanges
  const expected = { byName: '周丽萍', approverNames: ['李阿普'], involvesMe: true }
  const pending = await fetchPending(admin)
  expect(pending).toMatchObject([expected, expected])
  const agreementId = pending.find(({ about }) => about.zh.includes('1900000201'))?.agreementId ?? ''
  await approver.call(decideAgreement, { params: { agreementId }, body: { agreed: false, reason: '商户号有误' } })
  const systemAdmin = await testApp.signIn('SYSTEM_ADMIN', '省委')
  await enableSafeguards(testApp)
  expect(await fetchPending(systemAdmin)).toMatchObject([{ ...expected, involvesMe: false }])
})

test('an approved change takes effect with its keys, which no stored request contains', async () => {
  await enableSafeguards(testApp)
  await withApproval(approver, () => admin.call(putMerchant, inputOf()))
  expect(await admin.call(testMerchant, { params: inputOf().params })).toMatchObject({ ok: true })
  const requests = await testApp.inside((ctx) => ctx.query(sql<{ askedSealed: Buffer }>`select asked_sealed from platform.agreement`))
  const stored = requests.map(({ askedSealed }) => testApp.app.services.secrets.open(askedSealed)).join()
  expect(stored).toContain(mock.merchantId)
  for (const secret of [mock.settings.apiKey, 'PRIVATE KEY']) expect(stored).not.toContain(secret)
})

test('an unknown reference to pending keys is refused', async () => {
  const { fields } = await admin.refusal(putMerchant, inputOf({ pendingKeysId: randomUUID() }))
  expect(fields[0]?.path).toBe('body.pendingKeysId')
})

test.each([
  ['1900000200', /原收款党委：[^；。]*甲县/],
  ['1900000202', /原商户号：1900000200（[^）]*甲县/],
])('a request for merchant %s names the previous recipient', async (merchantId, expected) => {
  await enableSafeguards(testApp)
  await admin.refusal(putMerchant, inputOf({ committeeId: testApp.node('甲镇党委').id }, merchantId))
  const { others } = await approver.call(listAgreements)
  expect(others.map(({ about }) => about.zh).join()).toMatch(expected)
})

test('direct and approved changes are audited with the network address', async () => {
  const rows = await testApp.inside((ctx) =>
    ctx.query(sql<{ purpose: string | null }>`select purpose from platform.audit where operation = ${putMerchant.id} and row_count > 0`),
  )
  // The five saves of the only administrator, the approved one, and its repetition by `withApproval`.
  expect(rows.filter(({ purpose }) => purpose?.startsWith('IP '))).toHaveLength(7)
})

test('a request for another AppID names the previous one', async () => {
  await enableSafeguards(testApp)
  await admin.refusal(putMerchant, inputOf({ appId: 'wx0000000000000099' }, '1900000200'))
  const { others } = await approver.call(listAgreements)
  expect(others.map(({ about }) => about.zh).join()).toContain(`原 AppID：${mock.settings.appId}`)
})

test('an AppSecret and H5 payment wait for approval, and no stored request contains the secret', async () => {
  await enableSafeguards(testApp)
  for (const [changes, text] of [
    [{ h5Enabled: true }, 'H5 支付：启用'],
    [{ appSecret: mock.oauth.appSecret }, '（AppSecret）'],
    [mock.oauth, `授权服务地址：${mock.origin}`],
  ] as const)
    expect(await admin.refusal(putMerchant, inputOf(changes))).toMatchObject({
      code: 'AGREEMENT_NEEDED',
      detail: expect.stringContaining(text),
    })
  await withApproval(approver, () => admin.call(putMerchant, inputOf(mock.oauth)))
  await admin.call(testMerchant, { params: inputOf().params })
  expect(mock.requests.at(-1)?.url.searchParams.get('secret')).toBe(mock.oauth.appSecret)
  const requests = await testApp.inside((ctx) => ctx.query(sql<{ askedSealed: Buffer }>`select asked_sealed from platform.agreement`))
  expect(requests.map(({ askedSealed }) => testApp.app.services.secrets.open(askedSealed)).join()).not.toContain(mock.oauth.appSecret)
})

test('an approval does not overwrite a change that was made after the request', async () => {
  const colleague = await testApp.signIn('SYSTEM_ADMIN', '省委')
  await enableSafeguards(testApp)
  const version = (await fetchMerchants())[0]?.version
  async function request(person: Person, appId: string) {
    expect((await person.refusal(putMerchant, inputOf({ appId, version }))).code).toBe('AGREEMENT_NEEDED')
    const { others } = await approver.call(listAgreements)
    return { params: { agreementId: others.find(({ about }) => about.zh.includes(appId))?.id ?? '' }, body: { agreed: true } }
  }
  const [first, second] = [await request(admin, 'wx0000000000000071'), await request(colleague, 'wx0000000000000072')]
  await approver.call(decideAgreement, second)
  expect((await approver.refusal(decideAgreement, first)).code).toBe('STALE_VERSION')
  expect((await fetchMerchants())[0]?.appId).toBe('wx0000000000000072')
})
