/**
 * Tests isolation: of the accused from the accusation, of read-only offices from later details, and of reporters of one issue from each
 * other.
 */
import { randomUUID } from 'node:crypto'
import sharp from 'sharp'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import * as cases from '#contract/core/cases'
import * as office from '#contract/public-services/dispatch'
import { putFile } from '#contract/portal/files'
import { listNotifications } from '#contract/portal/notifications'
import * as contract from '#contract/public-services/reports'
import { type TestApp, createTestApp } from '#test-app'
import { sql } from '#platform'
import { nodeAnswer, type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { interleave } from '../../../test/harness/interleave.ts'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'
import {
  reportRequest,
  city,
  createGrid,
  joinTestReport,
  solidColourPhoto,
  submitTestReport,
  uploadReportFile,
} from '../../../test/drivers/reporting.ts'
import { createWavTone } from '../../../test/fixtures/audio.ts'
import { afterRetention } from '../../../test/drivers/retention.ts'

let testApp: TestApp
let centre: Desk, head: Desk, urban: Desk, housing: Desk, discipline: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  centre = await deskAt(testApp, '起晓燕', city, 'ANY')
  head = await deskAt(testApp, '王伟', city, 'ANY', 'AGENCY_HEAD')
  urban = await deskAt(testApp, '罗有才', city, 'URBAN')
  housing = await deskAt(testApp, '张立新', city, 'HOUSING')
  discipline = await deskAt(testApp, '高正清', city, 'DISCIPLINE')
})
afterAll(() => testApp.close())

const rubbish = { category: 'E0102', ownership: 'PUBLIC' }
const note = { note: '看过了' }
const village = '532530102201'
const caseParams = ({ organisationId }: Desk, caseId: string) => ({ params: { organisationId, caseId } })
const read = (desk: Desk, caseId: string) => desk.person.call(office.getReport, caseParams(desk, caseId))
const send = (what: string, more: Parameters<typeof submitTestReport>[1] = {}) => submitTestReport(testApp.stranger, { what, ...more })
const photo = async (colour: string) => uploadReportFile(testApp.stranger, await solidColourPhoto(colour).toBuffer())

async function createDuplicate({ number: original }: { number: string }, what: string) {
  const second = await send(what)
  await centre.take(second.id, 'duplicate', { original })
  return second
}

test('a report that mentions an official needs review before assignment, but an ordinary issue does not become a complaint', async () => {
  for (const what of ['井盖没了，跟物业主任说了也不作为', '罗有才天天不来', '王伟小区有垃圾']) {
    const { id, follow } = await send(what)
    expect((await read(centre, id)).row, what).toMatchObject({ mentions: true, proposed: null })
    expect(await centre.refused(id, 'dispatch', rubbish)).toContain('确认非检举控告后方可派单')
    await centre.take(id, 'vouch')
    await centre.take(id, 'dispatch', rubbish)
    expect((await follow()).line).toHaveLength(2)
  }
  expect((await (await send('王伟收了我的钱')).follow()).category).toBe('PERSON')
  const submitted = await send('垃圾')
  await centre.take(submitted.id, 'dispatch', rubbish)
  await urban.take(submitted.id, 'fix', note)
  await expect(submitted.say({ step: 'reopen', note: '罗有才骂我' })).rejects.toThrow('请勿填写人名')
  await submitted.say({ step: 'reopen', note: '垃圾还在，物业主任不作为' })
})

test("a complaint about an ordinary issue returns as a report with only the discipline office's text", async () => {
  const submitted = await send('有人违纪，井盖都不换')
  await discipline.take(submitted.id, 'toCentre', { thing: '井盖坏了' })
  const { id, category } = await submitted.follow()
  expect(category).toBe('C0101')
  expect(JSON.stringify(await read(centre, id))).not.toContain('违纪')
})

test('a report is screened again when it moves to another county', async () => {
  await deskAt(testApp, '段永平', '532530000000', undefined, 'AGENCY_HEAD')
  const submitted = await send('段永平家门口乱搭')
  await centre.take(submitted.id, 'relocate', { station: await nodeAnswer(testApp, agencyId(village)) })
  expect((await submitted.follow()).category).toBe('PERSON')
})

