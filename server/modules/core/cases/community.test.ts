/** Tests the community procedures: co-building agreements, whistles (吹哨报到), projects, topics and members' volunteering. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { listNotifications } from '#contract/portal/notifications'
import { putEntry } from '#contract/directory/registers'
import { getShown, listChoices, listShown } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { catchUp, setClock } from '#platform'
import { nextWorkingDay } from '#procedures'
import { addDays, dayOf } from '#rules'
import { voidOwnStep } from '../../../test/drivers/corrections.ts'
import { nodeAnswer, type Desk, deskAt, deskOf, seedOffices, readLatestDocument } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'
import { smallTree } from '../../../test/harness/tree.ts'

const county = '532530'
const inDays = (n: number) => addDays(dayOf(new Date()), n)
let testApp: TestApp
let community: Desk, town: Desk, estate: Desk, housing: Desk
let member: Person

async function signIn(): Promise<void> {
  const at = async (name: string) =>
    deskOf(await testApp.signIn(name.endsWith('党委') ? 'COMMITTEE_ADMIN' : 'BRANCH_SECRETARY', name), testApp.node(name).id)
  ;[community, town, estate] = [await at('社区党委'), await at('镇党委'), await at('物业党支部')]
  housing = await deskAt(testApp, '赵住建', `${county}000000`, 'HOUSING')
}

beforeAll(async () => {
  testApp = await createTestApp([
    ...smallTree,
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '甲县委', county, areaCode: '532530102000' },
    { name: '社区党委', kind: 'GRASSROOTS_COMMITTEE', above: '镇党委', county, areaCode: '532530102201' },
    { name: '物业党支部', kind: 'BRANCH', above: '社区党委', county, areaCode: '532530102201' },
  ])
  await seedOffices(testApp)
  await signIn()
  const [memberId = ''] = await testApp.addMembers('物业党支部', 1)
  member = await testApp.signIn('MEMBER', '物业党支部', { memberId })
})
afterAll(() => testApp.close())

const asChoice = ({ organisationId }: Desk) => nodeAnswer(testApp, organisationId)
const readCase = (caseId: string) =>
  community.person.call(contract.getCase, { params: { organisationId: community.organisationId, caseId } })
const readPublicCase = (caseId: string) => testApp.stranger.call(getShown, { params: { caseId } })
const choices = async (by: Person, code: string, field: string, query = {}) =>
  (await by.call(listChoices, { params: { code, field }, query })).items
const openWhistle = async (kind: string, by = community) =>
  by.open('whistle', { what: '污水外溢', kind, unit: await asChoice(housing), second: await asChoice(estate) })
const tasksOf = async ({ person }: Desk) => (await person.call(listMyTasks)).items
const pendingTitles = (...desks: Desk[]) => Promise.all(desks.map(async (desk) => (await desk.waiting()).join()))
const openAsMember = (procedure: string, answers: Record<string, unknown>) =>
  member.call(contract.openMyCase, { params: { caseId: randomUUID() }, body: { procedure, version: 1, answers } })

/**
 * Posts a resident's comment and the community's reply.
 * @returns the public comments on the case
 */
async function postComment(caseId: string, view: string, hurts = false) {
  const { name, organisationId, leads } = await readPublicCase(caseId)
  const { id } = await openAsMember(leads[0]?.procedure ?? '', { about: { entryId: caseId, name, organisationId }, view })
  expect((await community.waiting()).join()).toContain('意见：待答复')
  await community.take(id, 'answer', { answer: '记下了', hurts })
  return (await testApp.stranger.call(listShown, { query: { about: caseId } })).items.map(({ said }) => said['view'])
}

test('a unit can be called once the community approves its agreement, and only communities and townships can call', async () => {
  expect(await choices(estate.person, 'co-building', 'community')).toMatchObject([{ name: '社区党委' }])
  const id = await estate.open('co-building', {
    contact: '物业 鲁永康',
    community: await asChoice(community),
    terms: '出水电工',
    until: inDays(20),
  })
  await expect(openWhistle('HARD')).rejects.toThrow('该选项已失效')
  expect(await community.waiting()).toEqual(['单位报到：待社区审核'])
  await community.take(id, 'agree')
  for (const { person } of [community, town])
    expect((await choices(person, 'whistle', 'unit'))[0]).toMatchObject({ name: '物业党支部', reason: { zh: '共建单位' } })
  for (const other of [estate, housing]) await expect(openWhistle('HARD', other)).rejects.toThrow('乡镇党组织发起')
})

