/** Tests emergency dispatch (指挥调度, the procedure `event`): reporting, dispatching units, escalation and closing. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { listChoices } from '#contract/core/publicCases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp } from '#test-app'
import { setClock } from '#platform'
import { nodeAnswer, type Desk, deskAt, seedOffices, readLastStepDocument } from '../../../test/fixtures/offices.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

const [inCounty, inTown, inVillage] = ['532530000000', '532530102000', '532530102201']
let testApp: TestApp
let desks: Record<'town' | 'county' | 'second' | 'land' | 'health' | 'head' | 'prefecture', Desk>

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  desks = {
    town: await deskAt(testApp, '罗小琴', inTown),
    county: await deskAt(testApp, '钱值班', inCounty, 'EMERGENCY'),
    second: await deskAt(testApp, '孙值班', inCounty, 'EMERGENCY'),
    land: await deskAt(testApp, '李自然', inCounty, 'LAND'),
    health: await deskAt(testApp, '赵卫健', inCounty, 'HEALTH'),
    head: await deskAt(testApp, '段县长', inCounty, undefined, 'AGENCY_HEAD'),
    prefecture: await deskAt(testApp, '周值班', '532500000000', 'EMERGENCY'),
  }
})
afterAll(() => testApp.close())

const report = (what: string, level: string) => ({ what, where: '老寨到新寨的路上', kind: 'NATURAL', source: 'CALL', level })
const minutesLater = async (minutes: number) => {
  setClock(new Date(Date.now() + minutes * 60_000))
  await runJobToEnd(testApp.app, 'cases.keepMinutes')
}
/** Lists the desk's tasks on 今天 for one emergency. */
const tasksFor = async ({ person }: Desk, id: string) => (await person.call(listMyTasks)).items.filter(({ href }) => href?.includes(id))
const titles = async (desk: Desk, id: string) => (await tasksFor(desk, id)).map(({ title }) => title.zh).toSorted()
const unitChoice = async (who: 'land' | 'health') => nodeAnswer(testApp, desks[who].organisationId)

test('a routine emergency stays with the township, which decides when the dispatched unit is done', async () => {
  const { town, land } = desks
  const id = await town.open('event', report('水管爆了', 'ROUTINE'))
  expect(await town.waiting()).toEqual(['指挥调度：待乡镇指派'])
  expect(await desks.county.waiting(), 'the county gets no task').toEqual([])
  await town.take(id, 'call', { unit: await unitChoice('land'), task: '先关总阀' })
  expect(await land.waiting()).toEqual(['指挥调度：待到场'])
  expect(await land.refused(id, 'finish', { result: '修好了' })).toContain('待到场')
  await land.take(id, 'arrive')
  await land.take(id, 'finish', { result: '换了一节管子' })
  await town.take(id, 'goOn', { rest: '路面还没填平' })
  expect(await land.waiting()).toEqual(['指挥调度：现场处置中'])
  await land.take(id, 'finish', { result: '路面填平了' })
  await town.take(id, 'close')
  const detail = await town.person.call(contract.getCase, { params: { organisationId: town.organisationId, caseId: id } })
  expect(detail).toMatchObject({ end: 'done', stateWords: { zh: '已处置' } })
  expect(detail.entries[0]).toMatchObject({
    words: { zh: '提交' },
    by: { zh: '金水河镇便民服务中心' },
    at: expect.stringMatching(/T/) as string,
  })
})

test('a serious emergency goes to the county, which dispatches two units, confirms the end and reviews it', async () => {
  const { town, county, second, land, health } = desks
  const id = await town.open('event', report('山体滑坡，两户被埋', 'III'), inVillage)
  expect(await town.waiting()).toEqual([])
  expect(await titles(county, id)).toEqual(['指挥调度：待上报', '指挥调度：待县级定级指派'])
  const call = { level: 'II', expected: '到明天中午', unit: await unitChoice('land'), second: await unitChoice('health'), task: '先救人' }
  expect(await town.refused(id, 'dismiss', { dismissal: '小事' }), 'the town cannot dismiss a county task').toContain('待县级定级指派')
  await county.take(id, 'respond', call)
  await county.take(id, 'reportUp', { reported: '9:10 电话报告州总值班室' })
  await land.take(id, 'arrive')
  expect(await land.waiting(), 'one unit can start before the others arrive').toEqual(['指挥调度：现场处置中'])
  expect(await health.waiting()).toEqual(['指挥调度：待到场'])
  await health.take(id, 'arrive')
  await town.take(id, 'tell', { news: '路通了，挖机进来了' })
  await health.take(id, 'finish', { result: '送医 3 人，没有生命危险' })
  await land.take(id, 'finish', { result: '人都救出来了，下方 6 户已转移' })
  expect(await county.waiting()).toEqual(['指挥调度：待县级确认'])
  expect(await county.refused(id, 'standDown'), 'the final report to superiors is required').toBe('body.answers.final')
  await county.take(id, 'standDown', { final: '14:20 电话报告州总值班室' })
  expect(await second.waiting()).toEqual(['指挥调度：待复盘'])
  await second.take(id, 'review', {
    cause: '连下四天雨',
    lesson: '转移慢了',
    change: '雨量到 50 毫米就转移，自然资源局，下月底前',
    above: '12月3日报州政府',
  })
  expect(await readLastStepDocument(county, id)).toMatch(
    /^处置和复盘报告.*两户被埋.*重大（Ⅱ级）.*较大（Ⅲ级）.*先救人.*州总值班室.*送医3人.*转移慢了/,
  )
  expect(await county.waiting()).toEqual([])
})

