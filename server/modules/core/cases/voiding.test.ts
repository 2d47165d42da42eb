/** Tests voiding a step of a service case: the case, its documents, its figures and its people are as if the step had not been taken. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { previewVoidStep, voidStep } from '#contract/core/caseCorrections'
import { getMyCasePaper } from '#contract/core/caseDocuments'
import * as cases from '#contract/core/cases'
import { getCertificateIssuer, getMyCertificate, takeBackCertificate } from '#contract/core/certificates'
import { listNotifications } from '#contract/portal/notifications'
import { certificateIn, verifyCertificate } from '#pass'
import { setClock } from '#platform'
import { checkCharacter, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { ask, figuresByName } from '../../../test/drivers/analytics.ts'
import { findOwnStep, previewOwnStep, voidOwnStep } from '../../../test/drivers/corrections.ts'
import { type Desk, deskAt, readLatestDocument, seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'

const [county, town, village] = ['532530000000', '532530102000', '532530102201']
const allowance = 'service.old-age-allowance'
let testApp: TestApp
let resident: Person
let desks: Record<'station' | 'window' | 'chief' | 'civil' | 'civilHead' | 'health' | 'healthHead', Desk>

const goTo = (day: string) => setClock(`${day}T10:00:00+08:00`)

beforeAll(async () => {
  goTo('2026-03-02')
  testApp = await createTestApp()
  await seedOffices(testApp)
  desks = {
    station: await deskAt(testApp, '普代办', village),
    window: await deskAt(testApp, '罗窗口', town),
    chief: await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD'),
    civil: await deskAt(testApp, '杨民政', county, 'CIVIL_AFFAIRS'),
    civilHead: await deskAt(testApp, '马局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD'),
    health: await deskAt(testApp, '段卫健', county, 'HEALTH'),
    healthHead: await deskAt(testApp, '孙局长', county, 'HEALTH', 'AGENCY_HEAD'),
  }
  resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' })
})
afterAll(() => testApp.close())

let personCount = 0
function person(name: string, born = '19400102', phone = '') {
  const digits = `530000${born}${String((personCount += 1)).padStart(3, '0')}`
  return { name, identityNumber: `${digits}${checkCharacter(digits)}`, phone }
}

async function apply(procedure: string, answers: object): Promise<string> {
  const body = { procedure, version: 1, areaCode: village, answers: { ...answers } }
  return (await resident.call(cases.openMyCase, { params: { caseId: randomUUID() }, body })).id
}

const read = ({ person: officer, organisationId }: Desk, caseId: string) =>
  officer.call(cases.getCase, { params: { organisationId, caseId } })
const readOwn = (caseId: string) => resident.call(cases.getMyCase, { params: { caseId } })

/** Applies for the allowance, and brings the case to the head's decision. */
async function examinedAllowance(applicant = person('李老根')): Promise<string> {
  const id = await apply(allowance, { applicant, account: '6230000000001234', delivery: 'ELECTRONIC' })
  await desks.window.take(id, 'accept')
  await desks.civil.take(id, 'examine', { fits: true, view: '内部意见' })
  return id
}

async function grantedDeathCertificate(deceased = person('李老爹'), delivery = 'ELECTRONIC'): Promise<string> {
  const id = await apply('service.death-certificate', { deceased, applicant: person('李大'), diedOn: dayOf(new Date()), delivery })
  await desks.window.take(id, 'accept')
  await desks.window.take(id, 'examine', { fits: true })
  await desks.chief.take(id, 'grant')
  return id
}

async function downloadToken(caseId: string): Promise<string> {
  const { certificate } = await resident.call(getMyCertificate, { params: { caseId } })
  const { body } = await resident.ask(getMyCasePaper, { params: { caseId, entryId: certificate?.entryId ?? '' } })
  return certificateIn(body as Buffer) ?? ''
}

async function verify(token: string): Promise<string> {
  const { jwks } = await testApp.stranger.call(getCertificateIssuer)
  const fetchList = async (url: string) => (await testApp.app.http.inject({ url: new URL(url).pathname })).body
  return (await verifyCertificate(token, jwks.keys, fetchList, new Date())).outcome
}

