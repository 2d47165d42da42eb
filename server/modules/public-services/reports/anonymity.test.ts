/** Tests that reporters stay anonymous everywhere, and that anonymous input is handled safely. */
import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import * as cases from '#contract/core/cases'
import * as office from '#contract/public-services/dispatch'
import * as contract from '#contract/public-services/reports'
import { type TestApp, createTestApp } from '#test-app'
import { setClock, sql } from '#platform'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { readAllFiles, findTablesContaining } from '../../../test/readers/leakMarkers.ts'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs, runJobToEnd } from '../../../test/harness/passTime.ts'
import {
  reportRequest,
  city,
  community,
  createGrid,
  joinTestReport,
  newToken,
  solidColourPhoto,
  submitTestReport,
  uploadReportFile,
} from '../../../test/drivers/reporting.ts'

let testApp: TestApp
let centre: Desk, head: Desk, urban: Desk, mayor: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  await createGrid(testApp)
  centre = await deskAt(testApp, '起晓燕', city, 'ANY')
  head = await deskAt(testApp, '李春华', city, 'ANY', 'AGENCY_HEAD')
  urban = await deskAt(testApp, '罗有才', city, 'URBAN')
  mayor = await deskAt(testApp, '钱大有', city, undefined, 'AGENCY_HEAD')
})
afterAll(() => testApp.close())

const rubbish = { category: 'E0102', ownership: 'PUBLIC' }
const reporter = { name: '金丝雀', phone: '19877665544' }
const caseParams = ({ organisationId }: Desk, caseId: string) => ({ params: { organisationId, caseId } })
const listPublicItems = async (area = community) => (await testApp.stranger.call(contract.listPublicReports, { query: { area } })).items

test("a signed-in reporter's name, phone, account, device, IP address and camera leak into no table, file or response", async () => {
  const member = await testApp.signIn('MEMBER', '甲村党支部')
  const own = [member.accountId, member.postId, member.headers['x-device-id'] ?? '']
  const before = await findTablesContaining(testApp.url, own)
  const photo = await solidColourPhoto('green')
    .withExif({ IFD0: { Model: 'CANARY-CAMERA' } })
    .toBuffer()
  expect(photo.includes('CANARY-CAMERA')).toBe(true)
  const fileIds = [await uploadReportFile(member, Buffer.concat([photo, Buffer.from('<script>CANARY-TAIL')]))]
  const submitted = await submitTestReport(member, { what: '我是金丝雀，电话19877665544、198 7766 5544，桥头有垃圾', fileIds, reporter })
  await member.call(contract.putReport, { ...reportRequest(), from: '203.0.113.77' })
  await centre.take(submitted.id, 'dispatch', rubbish)
  await urban.take(submitted.id, 'fix', { note: '已清运' })
  await submitted.say({ step: 'reopen', note: '金丝雀说还在' })
  await testApp.catchUp()
  const canaries = [reporter.name, reporter.phone, '7766 5544', 'CANARY-', '203.0.113.77', submitted.token.secret]
  expect(await findTablesContaining(testApp.url, ['桥头有垃圾']), 'the search finds text that is known to be stored').toEqual([
    'reports.report',
  ])
  expect(await findTablesContaining(testApp.url, canaries)).toEqual([])
  expect(await findTablesContaining(testApp.url, own)).toEqual(before)
  expect(before.filter((table) => /event|audit|file|cases|reports/.test(table))).toEqual([])
  const read = [
    await listPublicItems(),
    await centre.person.call(office.getReport, caseParams(centre, submitted.id)),
    await urban.person.call(cases.revealCase, { ...caseParams(urban, submitted.id), purpose: '核对' }),
  ]
  for (const content of [Buffer.from(JSON.stringify(read)), ...(await readAllFiles(testApp.dataDir))])
    expect(canaries.filter((canary) => content.includes(canary))).toEqual([])
})