test('a unit can have only one open agreement with a community', async () => {
  const agreement = { contact: '找办公室', community: await asChoice(community), terms: '修路灯', until: inDays(20) }
  await expect(estate.open('co-building', agreement)).rejects.toThrow(/已有一件.*共建中/)
  const id = await town.open('co-building', agreement)
  await expect(town.open('co-building', agreement)).rejects.toThrow('待社区审核')
  await community.take(id, 'refuse', { reason: '写得太笼统' })
  await community.take(await town.open('co-building', agreement), 'refuse', { reason: '还是笼统' })
})

test('each kind of whistle has its own deadlines', async () => {
  const [urgent, hard] = [await openWhistle('EMERGENCY'), await openWhistle('HARD')]
  expect(await housing.refused(urgent, 'refuse', { reason: '不归我们' })).toContain('当前不符合')
  for (const [step, minutes, days] of [
    ['acknowledge', 10, 1],
    ['arrive', 30, 3],
  ] as const) {
    const { entries, waitsFor } = await readCase(urgent)
    const left = Date.parse(`${waitsFor[0]?.due}T${waitsFor[0]?.time}+08:00`) - Date.parse(entries[0]?.at ?? '')
    expect(Math.ceil(left / 60_000), 'the deadline counts from the call').toBe(minutes)
    const [turn] = (await readCase(hard)).waitsFor
    expect(turn?.due).toBe(nextWorkingDay(turn?.since ?? '', county, days))
    setClock(new Date(Date.now() + 3 * 60_000))
    for (const id of [urgent, hard]) for (const unit of [housing, estate]) await unit.take(id, step)
  }
  for (const id of [urgent, hard]) await community.take(id, 'withdraw', { reason: '演练' })
})

test('called units progress independently, and an unresponsive unit does not block the others', async () => {
  const id = await openWhistle('EMERGENCY')
  await housing.take(id, 'acknowledge')
  expect(await pendingTitles(housing, estate)).toEqual(['吹哨报到：待到场', '吹哨报到：待应哨'])
  await housing.take(id, 'arrive')
  expect(await pendingTitles(housing, estate)).toEqual(['吹哨报到：办理中', '吹哨报到：待应哨'])
  expect(await estate.refused(id, 'arrive')).toContain('待应哨')
  await housing.take(id, 'finish', { result: '疏通了' })
  expect(await pendingTitles(housing, estate)).toEqual(['', '吹哨报到：待应哨'])
  await community.take(id, 'release', { whom: await asChoice(estate), reason: '已经通了，不用来了' })
  expect([await pendingTitles(housing, estate), await community.waiting()]).toEqual([['', ''], ['吹哨报到：待评价']])
  expect((await estate.person.call(contract.getCase, { params: { organisationId: estate.organisationId, caseId: id } })).steps).toEqual([])
  await community.take(id, 'rate', { solved: 'YES', remark: '来得快' })
  const released = await estate.person.call(contract.getCase, { params: { organisationId: estate.organisationId, caseId: id } })
  expect(released.entries.at(-1)?.step, 'a released unit sees no later entry').toBe('release')
})

test('the caller tracks the whistle on 今天, and sees the overdue unit there, in notifications and in the case', async () => {
  const id = await openWhistle('EMERGENCY')
  await estate.take(id, 'acknowledge')
  expect(await tasksOf(community)).toMatchObject([{ title: { zh: '吹哨报到（跟进）：待应哨' }, due: null }])
  const [asked] = await tasksOf(housing)
  setClock(new Date(Date.now() + 11 * 60_000))
  await runJobToEnd(testApp.app, 'cases.keepMinutes')
  await catchUp(testApp.app.jobsPool, testApp.app.projections)
  const { due, time } = asked ?? {}
  expect(await tasksOf(housing)).toMatchObject([{ due, time }])
  expect(await tasksOf(community)).toMatchObject([
    { due, time, note: { zh: expect.stringMatching(/待金平县住房和城乡建设局办理$/) as string } },
  ])
  const { items } = await community.person.call(listNotifications, { query: {} })
  expect(items.filter(({ href }) => href?.includes(id))).toMatchObject([
    {
      title: { zh: expect.stringContaining('已超时') as string },
      body: { zh: expect.stringMatching(/^待金平县住房和城乡建设局办理。/) as string },
    },
  ])
  expect((await readCase(id)).waitsFor.map(({ late }) => late)).toEqual([true, false])
  await community.take(id, 'withdraw', { reason: '演练' })
  expect(await tasksOf(community)).toEqual([])
})

