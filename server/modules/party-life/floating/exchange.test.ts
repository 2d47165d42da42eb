/** Tests signed exchange files between provinces, pass verification by third-party software, and misuse of passes and keys. */
import { randomUUID } from 'node:crypto'
import { StatusList } from '@sd-jwt/jwt-status-list'
import { calculateJwkThumbprint, CompactSign, compactVerify, decodeJwt, decodeProtectedHeader, importJWK, type JWK } from 'jose'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { takeStep } from '#contract/party-life/floating'
import { listParticipations } from '#contract/party-life/participations'
import {
  bindPass,
  getExchangeFile,
  getPassIssuer,
  getPassStatuses,
  importExchange,
  listTrustedKeys,
  putDoorCheck,
  putPartner,
  rotateIssuerKey,
  withdrawKey,
} from '#contract/party-life/passes'
import { type TestApp, createTestApp } from '#test-app'
import { verify } from '#pass'
import { withApproval } from '../../../test/drivers/approvals.ts'
import {
  startHostGathering,
  bindPassToPhone,
  passStepRequest,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  presentPass,
  type FloatingScenario,
  today,
  fetchTrustBundle,
} from '../../../test/drivers/floating.ts'

let testApp: TestApp
let story: FloatingScenario
let province: { kid: string; privateKey: CryptoKey }

const algorithm = { name: 'ECDSA', namedCurve: 'P-256' } as const

beforeAll(async () => {
  testApp = await createTestApp()
  const pair = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', pair.publicKey)
  const key = { kty: 'EC', crv: 'P-256', x, y } as const
  province = { kid: await calculateJwkThumbprint(key), privateKey: pair.privateKey }
  const department = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const params = { organisationId: testApp.node('省委').id, kid: province.kid }
  const request = { params, body: { name: '广东省', areaCode: '44', key, since: today } }
  await withApproval(await testApp.signIn('ORG_DEPARTMENT', '省委'), () => department.call(putPartner, request))
})
afterAll(() => testApp.close())
beforeEach(async () => {
  story = await createFloatingScenario(testApp)
})

const signExchangeFile = (content: object, { kid, privateKey } = province, typ = 'yigongli-participations+jws') =>
  new CompactSign(new TextEncoder().encode(JSON.stringify(content))).setProtectedHeader({ alg: 'ES256', kid, typ }).sign(privateKey)

const buildParticipationFile = (copyId: string) => ({
  fileId: randomUUID(),
  madeOn: today,
  host: '东莞市长安镇党群服务中心',
  items: [{ id: randomUUID(), copyId, on: today, title: '主题党日', kinds: ['THEME_DAY'], attendance: 'PRESENT', recordedBy: '何某' }],
})

const importAt = (file: string) => story.secretary.ask(importExchange, { params: { organisationId: story.home }, body: { file } })
const codeOf = ({ body }: { body: unknown }) => (body as { code?: string }).code

test("a partner province's file is imported once, and an altered file or unknown signer is rejected", async () => {
  const registrationId = await registerDeparture(story, story.memberId, { destination: { areaCode: '441900', place: '东莞', fixed: true } })
  await issueTestPass(testApp, story, registrationId)
  const { copyId } = await bindPassToPhone(story.member)
  const introduction = await story.secretary.ask(getExchangeFile, { params: { organisationId: story.home, registrationId } })
  const { certifiers } = testApp.app.services.secrets
  const { payload } = await compactVerify(String(introduction.body), await importJWK(certifiers[0]?.publicKey as JWK, 'ES256'))
  expect(new TextDecoder().decode(payload)).toContain('甲村党支部')

  const file = await signExchangeFile(buildParticipationFile(copyId))
  expect((await importAt(file)).body).toMatchObject({ from: '广东省 东莞市长安镇党群服务中心', added: 1, repeated: 0, left: [] })
  expect((await importAt(file)).body).toMatchObject({ added: 0, repeated: 1 })
  const [head = '', body = '', signature = ''] = file.split('.')
  const altered = `${head}.${body.slice(0, 20)}${body[20] === 'A' ? 'B' : 'A'}${body.slice(21)}.${signature}`
  expect(codeOf(await importAt(altered))).toBe('EXCHANGE_DAMAGED')
  const unknownKey = await crypto.subtle.generateKey(algorithm, true, ['sign', 'verify'])
  expect(
    codeOf(await importAt(await signExchangeFile(buildParticipationFile(copyId), { kid: 'x', privateKey: unknownKey.privateKey }))),
  ).toBe('EXCHANGE_UNKNOWN')
  expect(
    codeOf(
      await importAt(await signExchangeFile(buildParticipationFile(copyId), { kid: province.kid, privateKey: unknownKey.privateKey })),
    ),
  ).toBe('EXCHANGE_DAMAGED')
  expect(codeOf(await importAt(await signExchangeFile({ nothing: true })))).toBe('EXCHANGE_CONTENT')
  expect(
    codeOf(await importAt(await signExchangeFile(buildParticipationFile(copyId), { kid: 'a\0', privateKey: unknownKey.privateKey }))),
  ).toBe('EXCHANGE_DAMAGED')
  expect(codeOf(await importAt('今天'))).toBe('EXCHANGE_DAMAGED')
  expect((await importAt(await signExchangeFile(buildParticipationFile(randomUUID())))).body).toMatchObject({ added: 0, left: [{ n: 1 }] })

  const { items } = await story.secretary.call(listParticipations, {
    params: { organisationId: story.home },
    query: { memberId: story.memberId },
  })
  expect(items).toHaveLength(1)
  expect(items[0]).toMatchObject({ hostId: null, hostName: '广东省 东莞市长安镇党群服务中心', attendance: 'PRESENT' })
})

