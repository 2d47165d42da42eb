/** The queue and the steps from 接报 to 复盘. */
import { randomUUID } from 'node:crypto'
import { strFromU8, unzipSync } from 'fflate'
import sharp from 'sharp'
import pg from 'pg'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/command/incidents'
import * as instructions from '#contract/command/instructions'
import { deleteResponsePlan, listResponsePlans, putResponsePlan } from '#contract/command/responsePlans'
import { listHandoverItems } from '#contract/command/roster'
import { listWarnings, putWarningRule } from '#contract/command/warnings'
import { putEntry } from '#contract/directory/registers'
import { putFile } from '#contract/portal/files'
import { agencyId } from '#modules/directory/agencies'
import { runJobBatch, sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { dispatchStep, readIncident, readPages, reportIncident, sendUpdate, stepInput, takeStep } from '../../../test/drivers/incidents.ts'
import { type Desk, deskAt, nodeAnswer, seedOffices } from '../../../test/fixtures/offices.ts'
import { city, community, submitTestReport } from '../../../test/drivers/reporting.ts'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'

const [county, town, village] = ['532530000000', '532530102000', '532530102201']
let testApp: TestApp
let desks: Record<'town' | 'village' | 'county' | 'colleague' | 'water' | 'police' | 'prefecture' | 'elsewhere', Desk>

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  desks = {
    town: await deskAt(testApp, '罗小琴', town),
    village: await deskAt(testApp, '盘秀英', village),
    county: await deskAt(testApp, '钱值班', county, 'EMERGENCY'),
    colleague: await deskAt(testApp, '孙值班', county, 'EMERGENCY'),
    water: await deskAt(testApp, '王水务', county, 'WATER'),
    police: await deskAt(testApp, '赵公安', county, 'POLICE'),
    prefecture: await deskAt(testApp, '周值班', '532500000000', 'EMERGENCY'),
    elsewhere: await deskAt(testApp, '吴值班', '532301000000', 'EMERGENCY'),
  }
})
afterAll(() => testApp.close())

const tasksAbout = async (desk: Desk, title: string) => (await desk.waiting()).filter((task) => task.includes(title))
const refusedStep = ({ person }: Desk, id: string, body: Parameters<typeof stepInput>[1]) =>
  person.refusal(contract.putCommandStep, stepInput(id, body))
const figures = async () => (await desks.county.person.call(contract.getCommandDesk)).figures
const listIds = async ({ person }: Desk, query = {}) => (await person.call(contract.listIncidents, { query })).items.map(({ id }) => id)

test('each step gives a task to whoever acts next, and the report has the whole timeline @main', async () => {
  const { county: centre, water } = desks
  const title = '河水漫堤<b>&'
  const id = await reportIncident(desks.village, { title, level: 'IV', contact: '李某 13900000000' })
  expect(await tasksAbout(centre, title)).toEqual([`待研判：${title}`])
  await takeStep(centre, id, { kind: 'ASSESS', level: 'III', category: 'FLOOD' })
  expect(await tasksAbout(centre, title)).toEqual([`待指派：${title}`])
  await takeStep(centre, id, dispatchStep([water]))
  expect([await tasksAbout(centre, title), await tasksAbout(water, title)]).toEqual([[], [`待签收：${title}`]])
  await sendUpdate(water, id, { kind: 'ACKNOWLEDGE' })
  await sendUpdate(water, id, { kind: 'ARRIVE' })
  expect((await refusedStep(centre, id, { kind: 'CLOSE', text: '完毕' })).detail).toContain('金平县水务局尚未提交处置结果')
  await sendUpdate(water, id, { kind: 'FINISH', text: '堤已加固' })
  expect(await tasksAbout(centre, title)).toEqual([`待办结：${title}`])
  await takeStep(centre, id, { kind: 'CLOSE', text: '险情排除' })
  expect(await tasksAbout(centre, title)).toEqual([`待复盘：${title}`])
  expect(await listIds(centre, { view: 'TO_REVIEW' })).toEqual([id])
  const reviewed = await takeStep(centre, id, { kind: 'REVIEW', cause: '暴雨', lessons: '转移及时', improvements: '加高堤防' })
  expect(reviewed).toMatchObject({
    state: 'REVIEWED',
    commandAreaName: '金平县',
    leadUnitName: '金平县水务局',
    contact: '李某 13900000000',
  })
  const { body } = await centre.person.ask(contract.getIncidentReport, { params: { incidentId: id } })
  const document = strFromU8(unzipSync(body as Buffer)['word/document.xml'] ?? new Uint8Array())
  for (const text of ['河水漫堤&lt;b&gt;&amp;处置报告', '已报告红河州值班室', '堤已加固', '改进措施：加高堤防'])
    expect(document).toContain(text)
  expect(document).not.toContain('13900000000')
})