test('a task button has a neutral label unless its step has a form', async () => {
  const id = await community.open('whistle', { what: '污水外溢', kind: 'EMERGENCY', unit: await asChoice(housing) })
  for (const step of ['acknowledge', 'arrive', 'finish']) {
    expect(await tasksOf(housing)).toMatchObject([
      { act: { zh: step === 'finish' ? '提交结果' : '去办理' }, href: expect.stringMatching(/^\/cases/) as string },
    ])
    await housing.take(id, step, step === 'finish' ? { result: '疏通了' } : {})
  }
  await community.take(id, 'rate', { solved: 'YES', remark: '来得快' })
})

test('while the superior rules on one unit, the other units continue and keep their progress', async () => {
  const id = await openWhistle('HARD')
  await estate.take(id, 'refuse', { reason: '不在小区里' })
  expect(await pendingTitles(housing, estate, town)).toEqual(['吹哨报到：待应哨', '', '吹哨报到：待上级裁定'])
  expect(await estate.refused(id, 'acknowledge')).toContain('待上级裁定')
  const params = { organisationId: housing.organisationId, caseId: id, entryId: randomUUID() }
  // The lead unit has not seen the other unit's refusal.
  await housing.person.call(contract.takeStep, { params, body: { step: 'acknowledge', answers: {}, seen: 1 } })
  await housing.take(id, 'arrive')
  expect(await pendingTitles(housing, estate, town)).toEqual(['吹哨报到：办理中', '', '吹哨报到：待上级裁定'])
  const ruling = { ruling: '都去', unit: await asChoice(housing), second: await asChoice(estate) }
  await town.take(id, 'rule', ruling)
  expect(await pendingTitles(housing, estate, town)).toEqual(['吹哨报到：办理中', '吹哨报到：待到场', ''])
  await community.take(id, 'appeal', { reason: '物业还是不来' })
  await housing.take(id, 'finish', { result: '疏通了' })
  expect(await pendingTitles(housing, estate, town)).toEqual(['', '吹哨报到：待到场', '吹哨报到：待上级裁定'])
  await town.take(id, 'rule', { ruling: '物业不用去了', unit: ruling.unit })
  expect(await pendingTitles(housing, estate, town, community)).toEqual(['', '', '', '吹哨报到：待评价'])
  await community.take(id, 'rate', { solved: 'YES', remark: '通了' })
})

test('when a ruling swaps the lead and the helper, each keeps its own progress', async () => {
  const id = await openWhistle('HARD')
  for (const step of ['acknowledge', 'arrive']) await housing.take(id, step)
  await estate.take(id, 'refuse', { reason: '不在小区里' })
  await town.take(id, 'rule', { ruling: '物业牵头', unit: await asChoice(estate), second: await asChoice(housing) })
  expect(await pendingTitles(housing, estate)).toEqual(['吹哨报到：办理中', '吹哨报到：待到场'])
  await estate.take(id, 'arrive')
  await community.take(id, 'withdraw', { reason: '演练' })
})

test('a refusal goes to the superior for a binding ruling, and the caller rates the result', async () => {
  const id = await openWhistle('EVERYDAY')
  expect(await housing.waiting()).toEqual(['吹哨报到：待应哨'])
  await housing.take(id, 'refuse', { reason: '小区里的管子归物业' })
  expect(await town.waiting()).toEqual(['吹哨报到：待上级裁定'])
  const ruling = { ruling: '堵的是市政管', unit: await asChoice(housing) }
  expect(await community.refused(id, 'rule', ruling)).toContain('其他部门')
  await town.take(id, 'rule', ruling)
  expect([await housing.waiting(), await estate.waiting()]).toEqual([['吹哨报到：待到场'], []])
  expect(await housing.refused(id, 'refuse', { reason: '还是不去' })).toContain('待到场')
  await housing.take(id, 'arrive')
  await housing.take(id, 'finish', { result: '疏通了' })
  expect(await community.waiting()).toEqual(['吹哨报到：待评价'])
  await community.take(id, 'rate', { solved: 'YES', remark: '不臭了' })
  const { end, entries } = await readCase(id)
  expect([end, entries[1]?.by.zh]).toEqual(['done', '金平县住房和城乡建设局 赵住建'])
})

