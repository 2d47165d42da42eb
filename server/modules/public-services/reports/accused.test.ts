/**
 * Tests that an accused person can neither read a report nor identify its sender: as a superior, through a whistle (吹哨报到), or through
 * earlier access.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import * as cases from '#contract/core/cases'
import * as office from '#contract/public-services/dispatch'
import { putPartner } from '#contract/public-services/partners'
import * as contract from '#contract/public-services/reports'
import { type TestApp, createTestApp } from '#test-app'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { nodeAnswer, type Desk, deskAt, deskOf, seedOffices } from '../../../test/fixtures/offices.ts'
import { city, community, submitTestReport, township } from '../../../test/drivers/reporting.ts'

const unreachableOrigin = 'http://127.0.0.1:9'

let testApp: TestApp
let centre: Desk, head: Desk, urban: Desk, water: Desk, discipline: Desk, committee: Desk, secretary: Desk, estate: Desk, superior: Desk

beforeAll(async () => {
  testApp = await createTestApp(
    [
      { name: '市委', kind: 'LOCAL_COMMITTEE', above: null, county: '532301' },
      { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '市委', county: '532301', areaCode: township },
      { name: '社区党支部', kind: 'BRANCH', above: '镇党委', county: '532301', areaCode: community },
      { name: '物业党支部', kind: 'BRANCH', above: '市委', county: '532301' },
    ],
    { webhookOrigins: [unreachableOrigin] },
  )
  await seedOffices(testApp)
  centre = await deskAt(testApp, '起晓燕', city, 'ANY')
  head = await deskAt(testApp, '王伟', city, 'ANY', 'AGENCY_HEAD')
  urban = await deskAt(testApp, '罗有才', city, 'URBAN')
  water = await deskAt(testApp, '高山', city, 'WATER')
  discipline = await deskAt(testApp, '高正清', city, 'DISCIPLINE')
  const party = async (role: 'COMMITTEE_ADMIN' | 'BRANCH_SECRETARY', at: string, name: string) =>
    deskOf(await testApp.signIn(role, at, { name }), testApp.node(at).id)
  superior = await party('COMMITTEE_ADMIN', '市委', '孙国栋')
  committee = await party('COMMITTEE_ADMIN', '镇党委', '起正荣')
  secretary = await party('BRANCH_SECRETARY', '社区党支部', '普秀兰')
  estate = await party('BRANCH_SECRETARY', '物业党支部', '鲁永康')
})
afterAll(() => testApp.close())

const rubbish = { category: 'E0102', ownership: 'PUBLIC', to: 'URBAN' }
const note = { note: '看过了' }
const caseParams = ({ organisationId }: Desk, caseId: string) => ({ params: { organisationId, caseId } })
const send = (what: string, more: Parameters<typeof submitTestReport>[1] = {}) => submitTestReport(testApp.stranger, { what, ...more })

/** Returns whether the user sees the report in the report API, the case API and the list. @param where the office named in the request */
async function getVisibility({ person }: Desk, caseId: string, where: Desk): Promise<boolean[]> {
  const { items } = await person.call(office.listReports, { params: { organisationId: where.organisationId }, query: { view: 'all' } })
  const answers = [
    await person.ask(office.getReport, caseParams(where, caseId)),
    await person.ask(cases.getCase, caseParams(where, caseId)),
  ]
  return [...answers.map(({ status }) => status === 200), items.some(({ id }) => id === caseId)]
}
const canOpen = async (desk: Desk, caseId: string) => (await desk.person.ask(office.getReport, caseParams(desk, caseId))).status === 200

async function createAssignedReport(what: string, to = 'URBAN') {
  const sent = await send(what)
  await centre.take(sent.id, 'dispatch', { ...rubbish, to })
  return sent
}

const openWhistle = async (number: string, unit: Desk) =>
  secretary.open('whistle', { what: '清了又堆', kind: 'HARD', unit: await nodeAnswer(testApp, unit.organisationId), report: number })

test('a superior party organisation cannot read the reports of its subordinates', async () => {
  const { id } = await createAssignedReport('垃圾没人收', 'VILLAGE')
  expect(await getVisibility(secretary, id, secretary)).toEqual([true, true, true])
  expect(await getVisibility(superior, id, secretary)).toEqual([false, false, false])
})

test.each([
  ['plainly', '王伟殴打我父亲'],
  ['with spaces', '王 伟殴打我父亲'],
  ['only at its end', `我父亲被殴打。${'那天他去要个说法。'.repeat(30)}动手的是王伟`],
])('an officer named in a report %s can read it only after a colleague confirms that it is no accusation', async (_how, what) => {
  const { id } = await send(what)
  const isPublic = async () => (await testApp.stranger.call(contract.listPublicReports, { query: { area: city } })).items[0]?.id === id
  expect([...(await getVisibility(head, id, head)), await isPublic()]).toEqual([false, false, false, false])
  await centre.take(id, 'vouch')
  expect([...(await getVisibility(head, id, head)), await isPublic()]).toEqual([true, true, true, true])
})