test('only the jurisdiction and the units involved can read an incident', async () => {
  const id = await reportIncident(desks.town, { title: '水管爆裂' })
  const canRead = async ({ person }: Desk) => (await person.ask(contract.getIncident, { params: { incidentId: id } })).status === 200
  const { prefecture, elsewhere, police, village: station } = desks
  expect(await Promise.all([prefecture, elsewhere, police, station].map(canRead))).toEqual([true, false, false, false])
  await takeStep(desks.town, id, dispatchStep([police]))
  expect([await canRead(police), await listIds(police), await listIds(elsewhere)]).toEqual([true, [id], []])
  expect((await refusedStep(desks.town, id, dispatchStep([elsewhere], 1))).fields[0]?.path).toBe('body.unitIds.0')
  const outside = { params: { incidentId: randomUUID() }, body: { title: '塌方', areaCode: '532301000000' } }
  expect((await desks.town.person.refusal(contract.putIncident, outside)).fields[0]?.path).toBe('body.areaCode')
})

test('two operators who dispatch at once make one assignment', async () => {
  const { county: centre, colleague, water, police } = desks
  const same = await reportIncident(centre)
  await Promise.all([centre, colleague].map((desk) => takeStep(desk, same, dispatchStep([water]))))
  expect((await readIncident(centre, same)).assignments).toMatchObject([{ unitName: '金平县水务局', isLead: true }])

  expect((await refusedStep(colleague, same, { ...dispatchStep([water]), text: '运送伤员' })).detail).toContain('请发督办')

  const different = await reportIncident(centre)
  const answers = await Promise.all([
    centre.person.ask(contract.putCommandStep, stepInput(different, dispatchStep([water]))),
    colleague.person.ask(contract.putCommandStep, stepInput(different, dispatchStep([police]))),
  ])
  expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 409])
  expect(JSON.stringify(answers)).toMatch(/值班刚刚指派金平县(水务|公安)局/)
  expect((await readIncident(centre, different)).assignments).toHaveLength(1)
})

test('a repeated request changes nothing, and its id cannot be used for another step', async () => {
  const id = await reportIncident(desks.county)
  const input = stepInput(id, { kind: 'NOTE', text: '已电话核实' })
  await desks.county.person.call(contract.putCommandStep, input)
  const { timeline } = await desks.county.person.call(contract.putCommandStep, input)
  expect(timeline.filter(({ kind }) => kind === 'NOTE')).toHaveLength(1)
  expect((await desks.county.person.refusal(contract.putCommandStep, { ...input, body: { kind: 'NOTE', text: '另一条' } })).code).toBe(
    'ID_TAKEN',
  )
})

