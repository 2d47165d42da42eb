import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import {
  deleteWarningRule,
  listWarningRules,
  listWarnings,
  previewWarningRule,
  putWarningRule,
  warningIndicators,
} from '#contract/command/warnings'
import { putEntry } from '#contract/directory/registers'
import { agencyId } from '#modules/directory/agencies'
import { insert, sql, type Node } from '#platform'
import { dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'
import { listWarningAlarms } from './read.ts'

const [county, town] = ['532530000000', '532530102000']
let testApp: TestApp
let office: Desk, owner: Desk, clerk: Desk, neighbour: Desk
let party: Person

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
    { name: '县委', kind: 'LOCAL_COMMITTEE', above: '省委', county: '532530' },
  ])
  await seedOffices(testApp)
  office = await deskAt(testApp, '杨值班', county, 'EMERGENCY')
  owner = await deskAt(testApp, '王水务', county, 'WATER')
  clerk = await deskAt(testApp, '罗小琴', town)
  neighbour = await deskAt(testApp, '张邻县', '532301000000', 'EMERGENCY')
  party = await testApp.signIn('ORG_DEPARTMENT', '县委')
})
afterAll(async () => {
  // Closing compares the totals with the records, and `setTotal` has none.
  await testApp.inside((ctx) => ctx.query(sql`delete from overview.rollup`))
  await testApp.inside((ctx) => ctx.query(sql`delete from reports.report`))
  await testApp.close()
})

const rule = (changes: object = {}) => ({
  params: { warningRuleId: randomUUID() },
  body: {
    name: '防汛物资不足',
    indicator: 'STOCK_LOW',
    scope: 'CHILDREN',
    threshold: 1,
    level: 'IV',
    unitId: owner.organisationId,
    isEnabled: true,
    ...changes,
  } as const,
})
const evaluate = () => runJobToEnd(testApp.app, 'warnings.evaluate')
const warningsOf = async (person: Person, state: 'ACTIVE' | 'ENDED' = 'ACTIVE') =>
  (await person.call(listWarnings, { query: { state } })).items

const setTotal = (id: string, period: string, measure: string, value: number) =>
  testApp.inside((ctx) => ctx.query(insert('overview.rollup', { county: '532530', organisationId: id, period, measure, value })))

test('a warning is raised once, gives its owner a task, and ends with its cause or its rule @main', async () => {
  const entry = { organisationId: clerk.organisationId, register: 'stock', entryId: randomUUID() }
  const setStock = (amount: number, version?: number) =>
    clerk.person.call(putEntry, { params: entry, body: { answers: { name: '沙袋', amount, least: 100, unit: '条' }, version } })
  await setStock(100)
  const { params, body } = rule()
  await office.person.call(putWarningRule, { params, body })
  await setStock(99, 0)
  expect(await warningsOf(office.person)).toEqual([])
  await Promise.all([evaluate(), evaluate()])
  for (const { person } of [office, owner, clerk]) expect(await warningsOf(person)).toMatchObject([{ areaCode: town, value: 1 }])
  expect([await warningsOf(neighbour.person), await office.waiting(), await owner.waiting()]).toEqual([[], [], ['处理预警：防汛物资不足']])
  expect(await testApp.inside((ctx) => listWarningAlarms(ctx, '530000000000'))).toMatchObject([{ title: { zh: '低于最低库存的物资：1' } }])

  await setStock(200, 1)
  await evaluate()
  expect(await owner.waiting()).toEqual([])
  await setStock(0, 2)
  await evaluate()
  expect((await neighbour.person.refusal(putWarningRule, { params, body: { ...body, version: 0 } })).code).toBe('ID_TAKEN')
  await office.person.call(putWarningRule, { params, body: { ...body, isEnabled: false, version: 0 } })
  await evaluate()
  await office.person.call(deleteWarningRule, { params })
  expect((await warningsOf(office.person, 'ENDED')).map(({ endReason }) => endReason)).toEqual(['RULE_CHANGED', 'RECOVERED'])
  const events = await testApp.inside((ctx) => ctx.query(sql`select data from platform.event where type like 'warnings.warning.%'`))
  expect(events).toEqual(Array.from({ length: 4 }, () => ({ data: { areaCode: town } })))
})

test('an emergency office previews every indicator, including terminals outside its scope', async () => {
  const { id: organisationId, path } = testApp.node('县委')
  const terminal = (hours: number) => {
    const seenAt = new Date(Date.now() - hours * 3_600_000)
    return { id: randomUUID(), organisationId, path, name: '电视', pairedAt: seenAt, seenAt }
  }
  await testApp.inside((ctx) => ctx.query(insert('terminals.terminal', [0, 1, 2, 200].map(terminal))))
  const answers = { name: '应急广播', kind: 'SPEAKER', works: 'REPAIR' }
  await clerk.person.call(putEntry, {
    params: { organisationId: clerk.organisationId, register: 'equipment', entryId: randomUUID() },
    body: { answers },
  })
  await setTotal(agencyId(county), 'now', 'reports.open', 3)
  await setTotal(agencyId(county), 'now', 'cases.senior-card.late', 4)
  const values: Record<string, unknown> = {}
  for (const indicator of warningIndicators.filter((each) => each !== 'DUTIES_MISSED'))
    values[indicator] = (await office.person.call(previewWarningRule, { body: { indicator, scope: 'AREA', threshold: 1 } })).items[0]?.value
  expect(values).toMatchObject({
    EQUIPMENT_BROKEN: 1,
    TERMINALS_OFFLINE: 2,
    TERMINALS_FAILING: 1,
    REPORTS_OPEN: 3,
    CASES_LATE: 4,
    REPORTS_LATE: undefined,
  })
  expect(await warningsOf(office.person)).toEqual([])
})

