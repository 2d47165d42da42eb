/** Tests information requests to lower units (向下级要材料): duplicate detection, approval, submissions and objections. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { getShown, listShown } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp } from '#test-app'
import { setClock } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { smallTree } from '../../../test/harness/tree.ts'
import { type Desk, deskAt, deskOf, seedOffices, readLatestDocument } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'

const [county, town, elsewhere] = ['532530000000', '532530102000', '530602104000']
const areas: Record<string, string> = { 甲镇党委: town, 甲村党支部: '532530102201', 乙村党支部: '532530102202' }
let testApp: TestApp
let desks: Record<'clerk' | 'head' | 'government' | 'town' | 'neighbour' | 'village' | 'elsewhere', Desk>

beforeAll(async () => {
  testApp = await createTestApp(smallTree.map((each) => ({ ...each, ...(each.name in areas && { areaCode: areas[each.name] ?? '' }) })))
  await seedOffices(testApp)
  desks = {
    clerk: await deskAt(testApp, '杨丽红', county, 'CIVIL_AFFAIRS'),
    head: await deskAt(testApp, '马国栋', county, 'CIVIL_AFFAIRS', 'AGENCY_HEAD'),
    government: await deskAt(testApp, '段永平', county, undefined, 'AGENCY_HEAD'),
    town: await deskAt(testApp, '罗小琴', town),
    neighbour: await deskAt(testApp, '李邻镇', '532530101000'),
    village: await deskAt(testApp, '刀村站', '532530102201'),
    elsewhere: await deskAt(testApp, '王外县', elsewhere),
  }
})
afterAll(() => testApp.close())

const today = dayOf(new Date())
const requestAnswers = {
  rest: '独居老人用火安全情况',
  level: 'TOWNSHIP',
  why: '县消防通知第3条，冬季排查',
  minutes: 30,
  every: 'ONCE',
  firstOn: addDays(today, 10),
}
const until = addDays(today, 20)
const taskTitle = `材料报送：${requestAnswers.rest}`
const visibleRequests = async ({ person }: Desk) => (await person.call(listShown, { query: { procedure: 'info-request' } })).items
const readCase = ({ person, organisationId }: Desk, caseId: string) => person.call(contract.getCase, { params: { organisationId, caseId } })
/** Creates an approved request and returns its id. */
async function createApprovedRequest(more = {}): Promise<string> {
  const id = await desks.clerk.open('info-request', { known: ['MEMBERS'], ...requestAnswers, until, ...more })
  await desks.head.take(id, 'agree')
  return id
}
async function openObjection(id: string, more = {}): Promise<string> {
  const row = (await visibleRequests(desks.town)).find((each) => each.id === id)
  const request = { entryId: id, name: row?.name, organisationId: row?.organisationId }
  const answers = { request, kind: 'TWICE', text: '消防站上个月刚要过一遍', own: false, ...more }
  const body = { procedure: 'info-objection', version: 1, answers }
  return (await desks.town.person.call(contract.openMyCase, { params: { caseId: randomUUID() }, body })).id
}

test('a request for data that the platform already has is rejected at once with an explanation', async () => {
  const id = await desks.clerk.open('info-request', { known: ['CASES', 'REGISTERS'] })
  expect(await readCase(desks.clerk, id)).toMatchObject({
    end: 'refused',
    stateWords: { zh: expect.stringContaining('平台已有数据') as string },
  })
  expect(await desks.head.waiting(), 'no approval task is created').toEqual([])
})

test.each([
  ['党员人数、名单', 'ON_RECORD', { match: 'SAME', items: '党员人数', found: ['MEMBERS'] }],
  ['请报送各支部的党员花名册', 'ON_RECORD', { found: ['MEMBERS'] }],
  ['1. 独居老人户数；2. 本季度三会一课完成情况和流动党员台账', 'ON_RECORD', { found: ['DUTIES', 'FLOATING'] }],
  ['困难党员名单', 'TO_AGREE', { match: 'ALIKE', items: '困难党员名单', found: ['MEMBERS'] }],
  ['敬老院空床位', 'TO_AGREE', { match: 'NONE' }],
])('the request text is compared with the data that the platform already has: %s', async (typed, state, answers) => {
  const id = await desks.clerk.open('info-request', { ...requestAnswers, rest: typed, until })
  expect(await readCase(desks.clerk, id)).toMatchObject({ state, entries: [{}, { step: 'sort', answers }] })
  if (state === 'TO_AGREE') await desks.clerk.take(id, 'stop')
})