test('a voided refusal leaves the case as it was, with the same deadlines and tasks, and shows on the timeline @main', async () => {
  const id = await examinedAllowance()
  const summary = async () => {
    const { state, end, waitsFor, clocks, steps } = await read(desks.civilHead, id)
    return { state, end, waitsFor, clocks, steps, tasks: await desks.civilHead.waiting() }
  }
  const before = await summary()
  await desks.civilHead.take(id, 'refuse', { reason: '年龄不符' })
  goTo('2026-03-04')
  const { effects, obstacle } = await previewOwnStep(desks.civilHead, id)
  expect([obstacle, effects[0]?.zh, effects[1]?.zh]).toEqual([
    null,
    '撤销2026年3月2日的“不予批准”，办件状态为“待决定”，办理期限不重新计算。',
    '《不予批准决定书》作废，已发出的请收回。',
  ])
  await voidOwnStep(desks.civilHead, id)
  expect(await summary()).toEqual(before)
  expect((await readOwn(id)).entries.slice(-2)).toMatchObject([
    { words: { zh: '不予批准（已撤销）' }, answers: {}, paper: null, voided: { answers: { reason: '年龄不符' } } },
    { words: { zh: '撤销“不予批准”，《不予批准决定书》作废（点错了办件）' }, on: '2026-03-04', paper: null },
  ])
  await testApp.catchUp()
  expect((await resident.call(listNotifications, { query: {} })).items[0]?.body.zh).toContain('录入有误，已撤销')
  await desks.civilHead.take(id, 'grant', { amount: 5000 })
  expect((await readOwn(id)).end).toBe('done')
})

test('steps are voided from the latest back, each by its own side, and a voided internal form stays internal', async () => {
  const id = await examinedAllowance()
  await desks.civilHead.take(id, 'grant', { amount: 500_000 })
  const grant = await findOwnStep(desks.civilHead, id)
  const byOfficer = await desks.civil.person.refusal(voidStep, { params: grant, body: { reason: '金额有误' } })
  expect(byOfficer.detail).toContain('只有可办理该步骤')
  expect((await previewOwnStep(desks.civil, id)).obstacle?.zh).toMatch(/民政.*已于.*办理“批准”，须先撤销该步骤/)
  await voidOwnStep(desks.civilHead, id)
  expect((await voidOwnStep(desks.civil, id)).state).toBe('ACCEPTED')
  expect(JSON.stringify(await readOwn(id))).not.toContain('内部意见')
  const params = { organisationId: desks.civil.organisationId, caseId: id }
  expect((await desks.civil.person.call(cases.revealCase, { params, purpose: '核对' })).answers).not.toHaveProperty('amount')
  // The head took no part in the examination that counts, and the voided one bars nobody.
  await desks.civil.take(id, 'examine', { fits: false })
  expect(await desks.civilHead.refused(id, 'grant', { amount: 5000 })).toContain('条件')
})

test('an office that got the case only through the voided step loses it, and an earlier notice reads as before', async () => {
  const id = await apply(allowance, { applicant: person('李老根'), account: '6230000000001234', delivery: 'ELECTRONIC' })
  const params = { organisationId: desks.civil.organisationId, caseId: id }
  await desks.window.take(id, 'accept')
  await desks.civil.person.call(cases.getCase, { params })
  await voidOwnStep(desks.window, id)
  expect((await desks.civil.person.refusal(cases.getCase, { params })).code).toBe('NOT_FOUND')
  await desks.window.take(id, 'return', { what: '请补银行卡照片' })
  const notice = await readLatestDocument(testApp, resident, id)
  await desks.window.take(id, 'stop', { reason: '申请人迁出' })
  await voidOwnStep(desks.window, id)
  expect(await readLatestDocument(testApp, resident, id)).toBe(notice)
})

test('a refusal stays if the applicant has applied again', async () => {
  const applicant = person('何老根')
  const id = await examinedAllowance(applicant)
  await desks.civilHead.take(id, 'refuse', { reason: '年龄不符' })
  await examinedAllowance(applicant)
  expect((await previewOwnStep(desks.civilHead, id)).obstacle?.zh).toContain('此后已重新申请')
})