test('a third-party verifier finds the keys and status list at the URLs in the JWT form of the pass', async () => {
  const registrationId = await registerDeparture(story, story.memberId)
  await issueTestPass(testApp, story, registrationId)
  const pair = await crypto.subtle.generateKey(algorithm, false, ['sign', 'verify'])
  const { x = '', y = '' } = await crypto.subtle.exportKey('jwk', pair.publicKey)
  const { twin } = await story.member.call(bindPass, { params: { copyId: randomUUID() }, body: { kty: 'EC', crv: 'P-256', x, y } })
  const [jwt = ''] = twin.split('~')
  const { issuer, jwks } = await testApp.stranger.call(getPassIssuer)
  const { iss, status } = decodeJwt<{ status: { status_list: { idx: number; uri: string } } }>(jwt)
  expect(iss).toBe(issuer)
  const key = jwks.keys.find(({ kid }) => kid === decodeProtectedHeader(jwt).kid)
  await compactVerify(jwt, await importJWK(key as JWK, 'ES256'))
  const { idx, uri } = status.status_list
  const [county = '', list = ''] = uri.split('/').slice(-2)
  const currentStatus = async () => {
    const { body } = await testApp.stranger.ask(getPassStatuses, { params: { county, list: Number(list) } })
    const text = String(body)
    const certifier = testApp.app.services.secrets.certifiers[0]?.publicKey as JWK
    await compactVerify(text, await importJWK(certifier, 'ES256'))
    const statusList = decodeJwt<{ status_list: { bits: 2; lst: string } }>(text).status_list
    return StatusList.decompressStatusList(statusList.lst, statusList.bits).getStatus(idx)
  }
  expect(await currentStatus()).toBe(0)
  await story.committee.call(takeStep, passStepRequest(testApp, registrationId, 'REVOKE'))
  expect(await currentStatus()).toBe(1)
})

test('a pass shown at two gatherings at once can be admitted at both, and the second check is flagged', async () => {
  const registrationId = await registerDeparture(story, story.memberId)
  await issueTestPass(testApp, story, registrationId)
  const phone = await bindPassToPhone(story.member)
  const presented = await presentPass(phone)
  const checks = []
  for (const gatheringId of [await startHostGathering(story), await startHostGathering(story)]) {
    const params = { organisationId: story.branch, gatheringId, checkId: randomUUID() }
    const body = { presented, deviceAt: new Date().toISOString(), admitted: true }
    checks.push(await story.hostBranch.call(putDoorCheck, { params, body }))
  }
  expect(checks.map(({ elsewhere, admitted }) => [elsewhere, admitted])).toEqual([
    [false, true],
    [true, true],
  ])
})

test('withdrawing a leaked key leaves the passes of other committees valid', async () => {
  const registrationId = await registerDeparture(story, story.memberId)
  await issueTestPass(testApp, story, registrationId)
  const phone = await bindPassToPhone(story.member)
  const organisationId = testApp.node('甲镇党委').id
  // A second committee issues a pass with its own key.
  const [otherId = ''] = await testApp.addMembers('丙村党支部', 1)
  const other = {
    ...story,
    secretary: story.hostBranch,
    home: story.branch,
    committee: await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委'),
    member: await testApp.signIn('MEMBER', '丙村党支部', { memberId: otherId }),
  }
  const otherTown = testApp.node('乙镇党委').id
  const department = await testApp.signIn('ORG_DEPARTMENT', '乙县委')
  await department.call(rotateIssuerKey, { params: { organisationId: otherTown, keyId: randomUUID() } })
  const elsewhere = await registerDeparture(other, otherId)
  await other.committee.call(takeStep, {
    params: { organisationId: otherTown, registrationId: elsewhere, stepId: randomUUID() },
    body: { action: 'ISSUE', on: today },
  })
  const otherPhone = await bindPassToPhone(other.member)
  const outcomes = async () => {
    const trust = await fetchTrustBundle(testApp)
    return [
      (await verify(await presentPass(phone), trust, new Date())).outcome,
      (await verify(await presentPass(otherPhone), trust, new Date())).outcome,
    ]
  }
  expect(await outcomes()).toEqual(['VALID', 'VALID'])
  const { items } = await story.department.call(listTrustedKeys, { params: { organisationId } })
  for (const { kid } of items.filter(({ withdrawnAt }) => withdrawnAt === null)) {
    const body = { kid, since: '2020-01-01T00:00:00+08:00', reason: '私钥外泄' }
    await story.department.call(withdrawKey, { params: { organisationId }, body })
  }
  expect(await outcomes()).toEqual(['ISSUER_WITHDRAWN', 'VALID'])
})