/** Counts the case lists, of this desk's office and of the community, in which this desk sees the procedure. */
async function countListings({ person, organisationId: home }: Desk, procedure: string): Promise<number> {
  const asked = [...new Set([home, community.organisationId])].flatMap((organisationId) =>
    [{ view: 'all' }, { view: 'opened' }, { view: 'closed' }].map((query) =>
      person.ask(contract.listCases, { params: { organisationId }, query: query as { view: 'all' } }),
    ),
  )
  return (await Promise.all(asked)).filter(({ body }) => JSON.stringify(body).includes(procedure)).length
}
const countListingsPerDesk = (procedure: string) => Promise.all([community, town, estate].map((desk) => countListings(desk, procedure)))

test("a member's registration with a community is visible only to that community, until the member leaves", async () => {
  const offer = { community: await asChoice(community), kinds: ['CARE'], times: ['WEEKEND'], contact: '3栋201' }
  const { id } = await openAsMember('neighbour', offer)
  await expect(openAsMember('neighbour', offer)).rejects.toThrow('已有一件')
  expect(await community.waiting()).toEqual(['党员到社区报到：待社区联系'])
  await community.take(id, 'welcome')
  expect(await countListingsPerDesk('neighbour')).toEqual([1, 0, 0])
  await member.call(contract.moveMyCase, { params: { caseId: id, entryId: randomUUID() }, body: { step: 'leave', seen: 2, answers: {} } })
  expect(await countListingsPerDesk('neighbour')).toEqual([0, 0, 0])
})

test('confirmed volunteer hours produce a certificate, and no organisation can list or count them', async () => {
  const service = { community: await asChoice(community), what: '陪老人看病', hours: 2.5 }
  await expect(openAsMember('volunteer-hours', { ...service, day: inDays(1) })).rejects.toThrow('INVALID')
  const { id: caseId } = await openAsMember('volunteer-hours', { ...service, day: inDays(-1) })
  expect(await community.waiting()).toEqual(['志愿服务记录：待社区确认'])
  const said = (await readCase(caseId)).entries[0]?.answers ?? {}
  for (const other of [estate, housing]) await expect(other.open('volunteer-hours', said)).rejects.toThrow('NOT_ALLOWED')
  await community.take(caseId, 'confirm')
  expect(await countListingsPerDesk('volunteer-hours')).toEqual([0, 0, 0])
  expect((await town.person.ask(contract.getCase, { params: { organisationId: community.organisationId, caseId } })).status).toBe(404)
  const last = (await member.call(contract.getMyCase, { params: { caseId } })).entries.at(-1)
  expect(last?.paper?.zh).toBe('志愿服务记录证明')
  expect(await readLatestDocument(testApp, member, caseId)).toMatch(/兹证明.*参加志愿服务，计.*小时/)
})

test('the volunteer hours of one day cannot add up to more than the day has', async () => {
  const service = { community: await asChoice(community), what: '防汛值守', hours: 16, day: inDays(-3) }
  const { id } = await openAsMember('volunteer-hours', service)
  await community.take(id, 'confirm')
  await expect(openAsMember('volunteer-hours', service)).rejects.toThrow('已记录16小时')
  await expect(openAsMember('volunteer-hours', { ...service, day: '1926-05-01' })).rejects.toThrow('请核对年份')
  await community.take((await openAsMember('volunteer-hours', { ...service, hours: 8 })).id, 'confirm')
})

test('every stage of a topic is public, but insulting comments are hidden', async () => {
  const id = await community.open('topic', { what: '后巷总有垃圾', why: '三个月清了四次' })
  await postComment(id, '都怪老王', true)
  expect(await postComment(id, '桶太少')).toEqual(['桶太少'])
  for (const [state, step, answers] of [
    ['协商中', 'sumUp', { views: '多数人说桶不够' }],
    ['待制定方案', 'plan', { plan: '加四个桶', dueOn: inDays(9) }],
    ['实施中', 'finish', { result: '加了四个' }],
    ['待评估', 'review', { solved: 'YES', remark: '没有再堆' }],
  ] as const) {
    expect(await community.waiting()).toEqual([`社区议事：${state}`])
    await community.take(id, step, answers)
    expect(Object.values((await readPublicCase(id)).forms)).toContainEqual(answers)
  }
})

