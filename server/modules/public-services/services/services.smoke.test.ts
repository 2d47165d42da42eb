/**
 * Tests each kind of service item from application to result, including failures, with a village station, its township and county
 * departments.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { closeAgency } from '#contract/directory/agencies'
import * as cases from '#contract/core/cases'
import { getCasePaper } from '#contract/core/caseDocuments'
import { getCertificate } from '#contract/core/certificates'
import { putFile } from '#contract/portal/files'
import { countCases } from '#contract/portal/overview'
import { listNotifications } from '#contract/portal/notifications'
import * as partners from '#contract/public-services/partners'
import { getItem, listItemForms, listItems, listRound } from '#contract/public-services/services'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setClock, sql } from '#platform'
import { addDays, calendarChanges, checkCharacter, dayOf } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { voidOwnStep } from '../../../test/drivers/corrections.ts'
import { type Desk, deskAt, seedOffices, readLastStepDocument } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs, runJobToEnd } from '../../../test/harness/passTime.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { afterRetention } from '../../../test/drivers/retention.ts'

const [county, town, village] = ['532530000000', '532530102000', '532530102201']
const unreachableOrigin = 'http://127.0.0.1:9'
let testApp: TestApp
let resident: Person
let desks: Record<
  'station' | 'window' | 'colleague' | 'chief' | 'civil' | 'civilHead' | 'health' | 'healthHead' | 'insurance' | 'insuranceHead',
  Desk
>

beforeAll(async () => {
  // A Monday, with no holiday in the weeks after it.
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp(undefined, { webhookOrigins: [unreachableOrigin] })
  await seedOffices(testApp)
  desks = {
    station: await deskAt(testApp, '普代办', village),
    window: await deskAt(testApp, '罗窗口', town),
    colleague: await deskAt(testApp, '何窗口', town),
    chief: await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD'),
    civil: await deskAt(testApp, '杨民政', county, 'CIVIL_AFFAIRS'),
    civilHead: await deskAt(testApp, '马局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD'),
    health: await deskAt(testApp, '段卫健', county, 'HEALTH'),
    healthHead: await deskAt(testApp, '孙局长', county, 'HEALTH', 'AGENCY_HEAD'),
    insurance: await deskAt(testApp, '周医保', county, 'HEALTH_INSURANCE'),
    insuranceHead: await deskAt(testApp, '吴局长', county, 'HEALTH_INSURANCE', 'AGENCY_HEAD'),
  }
  resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' })
})
afterAll(() => testApp.close())

let personCount = 0
/** Builds a person with an identity number that no real person has, because its area code is not used. */
function person(name: string, born = '19400102') {
  const digits = `530000${born}${String((personCount += 1)).padStart(3, '0')}`
  return { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone: '' }
}
const today = () => dayOf(new Date())
const account = '6230000000001234'
const allowance = 'service.old-age-allowance'
const allowanceAnswers = (more: object = {}) => ({ applicant: person('李老根'), account, delivery: 'ELECTRONIC', ...more })
const secret = 'K7P29QXM4T'
const buildOpenBody = (procedure: string, answers: object, areaCode = village) => ({
  procedure,
  version: 1,
  areaCode,
  answers: { ...answers },
  secret,
})
const apply = (procedure: string, answers: object) =>
  resident.call(cases.openMyCase, { params: { caseId: randomUUID() }, body: buildOpenBody(procedure, answers) })
const getOwnCase = (caseId: string) => resident.call(cases.getMyCase, { params: { caseId } })
const read = ({ person: who, organisationId }: Desk, caseId: string) => who.call(cases.getCase, { params: { organisationId, caseId } })
const getOpenError = async ({ person: who, organisationId }: Desk, body: ReturnType<typeof buildOpenBody>) =>
  (await who.refusal(cases.openCase, { params: { organisationId, caseId: randomUUID() }, body })).fields[0]

async function decide(caseId: string, officer: Desk, head: Desk, answers = {}) {
  await officer.take(caseId, 'examine', { fits: true })
  await head.take(caseId, 'grant', answers)
}

async function advanceToDay(day: string) {
  setClock(`${day}T10:00:00+08:00`)
  await runJobToEnd(testApp.app, 'cases.keepTime')
}

describe('the catalogue', () => {
  const find = async (q: string) => (await testApp.stranger.call(listItems, { query: { q } })).items.map(({ code }) => code)

  test('an item is found by name, pinyin and initials, and examples are hidden outside demo mode @main', async () => {
    for (const q of ['高龄', 'gaolingjintie', 'gljt', "gao'ling jin’tie"]) expect((await find(q))[0]).toBe(allowance)
    expect(await find('示例')).toEqual([])
    expect((await testApp.stranger.call(listItemForms, { query: { limit: 2 } })).items[0]).toMatchObject({
      code: 'life.birth',
      opens: 'apply',
    })
  })

  test('the guide lists the offices, and the documents that are not needed with the reason', async () => {
    const { papers, offices } = await testApp.stranger.call(getItem, { params: { code: 'life.birth' }, query: { area: village } })
    const spared = Object.fromEntries(papers.map(({ key, spared: why }) => [key, why?.zh]))
    expect(spared).toMatchObject({
      'identity-card': '由公安部门共享，免提交。',
      'birth-certificate': expect.stringContaining('出具，免提交'),
    })
    expect(papers).toHaveLength(Object.keys(spared).length)
    expect(offices[0]).toMatchObject({ id: desks.station.organisationId, decides: false })
  })
})