test('a whistle does not give access to an accused officer of a co-building unit', async () => {
  const until = addDays(dayOf(new Date()), 20)
  const served = await nodeAnswer(testApp, secretary.organisationId)
  await secretary.take(await estate.open('co-building', { contact: '物业', community: served, terms: '出水电工', until }), 'agree')
  const [about, other] = [await createAssignedReport('鲁永康私吞维修款，垃圾也不清'), await createAssignedReport('楼道的灯不亮')]
  for (const { number } of [about, other]) await openWhistle(number, estate)
  expect([await canOpen(estate, about.id), await canOpen(estate, other.id)]).toEqual([false, true])
})

test('a follow-up with an accusation is rejected, and one that may name an officer is hidden from that officer', async () => {
  const submitted = await createAssignedReport('水沟堵了', 'WATER')
  await water.take(submitted.id, 'fix', note)
  await expect(submitted.say({ step: 'reopen', note: '城管队长收了他家红包' })).rejects.toThrow('仅纪委监委可见')
  await submitted.say({ step: 'reopen', note: '高山来了就走' })
  const knows = async (desk: Desk) =>
    JSON.stringify(await desk.person.call(office.getReport, caseParams(desk, submitted.id))).includes('来了就走')
  expect([await knows(water), await knows(centre)]).toEqual([false, true])
})

test("the reporter's name does not mask an officer's name and is no accusation; a numeric account name is ignored", async () => {
  await deskAt(testApp, '12345', city, 'ANY')
  const isComplaint = async (what: string, name: string) =>
    (await (await send(what, { reporter: { name } })).follow()).category === 'PERSON'
  expect([await isComplaint('起晓燕收了我的钱', '晓燕'), await isComplaint('垃圾没人收。起晓燕', '起晓燕')]).toEqual([true, false])
})

test('a complaint can be passed to the centre only once, and its sender cannot be revealed there', async () => {
  const submitted = await send('起晓燕和王伟受贿，所以井盖一直不换', { reporter: { name: '金丝雀' } })
  await discipline.take(submitted.id, 'toCentre', { thing: '井盖坏了' })
  const { id } = await submitted.follow()
  expect((await centre.person.refusal(office.unsealReporter, { ...caseParams(centre, id), purpose: '核实' })).code).toBe('WRONG_STATE')
  await centre.take(id, 'divert')
  expect(await discipline.refused((await submitted.follow()).id, 'toCentre', { thing: '井盖坏了' })).toContain('不能再次转交')
})

test('read access ends when the whistle ends or the report is relocated, and a ruling gives no access to a fixed report', async () => {
  const recalled = await createAssignedReport('楼下乱倒')
  const whistle = await openWhistle(recalled.number, water)
  await centre.take(recalled.id, 'recall', note)
  await secretary.take(whistle, 'withdraw', { reason: '不用了' })
  expect(await canOpen(water, recalled.id)).toBe(false)

  const moved = await createAssignedReport('桥头乱倒')
  expect(await canOpen(secretary, moved.id)).toBe(true)
  await centre.take(moved.id, 'recall', note)
  await centre.take(moved.id, 'relocate', { station: await nodeAnswer(testApp, agencyId('532301101000')) })
  expect(await canOpen(secretary, moved.id)).toBe(false)

  const [done, housing] = [await createAssignedReport('路边乱倒'), await deskAt(testApp, '张立新', city, 'HOUSING')]
  const refused = await openWhistle(done.number, water)
  await water.take(refused, 'refuse', { reason: '不归我们' })
  await urban.take(done.id, 'fix', note)
  await committee.take(refused, 'rule', { ruling: '住建去', unit: await nodeAnswer(testApp, housing.organisationId) })
  expect(await canOpen(housing, done.id)).toBe(false)
})

test('a whistle does not send a second assignment webhook to the unit', async () => {
  const { person, organisationId } = await deskAt(testApp, '李春华', city, 'URBAN', 'AGENCY_HEAD')
  const body = { name: '城管系统', kind: 'DEPARTMENT', webhook: unreachableOrigin } as const
  await person.call(putPartner, { params: { agencyId: organisationId, partnerId: randomUUID() }, body })
  const { number } = await createAssignedReport('门口乱倒')
  await testApp.catchUp()
  await openWhistle(number, water)
  await testApp.catchUp()
  const sent = await testApp.inside((ctx) => ctx.query(sql`select type from partners.delivery where subject = ${number} order by type`))
  expect(sent).toEqual([{ type: 'yigongli.report.assigned' }, { type: 'yigongli.report.moved' }])
})