test('a reporter who gave a phone number receives the link and a message at each step', async () => {
  const submitted = await submitTestReport(testApp.stranger, { reporter: { phone: '19800000001' } })
  await joinTestReport(testApp.stranger, submitted.id, '19800000002')
  await centre.take(submitted.id, 'dispatch', rubbish)
  await runQueuedJobs(testApp.app, 'reports.tellHolders')
  for (const to of ['19800000001', '19800000002'])
    await expect
      .poll(() => testApp.messages.filter(({ phone }) => phone === to).map(({ text }) => text))
      .toEqual([expect.stringMatching(/\/snap\/.*#/), expect.stringContaining('办理中')])
})

test('revealing a reporter needs a second approver, works once for one purpose, and is shown to the reporter', async () => {
  const submitted = await submitTestReport(testApp.stranger, { reporter })
  await centre.take(submitted.id, 'dispatch', rubbish)
  const request = { ...caseParams(centre, submitted.id), purpose: '涉及人身安全' }
  const refusal = async (desk: Desk, more = {}) =>
    (await desk.person.refusal(office.unsealReporter, { ...request, ...caseParams(desk, submitted.id), ...more })).code
  expect([await refusal(urban), await refusal(centre)]).toEqual(['WRONG_STATE', 'AGREEMENT_NEEDED'])
  const agreementId = (await head.person.call(listAgreements)).others[0]?.id ?? ''
  await head.person.call(decideAgreement, { params: { agreementId }, body: { agreed: true } })
  expect([await refusal(head), await refusal(centre, { purpose: '好奇' })]).toEqual(['AGREEMENT_NEEDED', 'AGREEMENT_NEEDED'])
  expect(await centre.waiting()).toContain('已同意查看反映人')
  expect(await centre.person.call(office.unsealReporter, request)).toEqual(reporter)
  expect(await refusal(centre)).toBe('AGREEMENT_NEEDED')
  expect((await submitted.follow()).unsealed).toMatchObject([{ office: '楚雄市政务服务管理局', purpose: request.purpose }])
})

test('only the discipline office reads a complaint, or the next higher one if the complaint names its staff', async () => {
  const [county, prefecture] = [
    await deskAt(testApp, '高正清', city, 'DISCIPLINE'),
    await deskAt(testApp, '州里人', '532300000000', 'DISCIPLINE'),
  ]
  const { id, number } = await submitTestReport(testApp.stranger, { what: '钱大有收好处', category: 'E0102', reporter })
  expect(await county.waiting()).toEqual(['检举控告：纪委监委已收到'])
  expect((await listPublicItems()).map((one) => one.id)).not.toContain(id)
  for (const where of [mayor, county]) {
    expect((await mayor.person.ask(cases.getCase, caseParams(where, id))).status).toBe(404)
    for (const query of [{ q: number }, { view: 'all' }, { view: 'open' }] as const)
      expect((await mayor.person.call(cases.listCases, { params: { organisationId: where.organisationId }, query })).items).toEqual([])
  }
  await county.person.refusal(office.unsealReporter, { ...caseParams(county, id), purpose: '核实检举' })
  expect(JSON.stringify(await mayor.person.call(listAgreements))).not.toContain('核实检举')
  const moved = await deskAt(testApp, '钱大有', city, 'DISCIPLINE')
  expect((await moved.person.ask(cases.getCase, caseParams(moved, id))).status, 'still hidden after a change of post').toBe(404)
  const misfiled = await submitTestReport(testApp.stranger, { what: '高 正清不办事' })
  await centre.take(misfiled.id, 'divert')
  expect([await prefecture.waiting(), (await misfiled.follow()).category]).toEqual([['检举控告：纪委监委已收到'], 'PERSON'])
  expect(JSON.stringify(await centre.person.call(office.getReport, caseParams(centre, misfiled.id)))).not.toContain('正清')
})

test('the public and joiners see no text or photo until the centre publishes it, and no exact location', async () => {
  const { stranger } = testApp
  const fileId = await uploadReportFile(stranger, await solidColourPhoto('grey').toBuffer())
  const { id } = await submitTestReport(stranger, {
    what: '王八蛋乱倒垃圾',
    address: '3栋',
    spot: [101.52137, 25.05311],
    fileIds: [fileId],
  })
  const { follow, token } = await joinTestReport(stranger, id)
  const photo = async () => [
    (await stranger.ask(contract.getPublicPhoto, { params: { caseId: id, fileId } })).status,
    (await stranger.ask(contract.getFollowedFile, { ...token, params: { ...token.params, fileId } })).status,
  ]
  expect((await listPublicItems())[0]).toMatchObject({ id, spot: [101.522, 25.054], summary: '', others: 1 })
  expect(JSON.stringify(await follow())).not.toMatch(/乱倒|3栋/)
  expect(await photo()).toEqual([404, 404])
  await centre.person.call(office.publishReport, { ...caseParams(centre, id), body: { summary: '王八蛋乱倒垃圾', photoIds: [fileId] } })
  expect([(await listPublicItems())[0]?.summary, await photo()]).toEqual(['***乱倒垃圾', [200, 200]])
  await centre.take((await submitTestReport(stranger, { areaCode: '532301102210', spot: [101.55, 25.1] })).id, 'dispatch', rubbish)
  expect(await listPublicItems('532301102210')).toMatchObject([{ areaName: '东瓜镇', spot: null }])
  expect(await listPublicItems('532301102203'), 'filtering by village does not reveal the location').toEqual(
    await listPublicItems('532301102210'),
  )
})

test('a public text that is based on an old version is refused', async () => {
  const report = caseParams(centre, (await submitTestReport(testApp.stranger, { spot: [101.53, 25.06] })).id)
  await expectNoLostUpdate({
    readVersion: async () => (await centre.person.call(office.getReport, report)).centre?.publicVersion,
    save: (which, version) =>
      centre.person.ask(office.publishReport, { ...report, body: { summary: `路边有${which + 1}堆垃圾`, photoIds: [], version } }),
  })
})

test('a report that names centre staff becomes a complaint, and a joiner sees neither the exact time nor the village', async () => {
  const { stranger } = testApp
  expect(await (await submitTestReport(stranger, { address: '李春华家门口' })).follow()).toMatchObject({
    category: 'PERSON',
    phone: '12388',
  })
  const fileId = await uploadReportFile(stranger, await solidColourPhoto('pink').toBuffer())
  const submitted = await submitTestReport(stranger, { areaCode: '532301102203', fileIds: [fileId] })
  const station = await deskAt(testApp, '村里人', '532301102203')
  await centre.take(submitted.id, 'dispatch', { ...rubbish, to: 'VILLAGE' })
  const { areaName, line, before } = await submitted.follow()
  const read = JSON.stringify(await (await joinTestReport(stranger, submitted.id)).follow())
  expect([areaName, line[0]?.at ?? ''].filter((part) => read.includes(part))).toEqual([])
  expect(await station.refused(submitted.id, 'fix', { note: '好了', after: before }), 'the original photo cannot prove the repair').toBe(
    'body.answers.after',
  )
})

test('invalid input is rejected with its field, a rotated photo is turned upright, and a secret can be replaced', async () => {
  const { stranger } = testApp
  const faults = { what: '', fileIds: Array.from({ length: 30 }, () => randomUUID()), spot: [116.4, 39.9], areaCode: city, category: 'X' }
  for (const [field, value] of Object.entries(faults))
    expect((await stranger.refusal(contract.putReport, reportRequest({ [field]: value }))).fields[0]?.path).toBe(`body.${field}`)
  const turned = await solidColourPhoto('red').withMetadata({ orientation: 6 }).toBuffer()
  await expect(uploadReportFile(stranger, Buffer.from('\0\0\0\x18ftypheic'))).rejects.toThrow('HEIC')
  await expect(uploadReportFile(stranger, turned.subarray(0, 200))).rejects.toThrow('FILE_NOT_READABLE')
  await expect(uploadReportFile(stranger, Buffer.from('%PDF-1.4'))).rejects.toThrow('FILE_TYPE_REFUSED')
  const fileId = await uploadReportFile(stranger, turned)
  const { token, follow } = await submitTestReport(stranger, { fileIds: [fileId] })
  await expect(submitTestReport(stranger, { what: '偷别人的照片', fileIds: [fileId] })).rejects.toThrow('FILE_MISSING')
  const { secret } = newToken()
  await stranger.call(contract.replaceReportSecret, { ...token, body: { secret } })
  await expect(follow()).rejects.toThrow('NOT_FOUND')
  const kept = await stranger.call(contract.getFollowedFile, { secret, params: { ...token.params, fileId } })
  expect(await sharp(kept as Buffer).metadata()).toMatchObject({ width: 60, height: 80 })
  const direct = {
    params: { caseId: randomUUID() },
    body: { procedure: 'report', version: 1, areaCode: community, answers: { category: 'E0102' } },
  }
  expect((await urban.person.refusal(cases.openMyCase, direct)).fields[0]?.path, 'a report cannot be linked to an account').toBe(
    'body.procedure',
  )
})

test('a burst from one network is rate limited without affecting other networks', async () => {
  // Start at the beginning of a rate-limit window.
  setClock(new Date(Math.ceil(Date.now() / 600_000) * 600_000 + 1000))
  const statuses = []
  for (let n = 0; n < 62; n += 1)
    statuses.push((await testApp.stranger.ask(contract.putReport, { ...reportRequest(), from: '198.51.100.9' })).status)
  expect(statuses.slice(58)).toEqual([200, 200, 429, 429])
  await submitTestReport(testApp.stranger)
})

test("the reporter's identity and exact coordinates are purged 180 days after closing", async () => {
  const { id, token } = await submitTestReport(testApp.stranger, { reporter, spot: [101.52, 25.05] })
  await centre.take(id, 'elsewhere', { owner: '供电局', note: '是电杆' })
  setClock(new Date(Date.now() + 20 * 86_400_000))
  await runJobToEnd(testApp.app, 'cases.keepTime')
  async function keptAfter(days: number) {
    setClock(new Date(Date.now() + days * 86_400_000))
    await runJobToEnd(testApp.app, 'reports.forgetOld')
    const kept = sql`select from reports.reporter where id = ${token.params.tokenId} union all select from reports.report where id = ${id} and spot is not null`
    return (await testApp.inside((ctx) => ctx.query(kept))).length
  }
  expect([await keptAfter(170), await keptAfter(12)]).toEqual([2, 0])
})