describe('an application', () => {
  test('is received at the station, accepted, examined, decided by a second person and delivered in the village @main:persons', async () => {
    const id = await desks.station.open(allowance, allowanceAnswers({ delivery: 'STATION' }), village)
    await desks.window.take(id, 'accept')
    expect(await desks.civil.waiting()).toContain('高龄津贴：已受理，审查中')
    await desks.civilHead.take(id, 'examine', { fits: true })
    expect(await desks.civilHead.refused(id, 'grant', { amount: 5000 })).toContain('须由其他人员')
    const deputy = await deskAt(testApp, '副局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
    await deputy.take(id, 'grant', { amount: 5000 })
    expect(await desks.station.waiting()).toEqual(['高龄津贴：已批准，待到村服务站领取'])
    expect(await readLastStepDocument(desks.station, id)).toContain('50.00元')
    await desks.station.take(id, 'handAtStation')
    await testApp.catchUp()
    const { systems } = await desks.window.person.call(countCases, { params: { organisationId: desks.window.organisationId } })
    expect(systems.find(({ code }) => code === 'services')?.figures).toMatchObject({ opened: 1, closed: 1, open: 0 })
  })

  test('moves to the successor of a closed station, whether it reaches the station before or after the closure', async () => {
    const other = '532530102202'
    const [station, centre] = [await deskAt(testApp, '旧站', other), desks.window]
    const ids = [await station.open(allowance, allowanceAnswers({ delivery: 'STATION' }), other)]
    ids.push(await station.open(allowance, allowanceAnswers({ delivery: 'STATION' }), other))
    const [early = '', late = ''] = ids
    for (const id of ids) await centre.take(id, 'accept')
    await decide(early, desks.civil, desks.civilHead, { amount: 5000 })
    const proof = await station.open('service.residence-proof', { applicant: person('白阿妹'), purpose: '入学' }, other)
    const closing = { params: { agencyId: station.organisationId }, body: { successorId: centre.organisationId, source: '镇政府决定' } }
    const second = await deskAt(testApp, '县长', county, undefined, 'AGENCY_HEAD')
    await withApproval(second.person, () => desks.chief.person.call(closeAgency, closing))
    await decide(late, desks.civil, desks.civilHead, { amount: 5000 })
    await testApp.catchUp()
    expect((await centre.waiting()).join()).toMatch(/^(?=.*高龄津贴2件：已批准)(?=.*居住.*待当场办理)/)
    for (const id of ids) await centre.take(id, 'handAtStation')
    await centre.take(proof, 'issue')
    const params = { organisationId: centre.organisationId }
    const { items } = await centre.person.call(cases.listCases, { params, query: { view: 'all' } })
    expect(items.filter(({ id }) => id === early)).toHaveLength(1)
  })

  test('whose deadline is extended gives the applicant a notification and a document with the reason and new date', async () => {
    const answers = { applicant: person('王小四'), businessName: '小四理发店', premises: '村口', delivery: 'ELECTRONIC', promise: false }
    const { id } = await apply('service.public-hygiene', answers)
    await desks.window.take(id, 'accept')
    await testApp.catchUp()
    await desks.healthHead.take(id, 'extend', { reason: '道路中断' })
    const [, month, day] = ((await getOwnCase(id)).clocks[0]?.due ?? '').split('-').map(Number)
    expect(await readLastStepDocument(desks.healthHead, id)).toMatch(new RegExp(`延长办理期限告知书.*道路中断.*${month}月${day}日前`))
    await testApp.catchUp()
    expect((await resident.call(listNotifications, { query: {} })).items[0]?.title.zh).toContain('延长办理期限')
    await desks.health.take(id, 'stop', { reason: '不开了' })
  })

  test('for an instant item is completed immediately', async () => {
    const id = await desks.station.open('service.residence-proof', { applicant: person('白\u{30edd}'), purpose: '孩子入学' }, village)
    await desks.station.take(id, 'issue')
    expect(await readLastStepDocument(desks.station, id), 'a character missing from all fonts').toContain('白[U+30EDD]')
    expect(await read(desks.station, id)).toMatchObject({ end: 'done', entries: [{}, { paper: { zh: '在本村居住情况证明' } }] })
  })

  test('granted on a promise is revoked if the promise was false', async () => {
    const answers = { applicant: person('王小二'), goods: '米线', premises: '村口', delivery: 'ELECTRONIC', promise: true }
    const { id } = await apply('service.food-stall-filing', answers)
    await desks.window.take(id, 'accept')
    expect(await getOwnCase(id)).toMatchObject({ state: 'CHECKING' })
    expect(await desks.window.refused(id, 'check', { fits: true })).toContain('须由其他人员')
    await desks.colleague.take(id, 'check', { fits: false })
    await desks.chief.take(id, 'revoke', { reason: '没有健康证' })
    expect(await readLastStepDocument(desks.chief, id)).toContain('行政复议')
    const again = await apply('service.food-stall-filing', answers)
    expect(await desks.window.refused(again.id, 'accept')).toContain('承诺不实')
    await desks.window.take(again.id, 'acceptAsUsual', { reason: '今年有过承诺不实' })
    expect(await getOwnCase(again.id)).toMatchObject({ state: 'ACCEPTED' })
    await desks.window.take(again.id, 'stop', { reason: '不再经营' })
  })

  test('goes to a colleague when the clerk recuses', async () => {
    const { id } = await apply(allowance, allowanceAnswers())
    await desks.window.take(id, 'recuse')
    expect(await desks.window.refused(id, 'accept')).toContain('回避')
    expect(await desks.window.waiting()).toEqual([])
    expect(await desks.colleague.waiting()).toEqual(['高龄津贴：待受理'])
    await desks.colleague.take(id, 'stop', { reason: '申请人已经去世' })
  })

  test('of a deceased applicant is stopped by the office, with the reason in a document', async () => {
    const id = await desks.station.open(allowance, allowanceAnswers(), village)
    await desks.window.take(id, 'accept')
    await desks.civil.take(id, 'stop', { reason: '申请人已于3月1日去世' })
    expect(await readLastStepDocument(desks.civil, id)).toMatch(/终止办理告知书.*申请人已于3月1日去世/s)
    expect(await read(desks.station, id)).toMatchObject({ end: 'withdrawn', waitsFor: [], certified: false })
  })

  test("releases its scans from the clerk's storage quota", async () => {
    const page = () => ({ params: { fileId: randomUUID() }, query: { name: '1.pdf' }, body: Buffer.from('%PDF-1.4\n%%EOF') })
    const { id: fileId, name, mediaType } = await desks.station.person.call(putFile, page())
    await testApp.inside((ctx) => ctx.query(sql`update platform.file set bytes = 2 ^ 31 where id = ${fileId}`))
    expect((await desks.station.person.refusal(putFile, page())).code).toBe('QUOTA_FULL')
    await desks.station.open(allowance, allowanceAnswers({ scans: [{ fileId, name, mediaType }] }), village)
    await desks.station.person.call(putFile, page())
  })

  test('is rejected for a minor without a guardian, an applicant named as the deceased, or station delivery without a village', async () => {
    const child = person('李小宝', '20150102')
    const parent = person('李阿爸')
    const refused = async (procedure: string, answers: object, area?: string) =>
      (await getOpenError(desks.window, buildOpenBody(procedure, answers, area)))?.path
    expect(await refused(allowance, allowanceAnswers({ applicant: child }))).toBe('body.answers.by')
    expect(await refused(allowance, allowanceAnswers({ applicant: parent, by: 'FAMILY', proxy: child }))).toBe('body.answers.proxy')
    expect(await refused(allowance, allowanceAnswers({ delivery: 'STATION' }), town)).toBe('body.answers.delivery')
    const died = { applicant: parent, deceased: parent, diedOn: today(), delivery: 'WINDOW' }
    expect(await refused('service.death-certificate', died)).toBe('body.answers.deceased')
    const claimed = await resident.refusal(cases.openMyCase, {
      params: { caseId: randomUUID() },
      body: buildOpenBody(allowance, allowanceAnswers({ mandated: true })),
    })
    expect(claimed.fields[0]?.path).toBe('body.answers.mandated')
  })
})

test('a department system that missed the webhook can list, read and decide the case, with separation of duties', async () => {
  const register = async ({ person: head, organisationId: agencyId }: Desk) => {
    const params = { agencyId, partnerId: randomUUID() }
    const { keys } = await head.call(partners.putPartner, {
      params,
      body: { name: '业务系统', kind: 'DEPARTMENT', webhook: unreachableOrigin },
    })
    return { params, secret: keys?.key ?? '' }
  }
  const [system, other] = [await register(desks.civilHead), await register(desks.healthHead)]
  const answers = allowanceAnswers()
  const { id: caseId, number } = await apply(allowance, answers)
  const request = { params: { caseId }, secret: system.secret }
  expect((await testApp.stranger.refusal(partners.getGivenCase, request)).code, 'before it is accepted').toBe('NOT_FOUND')
  await desks.window.take(caseId, 'accept')
  await testApp.catchUp()
  const { items } = await desks.civilHead.person.call(partners.listDeliveries, { params: system.params })
  expect(items.find(({ subject }) => subject === number)).toMatchObject({ type: 'yigongli.case.moved', state: 'WAITING' })
  expect((await testApp.stranger.call(partners.listGivenCases, { secret: system.secret })).items).toMatchObject([{ id: caseId }])
  expect(await testApp.stranger.call(partners.getGivenCase, request)).toMatchObject({ answers, entries: 2 })
  expect((await testApp.stranger.refusal(partners.getGivenCase, { ...request, secret: other.secret })).code).toBe('NOT_FOUND')
  const step = (name: string, input: Record<string, unknown>, official: string, seen: number) => ({
    ...request,
    params: { caseId, entryId: randomUUID() },
    body: { step: name, answers: input, official, seen },
  })
  const examined = step('examine', { fits: true }, 'M017', 2)
  for (let sent = 0; sent < 2; sent += 1) await testApp.stranger.call(partners.moveGivenCase, examined)
  expect((await testApp.stranger.refusal(partners.moveGivenCase, step('grant', { amount: 5000 }, 'M017', 3))).code).toBe('SAME_PERSON')
  expect((await testApp.stranger.refusal(partners.moveGivenCase, step('withdraw', {}, 'M001', 3))).code).toBe('WRONG_STATE')
  const granted = step('grant', { amount: 5000 }, 'M001', 3)
  // With any staff number, the examiner cannot decide: not with the same key, another key of the same holder, or the holder's account.
  for (const { secret: key } of [system, await register(desks.civilHead)])
    expect((await testApp.stranger.refusal(partners.moveGivenCase, { ...granted, secret: key })).code).toBe('SAME_PERSON')
  expect(await desks.civilHead.refused(caseId, 'grant', { amount: 5000 })).toContain('须由其他人员')
  // The key of a former head is also rejected, as is the key of a superior head, who could not decide this case in person.
  const [gone, mayor] = [
    await deskAt(testApp, '前局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD'),
    await deskAt(testApp, '常务副县长', county, undefined, 'AGENCY_HEAD'),
  ]
  const unfit = [await register(gone), await register({ ...mayor, organisationId: desks.civil.organisationId })]
  await testApp.inside((ctx) =>
    ctx.query(sql`update platform.post set from_day = '2026-01-01', until_day = '2026-02-01' where id = ${gone.person.postId}`),
  )
  for (const { secret: key } of unfit) {
    expect((await testApp.stranger.refusal(partners.listGivenCases, { secret: key })).code).toBe('NOT_ALLOWED')
    expect((await testApp.stranger.refusal(partners.moveGivenCase, { ...granted, secret: key })).code).toBe('NOT_ALLOWED')
    expect((await testApp.stranger.refusal(partners.getGivenCase, { ...request, secret: key })).code).toBe('NOT_ALLOWED')
  }
  const deputys = await register(await deskAt(testApp, '分管局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD'))
  await testApp.stranger.call(partners.moveGivenCase, { ...granted, secret: deputys.secret })
  expect(await getOwnCase(caseId)).toMatchObject({ end: 'done', entries: { length: 4 } })
})

test('a department system that repeats a step after it was voided does not take it again', async () => {
  const { keys } = await desks.civilHead.person.call(partners.putPartner, {
    params: { agencyId: desks.civil.organisationId, partnerId: randomUUID() },
    body: { name: '审批系统', kind: 'DEPARTMENT', webhook: unreachableOrigin },
  })
  const { id: caseId } = await apply(allowance, allowanceAnswers())
  await desks.window.take(caseId, 'accept')
  const body = { step: 'examine', answers: { fits: true }, official: 'M017', seen: 2 }
  const request = { params: { caseId, entryId: randomUUID() }, secret: keys?.key ?? '', body }
  await testApp.stranger.call(partners.moveGivenCase, request)
  await voidOwnStep(desks.civil, caseId)
  await testApp.stranger.call(partners.moveGivenCase, request)
  expect((await getOwnCase(caseId)).state).toBe('ACCEPTED')
  await decide(caseId, desks.civil, desks.civilHead, { amount: 5000 })
})

test('a service complaint lets the bureau read the case, is hidden from the handling office, and is reviewed by the prefecture', async () => {
  const [bureau, above] = [await deskAt(testApp, '县政务', county, 'ANY'), await deskAt(testApp, '州政务', '532500000000', 'ANY')]
  const hidden = async ({ person: who, organisationId }: Desk, caseId: string) =>
    (await who.refusal(cases.getCase, { params: { organisationId, caseId } })).code
  const running = await apply(allowance, allowanceAnswers())
  const others = await read(desks.station, await desks.station.open(allowance, allowanceAnswers(), village))
  const about = (number: string) => ({ ground: 'PAPERS', what: '要我再开一张证明', number })
  for (const number of [others.number, '53253026030000000', '尾号1234']) {
    const body = buildOpenBody('service-complaint', about(number))
    const { fields } = await resident.refusal(cases.openMyCase, { params: { caseId: randomUUID() }, body })
    expect(fields[0]).toMatchObject({ path: 'body.answers.number', message: expect.stringContaining('无此编号') })
  }
  expect(await hidden(bureau, running.id)).toBe('NOT_FOUND')
  const { id: caseId } = await apply('service-complaint', about(running.number))
  expect(await bureau.waiting()).toEqual(['办事投诉：待核实答复'])
  expect((await read(bureau, running.id)).steps).toEqual([])
  expect([await hidden(desks.window, caseId), await hidden(above, running.id)]).toEqual(['NOT_FOUND', 'NOT_FOUND'])
  await desks.window.take(running.id, 'stop', { reason: '不办了' })
  await bureau.take(caseId, 'answer', { answer: '已要求窗口改正' })
  const body = { step: 'object', answers: { objection: '窗口把件终止了' }, seen: 2 }
  await resident.call(cases.moveMyCase, { params: { caseId, entryId: randomUUID() }, body })
  expect(await read(above, running.id)).toMatchObject({ state: 'STOPPED' })
  await above.take(caseId, 'review', { answer: '重新受理' })
  expect(await getOwnCase(caseId)).toMatchObject({ end: 'done' })
  expect(await hidden(bureau, running.id), 'hidden after the case ends').toBe('NOT_FOUND')
  const privately = { params: { caseId: randomUUID() }, body: buildOpenBody('service-complaint', about(others.number)) }
  expect((await desks.window.person.refusal(cases.openMyCase, privately)).fields[0]?.path).toBe('body.answers.number')
  const written = await desks.window.open('service-complaint', about(running.number), village)
  expect(await hidden(desks.window, written), 'hidden from the original handler').toBe('NOT_FOUND')
  expect(await desks.colleague.refused(written, 'withdraw')).toContain('仅限本人')
  await desks.window.take(others.id, 'stop', { reason: '不办了' })
})

describe('abuse prevention', () => {
  const byKey = (caseId: string, key: string, step: string, answers: Record<string, unknown>, seen: number) => ({
    params: { caseId, entryId: randomUUID() },
    secret: key,
    body: { step, answers, official: step, seen },
  })

  test('staff cannot grant their own application, on a promise or through a partner key', async () => {
    const stall = { applicant: person('罗窗口'), goods: '米线', premises: '村口', delivery: 'ELECTRONIC', promise: true }
    const licence = await desks.window.open('service.food-stall-filing', stall, village)
    expect(await desks.window.refused(licence, 'accept')).toContain('本人办件')
    await desks.window.take(licence, 'recuse')
    const money = await desks.station.open(allowance, allowanceAnswers({ applicant: person('马局长') }), village)
    await desks.window.take(money, 'accept')
    const params = { agencyId: desks.civilHead.organisationId, partnerId: randomUUID() }
    const { keys } = await desks.civilHead.person.call(partners.putPartner, {
      params,
      body: { name: '自己的', kind: 'DEPARTMENT', webhook: '' },
    })
    const refusal = await testApp.stranger.refusal(partners.moveGivenCase, byKey(money, keys?.key ?? '', 'examine', { fits: true }, 2))
    expect(refusal.code).toBe('SAME_PERSON')
  })

  test('an online applicant stays marked as unverified after a correction, which cannot change the applicant', async () => {
    const answers = allowanceAnswers()
    const { id: caseId } = await apply(allowance, answers)
    await desks.window.take(caseId, 'return', { what: '账号不对' })
    const correct = (input: object) => ({
      params: { caseId, entryId: randomUUID() },
      body: { step: 'correct', answers: { ...input }, seen: 2 },
    })
    expect((await resident.refusal(cases.moveMyCase, correct(allowanceAnswers()))).fields[0]?.path).toBe('body.answers.applicant')
    expect((await resident.refusal(cases.moveMyCase, correct(answers))).fields[0]?.message).toContain('内容未修改')
    await resident.call(cases.moveMyCase, correct({ ...answers, account: '6230000000005678' }))
    expect((await read(desks.window, caseId)).entries.map((entry) => entry.answers['unproven'])).toEqual(['SAID', undefined, 'SAID'])
  })

  test('a granted case is shown beside its duplicate, and a department cannot gain access by resubmitting a case', async () => {
    const answers = allowanceAnswers()
    const first = await desks.station.open(allowance, answers, village)
    const body = { ...buildOpenBody(allowance, answers), deviceAt: new Date().toISOString() }
    const second = await desks.health.person.call(cases.openCase, {
      params: { organisationId: desks.health.organisationId, caseId: randomUUID() },
      body,
    })
    expect(second.id).not.toBe(first)
    await desks.window.take(first, 'accept')
    await decide(first, desks.civil, desks.civilHead, { amount: 5000 })
    expect((await read(desks.window, second.id)).alike).toEqual([(await read(desks.window, first)).number])
  })

  test('one application on three channels is granted once, even concurrently, unless the head gives a reason', async () => {
    const applicant = person('李老根')
    const ids = [
      (await apply(allowance, allowanceAnswers({ applicant }))).id,
      await desks.station.open(allowance, allowanceAnswers({ applicant, delivery: 'STATION' }), village),
      await desks.colleague.open(allowance, allowanceAnswers({ applicant, account: '6230000000009999' }), village),
    ]
    for (const id of ids) {
      await desks.window.take(id, 'accept')
      await desks.civil.take(id, 'examine', { fits: true })
    }
    const tried = await Promise.allSettled(ids.map((id) => desks.civilHead.take(id, 'grant', { amount: 5000 })))
    const [second = '', ...left] = ids.filter((_, n) => tried[n]?.status === 'rejected')
    expect(left).toHaveLength(1)
    expect(await desks.civilHead.refused(second, 'grant', { amount: 5000 })).toContain('已获批准')
    await desks.civilHead.take(second, 'distinguish', { difference: '满90岁，提高标准' })
    await desks.civilHead.take(second, 'grant', { amount: 10_000 })
    const erasing = { params: { organisationId: desks.chief.organisationId, caseId: second }, purpose: '本人要求删除' }
    if ((await read(desks.chief, second)).end === null) await desks.station.take(second, 'handAtStation')
    expect((await afterRetention(testApp, second, () => desks.chief.person.refusal(cases.eraseCase, erasing))).detail).toContain('核对期')
  })

  test('a child gets one birth certificate whichever parent applies, and a twin gets their own', async () => {
    const examined = async (applicant: object, childName: string) => {
      const id = await desks.station.open(
        'service.birth-certificate',
        { applicant, childName, childBorn: today(), childSex: 'MALE', delivery: 'WINDOW' },
        village,
      )
      await desks.window.take(id, 'accept')
      await desks.health.take(id, 'examine', { fits: true })
      return id
    }
    const mother = person('周阿妈', '19980102')
    const [first, twin, byFather] = [
      await examined(mother, '周大双'),
      await examined(mother, '周小双'),
      await examined(person('周阿爸'), '周　大双'),
    ]
    expect(await desks.healthHead.refused(byFather, 'distinguish', { difference: '先写好' })).toContain('未发现重复办件')
    for (const id of [first, twin]) await desks.healthHead.take(id, 'grant')
    expect(await desks.healthHead.refused(byFather, 'grant')).toContain('已批准办件')
    const { items } = await desks.station.person.call(cases.listCases, {
      params: { organisationId: desks.station.organisationId },
      query: { q: '周大双' },
    })
    expect(items.map(({ id }) => id).toSorted()).toEqual([first, byFather].toSorted())
  })

  test('impossible answers are rejected with the path of their field', async () => {
    const died = { applicant: person('李大'), deceased: person('李老爹'), diedOn: '1926-03-01', delivery: 'WINDOW' }
    const born = { applicant: person('李大'), childName: '甲', childBorn: today(), childSex: 'MALE', delivery: 'WINDOW' }
    for (const [key, procedure, answers] of [
      ['diedOn', 'service.death-certificate', died],
      ['childBorn', 'service.birth-certificate', { ...born, childBorn: '1926-03-01' }],
      ['childName', 'service.birth-certificate', { ...born, childName: '甲'.repeat(61) }],
      ['applicant', allowance, allowanceAnswers({ applicant: person('未生', '20400102'), by: 'FAMILY', proxy: person('李大') })],
    ] as const)
      expect((await getOpenError(desks.window, buildOpenBody(procedure, answers)))?.path).toBe(`body.answers.${key}`)
  })

  test('counter duplicates are matched on current, normalized answers, and a name removed by a correction is not searchable', async () => {
    const applicant = person('岩温·罕')
    const id = await desks.station.open(allowance, allowanceAnswers({ applicant, by: 'FAMILY', proxy: person('玉代办') }), village)
    await desks.window.take(id, 'return', { what: '本人来办' })
    await desks.station.take(id, 'correct', allowanceAnswers({ applicant }))
    const again = allowanceAnswers({ applicant: { ...applicant, name: '岩温•罕 ' }, by: 'SELF' })
    const params = { organisationId: desks.window.organisationId }
    const body = { ...buildOpenBody(allowance, again), deviceAt: new Date().toISOString() }
    expect((await desks.window.person.call(cases.openCase, { params: { ...params, caseId: randomUUID() }, body })).id).toBe(id)
    expect((await desks.window.person.call(cases.listCases, { params, query: { q: '玉代办' } })).items).toEqual([])
  })

  test('a death certificate names the deceased regardless of the order of answers, and blocks later grants to them', async () => {
    const answers = { deceased: person('李老爹'), applicant: person('李大'), diedOn: today(), delivery: 'ELECTRONIC' }
    const id = await desks.station.open('service.death-certificate', answers, village)
    await desks.window.take(id, 'accept')
    await decide(id, desks.window, desks.chief)
    expect(await readLastStepDocument(desks.chief, id)).toMatch(/李大.*李老爹/s)
    const posthumous = await desks.station.open(allowance, allowanceAnswers({ applicant: answers.deceased }), village)
    expect((await read(desks.window, posthumous)).warnings).toContainEqual(
      expect.objectContaining({ en: expect.stringContaining('deceased') }),
    )
    await desks.window.take(posthumous, 'accept')
    await desks.civil.take(posthumous, 'examine', { fits: true })
    expect(await desks.civilHead.refused(posthumous, 'grant', { amount: 5000 })).toContain('身后事')
  })
})

/** Creates a childcare subsidy case that waits for the head's decision. */
async function createChildSubsidy(child: object): Promise<string> {
  const id = await desks.station.open('service.childcare-subsidy', allowanceAnswers(child), village)
  await desks.window.take(id, 'accept')
  await desks.health.take(id, 'examine', { fits: true })
  return id
}

describe('a warning', () => {
  const warningsAt = async (desk: Desk, id: string) => ((await read(desk, id)).warnings ?? []).map(({ zh }) => zh).join()
  const payment = { amount: 5000 }

  test('names an unmet condition at intake and to the head, who must give a reason to grant', async () => {
    const id = await desks.station.open(allowance, allowanceAnswers({ applicant: person('孙试一', '19900102') }), village)
    expect(await warningsAt(desks.station, id)).toContain('年满80周岁')
    await desks.window.take(id, 'accept')
    await desks.civil.take(id, 'examine', { fits: true })
    expect(await warningsAt(desks.civilHead, id)).toContain('年满80周岁')
    expect(await desks.civilHead.refused(id, 'grant', payment)).toContain('年满80周岁')
    await desks.civilHead.take(id, 'distinguish', { difference: '派出所证明号码中的年份有误' })
    await desks.civilHead.take(id, 'grant', payment)
    const { items } = await testApp.stranger.call(listItemForms, { query: { limit: 200 } })
    expect(items.find(({ code }) => code === allowance)?.conditions[0]?.says.zh, 'for an offline counter').toBe('年满80周岁')
  })

  test("holds one mother's second application for a child of the same name with another birthday", async () => {
    const child = { applicant: person('孙阿妈', '19950102'), childName: '孙试三' }
    await desks.healthHead.take(await createChildSubsidy({ ...child, childBorn: '2025-06-11' }), 'grant', payment)
    const second = await createChildSubsidy({ ...child, childBorn: '2025-06-12' })
    expect(await desks.healthHead.refused(second, 'grant', payment)).toContain('出生日期不同')
    expect(await warningsAt(desks.healthHead, second)).toContain('出生日期不同')
    await desks.healthHead.take(second, 'distinguish', { difference: '前一件日期有误，款项已退回' })
    await desks.healthHead.take(second, 'grant', payment)
  })

  test("says that only name and birthday agree for two mothers' children, and tells no applicant", async () => {
    const child = { childName: '孙试四', childBorn: '2025-06-11' }
    await desks.healthHead.take(await createChildSubsidy(child), 'grant', payment)
    const second = await createChildSubsidy(child)
    for (const text of [await desks.healthHead.refused(second, 'grant', payment), await warningsAt(desks.healthHead, second)]) {
      expect(text).toContain('仅孩子的姓名和出生日期相同')
      expect(text).not.toContain('该申请人')
    }
    const own = await apply('service.childcare-subsidy', allowanceAnswers(child))
    expect(own.warnings).toEqual([])
    await desks.window.take(own.id, 'stop', { reason: '重复申请' })
  })
})

describe('a typo correction', () => {
  const typoCorrection = (where: string, mended: string) => ({ slip: where, mended, reason: '与身份证核对' })

  test('is made by the office, is shown to the applicant, and cannot change the person', async () => {
    const applicant = person('李阿想')
    const { id } = await apply(allowance, allowanceAnswers({ applicant }))
    await desks.window.take(id, 'accept')
    expect(await desks.civil.refused(id, 'mend', typoCorrection('applicant', '王老五'))).toContain('mended')
    expect(await desks.civil.refused(id, 'mend', typoCorrection('account', '6230000000001235'))).toContain('slip')
    await desks.civil.take(id, 'mend', typoCorrection('applicant', '李阿湘'))
    // Repeated one-character corrections cannot change the person either.
    expect(await desks.civil.refused(id, 'mend', typoCorrection('applicant', '王阿湘'))).toContain('mended')
    expect((await getOwnCase(id)).entries.at(-1)?.answers).toMatchObject({
      miswritten: '李阿想',
      applicant: { ...applicant, name: '李阿湘' },
    })
    expect(JSON.stringify(await read(desks.civil, id))).not.toContain(applicant.identityNumber)
    expect(await readLastStepDocument(desks.civil, id)).toMatch(/更正告知书.*李阿想.*李阿湘.*与身份证核对/s)
    await testApp.catchUp()
    expect((await resident.call(listNotifications, { query: {} })).items.map(({ title }) => title.zh).join()).toContain('更正笔误')
    const found = await desks.civil.person.call(cases.listCases, {
      params: { organisationId: desks.civil.organisationId },
      query: { q: '李阿湘' },
    })
    expect(found.items.map((row) => row.id)).toEqual([id])
  })

  test('after issue needs the head, reissues the certificate, and keeps the closing date', async () => {
    const answers = { applicant: person('普大'), deceased: person('普老跌'), diedOn: today(), delivery: 'ELECTRONIC' }
    const id = await desks.station.open('service.death-certificate', answers, village)
    await desks.window.take(id, 'accept')
    await decide(id, desks.window, desks.chief)
    const closed = () => testApp.inside((ctx) => ctx.query(sql`select closed_on from cases.case where id = ${id}`))
    const [before, day] = [await closed(), today()]
    const params = { organisationId: desks.chief.organisationId, caseId: id }
    expect(await desks.window.refused(id, 'mendIssued', typoCorrection('deceased', '普老爹'))).toContain('其他部门')
    setClock(`${addDays(day, 1)}T00:30:00+08:00`)
    await desks.chief.take(id, 'mendIssued', typoCorrection('deceased', '普老爹')).finally(() => setClock(`${day}T10:00:00+08:00`))
    const { certificate } = await desks.chief.person.call(getCertificate, { params })
    expect(certificate).toMatchObject({ edition: 2, changes: [{ state: 'REPLACED' }] })
    const { body } = await desks.chief.person.ask(getCasePaper, { params: { ...params, entryId: certificate?.entryId ?? '' } })
    expect(readPdf(body as Buffer).text).toContain('逝者普老爹')
    expect(await closed()).toEqual(before)
  })

  test('cannot rearrange a date beyond two edits', async () => {
    const answers = { applicant: person('普二'), deceased: person('普阿奶'), diedOn: '2026-01-12', delivery: 'ELECTRONIC' }
    const id = await desks.station.open('service.death-certificate', answers, village)
    expect(await desks.window.refused(id, 'mend', typoCorrection('diedOn', '2012-09-26'))).toContain('mended')
    await desks.window.take(id, 'mend', typoCorrection('diedOn', '2026-01-21'))
  })

  test('cannot change a quantity', async () => {
    const answers = { applicant: person('普三'), site: '后山', timber: '云南松10棵，衫木三棵', delivery: 'ELECTRONIC' }
    const id = await desks.station.open('service.felling-permit', answers, village)
    for (const more of ['云南松1000棵，衫木三棵', '云南松10棵，衫木三十棵'])
      expect(await desks.window.refused(id, 'mend', typoCorrection('timber', more))).toContain('mended')
    await desks.window.take(id, 'mend', typoCorrection('timber', '云南松10棵，杉木三棵'))
  })

  test('cannot lead to two payments for one child', async () => {
    const child = { childName: '岩小龙', childBorn: '2026-01-12' }
    const [first, second] = [await createChildSubsidy(child), await createChildSubsidy(child)]
    await desks.healthHead.take(first, 'grant', { amount: 360_000 })
    expect(await desks.healthHead.refused(second, 'mend', typoCorrection('childBorn', '2026-01-13'))).toContain('slip')
  })

  test("cannot turn one twin's certificate into the other's", async () => {
    const birth = { applicant: person('刀玉', '19900102'), childBorn: today(), childSex: 'MALE', delivery: 'ELECTRONIC' }
    const ids = []
    for (const childName of ['刀大宝', '刀小宝'])
      ids.push(await desks.station.open('service.birth-certificate', { ...birth, childName }, village))
    for (const id of ids) await desks.window.take(id, 'accept')
    for (const id of ids) await decide(id, desks.health, desks.healthHead)
    expect(await desks.healthHead.refused(ids[0] ?? '', 'mendIssued', typoCorrection('childName', '刀小宝'))).toContain('mended')
  })
})

test('only a child can get a death certificate by name and birthday without an identity number', async () => {
  const infant = { infant: true, childName: '白小苗', childBorn: addDays(today(), -9), diedOn: today(), delivery: 'ELECTRONIC' }
  const answers = { applicant: person('白阿爸', '19700102'), ...infant }
  const refused = async (code: string, more: object) =>
    (await getOpenError(desks.station, buildOpenBody(code, { ...answers, ...more })))?.path
  expect(await refused('service.death-certificate', { childBorn: '1995-01-01' })).toBe('body.answers.childBorn')
  expect(await refused('service.death-certificate', { diedOn: addDays(today(), -10) })).toBe('body.answers.diedOn')
  expect(await refused('life.death', { parts: ['death-certificate', 'funeral-grant'], account })).toBe('body.answers.infant')
  const life = await desks.station.open('life.death', { ...answers, parts: ['death-certificate'] }, village)
  await desks.window.take(life, 'accept')
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'services.advanceLives')
  const id = (await read(desks.window, life)).parts?.[0]?.id ?? ''
  await decide(id, desks.window, desks.chief)
  expect(await readLastStepDocument(desks.chief, id)).toMatch(/死亡医学证明.*申请人.*白阿爸.*白小苗.*出生日期.*死亡日期/s)
  const subsidy = await createChildSubsidy({ childName: infant.childName, childBorn: infant.childBorn })
  expect(await desks.healthHead.refused(subsidy, 'grant', { amount: 360_000 })).toContain('身后事')
  expect(await refused('life.death', { parts: ['funeral-grant'], account })).toMatch(/infant|deceased/)
})