test('the township can escalate, and when one unit declines the others continue and more can be dispatched', async () => {
  const { town, county, land, health } = desks
  const id = await town.open('event', report('养殖场死了一批猪', 'ROUTINE'))
  await town.take(id, 'call', { unit: await unitChoice('land'), task: '看看是什么病' })
  await land.take(id, 'decline', { reason: '不归自然资源局管' })
  expect(await town.waiting()).toEqual(['指挥调度：待乡镇指派'])
  await town.take(id, 'handUp', { level: 'IV', need: '派兽医' })
  expect(await county.waiting()).toContain('指挥调度：待县级定级指派')
  await county.take(id, 'respond', {
    level: 'IV',
    unit: await unitChoice('health'),
    second: await unitChoice('land'),
    task: '采样封控',
    expected: '三天',
  })
  await land.take(id, 'decline', { reason: '没有车' })
  expect([await land.waiting(), await health.waiting()]).toEqual([[], ['指挥调度：待到场']])
  await county.take(id, 'more', { fourth: await unitChoice('land') })
  expect(await land.waiting(), 'called again').toEqual(['指挥调度：待到场'])
  await county.take(id, 'arriveNoted')
  await land.take(id, 'finish', { result: '路口设了卡' })
  await health.take(id, 'finish', { result: '不是传染病' })
  expect(await county.waiting(), 'the report to superiors is still pending').toEqual(['指挥调度：待上报'])
  expect(await county.refused(id, 'standDown', { final: '已报州里' })).toContain('请先完成“登记上报情况”')
  await county.take(id, 'reportUp', { reported: '电话报告州总值班室' })
  await county.take(id, 'standDown', { final: '已报州里' })
})

test('an emergency with no dispatch after 30 minutes is escalated at once', async () => {
  const { town, head: above } = desks
  const id = await town.open('event', report('路灯杆倒了', 'ROUTINE'))
  expect((await town.person.call(listMyTasks)).items[0]?.time).toMatch(/^\d\d:\d\d$/)
  await minutesLater(0)
  expect(await above.waiting()).toEqual([])
  await minutesLater(31)
  expect(await above.waiting()).toEqual(['指挥调度：待乡镇指派'])
  expect(await town.waiting(), 'the town keeps its task').toEqual(['指挥调度：待乡镇指派'])
  await town.take(id, 'dismiss', { dismissal: '供电所已经扶起来了' })
  expect([await above.waiting(), await town.waiting()]).toEqual([[], []])
})

test('a party organisation cannot open an emergency, nor can a county office that names no township', async () => {
  await expect(desks.county.open('event', report('停电', 'ROUTINE'))).rejects.toThrow('NO_OFFICE')
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const params = { organisationId: testApp.node('甲村党支部').id, caseId: crypto.randomUUID() }
  const body = { procedure: 'event', version: 1, answers: report('停电', 'ROUTINE') }
  expect((await secretary.refusal(contract.openCase, { params, body })).status).toBe(403)
})

test('an emergency can be escalated to the prefecture and the province, and is searchable by its description', async () => {
  const { town, county, land, prefecture } = desks
  const province = await deskAt(testApp, '吴值班', '530000000000', 'EMERGENCY')
  const id = await town.open('event', report('强烈地震，多处房屋倒塌', 'II'))
  await county.take(id, 'toPrefecture', { level: 'II', need: '救援队' })
  expect(await prefecture.waiting()).toEqual(['指挥调度：待州市接管'])
  await prefecture.take(id, 'toProvince', { level: 'I', need: '直升机' })
  expect(await province.waiting()).toEqual(['指挥调度：待省级接管'])
  await province.take(id, 'provinceCommands', {
    level: 'I',
    expected: '七天',
    unit: await unitChoice('land'),
    others: '消防总队',
    task: '搜救',
  })
  expect(await land.waiting()).toEqual(['指挥调度：待到场'])
  const found = async ({ person, organisationId }: Desk) =>
    (await person.call(contract.listCases, { params: { organisationId }, query: { q: '地震' } })).items.map((row) => row.id)
  expect([await found(county), await found(desks.health)]).toEqual([[id], []])
})

const respond = async (level: string) => ({
  level,
  expected: '三天',
  unit: await unitChoice('land'),
  second: await unitChoice('health'),
  task: '搜救',
})