test('a higher level takes over, and then only it closes', async () => {
  const { county: centre, prefecture, water } = desks
  const id = await reportIncident(centre, { title: '水库漫坝', level: 'III' })
  await takeStep(centre, id, dispatchStep([water]))
  const closing = { kind: 'CLOSE', text: '结束', releaseUnits: true } as const
  expect((await refusedStep(prefecture, id, closing)).detail).toContain('由金平县指挥')
  expect((await refusedStep(water, id, closing)).code).toBe('NOT_ALLOWED')
  await takeStep(centre, id, { kind: 'REQUEST_SUPPORT', text: '需要舟桥队' })
  expect(await tasksAbout(prefecture, '水库漫坝')).toEqual(['待电话上报：水库漫坝', '下级提请支援：水库漫坝'])
  await takeStep(prefecture, id, { kind: 'TAKE_OVER' })
  expect(await tasksAbout(prefecture, '水库漫坝')).toEqual(['待电话上报：水库漫坝'])
  expect((await refusedStep(centre, id, closing)).detail).toContain('由红河州指挥')
  expect((await refusedStep(centre, id, { kind: 'TAKE_OVER' })).code).toBe('NOT_ALLOWED')
  expect((await takeStep(prefecture, id, { kind: 'HAND_BACK' })).commandAreaName).toBe('金平县')
  await takeStep(prefecture, id, { kind: 'TAKE_OVER' })
  expect(await takeStep(prefecture, id, closing)).toMatchObject({ state: 'CLOSED', assignments: [{ state: 'CANCELLED' }] })
  expect(await tasksAbout(water, '水库漫坝')).toEqual([])
})

test('command passes from the township to the county when the level rises', async () => {
  const id = await reportIncident(desks.town, { title: '秸秆起火' })
  expect((await takeStep(desks.town, id, { kind: 'ASSESS', level: 'IV', category: 'SECURITY' })).commandAreaName).toBe('金平县')
  expect((await refusedStep(desks.town, id, { kind: 'CLOSE', text: '结束' })).detail).toContain('由金平县指挥')
  expect(await tasksAbout(desks.county, '秸秆起火')).toEqual(['待指派：秸秆起火'])
  const nowhere = { params: { incidentId: randomUUID() }, body: { title: '塌方', areaCode: '532530999000' } }
  expect((await desks.county.person.refusal(contract.putIncident, nowhere)).fields[0]?.path).toBe('body.areaCode')
})

test('when the lead unit declines the next one leads, and when all decline the incident waits for a dispatch', async () => {
  const { county: centre, water, police } = desks
  const id = await reportIncident(centre, { title: '货车侧翻' })
  await takeStep(centre, id, dispatchStep([water, police]))
  await sendUpdate(water, id, { kind: 'DECLINE', text: '不属本局职责' })
  expect((await readIncident(centre, id)).leadUnitName).toBe('金平县公安局')
  await sendUpdate(police, id, { kind: 'DECLINE', text: '警力不足' })
  expect(await readIncident(centre, id)).toMatchObject({ state: 'ASSESSED', leadUnitName: null })
  expect(await tasksAbout(centre, '货车侧翻')).toEqual(['待指派：货车侧翻'])
  expect((await takeStep(centre, id, dispatchStep([police], 2))).leadUnitName).toBe('金平县公安局')
})

test('a late update keeps its photo, and never moves the assignment back', async () => {
  const { county: centre, water, elsewhere } = desks
  const id = await reportIncident(centre)
  await takeStep(centre, id, dispatchStep([water]))
  await sendUpdate(water, id, { kind: 'ARRIVE' })
  await sendUpdate(water, id, { kind: 'ACKNOWLEDGE' })
  expect((await readIncident(centre, id)).assignments[0]?.state).toBe('ON_SITE')
  await takeStep(centre, id, { kind: 'CLOSE', text: '结束', releaseUnits: true })
  const fileId = randomUUID()
  const photo = await sharp({ create: { width: 8, height: 8, channels: 3, background: 'blue' } })
    .jpeg()
    .toBuffer()
  await water.person.call(putFile, { params: { fileId }, query: { name: '现场.jpg' }, body: photo })
  await sendUpdate(water, id, { kind: 'UPDATE', fileIds: [fileId], deviceAt: '2001-01-01T00:00:00Z' })
  const { state, timeline, assignments } = await readIncident(centre, id)
  expect([state, assignments[0]?.state]).toEqual(['CLOSED', 'CANCELLED'])
  expect(timeline.find(({ kind }) => kind === 'UPDATE')).toMatchObject({ fileIds: [fileId], at: assignments[0]?.sentAt })
  const input = { params: { incidentId: id, fileId } }
  expect([
    (await centre.person.ask(contract.getIncidentPhoto, input)).status,
    (await elsewhere.person.ask(contract.getIncidentPhoto, input)).status,
  ]).toEqual([200, 404])
})

