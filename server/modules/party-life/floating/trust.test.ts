/**
 * Tests the trust ledger. A key's withdrawal date can only move earlier, and registering the key again does not undo it. Imports reject,
 * with a reason, anything dated outside the validity of the signer, the absence or the pass.
 */
import { randomUUID } from 'node:crypto'
import { calculateJwkThumbprint, CompactSign } from 'jose'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { BodyIn } from '#contract/operation'
import { takeStep } from '#contract/party-life/floating'
import { getPassTrust, importExchange, listTrustedKeys, putPartner, withdrawKey } from '#contract/party-life/passes'
import { formatDayWithYear } from '#rules'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { openTrust, verify } from '#pass'
import { withApproval } from '../../../test/drivers/approvals.ts'
import {
  daysAgo,
  bindPassToPhone,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  presentPass,
  type FloatingScenario,
  today,
  fetchTrustBundle,
} from '../../../test/drivers/floating.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'

let testApp: TestApp
let story: FloatingScenario
let province: Person
let colleague: Person
let organisationId: string

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' } as const

beforeAll(async () => {
  testApp = await createTestApp()
  story = await createFloatingScenario(testApp)
  province = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '王海燕' })
  colleague = await testApp.signIn('ORG_DEPARTMENT', '省委')
  organisationId = testApp.node('省委').id
})
afterAll(() => testApp.close())

interface Partner {
  kid: string
  privateKey: CryptoKey
  key: BodyIn<typeof putPartner>['key']
  put: (name: string, since: string) => Promise<unknown>
}

async function createPartner(): Promise<Partner> {
  const pair = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', pair.publicKey)
  const key = { kty: 'EC', crv: 'P-256', x, y } as const
  const kid = await calculateJwkThumbprint(key)
  const put = (name: string, since: string) =>
    withApproval(colleague, () =>
      province.call(putPartner, { params: { organisationId, kid }, body: { name, areaCode: '44', key, since } }),
    )
  return { kid, privateKey: pair.privateKey, key, put }
}

const buildSignedFile = async ({ kid, privateKey }: Partner, copyId: string, days: readonly string[], madeOn = today): Promise<string> => {
  const items = days.map((on) => ({
    id: randomUUID(),
    copyId,
    on,
    title: '主题党日',
    kinds: ['THEME_DAY'],
    attendance: 'PRESENT',
    recordedBy: '何某',
  }))
  const content = { fileId: randomUUID(), madeOn, host: '长安镇党群服务中心', items }
  return new CompactSign(new TextEncoder().encode(JSON.stringify(content)))
    .setProtectedHeader({ alg: 'ES256', kid, typ: 'yigongli-participations+jws' })
    .sign(privateKey)
}
const importRequest = (file: string) => ({ params: { organisationId: story.home }, body: { file } })

test("a withdrawal date cannot be moved later, and the key's passes stay rejected", async () => {
  const at = { organisationId: testApp.node('甲镇党委').id }
  const phone = await (async () => {
    await issueTestPass(testApp, story, await registerDeparture(story, story.memberId))
    return bindPassToPhone(story.member)
  })()
  const outcome = async () => (await verify(await presentPass(phone), await fetchTrustBundle(testApp), new Date())).outcome
  expect(await outcome()).toBe('VALID')
  const { items } = await story.department.call(listTrustedKeys, { params: at })
  const kid = items[0]?.kid ?? ''
  await story.department.call(withdrawKey, { params: at, body: { kid, since: '2020-01-01T00:00:00+08:00', reason: '私钥外泄' } })
  expect(await outcome()).toBe('ISSUER_WITHDRAWN')
  const later = { params: at, body: { kid, since: new Date(Date.now() + 30_000).toISOString(), reason: '再停用一次' } }
  expect(await story.department.refusal(withdrawKey, later)).toMatchObject({ fields: [{ path: 'body.since' }] })
  expect(await outcome()).toBe('ISSUER_WITHDRAWN')
})