test('a township’s count of issue reports is never shown, and a small one cannot be probed', async () => {
  // No job has marked these as late.
  await testApp.inside((ctx) =>
    ctx.query(sql`
      insert into reports.report (county, id, number, area_code, category, ownership, source, words, address, made_at, moved_at, state, is_open, entries, holder_id, due_at)
      select '532530', gen_random_uuid(), n, ${town}, 'OTHER', 'PUBLIC', 'HOTLINE', '', '', platform.now(), platform.now(), 'NEW', true, 1,
        ${clerk.organisationId}, platform.now() - interval '1 minute' from generate_series(1, 7) n`),
  )
  const condition = { indicator: 'REPORTS_LATE', scope: 'CHILDREN' } as const
  expect((await office.person.refusal(previewWarningRule, { body: { ...condition, threshold: 4 } })).fields[0]?.path).toBe('body.threshold')
  const request = rule({ ...condition, threshold: 5 })
  await office.person.call(putWarningRule, request)
  expect(await warningsOf(office.person)).toMatchObject([{ value: null, summary: { zh: '超时的随手拍：≥5' } }])
  await office.person.call(deleteWarningRule, { params: request.params })
})

test('government offices neither define, own nor see a rule on party data', async () => {
  const committeeId = testApp.node('县委').id
  await setTotal(committeeId, dayOf(new Date()).slice(0, 7), 'dutiesMissed', 6)
  const request = rule({ indicator: 'DUTIES_MISSED', scope: 'AREA', unitId: committeeId })
  expect((await office.person.refusal(putWarningRule, request)).fields[0]?.path).toBe('body.indicator')
  const ownedByOffice = { ...request, body: { ...request.body, unitId: office.organisationId } }
  expect((await party.refusal(putWarningRule, ownedByOffice)).fields[0]?.path).toBe('body.unitId')
  await party.call(putWarningRule, request)
  await office.person.call(deleteWarningRule, { params: request.params })
  expect((await office.person.refusal(putWarningRule, { params: request.params, body: rule({ version: 0 }).body })).code).toBe('ID_TAKEN')
  expect(await warningsOf(party)).toMatchObject([{ value: 6 }])
  expect([await warningsOf(office.person), (await office.person.call(listWarningRules)).items]).toEqual([[], []])
  expect(await testApp.inside((ctx) => listWarningAlarms(ctx, county))).toEqual([])
})

test('only a severe warning is pushed to its owner, and only once', async () => {
  for (const level of ['II', 'III']) await office.person.call(putWarningRule, rule({ name: `沙袋告急${level}`, level }))
  await evaluate()
  await runQueuedJobs(testApp.app, 'platform.pushUrgent')
  const pushed = testApp.digests.filter(({ titles }) => titles.join().includes('沙袋告急'))
  expect(pushed).toEqual([{ accountId: owner.person.accountId, titles: ['重大（Ⅱ级）预警：沙袋告急II'] }])
  await runQueuedJobs(testApp.app, 'platform.sendUrgentSms')
  await expect.poll(() => testApp.messages.filter(({ text }) => text.includes('预警'))).toHaveLength(1)
})

test('an active warning is pushed when its rule becomes more severe, gets another owner, or its owner is closed', async () => {
  const { params, body } = rule({ name: '物资见底' })
  const pushedTo = async () => {
    await evaluate()
    await runQueuedJobs(testApp.app, 'platform.pushUrgent')
    return testApp.digests.splice(0).flatMap(({ accountId, titles }) => (titles.join().includes(body.name) ? accountId : []))
  }
  await office.person.call(putWarningRule, { params, body })
  const land = await deskAt(testApp, '李自然', county, 'LAND')
  const changes = [
    ['II', owner, true],
    ['I', owner, true],
    ['II', owner, false],
    ['II', land, true],
  ] as const
  for (const [version, [level, { organisationId: unitId, person }, isPushed]] of changes.entries()) {
    await office.person.call(putWarningRule, { params, body: { ...body, level, unitId, version } })
    expect.soft(await pushedTo()).toEqual(isPushed ? [person.accountId] : [])
  }
  await testApp.inside(async (ctx) => {
    const closed = await ctx.get(sql<Node>`
      update agencies.agency set closed_on = platform.today(), successor_id = ${owner.organisationId} where id = ${land.organisationId} returning *`)
    ctx.happened('agencies.agency.closed', closed, closed.id, { data: { into: owner.organisationId } })
  })
  await testApp.catchUp()
  expect(await pushedTo()).toEqual([owner.person.accountId])
  expect(await owner.waiting()).toContain('处理预警：物资见底')
})