test('a duplicate is suggested, and merging moves its units and counts it once', async () => {
  const { county: centre, water, police } = desks
  const before = await figures()
  const first = await reportIncident(centre, { category: 'FIRE', areaCode: town, level: 'III' })
  const second = await reportIncident(centre, { title: '后山起火', category: 'FIRE', areaCode: village, level: 'IV' })
  expect((await refusedStep(centre, first, { kind: 'MERGE', intoId: second })).detail).toContain('本事件等级更高')
  await takeStep(centre, first, dispatchStep([water]))
  expect((await takeStep(centre, second, dispatchStep([police, water]))).similar.map(({ id }) => id)).toEqual([first])
  const drill = await reportIncident(centre, { isDrill: true })
  for (const intoId of [second, drill, randomUUID()])
    expect((await refusedStep(centre, second, { kind: 'MERGE', intoId })).fields[0]?.path).toBe('body.intoId')
  expect(await takeStep(centre, second, { kind: 'MERGE', intoId: first })).toMatchObject({ state: 'MERGED', mergedInto: first })
  const merged = await readIncident(police, first)
  expect(merged.assignments.map(({ unitName, isLead }) => [unitName, isLead])).toEqual([
    ['金平县水务局', true],
    ['金平县公安局', false],
  ])
  expect(merged.timeline.find(({ kind }) => kind === 'MERGE')?.text).toBe('后山起火')
  expect((await figures()).receivedThisMonth).toBe(before.receivedThisMonth + 1)
  expect(await takeStep(centre, second, { kind: 'REOPEN', text: '不是同一处火场' })).toMatchObject({
    mergedInto: null,
    state: 'RESPONDING',
    leadUnitName: '金平县公安局',
  })
  expect(await readIncident(centre, first)).toMatchObject({ repeats: 0, assignments: [{ unitName: '金平县水务局' }] })
})

test('a drill is marked as an alarm and left out of the figures', async () => {
  const before = await figures()
  const { id } = await desks.county.person.call(contract.startDrill, { params: { incidentId: randomUUID() } })
  const desk = await desks.county.person.call(contract.getCommandDesk)
  expect(desk.alarms.find((alarm) => alarm.id === id)).toMatchObject({ isDrill: true, level: 'III', areaCode: village })
  expect(desk.figures).toEqual(before)
})

test('a plan dispatches its units once each, and names the tasks that have no unit', async () => {
  const { county: centre, water, elsewhere } = desks
  const params = { planId: randomUUID() }
  const tasks = [
    { unit: water.organisationId, task: '巡堤' },
    { unit: 'TOWNSHIP', task: '转移群众' },
    { unit: 'VILLAGE', task: '敲锣通知' },
    { unit: water.organisationId, task: '报水位' },
  ]
  const body = { name: '防汛预案', category: 'FLOOD', condition: '', tasks } as const
  expect((await elsewhere.person.refusal(putResponsePlan, { params, body })).fields[0]?.path).toBe('body.tasks.0.unit')
  await centre.person.call(putResponsePlan, { params, body })
  expect((await centre.person.call(listResponsePlans)).items[0]?.tasks.map(({ unitName }) => unitName)).toEqual([
    '金平县水务局',
    null,
    null,
    '金平县水务局',
  ])
  const id = await reportIncident(centre, { areaCode: town })
  await takeStep(centre, id, { kind: 'ACTIVATE_PLAN', ...params })
  const { assignments, timeline } = await takeStep(centre, id, { kind: 'ACTIVATE_PLAN', ...params })
  expect(assignments.map(({ unitName, task }) => `${unitName} ${task}`)).toEqual([
    '金平县水务局 巡堤；报水位',
    '金水河镇便民服务中心 转移群众',
  ])
  expect(timeline.filter(({ kind }) => kind === 'ACTIVATE_PLAN').map(({ text }) => text)).toEqual([expect.stringContaining('敲锣通知')])
  await centre.person.call(deleteResponsePlan, { params })
  expect((await refusedStep(centre, id, { kind: 'ACTIVATE_PLAN', ...params })).fields[0]?.path).toBe('body.planId')
})