test('a withdrawn partner stays withdrawn when it is registered again', async () => {
  const other = await createPartner()
  await other.put('广东省', daysAgo(400))
  const roots = async () => {
    const { body } = await testApp.stranger.ask(getPassTrust, {})
    return (await openTrust(body as Uint8Array)).roots.map(({ name }) => name)
  }
  expect(await roots()).toContain('广东省')
  const body = { purpose: 'PARTNER' as const, kid: other.kid, since: `${daysAgo(100)}T00:00:00+08:00`, reason: '互认终止' }
  const { items } = await province.call(withdrawKey, { params: { organisationId }, body })
  expect(items.find(({ kid }) => kid === other.kid)).toMatchObject({ purpose: 'PARTNER', reason: '互认终止', withdrawnByName: '王海燕' })
  await other.put('广东', today)
  expect(await roots()).not.toContain('广东')
  const { items: after } = await province.call(listTrustedKeys, { params: { organisationId } })
  expect(after.find(({ kid }) => kid === other.kid)).toMatchObject({ name: '广东', validFrom: daysAgo(400), reason: '互认终止' })
  const refused = await story.secretary.refusal(importExchange, importRequest(await buildSignedFile(other, randomUUID(), [today])))
  expect(refused).toMatchObject({ code: 'EXCHANGE_UNTRUSTED' })
  expect(refused.detail).toContain(formatDayWithYear(daysAgo(100)).zh)
  // Only the province can withdraw a partner.
  expect(await story.department.refusal(withdrawKey, { params: { organisationId: testApp.node('甲县委').id }, body })).toMatchObject({
    status: 404,
  })
})

test('the root key in use cannot be withdrawn', async () => {
  const { items } = await province.call(listTrustedKeys, { params: { organisationId } })
  const root = items.find(({ purpose }) => purpose === 'ROOT')
  expect(root).toMatchObject({ name: '云南省', withdrawnAt: null })
  const body = { purpose: 'ROOT' as const, kid: root?.kid ?? '', since: new Date().toISOString(), reason: '轮换' }
  expect(await province.refusal(withdrawKey, { params: { organisationId }, body })).toMatchObject({ code: 'WRONG_STATE' })
})

test('items dated outside the absence, pass or partnership, or after the file, are skipped with a reason', async () => {
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 1)
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
  const registrationId = await registerDeparture(story, memberId)
  // An earlier test withdrew the committee's key, so create a new one.
  await createFloatingScenario(testApp)
  await issueTestPass(testApp, story, registrationId)
  const { copyId } = await bindPassToPhone(member)
  const other = await createPartner()
  await other.put('贵州省', daysAgo(35))
  const days = [today, '2099-01-01', daysAgo(60), daysAgo(33), daysAgo(36)]
  const { added, left } = await story.secretary.call(importExchange, importRequest(await buildSignedFile(other, copyId, days)))
  expect(added).toBe(1)
  expect(Object.fromEntries(left.map(({ why, n }) => [why.zh, n]))).toEqual({
    活动日期晚于文件日期: 1,
    早于互认起始日期: 2,
    早于发证日期: 1,
  })
  await story.secretary.call(takeStep, {
    params: { organisationId: story.home, registrationId, stepId: randomUUID() },
    body: { action: 'RETURN', on: daysAgo(1), note: '查验' },
  })
  expect((await story.secretary.call(importExchange, importRequest(await buildSignedFile(other, copyId, [today])))).left).toMatchObject([
    { why: { zh: '不在外出期间' }, n: 1 },
  ])
  const ahead = await story.secretary.refusal(importExchange, importRequest(await buildSignedFile(other, copyId, [today], '2099-01-01')))
  expect(ahead).toMatchObject({ code: 'EXCHANGE_UNTRUSTED' })
})

test("renaming a partner does not overwrite a colleague's name", async () => {
  const { kid, key, put } = await createPartner()
  await put('广东', today)
  await expectNoLostUpdate({
    readVersion: async () =>
      (await province.call(listTrustedKeys, { params: { organisationId } })).items.find((item) => item.kid === kid)?.version,
    save: (which, version) =>
      province.ask(putPartner, {
        params: { organisationId, kid },
        body: { name: `广东${which}`, areaCode: '44', key, since: today, version },
      }),
  })
})