test('a serious emergency reaches the county head, and a clerk can neither dismiss it nor hide it by lowering its level', async () => {
  const { town, county, head } = desks
  const id = await town.open('event', report('半个寨子被埋', 'I'))
  const [first] = (await head.person.call(listMyTasks)).items
  expect(first?.grave).toBeDefined()
  expect(await tasksFor(head, id)).toMatchObject([
    {
      title: { zh: '指挥调度：待县领导阅批' },
      grave: { zh: '特别重大（Ⅰ级）' },
      note: { zh: '半个寨子被埋（事发地点：老寨到新寨的路上）' },
    },
  ])
  const query = { procedure: 'event' }
  const { items } = await head.person.call(contract.listCases, { params: { organisationId: head.organisationId }, query })
  expect(items.find((row) => row.id === id)).toMatchObject({
    stateWords: { zh: '待县领导阅批' },
    time: expect.stringMatching(/:/) as string,
  })
  expect(await county.refused(id, 'dismissAbove', { dismissal: '是误报，没有这回事' })).toContain('当前不符合')
  expect(await head.refused(id, 'dismissAbove', { dismissal: '无' })).toBe('body.answers.dismissal')
  await head.take(id, 'dismissAbove', { dismissal: '和前一件是同一件事' })
  expect(await tasksFor(county, id)).toEqual([])

  const other = await town.open('event', report('客车翻下山', 'II'))
  await county.take(other, 'respond', { level: 'ROUTINE', unit: await unitChoice('land'), task: '去看看' })
  expect([await titles(head, other), await titles(county, other)]).toEqual([['指挥调度：待县领导阅批'], ['指挥调度：待上报']])
})

test('each emergency has its own task on 今天, which its commanders keep while it runs', async () => {
  const { town, county, head } = desks
  const ids = [await town.open('event', report('泥石流', 'I')), await town.open('event', report('森林起火', 'II'))]
  for (const id of ids) expect(await titles(county, id)).toContain('指挥调度：待县级定级指派')
  const [id = ''] = ids
  await county.take(id, 'respond', await respond('I'))
  await county.take(id, 'reportUp', { reported: '电话报告州总值班室' })
  await head.take(id, 'instruct', { instruction: '我马上到' })
  for (const desk of [town, county, head])
    expect(await tasksFor(desk, id)).toMatchObject([
      { title: { zh: '指挥调度（跟进）：待到场' }, grave: { zh: '特别重大（Ⅰ级）' }, due: null },
    ])
  expect((await tasksFor(county, id))[0]?.href).toContain('area=governance')
})

test('the township cannot downgrade or direct an emergency that the county commands', async () => {
  const { town, county } = desks
  const id = await town.open('event', report('水库漫坝', 'I'))
  await county.take(id, 'respond', await respond('I'))
  const whom = await unitChoice('land')
  for (const [step, answers] of [
    ['handUp', { level: 'IV', need: '没什么' }],
    ['release', { whom, reason: '不用了' }],
    ['finishNoted', { whom, result: '好了' }],
    ['more', { fourth: whom }],
  ] as const)
    expect(await town.refused(id, step, answers)).toContain('当前不符合')
})

test('after escalating to the prefecture, the county can still dispatch units and escalate again', async () => {
  const { town, county, land, prefecture } = desks
  const id = await town.open('event', report('桥断了', 'II'))
  await county.take(id, 'toPrefecture', { level: 'II', need: '舟桥' })
  await county.take(id, 'takeBack', await respond('II'))
  expect([await titles(land, id), await titles(prefecture, id)]).toEqual([['指挥调度：待到场'], ['指挥调度（跟进）：待到场']])
  await county.take(id, 'toPrefecture', { level: 'II', need: '还是要舟桥' })
  expect(await titles(prefecture, id)).toEqual(['指挥调度：待州市接管'])
})

test('only the overdue unit is escalated, once, and the duty room can report for it or release it', async () => {
  const { town, county, land, health } = desks
  const above = await deskAt(testApp, '马秘书', inCounty)
  for (const [step, answers] of [
    ['finishNoted', { result: '电话里说人都送医了' }],
    ['release', { reason: '联系不上' }],
  ] as const) {
    const id = await town.open('event', report('房子塌了', 'IV'))
    await county.take(id, 'respond', await respond('IV'))
    await county.take(id, 'reportUp', { reported: '电话报告州总值班室' })
    const called = await county.person.call(listChoices, { params: { code: 'event', field: 'whom' }, query: { caseId: id } })
    expect(called.items.map(({ entryId }) => entryId)).toEqual([land.organisationId, health.organisationId])
    await county.take(id, 'arriveNoted', { whom: await unitChoice('land') })
    await minutesLater(31)
    expect(await titles(above, id)).toEqual(['指挥调度：待到场'])
    await land.take(id, 'finish', { result: '人都找到了' })
    await minutesLater(1)
    const { waitsFor } = await county.person.call(contract.getCase, { params: { organisationId: county.organisationId, caseId: id } })
    expect(waitsFor.map(({ name }) => name.zh)).toEqual(['金平县卫生健康局、金平县人民政府'])
    expect(await county.refused(id, step, { whom: await nodeAnswer(testApp, town.organisationId), ...answers })).toBe('body.answers.whom')
    await county.take(id, step, { whom: await unitChoice('health'), ...answers })
    expect([await titles(health, id), await titles(above, id), await titles(desks.second, id)]).toEqual([[], [], ['指挥调度：待县级确认']])
  }
})