test('an instruction is a task for its unit, and the reply appears on its target', async () => {
  const { county: centre, town: township, police } = desks
  const target = { kind: 'UNIT', id: township.organisationId } as const
  const params = { instructionId: randomUUID() }
  const body = { target, unitId: target.id, text: '报告转移人数', dueAt: new Date(Date.now() + 3_600_000).toISOString() }
  expect(
    (await centre.person.refusal(instructions.putInstruction, { params, body: { ...body, dueAt: '2020-01-01T00:00:00Z' } })).fields[0]
      ?.path,
  ).toBe('body.dueAt')
  expect((await police.person.refusal(instructions.putInstruction, { params, body })).code).toBe('NOT_FOUND')
  await centre.person.call(instructions.putInstruction, { params, body })
  expect(await tasksAbout(township, '督办')).toEqual(['金平县应急管理局 钱值班的督办待反馈'])
  expect((await centre.person.refusal(instructions.replyToInstruction, { params, body: { text: '自己答' } })).code).toBe('NOT_FOUND')
  await township.person.call(instructions.replyToInstruction, { params, body: { text: '已转移46人' } })
  expect(await tasksAbout(township, '督办')).toEqual([])
  const shown = await centre.person.call(instructions.getActionTarget, { params: target })
  expect(shown.instructions).toMatchObject([{ state: 'REPLIED', reply: '已转移46人', repliedBy: '罗小琴' }])
  expect((await centre.person.refusal(instructions.withdrawInstruction, { params })).code).toBe('WRONG_STATE')
})

test('a resident’s report becomes one incident at its place, and only an office that reads the report can raise it', async () => {
  const centre = await deskAt(testApp, '起派单', city, 'ANY')
  const { id: reportId } = await submitTestReport(testApp.stranger, { what: '燃气管道漏气', areaCode: community })
  const origin = { kind: 'REPORT', id: reportId } as const
  const refused = await desks.county.person.refusal(contract.putIncident, {
    params: { incidentId: randomUUID() },
    body: { title: '漏气', origin },
  })
  expect(refused.code).toBe('NOT_FOUND')
  const id = await reportIncident(centre, { origin })
  expect(await reportIncident(centre, { origin })).toBe(id)
  expect(await readIncident(centre, id)).toMatchObject({ source: 'REPORT', reportId, areaCode: community })
  expect(await listIds(centre, { reportId })).toEqual([id])
  await reportIncident(centre, { origin, description: '已经起火' })
  expect((await readIncident(centre, id)).latestUpdate?.text).toContain('已经起火')
})

test('a warning becomes one incident with the warning’s level, which announces the warning’s end', async () => {
  const { person, organisationId } = desks.elsewhere
  const answers = { name: '编织袋', amount: 1, least: 500, unit: '条' }
  const params = { organisationId, register: 'stock', entryId: randomUUID() }
  await person.call(putEntry, { params, body: { answers } })
  const rule = {
    name: '物资不足',
    indicator: 'STOCK_LOW',
    scope: 'AREA',
    threshold: 1,
    level: 'IV',
    unitId: organisationId,
    isEnabled: true,
  } as const
  await person.call(putWarningRule, { params: { warningRuleId: randomUUID() }, body: rule })
  const [warning] = (await person.call(listWarnings, { query: { state: 'ACTIVE' } })).items
  const origin = { kind: 'WARNING', id: warning?.id ?? '' } as const
  const [id, again] = await Promise.all([0, 1].map(() => reportIncident(desks.elsewhere, { origin })))
  expect(again).toBe(id)
  expect((await person.call(instructions.getActionTarget, { params: origin })).incidents).toMatchObject([
    { id, level: 'IV', source: 'WARNING' },
  ])
  await person.call(putEntry, { params, body: { answers: { ...answers, amount: 600 }, version: 0 } })
  await runJobToEnd(testApp.app, 'warnings.evaluate')
  await runQueuedJobs(testApp.app, 'incidents.announceWarningEnd')
  expect(await readPages(desks.elsewhere, id ?? '')).toContain('预警已解除')
})