test('a former unit sees neither follow-ups nor the conversion to a complaint, and a merged report continues separately', async () => {
  const submitted = await send('乱搭')
  await centre.take(submitted.id, 'dispatch', { ...rubbish, to: 'HOUSING' })
  const second = await createDuplicate(submitted, '第二个人的话')
  await housing.take(submitted.id, 'notOurs', { ...note, to: 'URBAN' })
  await urban.take(submitted.id, 'fix', note)
  await submitted.say({ step: 'reopen', note: '从阳台看还在' })
  const knows = async (desk: Desk) => JSON.stringify(await desk.person.call(cases.getCase, caseParams(desk, submitted.id))).includes('阳台')
  expect([await knows(housing), await knows(urban), await knows(centre)]).toEqual([false, true, true])
  await centre.take(submitted.id, 'recall', note)
  await centre.take(submitted.id, 'divert')
  for (const desk of [housing, urban]) expect((await desk.person.ask(cases.getCase, caseParams(desk, submitted.id))).status).toBe(404)
  expect(await second.follow()).toMatchObject({ what: '第二个人的话', joined: false, isOpen: true })
})

test('the first reporter cannot read the follow-ups of a merged report or override its objection', async () => {
  const his = await send('我家楼顶')
  const hers = await createDuplicate(his, '隔壁楼顶')
  await centre.take(his.id, 'dispatch', rubbish)
  await urban.take(his.id, 'fix', note)
  const fileId = await photo('olive')
  await hers.say({ step: 'reopen', note: '从阳台看还在', fileIds: [fileId] })
  expect(JSON.stringify(await his.follow())).not.toMatch(new RegExp(`阳台|${fileId}`))
  expect((await hers.follow()).now?.zh, 'the exact time is hidden').not.toMatch(/\d:\d/)
  await urban.take(his.id, 'fix', note)
  await his.say({ step: 'confirm' })
  expect((await read(centre, his.id)).row.state).toBe('CHECK')
  expect(await his.follow()).toMatchObject({ stateWords: { zh: '已解决' }, now: { zh: expect.stringContaining('无需操作') } })
  expect((await hers.follow()).stateWords.zh, 'she objected').toBe('中心复查中')
  await hers.withdraw()
  expect(JSON.stringify(await read(centre, his.id))).not.toContain('阳台')
  expect(await testApp.inside((ctx) => ctx.query(sql`select from platform.file where id = ${fileId}`))).toEqual([])
})

test('a reporter can split off a wrongly merged report, and repeating the request changes nothing', async () => {
  const first = await send('东头的垃圾')
  const second = await createDuplicate(first, '西头的垃圾')
  await second.say({ step: 'apart' })
  const own = await second.follow()
  await second.say({ step: 'apart' })
  expect(await second.follow()).toMatchObject({ id: own.id, what: '西头的垃圾', joined: false, steps: [] })
  expect([(await first.follow()).others, (await read(centre, own.id)).row.state]).toEqual([0, 'NEW'])
})

test('follow-ups move with their author when reports are split or relocated, and the remaining reporter can confirm', async () => {
  for (const leaves of ['she', 'it']) {
    const his = await send('东头')
    const hers = await createDuplicate(his, '西头')
    await centre.take(his.id, 'reject', note)
    const fileId = await photo(leaves === 'she' ? 'navy' : 'gold')
    await hers.say({ step: 'object', note: '从阳台看得到', fileIds: [fileId] })
    if (leaves === 'she') await hers.say({ step: 'apart' })
    else await centre.take(his.id, 'relocate', { station: await nodeAnswer(testApp, agencyId(village)) })
    expect(await hers.follow()).toMatchObject({ what: '西头\n从阳台看得到', before: [{ fileId }] })
    expect(JSON.stringify([await centre.person.call(cases.getCase, caseParams(centre, his.id)), await his.follow()])).not.toContain('阳台')
    await hers.withdraw()
    expect(await testApp.inside((ctx) => ctx.query(sql`select from platform.file where id = ${fileId}`))).toEqual([])
  }
  const first = await send('南头')
  const [heir, other] = [await createDuplicate(first, '北头'), await joinTestReport(testApp.stranger, first.id)]
  await first.withdraw()
  await heir.say({ step: 'apart' })
  await centre.take(first.id, 'dispatch', rubbish)
  await urban.take(first.id, 'fix', note)
  expect((await other.follow()).steps).toContain('confirm')
})