test('a repeated or concurrent voiding takes effect once, and a late repeat of the step does not take it again', async () => {
  const id = await examinedAllowance()
  const params = { organisationId: desks.civilHead.organisationId, caseId: id, entryId: randomUUID() }
  const grant = () => desks.civilHead.person.call(cases.takeStep, { params, body: { step: 'grant', answers: { amount: 5000 }, seen: 99 } })
  const send = () => desks.civilHead.person.call(voidStep, { params, body: { reason: '点错了' } })
  await grant()
  await Promise.all([send(), send()])
  const { state, entries } = await grant()
  expect([state, ...entries.slice(3).map(({ step }) => step)]).toEqual(['DECIDING', 'voided:grant', 'stepVoided'])
  expect((await desks.civilHead.person.call(previewVoidStep, { params })).obstacle?.zh).toContain('已撤销')
})

test('a voided grant voids the certificate for its verifier and the death that it stated, and a later grant gives a valid one', async () => {
  const deceased = person('普老爹')
  const id = await grantedDeathCertificate(deceased)
  const token = await downloadToken(id)
  const other = await apply(allowance, { applicant: deceased, account: '6230000000001234', delivery: 'ELECTRONIC' })
  const isSaidDead = async () => JSON.stringify((await read(desks.window, other)).warnings).includes('deceased')
  expect([await verify(token), await isSaidDead()]).toEqual(['GENUINE', true])
  await voidOwnStep(desks.chief, id)
  expect([await verify(token), await isSaidDead()]).toEqual(['TAKEN_BACK', false])
  expect(await resident.call(getMyCertificate, { params: { caseId: id } })).toEqual({ certificate: null })
  await desks.chief.take(id, 'grant')
  expect([await verify(await downloadToken(id)), await verify(token), await isSaidDead()]).toEqual(['GENUINE', 'TAKEN_BACK', true])
  expect(await readLatestDocument(testApp, resident, id)).not.toContain('原证作废')
})

test('a voided delivery keeps the certificate valid, and a revoked certificate is never restored', async () => {
  const id = await grantedDeathCertificate(person('白老爹'), 'WINDOW')
  const token = await downloadToken(id)
  await desks.window.take(id, 'hand')
  expect((await voidOwnStep(desks.window, id)).state).toBe('GRANTED')
  expect(await verify(token)).toBe('GENUINE')
  await desks.window.take(id, 'hand')
  const params = { organisationId: desks.chief.organisationId, caseId: id, actId: randomUUID() }
  // Revoking needs a recent sign-in.
  const chief = await desks.chief.person.elsewhere(testApp.app)
  await chief.call(takeBackCertificate, { params, body: { reason: '材料不实' } })
  expect((await previewOwnStep(desks.window, id)).obstacle?.zh).toContain('证照已撤销')
})

test('the applicant’s own step, and a started part of a life event, are named as the work that prevents a voiding', async () => {
  const withdrawn = await examinedAllowance()
  await resident.call(cases.moveMyCase, { params: { caseId: withdrawn, entryId: randomUUID() }, body: { step: 'withdraw', seen: 99 } })
  expect((await previewOwnStep(desks.civil, withdrawn)).obstacle?.zh).toMatch(/此后已有“撤回/)
  const answers = {
    applicant: person('李妈', '19950101'),
    childName: '李小荷',
    childBorn: '2026-03-01',
    childSex: 'FEMALE',
    delivery: 'ELECTRONIC',
  }
  const id = await apply('life.birth', { ...answers, parts: ['birth-certificate', 'birth-registration'] })
  const advance = async () => {
    await testApp.catchUp()
    await runQueuedJobs(testApp.app, 'services.advanceLives')
  }
  await desks.window.take(id, 'accept')
  await advance()
  expect((await previewOwnStep(desks.window, id)).obstacle?.zh).toMatch(/出生医学证明.*已据此开始办理/)
  const first = (await readOwn(id)).parts?.[0]?.id ?? ''
  await desks.health.take(first, 'examine', { fits: true })
  expect((await previewOwnStep(desks.health, first)).obstacle).toBeNull()
  await desks.healthHead.take(first, 'grant')
  await advance()
  expect((await previewOwnStep(desks.healthHead, first)).obstacle?.zh).toMatch(/出生登记.*已据此开始办理/)
})