describe('a life event', () => {
  const parts = ['birth-certificate', 'birth-registration', 'child-insurance']
  const birth = () => ({
    applicant: person('李阿香'),
    parts,
    childName: '李小禾',
    childBorn: today(),
    childSex: 'FEMALE',
    delivery: 'ELECTRONIC',
  })
  async function begun(caseId: string) {
    await testApp.catchUp()
    await runQueuedJobs(testApp.app, 'services.advanceLives')
    const detail = await getOwnCase(caseId)
    return { ...detail, idOf: (name: string) => detail.parts?.find(({ words }) => words.zh.startsWith(name))?.id ?? '' }
  }

  test('is one form accepted once; each part starts when its prerequisites are met, and one secret opens all parts', async () => {
    const { id } = await apply('life.birth', { ...birth(), parts: [...parts, 'maternity-benefit'], account })
    await desks.window.take(id, 'accept')
    const first = await begun(id)
    expect(first.parts?.map(({ words }) => words.zh)).toEqual(['出生医学证明', '生育医疗费和生育津贴'])
    expect((await read(desks.health, first.idOf('出生医学'))).entries[0]?.answers).not.toHaveProperty('account')
    expect(
      (await desks.health.person.refusal(cases.getCase, { params: { organisationId: desks.health.organisationId, caseId: id } })).code,
    ).toBe('NOT_FOUND')
    await decide(first.idOf('出生医学'), desks.health, desks.healthHead)
    await decide(first.idOf('生育'), desks.insurance, desks.insuranceHead, { amount: 300_000 })
    await decide((await begun(id)).idOf('出生登记'), desks.window, desks.chief)
    await decide((await begun(id)).idOf('新生儿医保'), desks.insurance, desks.insuranceHead)
    const last = await begun(id)
    expect(last).toMatchObject({ end: 'done', parts: { length: 4 } })
    const followed = await testApp.stranger.call(cases.followCase, { params: { number: last.parts?.[0]?.number ?? '' }, secret })
    expect(followed.end).toBe('done')
  })

  test('submitted again at a second counter gives a receipt that also opens the parts', async () => {
    const answers = { ...birth(), parts: ['birth-certificate'] }
    const id = await desks.station.open('life.birth', answers, village)
    const body = { ...buildOpenBody('life.birth', answers), deviceAt: new Date().toISOString() }
    await desks.window.person.call(cases.openCase, { params: { organisationId: desks.window.organisationId, caseId: randomUUID() }, body })
    await desks.window.take(id, 'accept')
    await testApp.catchUp()
    await runQueuedJobs(testApp.app, 'services.advanceLives')
    const params = { number: (await read(desks.window, id)).parts?.[0]?.number ?? '' }
    expect((await testApp.stranger.call(cases.followCase, { params, secret })).state).toBe('ACCEPTED')
    expect((await testApp.stranger.refusal(cases.followCase, { params, secret: 'K7P29QXM4V' })).code).toBe('NOT_FOUND')
  })

  test('applies a typo correction in one part to the parts that start later', async () => {
    const { id } = await apply('life.birth', { ...birth(), childName: '李小和' })
    await desks.window.take(id, 'accept')
    const first = (await begun(id)).idOf('出生医学证明')
    await desks.health.take(first, 'mend', { slip: 'childName', mended: '李小荷', reason: '同音字' })
    await decide(first, desks.health, desks.healthHead)
    const next = (await begun(id)).parts?.find((part) => part.id !== first)
    expect((await getOwnCase(next?.id ?? '')).entries[0]?.answers).toMatchObject({ childName: '李小荷' })
    // Corrections in successive parts cannot add up to a different name.
    expect(await desks.window.refused(next?.id ?? '', 'mend', { slip: 'childName', mended: '王小荷', reason: '随母姓' })).toContain(
      'mended',
    )
  })

  test('passes a recusal on to its parts', async () => {
    const { id } = await apply('life.birth', { ...birth(), parts: ['birth-registration'] })
    await desks.chief.take(id, 'recuse')
    await desks.window.take(id, 'accept')
    expect(await desks.chief.refused((await begun(id)).idOf('出生登记'), 'examine', { fits: true })).toContain('回避')
  })

  test('skips and lists the parts whose prerequisite was rejected', async () => {
    const { id } = await apply('life.birth', birth())
    await desks.window.take(id, 'accept')
    const certificate = (await begun(id)).idOf('出生医学')
    await desks.health.take(certificate, 'examine', { fits: false })
    await desks.healthHead.take(certificate, 'refuse', { reason: '已经签发过' })
    expect((await begun(id)).entries.at(-1)?.answers).toEqual({ notBegun: '出生登记（上户口）、新生儿医保参保' })
  })
})