test('a withdrawal during a concurrent merge never returns 404', async () => {
  const { number: original } = await send('原来的')
  for (let n = 0; n < 4; n += 1) {
    const submitted = await send('重复的')
    const [, { status }] = await Promise.all([
      centre.take(submitted.id, 'duplicate', { original }).catch(() => {}),
      testApp.stranger.ask(contract.withdrawReport, submitted.token),
    ])
    expect([200, 409]).toContain(status)
  }
})

test.each([
  ['tracking still works', contract.followReport, 200],
  ['a withdrawal is told to retry', contract.withdrawReport, 409],
])('if a report is merged just after its token was checked, %s', async (_name, operation, status) => {
  const [{ number: original }, submitted] = [await send('原来的'), await send('重复的')]
  const request = () => testApp.stranger.ask(operation, submitted.token)
  const merge = () => centre.take(submitted.id, 'duplicate', { original })
  expect(await interleave(request, /from reports\.token/, merge)).toMatchObject({ status })
  expect(await request()).toMatchObject({ status: 200 })
})

test("an erased reporter cannot be revealed, and erasure keeps a worker's photo in their other reports", async () => {
  const [submitted, other] = [await send('垃圾', { reporter: { name: '金丝雀' } }), await send('垃圾')]
  const fileId = randomUUID()
  const { name, mediaType } = await urban.person.call(putFile, {
    params: { fileId },
    query: { name: '后' },
    body: await solidColourPhoto('teal').toBuffer(),
  })
  for (const { id, say } of [submitted, other]) {
    await centre.take(id, 'dispatch', rubbish)
    await urban.take(id, 'fix', { ...note, after: [{ fileId, name, mediaType }] })
    await say({ step: 'confirm' })
    if ((await read(centre, id)).row.state === 'CHECK') await centre.take(id, 'pass', note)
  }
  await afterRetention(testApp, submitted.id, () =>
    head.person.call(cases.eraseCase, { ...caseParams(head, submitted.id), purpose: '删除' }),
  )
  expect((await centre.person.refusal(office.unsealReporter, { ...caseParams(centre, submitted.id), purpose: '核实' })).detail).toContain(
    '已删除',
  )
  expect((await testApp.stranger.ask(contract.getFollowedFile, { ...other.token, params: { ...other.token.params, fileId } })).status).toBe(
    200,
  )
})

test('a grid cannot claim locations in another county, and coordinates outside a community are not published', async () => {
  const spot = [101.52137, 25.05311] as const
  const placed = async () => (await testApp.stranger.call(contract.getSurroundings, { body: { spot } })).area?.name
  await createGrid(testApp)
  expect(await placed()).toBe('彝人古镇社区')
  const unplaced = reportRequest({ what: '有人受贿', areaCode: undefined, spot })
  expect((await testApp.stranger.refusal(contract.putReport, unplaced)).fields[0]?.path).toBe('body.areaCode')
  await expect(createGrid(testApp, village, '98,22 106,22 106,29')).rejects.toThrow('body.answers.outline')
  await createGrid(testApp, village, '101.521,25.053 101.522,25.053 101.521,25.054')
  expect(await placed()).toBeUndefined()
  const [inside, outside] = [await send('垃圾', { spot }), await send('垃圾', { spot: [103.15137, 22.62219] })]
  const { items } = await testApp.stranger.call(contract.listPublicReports, { query: { area: city, limit: 2 } })
  expect(items).toMatchObject([
    { id: outside.id, spot: null },
    { id: inside.id, spot: [101.522, 25.054] },
  ])
})

test('a village is named publicly from its sixth report, and its reports appear only after assignment', async () => {
  const area = '532301102203'
  const shown = async () =>
    (await testApp.stranger.call(contract.listPublicReports, { query: { area } })).items.map(({ areaName }) => areaName)
  for (let n = 0; n < 6; n += 1) {
    const { id } = await send('垃圾', { areaCode: area })
    expect(await shown()).toHaveLength(n)
    await centre.take(id, 'dispatch', rubbish)
  }
  expect((await shown()).map((name) => name === '东瓜镇')).toEqual([false, true, true, true, true, true])
})