test('the queue is paged without gaps, most severe first, and a hand-over lists what is open', async () => {
  const { person } = desks.county
  const all = (await person.call(contract.listIncidents, { query: {} })).items
  expect(all.at(0)?.level).toBe('III')
  const paged: string[] = []
  for (let cursor: string | null | undefined; cursor !== null;) {
    const page: { items: contract.Incident[]; next: string | null } = await person.call(contract.listIncidents, {
      query: { limit: 2, ...(cursor && { cursor }) },
    })
    paged.push(...page.items.map(({ id }) => id))
    cursor = page.next
  }
  expect(paged).toEqual(all.map(({ id }) => id))
  for (const q of ['货车', '“货车”侧翻']) expect(await listIds(desks.county, { q })).toHaveLength(1)
  expect(JSON.stringify(await person.call(listHandoverItems))).toContain('货车侧翻（处置中）')
})

test('a case of the procedure `event` appears in the queue, also if it was stored before the upgrade', async () => {
  const { town: township, water } = desks
  const id = await township.open('event', { what: '路灯杆倒了', where: '街口', kind: 'OTHER', source: 'CALL', level: 'ROUTINE' })
  await township.take(id, 'call', { unit: await nodeAnswer(testApp, agencyId(county, 'WATER')), task: '先断电' })
  await water.take(id, 'arrive')
  const mirrored = await readIncident(desks.county, id)
  expect(mirrored).toMatchObject({ caseId: id, title: '路灯杆倒了', state: 'RESPONDING', leadUnitName: '金平县水务局', steps: [] })
  await testApp.inside((ctx) => ctx.query(sql`delete from incidents.incident where id = ${id}`))
  for (const job of testApp.app.jobs) if (job.name === 'incidents.mirrorCases') await runJobBatch(testApp.app.jobsPool, job)
  expect((await readIncident(desks.county, id)).timeline.map(({ summary }) => summary.zh)).toEqual([
    '接报',
    '按等级自动分派',
    '指派',
    '确认到场',
  ])
})

test.each(['description', 'assignment', 'entry', 'instruction'])('row-level security hides incidents.%s without a post', async (table) => {
  async function countAs(role: string) {
    const client = new pg.Client({ connectionString: testApp.url, options: `-c role=${role}` })
    await client.connect()
    return (await client.query(`select from incidents.${table}`).finally(() => client.end())).rowCount
  }
  expect(await countAs('yigongli_jobs')).toBeGreaterThan(0)
  expect(await countAs('yigongli_app')).toBe(0)
})

test('each response with the caller’s number is audited, and a response without one is not', async () => {
  const id = await reportIncident(desks.village, { title: '山体落石', level: 'IV', contact: '李某 13900000000' })
  const other = await reportIncident(desks.village, { title: '路灯倒伏', level: 'IV' })
  for (const each of [id, other]) await readIncident(desks.county, each)
  await desks.county.person.call(contract.putCommandStep, stepInput(id, { kind: 'NOTE', text: '已回电' }))
  const reads = await testApp.inside((ctx) =>
    ctx.query(
      sql`select subject_id, account_id from platform.audit where operation = 'incidents.contact.read' and subject_id in (${id}, ${other})`,
    ),
  )
  const read = { subjectId: id, accountId: desks.county.person.accountId }
  expect(reads).toEqual([read, read])
})