describe('deadlines and expiry', () => {
  let overdue = ''
  let silent = ''

  test('a special procedure (特殊环节) pauses the deadline, and the deadline shows its calculation', async () => {
    const { id } = await apply(allowance, allowanceAnswers({ delivery: 'STATION' }))
    silent = (await apply(allowance, allowanceAnswers())).id
    // Check the licence deadlines in the API and in the PDFs.
    expect((await getOwnCase(id)).waitsFor).toMatchObject([{ due: '2026-03-09' }])
    expect(await readLastStepDocument(desks.window, id)).toContain('2026年3月9日')
    await desks.window.take(id, 'accept')
    expect(await readLastStepDocument(desks.window, id)).toContain('2026年3月30日')
    expect((await getOwnCase(id)).clocks.map(({ due }) => due)).toEqual(['2026-03-16', '2026-03-30'])
    await advanceToDay('2026-03-03')
    await desks.civil.take(id, 'link', { link: 'SITE_VISIT', until: '2026-03-06' })
    await advanceToDay('2026-03-05')
    await desks.civil.take(id, 'linked', { found: '本人健在' })
    const { clocks, waitsFor } = await getOwnCase(id)
    expect(clocks[0]?.sentence.zh).toContain('自2026年3月2日起10个工作日，2026年3月3日至2026年3月5日不计，到2026年3月18日')
    expect(waitsFor).toMatchObject([{ due: '2026-03-18' }])
    overdue = id
  })

  test('a case with documents to follow can be examined, is decided only after they arrive, and is withdrawn if they do not', async () => {
    const [kept, broken] = [
      await apply(allowance, allowanceAnswers({ lacking: ['photo'] })),
      await apply(allowance, allowanceAnswers({ lacking: ['photo'] })),
    ]
    for (const { id } of [kept, broken]) await desks.window.take(id, 'accept')
    await desks.civil.take(kept.id, 'examineAhead', { fits: true })
    expect(await desks.civilHead.refused(kept.id, 'grant', { amount: 5000 })).toContain('无法执行该操作')
    expect((await getOwnCase(kept.id)).waitsFor).toMatchObject([{ yours: true, due: '2026-03-26' }])
    await resident.call(cases.moveMyCase, { params: { caseId: kept.id, entryId: randomUUID() }, body: { step: 'supply', seen: 3 } })
    await decide(kept.id, desks.civil, desks.civilHead, { amount: 5000 })
    await advanceToDay('2026-03-27')
    expect([(await getOwnCase(kept.id)).end, (await getOwnCase(broken.id)).end]).toEqual(['done', 'withdrawn'])
  })

  test('a case with no response in five working days counts as accepted on the day it was received', async () => {
    expect((await getOwnCase(silent)).clocks.map(({ due }) => due)).toEqual(['2026-03-16', '2026-03-30'])
    expect(await readLastStepDocument(desks.window, silent)).toContain('2026年3月30日')
  })

  test('a missed deadline does not change when its clock stops', async () => {
    await desks.civil.take(overdue, 'examine', { fits: true })
    await desks.civilHead.take(overdue, 'grant', { amount: 5000 })
    expect((await read(desks.station, overdue)).clocks.map(({ due }) => due)).toEqual(['2026-03-18', null])
  })

  test('the home visit list shows the errands per house, and each disappears when its step is taken', async () => {
    const hamlet = '532530102203'
    const agent = await deskAt(testApp, '邓代办', hamlet)
    const round = async () =>
      (await agent.person.call(listRound, { params: { organisationId: agent.organisationId } })).items.map(
        ({ house, name, errand, what }) => `${house} ${name} ${errand} ${what.zh}`.trim(),
      )
    const body = buildOpenBody('home-visit', { who: '盘阿婆', house: '上寨10号', what: '办高龄津贴' }, hamlet)
    const visit = await resident.call(cases.openMyCase, { params: { caseId: randomUUID() }, body })
    const applicant = person('邓老爹')
    const mandate = await agent.open('mandate', { applicant, matters: ['CIVIL_AFFAIRS'], until: today(), house: '上寨9号' }, hamlet)
    await agent.open('mandate', { applicant: person('自己来'), matters: ['CIVIL_AFFAIRS'], until: today() }, hamlet)
    expect(await round()).toEqual(['上寨9号 邓老爹 AGREE', '上寨10号 盘阿婆 VISIT 办高龄津贴'])
    await agent.take(visit.id, 'visit', { note: '已填表' })
    await agent.take(mandate, 'agree', { seen: true })
    const answers = allowanceAnswers({ applicant, delivery: 'STATION', mandated: true })
    const id = await agent.open(allowance, answers, hamlet)
    await agent.take(mandate, 'takeOriginals', { papers: '存折' })
    expect(await round()).toEqual([])
    await desks.window.take(id, 'return', { what: '银行卡照片' })
    expect(await round()).toEqual(['上寨9号 邓老爹 COLLECT 银行卡照片'])
    expect(await agent.waiting()).toContain('待上门：1户')
    await agent.take(id, 'correct', answers)
    await desks.window.take(id, 'accept')
    await decide(id, desks.civil, desks.civilHead, { amount: 5000 })
    expect(await round()).toEqual(['上寨9号 邓老爹 DELIVER', '上寨9号 邓老爹 RETURN 存折'])
    await agent.take(id, 'handAtStation')
    await agent.take(mandate, 'returnOriginals', { papers: '存折' })
    expect(await round()).toEqual([])

    // Originals must still be returned after the mandate ends, although it allows no further action.
    await agent.take(mandate, 'takeOriginals', { papers: '户口簿' })
    await agent.take(mandate, 'revoke')
    expect(await round()).toEqual(['上寨9号 邓老爹 RETURN 户口簿'])
    expect((await getOpenError(agent, buildOpenBody(allowance, answers, hamlet)))?.message).toContain('已结束')
    await agent.take(mandate, 'returnAfter', { papers: '户口簿' })
    expect([await round(), (await read(agent, mandate)).state]).toEqual([[], 'ENDED'])
  })

  test('one account can have at most four pending home visits and four pending mandates', async () => {
    const request = {
      'home-visit': { who: '甲', house: '下寨1号', what: '办事' },
      mandate: { applicant: person('甲老爹'), matters: ['CIVIL_AFFAIRS'], until: today(), house: '下寨1号' },
    }
    for (const [procedure, answers] of Object.entries(request)) {
      const ask = () => ({ params: { caseId: randomUUID() }, body: buildOpenBody(procedure, answers, '532530102203') })
      for (let n = 0; n < 4; n += 1) await resident.call(cases.openMyCase, ask())
      expect((await resident.refusal(cases.openMyCase, ask())).fields).toMatchObject([{ path: 'body.procedure' }])
    }
  })

  test("a station can act only within a mandate's matters and dates, and each action is logged", async () => {
    const applicant = person('李老根')
    const byMandate = buildOpenBody(allowance, allowanceAnswers({ applicant, mandated: true }))
    expect((await getOpenError(desks.station, byMandate))?.message).toContain('未委托')
    const mandate = await desks.station.open(
      'mandate',
      { applicant, matters: ['CIVIL_AFFAIRS'], until: today(), house: '上寨3号' },
      village,
    )
    await desks.station.take(mandate, 'agree', { seen: true })
    const id = await desks.station.open(allowance, byMandate.answers, village)
    expect((await read(desks.station, mandate)).entries.at(-1)?.answers['did']).toMatch(/^申请：高龄津贴/)
    const other = { applicant, childName: '甲', childBorn: today(), childSex: 'MALE', delivery: 'WINDOW', mandated: true }
    expect((await getOpenError(desks.station, buildOpenBody('service.birth-certificate', other)))?.message).toContain('不在委托范围')
    expect((await getOpenError(desks.window, byMandate))?.message).toContain('未委托')
    await desks.station.take(mandate, 'takeOriginals', { papers: '存折' })
    // The mandate has expired, but the nightly job has not closed it yet.
    setClock(`${addDays(today(), 1)}T00:05:00+08:00`)
    expect(await desks.station.refused(id, 'withdraw')).toBe('body.answers.mandated')
    await runJobToEnd(testApp.app, 'cases.keepTime')
    expect((await read(desks.station, mandate)).state).toBe('RETURNING')
  })

  test('a late holiday change updates both deadlines, the lists and the overdue count, and is explained', async () => {
    /** Changes the calendar as an operator would in the calendar file. */
    async function change(day: string, works: boolean) {
      calendarChanges.push({ area: '5325', days: [day], works, zh: '调整', en: 'Changed', source: '红政办发〔2026〕9号' })
      await runJobToEnd(testApp.app, 'cases.watchCalendar')
      await runQueuedJobs(testApp.app, 'cases.reckon')
    }
    await advanceToDay('2026-04-07')
    await runJobToEnd(testApp.app, 'cases.watchCalendar')
    const id = await desks.station.open(allowance, allowanceAnswers(), village)
    await desks.window.take(id, 'accept')
    const { person: officer, organisationId } = desks.civil
    const getDeadlineStatus = async () => {
      await testApp.catchUp()
      const rows = async (view: 'waiting' | 'all') =>
        (await officer.call(cases.listCases, { params: { organisationId }, query: { view } })).items.filter((row) => row.id === id)
      const { systems } = await desks.window.person.call(countCases, { params: { organisationId: desks.window.organisationId } })
      return {
        clocks: (await read(desks.civil, id)).clocks.map(({ due }) => due),
        lists: [...(await rows('waiting')), ...(await rows('all'))].map(({ due, late }) => `${due} ${late}`),
        late: systems.find(({ code }) => code === 'services')?.figures.late ?? 0,
      }
    }
    await advanceToDay('2026-04-22')
    const before = await getDeadlineStatus()
    expect(before).toMatchObject({ clocks: ['2026-04-21', '2026-05-08'], lists: ['2026-04-21 true', '2026-04-21 true'] })
    await change('2026-04-15', false)
    expect(await getDeadlineStatus()).toEqual({
      clocks: ['2026-04-22', '2026-05-09'],
      lists: ['2026-04-22 false', '2026-04-22 false'],
      late: before.late - 1,
    })
    expect((await read(desks.civil, id)).clocks[0]?.sentence.zh).toContain('2026年4月15日按红政办发〔2026〕9号改为放假，到2026年4月22日')
    await change('2026-04-18', true)
    expect(await getDeadlineStatus()).toEqual(before)
    calendarChanges.splice(-2)
  })
})