test('a request can address selected units, and one with no recipient is rejected', async () => {
  const id = await createApprovedRequest({ only: '金水河镇' })
  expect((await readCase(desks.clerk, id)).entries[0]?.answers).toMatchObject({ whom: '金水河镇便民服务中心', units: 1 })
  expect([await desks.town.waiting(), await desks.neighbour.waiting()]).toEqual([[taskTitle], []])
  await desks.clerk.take(id, 'stop')
  const params = { organisationId: desks.clerk.organisationId, caseId: randomUUID() }
  const sent = (more: object) => ({
    params,
    body: { procedure: 'info-request', version: 1, answers: { ...requestAnswers, until, ...more } },
  })
  const far = { firstOn: addDays(today, 400), until: '2099-12-31' }
  for (const more of [{ only: '金水河镇、盘河镇' }, { only: '金' }, { level: 'COUNTY' }, { until: today }, far]) {
    const { fields } = await desks.clerk.person.refusal(contract.openCase, sent(more))
    expect(fields).toMatchObject([{ path: `body.answers.${Object.keys(more)[0]}` }])
  }
  const opened = await desks.clerk.person.call(contract.openCase, sent({ units: 1 }))
  expect(opened.entries[0]?.answers, 'the server calculates the unit count').toMatchObject({ units: 14 })
  expect((await desks.clerk.person.call(contract.openCase, sent({ units: 1 }))).id, 'sent again').toBe(opened.id)
  await desks.clerk.take(opened.id, 'stop')
})

test("a prefecture department's request goes to the same department in the counties", async () => {
  const above = await deskAt(testApp, '州民政', '532500000000', 'CIVIL_AFFAIRS')
  const id = await above.open('info-request', { ...requestAnswers, level: 'COUNTY', until })
  await (await deskAt(testApp, '州局长', '532500000000', 'CIVIL_AFFAIRS', 'AGENCY_HEAD')).take(id, 'agree')
  expect([await desks.clerk.waiting(), await desks.government.waiting(), await desks.town.waiting()]).toEqual([[taskTitle], [], []])
  await above.take(id, 'stop')
})

test('a second person sees the workload and approves the request, then the addressed units see it and submit', async () => {
  const id = await desks.head.open('info-request', { ...requestAnswers, until })
  expect(await desks.head.waiting(), 'the author cannot approve').toEqual([])
  expect((await desks.government.person.call(listMyTasks)).items).toMatchObject([
    { title: { zh: '报表任务下发：待审核' }, note: { zh: expect.stringContaining('独居老人用火安全情况') as string } },
  ])
  expect((await readCase(desks.government, id)).entries[0]?.answers).toMatchObject({ units: 14, times: 1, hours: 7 })
  expect(await visibleRequests(desks.town)).toEqual([])
  await desks.government.take(id, 'agree')
  expect(await visibleRequests(desks.town)).toMatchObject([{ id, name: requestAnswers.rest, organisationName: '金平县民政局' }])
  expect(await visibleRequests(desks.elsewhere), 'another county').toEqual([])
  expect([await desks.town.waiting(), await desks.government.waiting()], 'only subordinates get the task').toEqual([[taskTitle], []])
  expect(await desks.village.waiting(), 'villages get no task').toEqual([])
  expect(await readLatestDocument(testApp, desks.clerk.person, id, desks.clerk.organisationId)).toMatch(
    /报送材料通知.*请报送：独居老人.*等14个单位.*金平县民政局/s,
  )
  expect((await testApp.stranger.refusal(getShown, { params: { caseId: id } })).status).toBe(404)

  const request = { entryId: id, name: requestAnswers.rest, organisationId: desks.clerk.organisationId }
  const answer = await desks.town.open('info-answer', { request, text: '共 23 户，3 户电线老化，已经换了' })
  expect(await desks.town.waiting(), 'answering completes the task').toEqual([])
  expect(await readCase(desks.clerk, answer)).toMatchObject({ end: 'done', entries: [{ answers: { text: expect.any(String) as string } }] })
  const { items } = await desks.clerk.person.call(contract.listCases, {
    params: { organisationId: desks.clerk.organisationId },
    query: { view: 'all', procedure: 'info-answer' },
  })
  expect(items).toMatchObject([{ id: answer }])
  await desks.clerk.take(id, 'stop')
  expect(await visibleRequests(desks.town)).toEqual([])
})

test('a recipient objects anonymously, the requester replies, and the next level can stop the request', async () => {
  const id = await createApprovedRequest()
  const objection = await openObjection(id)
  expect(await desks.head.waiting()).toEqual(['减负问题反映：待答复'])
  expect(JSON.stringify(await readCase(desks.head, objection))).not.toContain('罗小琴')
  await desks.head.take(objection, 'answer', { answer: '消防站要的是单位，不是住户' })
  const step = { params: { caseId: objection, entryId: randomUUID() }, body: { step: 'appeal', seen: 2 } }
  await desks.town.person.call(contract.moveMyCase, step)
  expect(await desks.government.waiting()).toEqual(['减负问题反映：待上级裁定'])
  await desks.government.take(objection, 'overrule', { ruling: '用消防站的数，民政局不再要' })
  expect(await readCase(desks.clerk, id)).toMatchObject({ end: 'withdrawn', stateWords: { zh: '已停报' } })
  expect(await visibleRequests(desks.town)).toEqual([])
})