test('an SMS contains no text chosen by the sender, its link opens the report, and all who joined receive one', async () => {
  const token = { params: { tokenId: randomUUID() }, secret: 'TEL-13800138000-REFUND-500' }
  await testApp.stranger.call(contract.putReport, reportRequest({ reporter: { phone: '19800000009' } }, token))
  await expect.poll(() => testApp.messages).toHaveLength(1)
  const [, secret = ''] = testApp.messages[0]?.text.split('#') ?? []
  expect(secret).not.toContain('REFUND')
  const { id } = await testApp.stranger.call(contract.followReport, { ...token, secret })
  for (let n = 0; n < 201; n += 1) await joinTestReport(testApp.stranger, id, `${19_810_000_000 + n}`)
  await centre.take(id, 'dispatch', rubbish)
  await runQueuedJobs(testApp.app, 'reports.tellHolders')
  const written = sql<{ count: number }>`select count(*)::int from platform.outgoing`
  await expect
    .poll(async () => (await testApp.inside((ctx) => ctx.get(written))).count + testApp.messages.length)
    .toBeGreaterThanOrEqual(404)
})

test('a second voice note and a huge image are rejected, and identical photos and text give one report', async () => {
  const voice = () => uploadReportFile(testApp.stranger, createWavTone(8000))
  const spoken = await send('', { fileIds: [await voice()], helped: true })
  expect(await read(centre, spoken.id)).toMatchObject({ row: { source: 'HELPED' }, story: { before: [{ name: '录音' }] } })
  await expect(send('两段', { fileIds: [await voice(), await voice()] })).rejects.toThrow('一段录音')
  const huge = await sharp({ create: { width: 2100, height: 2100, channels: 3, background: 'red' } })
    .png()
    .toBuffer()
  await expect(uploadReportFile(testApp.stranger, huge)).rejects.toThrow('图片过大')
  const numberOf = async (...colours: string[]) => (await send('两张', { fileIds: await Promise.all(colours.map(photo)) })).number
  const first = await numberOf('red', 'blue')
  expect([await numberOf('blue', 'red'), await numberOf('red', 'green')].map((number) => number === first)).toEqual([true, false])
  const long = async (end: string) => (await send('垃圾没人收，'.repeat(40) + end, { fileIds: [await photo('pink')] })).number
  const originalNumber = await long('')
  expect([await long(''), await long('里面有针头')].map((number) => number === originalNumber)).toEqual([true, false])
})

test('an urgent report is not joined to one that is due later, by the centre or by its photo', async () => {
  const pothole = await send('路上有洞', { category: 'C0201', fileIds: [await photo('coral')] })
  const manhole = await send('井盖没了小孩掉入', { category: 'C0101' })
  const merge = () => centre.refused(manhole.id, 'duplicate', { original: pothole.number })
  expect(await merge()).toBe('body.answers.original')
  await centre.take(pothole.id, 'dispatch', { category: 'C0201', ownership: 'PUBLIC' })
  expect(await merge()).toBe('body.answers.original')
  const resent = await send('路上有洞', { category: 'C0101', fileIds: [await photo('coral')] })
  expect(resent.number).not.toBe(pothole.number)
  await centre.take(pothole.id, 'recall', note)
  await centre.take(pothole.id, 'dispatch', { category: 'C0101', ownership: 'PUBLIC' })
  await centre.take(manhole.id, 'duplicate', { original: pothole.number })
})

test('only the current handlers read a merged report, until its reporter withdraws', async () => {
  const first = await send('桥头的垃圾')
  await centre.take(first.id, 'dispatch', { ...rubbish, to: 'HOUSING' })
  await housing.take(first.id, 'notOurs', { ...note, to: 'URBAN' })
  const second = await createDuplicate(first, '垃圾里有针头')
  await createDuplicate(first, '垃圾没人收，物业主任不作为')
  const textAt = async (desk: Desk) => (await read(desk, first.id)).story.what
  expect(await textAt(urban)).toContain('针头')
  expect(await textAt(urban), 'may be an accusation').not.toContain('主任')
  expect(await textAt(centre)).toContain('主任')
  expect(JSON.stringify([await textAt(housing), await first.follow()])).not.toContain('针头')
  const { items } = await urban.person.call(listNotifications, { query: {} })
  expect(items.map(({ title }) => title.zh)).toContain(`随手拍（尾号${first.number.slice(-4)}）：有新的合并件`)
  await second.withdraw()
  expect(await textAt(urban)).not.toContain('针头')
})
