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
import { somebody } from '../../../test/counterHistory.ts'
import { chosen, type Desk, deskAt, fillOffices } from '../../../test/offices.ts'
import { runQueuedJobs } from '../../../test/passTime.ts'
import { agencyId } from './seed.ts'

const [county, town, kept, merged] = ['532530000000', '532530102000', '532530102201', '532530102202']
const allowance = 'service.old-age-allowance'
let testApp: TestApp
let at: Record<'old' | 'next' | 'window' | 'chief' | 'mayor' | 'deputy', Desk>

beforeAll(async () => {
  // A Monday, with no holiday in the weeks after it.
  setClock('2026-03-02T10:00:00+08:00')
  testApp = await createTestApp()
  await fillOffices(testApp)
  at = {
    old: await deskAt(testApp, '旧站员', merged),
    next: await deskAt(testApp, '新站员', kept),
    window: await deskAt(testApp, '罗窗口', town),
    chief: await deskAt(testApp, '镇主任', town, undefined, 'AGENCY_HEAD'),
    mayor: await deskAt(testApp, '县长', county, undefined, 'AGENCY_HEAD'),
    deputy: await deskAt(testApp, '副县长', county, undefined, 'AGENCY_HEAD'),
  }
})
afterAll(() => testApp.close())

const closing = (id: string, successorId: string) => ({ params: { agencyId: id }, body: { successorId, source: '金政发〔2026〕3号' } })
const told = async (who: Person) => (await who.call(listNotifications, { query: {} })).items.map(({ title }) => title.zh).join()
const forAllowance = (more = {}) => ({ applicant: somebody(), account: '6230000000001234', delivery: 'ELECTRONIC', ...more })
const answering = async (area: string, matter?: 'CIVIL_AFFAIRS') =>
  (await testApp.stranger.call(listAnswering, { query: { area, matter } })).items.map(({ id }) => id)

async function close(by: Desk, id: string, successorId: string): Promise<void> {
  expect((await by.person.refusal(closeAgency, closing(id, successorId))).code).toBe('AGREEMENT_NEEDED')
  await testApp.catchUp()
  const [asked] = (await at.deputy.person.call(listAgreements)).others
  await at.deputy.person.call(decideAgreement, { params: { agreementId: asked?.id ?? '' }, body: { agreed: true } })
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'stations.callOff')
  await testApp.catchUp()
}

test("rejects closing one's own agency, an agency with children or the discipline office, and an unrelated successor", async () => {
  const refusal = async (by: Desk, id: string, successorId: string) => {
    const { code, fields } = await by.person.refusal(closeAgency, closing(id, successorId))
    return fields[0]?.path ?? code
  }
  expect(await refusal(at.chief, agencyId(town), agencyId(county))).toBe('ASK_SUPERIOR')
  expect(await refusal(at.window, agencyId(merged), agencyId(kept))).toBe('NOT_ALLOWED')
  for (const id of [agencyId(town), agencyId(county, 'DISCIPLINE')])
    expect(await refusal(at.mayor, id, agencyId(county))).toBe('KIND_NOT_APPLICABLE')
  for (const id of [agencyId(merged), agencyId(county), randomUUID()])
    expect(await refusal(at.chief, agencyId(merged), id)).toBe('body.successorId')
  for (const id of [agencyId(town), agencyId(county, 'DISCIPLINE')])
    expect(await refusal(at.mayor, agencyId(county, 'WATER'), id)).toBe('body.successorId')
})

test('closing a station moves mandates and cases to its successor, cancels bookings and ends posts', async () => {
  const { old, next } = at
  const applicant = somebody()
  const mandate = await old.open('mandate', { applicant, matters: ['CIVIL_AFFAIRS'], until: '2026-06-01', house: '上寨9号' }, merged)
  await old.take(mandate, 'agree', { seen: true })
  const answers = forAllowance({ applicant, mandated: true })
  const [running, over] = [await old.open(allowance, answers, merged), await old.open(allowance, forAllowance(), merged)]
  await at.window.take(running, 'return', { what: '银行卡照片' })
  await old.take(over, 'withdraw')
  const resident = await testApp.signIn('MEMBER', '甲村党支部', { name: '李阿香' })
  const booking = { station: await chosen(testApp, old.organisationId), who: '李阿香', first: false, day: '2026-03-04', half: 'MORNING' }
  const book = () => ({
    params: { caseId: randomUUID() },
    body: { procedure: 'appointment', version: 1, areaCode: merged, answers: booking, secret: 'K7P29QXM4T' },
  })
  const { id: caseId } = await resident.call(openMyCase, book())

  await close(at.chief, old.organisationId, next.organisationId)
  await at.chief.person.call(closeAgency, closing(old.organisationId, next.organisationId))
  expect((await at.chief.person.refusal(closeAgency, closing(old.organisationId, agencyId(town)))).code).toBe('ENDED')
  const audited = sql`select actor_name from platform.audit where operation = 'agencies.agency.closed' and subject_id = ${old.organisationId}`
  expect(await testApp.inside((ctx) => ctx.query(audited))).toEqual([{ actorName: '镇主任' }])

  const params = { organisationId: next.organisationId }
  expect((await answering(merged)).slice(0, 2)).toEqual([next.organisationId, agencyId(town)])
  expect(await testApp.stranger.call(getAgency, { params: { agencyId: next.organisationId } })).toMatchObject({
    matters: ['ANY'],
    alsoFor: [{ code: merged }],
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
  expect(await told(resident)).toContain('那天办不了')
  expect((await resident.refusal(openMyCase, book())).fields[0]?.path).toBe('body.answers.station')
  expect((await old.person.call(me)).posts).toEqual([])
  expect(await told(old.person)).toContain('已经撤销')
  expect(await told(at.deputy.person), 'nothing waits for them any more').not.toContain('请您同意')

  // Now close the successor too.
  await close(at.chief, next.organisationId, agencyId(town))
  expect((await answering(merged)).slice(0, 2)).toEqual([agencyId(town), agencyId(county, 'ANY')])
  await at.window.take(mandate, 'revoke')
})

test('closing a department moves its matters and pending cases to the successor, and disables its partner key', async () => {
  const civil = await deskAt(testApp, '马局长', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD')
  const labour = await deskAt(testApp, '周人社', county, 'LABOUR')
  const params = { agencyId: civil.organisationId, partnerId: randomUUID() }
  const { keys } = await civil.person.call(putPartner, { params, body: { name: '业务系统', kind: 'DEPARTMENT', webhook: '' } })
  const id = await at.window.open(allowance, forAllowance(), kept)
  await at.window.take(id, 'accept')
  await close(at.mayor, civil.organisationId, labour.organisationId)
  expect(await answering(county, 'CIVIL_AFFAIRS')).toContain(labour.organisationId)
  expect(await labour.waiting()).toEqual(['高龄津贴：已受理，审查中'])
  await labour.take(id, 'examine', { fits: true })
  expect((await testApp.stranger.refusal(listGivenCases, { secret: keys?.key ?? '' })).code).toBe('KEY_REFUSED')
  const back = { params: { agencyId: agencyId(county), matter: 'CIVIL_AFFAIRS' as const }, body: { answeredBy: civil.organisationId } }
  expect((await at.mayor.person.refusal(putCharge, back)).fields[0]?.path).toBe('body.answeredBy')
})