test('excusing the objecting unit leaves the request active for the others', async () => {
  const id = await createApprovedRequest()
  const nameless = await openObjection(id)
  expect(await desks.head.refused(nameless, 'excuse'), 'an anonymous objector cannot be excused').toContain('当前不符合')
  const objection = await openObjection(id, { own: true })
  expect(JSON.stringify(await readCase(desks.head, objection))).toContain('金水河镇便民服务中心')
  expect(await desks.town.waiting(), 'the task stays until the objection is decided').toEqual([taskTitle])
  await desks.head.take(objection, 'excuse')
  expect(await readCase(desks.head, objection)).toMatchObject({ end: 'done', stateWords: { zh: '反映单位已免报' } })
  expect([await desks.town.waiting(), await desks.neighbour.waiting()]).toEqual([[], [taskTitle]])
  await desks.clerk.take(id, 'stop')
})

test('stopping a request closes the objections to it', async () => {
  const id = await createApprovedRequest()
  const objection = await openObjection(id)
  await desks.clerk.take(id, 'stop')
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'cases.follow')
  expect(await readCase(desks.head, objection)).toMatchObject({ state: 'REQUEST_ENDED' })
})

test('a recurring request creates a task for each due date', async () => {
  const day = (n: number) => addDays(today, n)
  const id = await createApprovedRequest({ every: 'WEEK', firstOn: day(1) })
  expect((await readCase(desks.clerk, id)).entries[0]?.answers).toMatchObject({ times: 3, hours: 21 })
  const request = { entryId: id, name: requestAnswers.rest, organisationId: desks.clerk.organisationId }
  const report = () => desks.town.open('info-answer', { request, text: '没有变化' })
  const dueAt = async (n: number) => {
    if (n > 0) setClock(new Date(`${day(n)}T09:00:00+08:00`))
    return (await desks.town.person.call(listMyTasks)).items.map(({ due }) => due)
  }
  expect(await dueAt(0)).toEqual([day(1)])
  await report()
  expect([await dueAt(4), await dueAt(5), await dueAt(9)]).toEqual([[], [day(8)], [day(8)]])
  await report()
  expect([await dueAt(9), await dueAt(12)], 'a late report does not count for the next period').toEqual([[], [day(15)]])
  await report()
  expect(await dueAt(20), 'all three reports are submitted').toEqual([])
  await desks.clerk.take(id, 'stop')
})

test('a request closes automatically after its end date', async () => {
  const id = await createApprovedRequest({ firstOn: until })
  await testApp.passTime(new Date(`${addDays(until, 1)}T09:00:00+08:00`))
  expect(await readCase(desks.clerk, id)).toMatchObject({ end: 'done', stateWords: { zh: '已到期停报' } })
})

test('a request lasts at most a year, even with a later end date', async () => {
  const id = await desks.clerk.open('info-request', {
    ...requestAnswers,
    every: 'MONTH',
    firstOn: addMonths(today, 1),
    until: '2099-12-31',
  })
  expect((await readCase(desks.clerk, id)).entries[0]?.answers).toMatchObject({ times: 12 })
  await desks.head.take(id, 'agree')
  const { items } = await desks.clerk.person.call(contract.listCases, {
    params: { organisationId: desks.clerk.organisationId },
    query: { view: 'all', procedure: 'info-request' },
  })
  expect(items.find((row) => row.id === id)?.due?.slice(0, 4)).toBe(String(Number(dayOf(new Date()).slice(0, 4)) + 1))
})

test('a party organisation can make requests in the same way', async () => {
  const writer = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' }), testApp.node('甲镇党委').id)
  const above = deskOf(await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '杨志强' }), testApp.node('甲县委').id)
  const id = await writer.open('info-request', {
    ...requestAnswers,
    level: 'BRANCH',
    firstOn: addDays(until, 30),
    until: addDays(until, 30),
  })
  expect(await above.waiting(), 'escalated because the committee has no other head').toContain('报表任务下发：待审核')
  await above.take(id, 'agree')
  const secretary = deskOf(await testApp.signIn('BRANCH_SECRETARY', '甲村党支部'), testApp.node('甲村党支部').id)
  expect(await visibleRequests(secretary)).toMatchObject([{ id, organisationName: '甲镇党委' }])
  expect(await secretary.waiting()).toContain(taskTitle)
  await writer.take(id, 'stop')

  const second = await above.open('info-request', { ...requestAnswers, firstOn: addDays(until, 30), until: addDays(until, 30) })
  await deskOf(await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '孙主任' }), above.organisationId).take(second, 'agree')
  expect(await writer.waiting()).toContain(taskTitle)
  expect(await secretary.waiting(), 'the townships are asked, not their branches').not.toContain(taskTitle)
})