test('public topics are listed only for their own community or township', async () => {
  const found = async (area: string) => (await testApp.stranger.call(listShown, { query: { area } })).items.map(({ name }) => name)
  const id = await town.open('topic', { what: '集市搬到哪里', why: '堵路' })
  expect((await found('532530102201')).toSorted()).toEqual(['后巷总有垃圾', '集市搬到哪里'])
  expect((await found('532530102000')).toSorted()).toEqual(['后巷总有垃圾', '集市搬到哪里'])
  expect([await found('532530102202'), await found('532530103201')]).toEqual([['集市搬到哪里'], []])
  await town.take(id, 'drop', { reason: '不搬了' })
})

test('今天 includes the year in a date outside the current year', async () => {
  const year = Number(inDays(0).slice(0, 4)) + 1
  const id = await community.open('project', { what: '写春联', kind: 'CARE', day: `${year}-01-01`, time: 'WEEKEND' })
  expect(await tasksOf(community)).toMatchObject([
    { note: { zh: `写春联（需求日期：${year}年1月1日）`, en: `写春联 (Date needed: 1 Jan ${year})` } },
  ])
  await community.take(id, 'drop', { reason: '还早' })
})

test("a project ranks resources by kind, time and distance, and collects residents' comments before it is rated", async () => {
  for (const [{ person, organisationId }, name, kind, time, until = null] of [
    [estate, '保洁', 'CLEANING', 'WEEKEND'],
    [town, '借来的梯车', 'REPAIR', 'WEEKEND', inDays(2)],
    [estate, '白班电工', 'REPAIR', 'WORKDAY'],
    [housing, '路灯队', 'REPAIR', 'WEEKEND'],
    [town, '镇电工', 'REPAIR', 'WEEKEND'],
    [estate, '值班电工', 'REPAIR', 'WEEKEND'],
  ] as const)
    await person.call(putEntry, {
      params: { organisationId, register: 'resources', entryId: randomUUID() },
      body: { answers: { name, kind, times: [time] }, until },
    })
  const caseId = await community.open('project', { what: '楼道灯不亮', kind: 'REPAIR', day: inDays(9), time: 'WEEKEND' })
  const found = await choices(community.person, 'project', 'resource', { caseId })
  expect(found.map(({ name, reason }) => `${name}：${reason?.zh}`)).toEqual([
    '值班电工：类别匹配，时间匹配，本社区',
    '镇电工：类别匹配，时间匹配，本乡镇',
    '路灯队：类别匹配，时间匹配，本县市',
    '白班电工：类别匹配，时间不符，本社区',
    '借来的梯车：类别匹配，时间不符，本乡镇',
    '保洁：类别不符，时间匹配，本社区',
  ])
  const [near, , far] = found.map(({ entryId, name, organisationId }) => ({ resource: { entryId, name, organisationId } }))
  await community.take(caseId, 'ask', near)
  await estate.take(caseId, 'decline', { reason: '电工病了' })
  const mistakenId = await community.open('project', { what: '水管漏水', kind: 'REPAIR', day: inDays(9), time: 'WEEKEND' })
  await community.take(mistakenId, 'ask', near)
  await estate.take(mistakenId, 'decline', { reason: '不是本单位的事' })
  for (const desk of [estate, community]) await voidOwnStep(desk, mistakenId)
  const lost = await estate.person.refusal(contract.getCase, { params: { organisationId: estate.organisationId, caseId: mistakenId } })
  expect(lost.code, 'a unit that was asked by mistake loses the project, although it had answered').toBe('NOT_FOUND')
  await community.take(mistakenId, 'drop', { reason: '已修好' })
  await community.take(caseId, 'ask', far)
  expect(await housing.waiting()).toEqual(['共建项目：待认领'])
  await housing.take(caseId, 'claim', { plan: '换声控灯', dueOn: inDays(9), budget: 90_000 })
  await housing.take(caseId, 'finish', { result: '换了18盏', spent: 81_000, hours: 12 })
  expect((await readPublicCase(caseId)).forms).toMatchObject({ plan: { budget: 90_000 }, result: { spent: 81_000, hours: 12 } })
  expect(await postComment(caseId, '亮堂了')).toEqual(['亮堂了'])
  const verdict = { solved: 'YES', remark: '都说亮了' }
  expect(await community.refused(caseId, 'rate', verdict)).toContain('征求意见中')
  setClock(new Date(`${inDays(30)}T09:00:00+08:00`))
  await runJobToEnd(testApp.app, 'cases.keepTime')
  await signIn()
  expect(await community.waiting()).toEqual(['共建项目：待社区评价'])
  await community.take(caseId, 'rate', verdict)
  await expect(openWhistle('HARD'), 'the agreement has ended meanwhile').rejects.toThrow('该选项已失效')
})