test('an applicant who was sent “已办结” is told that the case goes on, and gets a link when it really ends', async () => {
  const phone = '19800007001'
  const id = await examinedAllowance(person('王老根', '19400102', phone))
  const deliver = async () => {
    await testApp.catchUp()
    for (const job of ['ratings.sendLinks', 'ratings.tellReopened']) await runQueuedJobs(testApp.app, job)
  }
  await desks.civilHead.take(id, 'refuse', { reason: '年龄不符' })
  await deliver()
  await voidOwnStep(desks.civilHead, id)
  await deliver()
  await desks.civilHead.take(id, 'grant', { amount: 5000 })
  await deliver()
  // The next mistake is corrected before the jobs run.
  await voidOwnStep(desks.civilHead, id)
  await desks.civilHead.take(id, 'grant', { amount: 6000 })
  await deliver()
  await expect
    .poll(() => testApp.messages.flatMap((message) => (message.phone === phone ? [message.text] : [])))
    .toEqual([
      expect.stringContaining('已办结'),
      expect.stringContaining('已撤销'),
      expect.stringContaining('已办结'),
      expect.stringContaining('已撤销'),
    ])
})

test('voiding a step of an overdue case keeps its deadline and its escalation', async () => {
  goTo('2026-03-04')
  const accepted = await apply(allowance, { applicant: person('迟老根'), account: '6230000000001234', delivery: 'ELECTRONIC' })
  await desks.window.take(accepted, 'accept')
  const examined = await examinedAllowance()
  for (const day of ['2026-03-25', '2026-03-26']) {
    goTo(day)
    await runJobToEnd(testApp.app, 'cases.keepTime')
  }
  const [{ clocks }, { waitsFor }] = [await readOwn(accepted), await readOwn(examined)]
  expect(waitsFor[0]?.name.zh.split('、')).toHaveLength(3)
  expect((await previewOwnStep(desks.window, accepted)).effects[1]?.zh).toContain('随即记为“逾期未告知，视为受理”')
  expect(await voidOwnStep(desks.window, accepted)).toMatchObject({ state: 'ACCEPTED', clocks })
  await desks.civilHead.take(examined, 'refuse', { reason: '年龄不符' })
  await voidOwnStep(desks.civilHead, examined)
  expect((await readOwn(examined)).waitsFor).toEqual(waitsFor)
})

test('the data centre counts a case as closed only on the day of the decision that stands', async () => {
  const admin = desks.chief.person
  const closedInApril = async () =>
    figuresByName(
      await ask(testApp.app, admin, { subject: 'services', metrics: ['closed'], period: { from: '2026-04', until: '2026-04' } }),
    )['']
  goTo('2026-04-28')
  const ids = [await examinedAllowance(), await examinedAllowance()]
  for (const id of ids) await desks.civilHead.take(id, 'grant', { amount: 5000 })
  expect(await closedInApril()).toBe(2)
  goTo('2026-05-06')
  await voidOwnStep(desks.civilHead, ids[0] ?? '')
  await desks.civilHead.take(ids[0] ?? '', 'grant', { amount: 6000 })
  expect(await closedInApril()).toBe(1)
})

test('a closed case can be taken back for 90 days, and its voided step survives packing', async () => {
  goTo('2026-05-06')
  const id = await examinedAllowance()
  await desks.civilHead.take(id, 'refuse', { reason: '年龄不符' })
  await voidOwnStep(desks.civilHead, id)
  await desks.civilHead.take(id, 'grant', { amount: 5000 })
  const { entries } = await readOwn(id)
  goTo('2026-08-04')
  expect((await previewOwnStep(desks.civilHead, id)).obstacle).toBeNull()
  goTo('2026-08-05')
  await runJobToEnd(testApp.app, 'cases.pack')
  expect((await previewOwnStep(desks.civilHead, id)).obstacle?.zh).toContain('办结已超过90天')
  expect((await readOwn(id)).entries).toEqual(entries)
})
