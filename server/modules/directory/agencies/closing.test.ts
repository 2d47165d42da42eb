/** When two villages or two departments merge, the closed agency's work continues at its successor. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { closeAgency, getAgency, listAnswering, putCharge } from '#contract/directory/agencies'
import { decideAgreement, listAgreements } from '#contract/portal/agreements'
import { getCase, getMyCase, listCases, openMyCase } from '#contract/core/cases'
import { me } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { listGivenCases, putPartner } from '#contract/public-services/partners'
import { listRound } from '#contract/public-services/services'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { setClock, sql } from '#platform'
import { createApplicant } from '../../../test/simulations/counterSimulation.ts'
import { nodeAnswer, type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'
import { agencyId } from './seed.ts'

const [county, town, survivingVillage, mergedVillage] = ['532530000000', '532530102000', '532530102201', '532530102202']
const allowance = 'service.old-age-allowance'
let testApp: TestApp
let desks: Record<'old' | 'next' | 'window' | 'chief' | 'mayor' | 'deputy', Desk>

beforeAll(async () => {
  // A Monday, with no holiday in the weeks after it.
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp()
  await seedOffices(testApp)
  desks = {
    old: await deskAt(testApp, '旧站员', mergedVillage),
    next: await deskAt(testApp, '新站员', survivingVillage),
    window: await deskAt(testApp, '罗窗口', town),
    chief: await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD'),
    mayor: await deskAt(testApp, '县长', county, undefined, 'AGENCY_HEAD'),
    deputy: await deskAt(testApp, '副县长', county, undefined, 'AGENCY_HEAD'),
  }
})
afterAll(() => testApp.close())

const closeRequest = (id: string, successorId: string) => ({ params: { agencyId: id }, body: { successorId, source: '金政发〔2026〕3号' } })
const notificationTitles = async (who: Person) =>
  (await who.call(listNotifications, { query: {} })).items.map(({ title }) => title.zh).join()
const allowanceForm = (more = {}) => ({ applicant: createApplicant(), account: '6230000000001234', delivery: 'ELECTRONIC', ...more })
const responsibleIds = async (area: string, matter?: 'CIVIL_AFFAIRS') =>
  (await testApp.stranger.call(listAnswering, { query: { area, matter } })).items.map(({ id }) => id)

async function closeWithApproval(by: Desk, id: string, successorId: string): Promise<void> {
  expect((await by.person.refusal(closeAgency, closeRequest(id, successorId))).code).toBe('AGREEMENT_NEEDED')
  await testApp.catchUp()
  const [approvalRequest] = (await desks.deputy.person.call(listAgreements)).others
  await desks.deputy.person.call(decideAgreement, { params: { agreementId: approvalRequest?.id ?? '' }, body: { agreed: true } })
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'stations.callOff')
  await testApp.catchUp()
}

test("rejects closing one's own agency, an agency with children or the discipline office, and an unrelated successor", async () => {
  const refusal = async (by: Desk, id: string, successorId: string) => {
    const { code, fields } = await by.person.refusal(closeAgency, closeRequest(id, successorId))
    return fields[0]?.path ?? code
  }
  expect(await refusal(desks.chief, agencyId(town), agencyId(county))).toBe('ASK_SUPERIOR')
  expect(await refusal(desks.window, agencyId(mergedVillage), agencyId(survivingVillage))).toBe('NOT_ALLOWED')
  for (const id of [agencyId(town), agencyId(county, 'DISCIPLINE')])
    expect(await refusal(desks.mayor, id, agencyId(county))).toBe('KIND_NOT_APPLICABLE')
  for (const id of [agencyId(mergedVillage), agencyId(county), randomUUID()])
    expect(await refusal(desks.chief, agencyId(mergedVillage), id)).toBe('body.successorId')
  for (const id of [agencyId(town), agencyId(county, 'DISCIPLINE')])
    expect(await refusal(desks.mayor, agencyId(county, 'WATER'), id)).toBe('body.successorId')
})

test('closing a station moves mandates and cases to its successor, cancels bookings and ends posts', async () => {
  const { old, next } = desks
  const applicant = createApplicant()
  const mandate = await old.open('mandate', { applicant, matters: ['CIVIL_AFFAIRS'], until: '2026-06-01', house: '上寨9号' }, mergedVillage)
  await old.take(mandate, 'agree', { seen: true })
  const answers = allowanceForm({ applicant, mandated: true })
  const [running, over] = [await old.open(allowance, answers, mergedVillage), await old.open(allowance, allowanceForm(), mergedVillage)]
  await desks.window.take(running, 'return', { what: '银行卡照片' })
  await old.take(over, 'withdraw')
  const resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' })
  const booking = {
    station: await nodeAnswer(testApp, old.organisationId),
    who: '李阿香',
    first: false,
    day: '2026-03-04',
    half: 'MORNING',
  }
  const book = () => ({
    params: { caseId: randomUUID() },
    body: { procedure: 'appointment', version: 1, areaCode: mergedVillage, answers: booking, secret: 'K7P29QXM4T' },
  })
  const { id: caseId } = await resident.call(openMyCase, book())

  await closeWithApproval(desks.chief, old.organisationId, next.organisationId)
  await desks.chief.person.call(closeAgency, closeRequest(old.organisationId, next.organisationId))
  expect((await desks.chief.person.refusal(closeAgency, closeRequest(old.organisationId, agencyId(town)))).code).toBe('ENDED')
  const audited = sql`select actor_name from platform.audit where operation = 'agencies.agency.closed' and subject_id = ${old.organisationId}`
  expect(await testApp.inside((ctx) => ctx.query(audited))).toEqual([{ actorName: '镇主任' }])

  const params = { organisationId: next.organisationId }
  expect((await responsibleIds(mergedVillage)).slice(0, 2)).toEqual([next.organisationId, agencyId(town)])
  expect(await testApp.stranger.call(getAgency, { params: { agencyId: next.organisationId } })).toMatchObject({
    matters: ['ANY'],
    alsoFor: [{ code: mergedVillage }],
  })
  const { items } = await next.person.call(listCases, { params, query: { view: 'all' } })
  expect(items.map(({ id }) => id).toSorted()).toEqual([mandate, running, over, caseId].toSorted())
  expect((await next.person.call(listRound, { params })).items).toMatchObject([{ house: '上寨9号', errand: 'COLLECT' }])
  await next.take(running, 'correct', answers)
  await next.take(mandate, 'visit', { note: '告知换了服务站' })
  const { entries } = await next.person.call(getCase, { params: { ...params, caseId: mandate } })
  expect(entries.map(({ step }) => step)).toEqual(['open', 'agree', 'used', 'used', 'visit'])

  const booked = await resident.call(getMyCase, { params: { caseId } })
  expect(booked.entries.at(-1)).toMatchObject({ step: 'callOff', answers: { reason: expect.stringContaining('金水河村便民服务站') } })
  expect(await notificationTitles(resident)).toContain('网点已取消')
  expect((await resident.refusal(openMyCase, book())).fields[0]?.path).toBe('body.answers.station')
  expect((await old.person.call(me)).posts).toEqual([])
  expect(await notificationTitles(old.person)).toContain('已撤销')
  expect(await notificationTitles(desks.deputy.person), 'the approval request is removed').not.toContain('待复核')

  // Now close the successor too.
  await closeWithApproval(desks.chief, next.organisationId, agencyId(town))
  expect((await responsibleIds(mergedVillage)).slice(0, 2)).toEqual([agencyId(town), agencyId(county, 'ANY')])
  await desks.window.take(mandate, 'revoke')
})

test('closing a department moves its matters and pending cases to the successor, and disables its partner key', async () => {
  const civil = await deskAt(testApp, '马局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
  const labour = await deskAt(testApp, '周人社', county, 'LABOUR')
  const params = { agencyId: civil.organisationId, partnerId: randomUUID() }
  const { keys } = await civil.person.call(putPartner, { params, body: { name: '业务系统', kind: 'DEPARTMENT', webhook: '' } })
  const id = await desks.window.open(allowance, allowanceForm(), survivingVillage)
  await desks.window.take(id, 'accept')
  await closeWithApproval(desks.mayor, civil.organisationId, labour.organisationId)
  expect(await responsibleIds(county, 'CIVIL_AFFAIRS')).toContain(labour.organisationId)
  expect(await labour.waiting()).toEqual(['高龄津贴：已受理，审查中'])
  await labour.take(id, 'examine', { fits: true })
  expect((await testApp.stranger.refusal(listGivenCases, { secret: keys?.key ?? '' })).code).toBe('KEY_REFUSED')
  const back = { params: { agencyId: agencyId(county), matter: 'CIVIL_AFFAIRS' as const }, body: { answeredBy: civil.organisationId } }
  expect((await desks.mayor.person.refusal(putCharge, back)).fields[0]?.path).toBe('body.answeredBy')
})
