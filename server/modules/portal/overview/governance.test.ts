/** Case and report counts in 楚雄市: by area across the party and agency trees for the big screen, and per post for the 今天 page. */
import { randomUUID } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import { getCommandDesk, putIncident } from '#contract/command/incidents'
import { listCases, openMyCase } from '#contract/core/cases'
import { listReports } from '#contract/public-services/dispatch'
import { caseMeasureNames, reportMeasureNames, systems } from '#contract/portal/measures'
import { countCases, getGovernance, getGovernanceTrend, getOverview } from '#contract/portal/overview'
import { type TestApp, createTestApp } from '#test-app'
import { setClock, sql } from '#platform'
import { procedures } from '#procedures/definitions'
import { personComplaintCode } from '#procedures/reports'
import { addDays, addMonths, dayOf } from '#rules'
import { nodeAnswer, type Desk, deskAt, deskOf, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs, runJobToEnd } from '../../../test/harness/passTime.ts'
import { city, community, submitTestReport, township } from '../../../test/drivers/reporting.ts'
import { findDrift, getAreaWithNeighbours, readReportCounts } from './index.ts'

const [province, prefecture, otherTownship, thirdTownship] = ['530000000000', '532300000000', '532301101000', '532301103000']
let testApp: TestApp
let desks: Record<'governor' | 'mayor' | 'centre' | 'urban' | 'emergency' | 'town' | 'department' | 'committee' | 'secretary', Desk>
/** Early in a month, so that advancing the clock stays in that month. */
const startTime = Date.parse(`${addMonths(`${dayOf(new Date()).slice(0, 7)}-01`, 1).slice(0, 7)}-12T10:00+08:00`)

async function createAssignedReport(more: Parameters<typeof submitTestReport>[1], category = 'E0102'): Promise<string> {
  const { id } = await submitTestReport(testApp.stranger, more)
  await desks.centre.take(id, 'dispatch', { category, ownership: 'PUBLIC', to: 'URBAN' })
  return id
}

beforeAll(async () => {
  setClock(new Date(startTime))
  testApp = await createTestApp([
    { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
    { name: '州委', kind: 'LOCAL_COMMITTEE', above: '省委', county: '532300' },
    { name: '市委', kind: 'LOCAL_COMMITTEE', above: '州委', county: '532301' },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '市委', county: '532301', areaCode: township },
    { name: '社区党支部', kind: 'BRANCH', above: '镇党委', county: '532301', areaCode: community },
    { name: '公路局党委', kind: 'GRASSROOTS_COMMITTEE', above: '省委', county: '530000' },
  ])
  await seedOffices(testApp)
  const party = async (role: Parameters<TestApp['signIn']>[0], name: string) =>
    deskOf(await testApp.signIn(role, name), testApp.node(name).id)
  desks = {
    governor: await deskAt(testApp, '王省长', province, undefined, 'AGENCY_HEAD'),
    mayor: await deskAt(testApp, '张市长', city, undefined, 'AGENCY_HEAD'),
    centre: await deskAt(testApp, '起晓燕', city, 'ANY'),
    urban: await deskAt(testApp, '罗有才', city, 'URBAN'),
    emergency: await deskAt(testApp, '杨晓东', city, 'EMERGENCY'),
    town: await deskAt(testApp, '李建明', township),
    department: await party('ORG_DEPARTMENT', '省委'),
    committee: await party('COMMITTEE_ADMIN', '镇党委'),
    secretary: await party('BRANCH_SECRETARY', '社区党支部'),
  }
  const { town, urban, secretary } = desks
  for (const level of ['ROUTINE', 'III']) await town.open('event', { what: '塌方', where: '路上', kind: 'NATURAL', source: 'CALL', level })
  await town.open('handover', { happened: '无事' })
  for (const isDrill of [false, false, true])
    await town.person.call(putIncident, { params: { incidentId: randomUUID() }, body: { title: '内涝', areaCode: township, isDrill } })
  const [memberId = ''] = await testApp.addMembers('社区党支部', 1)
  const member = await testApp.signIn('MEMBER', '社区党支部', { memberId })
  const today = dayOf(new Date())
  const ask = (procedure: string, answers: Record<string, unknown>) =>
    member.call(openMyCase, { params: { caseId: randomUUID() }, body: { procedure, version: 1, answers } })
  await secretary.take((await ask('room-loan', { purpose: '写春联', usedOn: today })).id, 'lend')
  await ask('room-loan', { purpose: '排节目', usedOn: today })
  await ask('volunteer-hours', {
    community: await nodeAnswer(testApp, secretary.organisationId),
    what: '扫雪',
    day: addDays(today, -1),
    hours: 2,
  })

  await urban.take(await createAssignedReport({ address: '桥头' }), 'fix', { note: '清走了' })
  await createAssignedReport({ address: '桥头' })
  await createAssignedReport({}, 'C0101')
  for (const [areaCode, many] of [
    [community, 4],
    [otherTownship, 5],
    [thirdTownship, 2],
  ] as const)
    for (let n = 0; n < many; n += 1) await submitTestReport(testApp.stranger, { areaCode })
  await submitTestReport(testApp.stranger, { category: personComplaintCode, what: '有人收礼' })
  await testApp.catchUp()
})
afterAll(() => testApp.close())

const getBoard = ({ person, organisationId: own }: Desk, organisationId = own) => person.call(getGovernance, { params: { organisationId } })
const today = ({ person, organisationId }: Desk) => person.call(countCases, { params: { organisationId } })
const figuresBySystem = (lines: Awaited<ReturnType<typeof getBoard>>['systems']) =>
  Object.fromEntries(lines.flatMap(({ code, figures }) => (figures.opened > 0 ? [[code, figures]] : [])))
const drift = () => testApp.inside((ctx) => findDrift(ctx))

/** Two incidents mirror the `event` cases, and two were reported at the desk. */
const command = { open: 4, late: 0, opened: 4, closed: 0 }
const dutyCases = { open: 3, late: 0, opened: 3, closed: 0 }
const branch = { open: 1, late: 0, opened: 2, closed: 1 }

test('an area counts cases of both trees for every user, excluding complaints and volunteer hours', async () => {
  const { governor, mayor, department } = desks
  for (const seen of [
    await getBoard(governor),
    await getBoard(mayor),
    await getBoard(department),
    await getBoard(department, testApp.node('市委').id),
  ]) {
    expect(figuresBySystem(seen.systems)).toEqual({ command, branch })
    expect(seen.reports).toEqual({ received: 14, open: 14, late: 0, repeated: 1 })
  }
  expect([(await getBoard(mayor)).own, (await getBoard(department)).own]).toEqual([{ command: dutyCases }, { branch }])
  expect((await mayor.person.refusal(getOverview, { params: { organisationId: mayor.organisationId } })).status).toBe(403)
})

test('the trend ends with the figures of the board, and hides the same small counts', async () => {
  const { governor, mayor, department, secretary } = desks
  const emergency = await deskAt(testApp, '李局长', city, 'EMERGENCY', 'AGENCY_HEAD')
  for (const desk of [governor, department, secretary, emergency, { ...mayor, organisationId: agencyId(thirdTownship) }]) {
    const board = await getBoard(desk)
    const { series } = await desk.person.call(getGovernanceTrend, { params: { organisationId: desk.organisationId } })
    const counted = Object.entries(figuresBySystem(board.systems)).map(([code, { opened, closed }]) => [code, { opened, closed }])
    expect(series.slice(11)).toEqual([
      { month: board.month, systems: Object.fromEntries(counted), reports: board.reports?.received ?? null },
    ])
    expect(series[10]?.systems).toEqual({})
  }
})

test('drills down by area code, and a committee that leads no area counts only its own cases', async () => {
  const { governor, department } = desks
  const codes = (await getBoard(governor)).below.map(({ area }) => area?.code ?? '')
  expect([codes.length, codes]).toEqual([16, codes.toSorted()])
  for (const [above, code] of [
    [province, prefecture],
    [prefecture, city],
    [city, township],
  ] as const) {
    const { below } = await getBoard(governor, agencyId(above))
    expect(below.find(({ area }) => area?.code === code)?.systems).toEqual({ command, branch })
  }
  const { trail, systems: lines } = await getBoard(desks.mayor, agencyId(community))
  expect([trail.map(({ name }) => name), figuresBySystem(lines)]).toEqual([['楚雄市人民政府', '东瓜镇便民服务中心'], { branch }])
  expect(
    (await getBoard(department)).below.map(({ shortName, area, systems: its, reports }) => [shortName, area?.code, its, reports?.open]),
  ).toEqual([
    ['公路局党委', undefined, {}, undefined],
    ['州委', prefecture, { command, branch }, 14],
  ])
})

test('a committee also sees the townships that have no party organisation yet, as the government does', async () => {
  const { otherAreas } = await getBoard(desks.department, testApp.node('市委').id)
  const government = await getBoard(desks.mayor)
  const shown = government.below.filter(({ area }) => area?.code !== township)
  expect(shown.map(({ area }) => area?.code)).toEqual(expect.arrayContaining([otherTownship, thirdTownship]))
  expect(otherAreas).toEqual(shown.map(({ area, reports, systems: its }) => ({ area, reports, systems: its })))
  expect(government.otherAreas).toEqual([])
})

test('small township report counts, and counts that would reveal them, are hidden in every view', async () => {
  const { mayor, committee } = desks
  const { below } = await getBoard(mayor)
  const figures = (code: string) => below.find(({ area }) => area?.code === code)?.reports
  // Showing the 5 would reveal the small count: 14 - 7 - 5 = 2.
  expect([township, otherTownship, thirdTownship].map((code) => figures(code)?.received)).toEqual([7, null, null])
  expect(figures(township)).toEqual({ received: 7, open: 7, late: 0, repeated: null })
  for (const code of [township, otherTownship]) expect((await getBoard(mayor, agencyId(code))).reports).toEqual(figures(code))
  expect((await getBoard(committee)).reports).toEqual(figures(township))
  expect((await getBoard(mayor, agencyId(otherTownship))).below.filter(({ reports }) => reports?.received !== null)).toEqual([])
})

test('under the sign-in policy, a sum of months is hidden if it would reveal a hidden month', async () => {
  const lastMonth = addMonths(dayOf(new Date()), -1).slice(0, 7)
  const counts = await testApp.inside(async (ctx) => {
    await ctx.query(sql`savepoint before`)
    // Two reports that were made in the township a month earlier.
    await ctx.query(sql`insert into overview.rollup (county, organisation_id, period, measure, value)
      select '532301', id, ${lastMonth}, 'reports.received', 2 from unnest(${[township, city].map((code) => agencyId(code))}::uuid[]) id`)
    const place = await getAreaWithNeighbours(ctx, city)
    const read = async () => (await readReportCounts(ctx, place, { from: lastMonth, until: dayOf(ctx.now).slice(0, 7) }))(township).received
    const withoutPolicy = await read()
    await ctx.query(
      sql`insert into platform.sign_in_policy (enabled, idle_minutes, max_session_hours, allowed_networks) values (true, 15, 8, '{}')`,
    )
    const withPolicy = await read()
    await ctx.query(sql`rollback to savepoint before`)
    return [withoutPolicy, withPolicy]
  })
  expect(counts).toEqual([9, null])
})

test('a relocated report is counted in its new area, and its unprocessed event is not drift', async () => {
  const { id } = await submitTestReport(testApp.stranger, { areaCode: thirdTownship })
  await testApp.catchUp()
  await desks.centre.take(id, 'relocate', { station: await nodeAnswer(testApp, agencyId(community)) })
  expect(await drift()).toEqual([])
  await testApp.catchUp()
  expect(await drift()).toEqual([])
  expect((await getBoard(desks.committee)).reports?.received).toBe(8)
})

test('cases with deadlines in minutes or hours count as late after the minute job runs', async () => {
  setClock(new Date(startTime + 13 * 3_600_000))
  await runJobToEnd(testApp.app, 'cases.keepMinutes')
  await testApp.catchUp()
  const { reports, own } = await getBoard(desks.mayor)
  expect(reports?.late).toBeGreaterThan(0)
  expect(own['command']?.late).toBeGreaterThan(0)
})

test('值班调度 has the figures of the duty desk', async () => {
  for (const desk of [desks.mayor, desks.department, desks.committee, await deskAt(testApp, '赵局长', city, 'EMERGENCY', 'AGENCY_HEAD')]) {
    const { open, overdue, receivedThisMonth, closedThisMonth } = (await desk.person.call(getCommandDesk)).figures
    expect((await getBoard(desk)).systems.find(({ code }) => code === 'command')).toMatchObject({
      words: { zh: '值班调度' },
      figures: { open, late: overdue, opened: receivedThisMonth, closed: closedThisMonth },
    })
  }
})

test('report counts say whether they cover the area or only the office', async () => {
  expect([(await today(desks.mayor)).reports?.isAreaWide, (await today(desks.committee)).reports?.isAreaWide]).toEqual([true, false])
})

test.each([
  ['mayor', ['command'], 15],
  ['centre', [], 15],
  ['urban', [], 3],
  ['emergency', ['command'], undefined],
  ['town', ['command'], undefined],
  ['committee', ['branch'], 3],
  ['secretary', ['branch'], 3],
] as const)('今天 shows the %s their relevant counts, and each count matches its list', async (who, lines, received) => {
  const { person, organisationId } = desks[who]
  const params = { organisationId }
  const said = await today(desks[who])
  expect([said.systems.map(({ code }) => code), said.reports?.figures.received]).toEqual([lines, received])
  for (const { code: system, figures } of said.systems)
    for (const view of caseMeasureNames)
      expect([view, (await person.call(listCases, { params, query: { view, system } })).items.length]).toEqual([view, figures[view]])
  for (const view of said.reports?.opens === true ? reportMeasureNames : [])
    expect([view, (await person.call(listReports, { params, query: { view } })).items.length]).toEqual([view, said.reports?.figures[view]])
})

test('a department counts the cases it handled; above county level, reports have counts but no list', async () => {
  expect((await today(desks.emergency)).systems[0]?.figures.opened).toBe(1)
  const idle = await today(await deskAt(testApp, '钱晓敏', city, 'LABOUR'))
  expect(idle.systems, 'an office without cases still sees its row').toMatchObject([{ code: 'talent', figures: { open: 0 } }])
  for (const desk of [desks.governor, desks.department])
    expect((await today(desk)).reports).toMatchObject({ figures: { open: 15 }, opens: false })
})

test('a head sees that a subordinate office has an internal case, but not its content', async () => {
  const { person, organisationId } = desks.mayor
  const { items } = await person.call(listCases, { params: { organisationId }, query: { view: 'open', procedure: 'handover' } })
  expect(items.map(({ name, said }) => [name, said])).toEqual([['', {}]])
})

test('the migration removes the stored counter of overdue reports', async () => {
  const upgrade = await readFile(new URL('migrations/009_overdue_reports.sql', import.meta.url), 'utf8')
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`update overview.own set numbers = numbers || '{"reports.late": 1}' where numbers ? 'reports.open'`)
    await ctx.query(sql`
      insert into overview.rollup (county, organisation_id, period, measure, value)
      select county, organisation_id, period, 'reports.late', 1 from overview.rollup where measure = 'reports.open'`)
  })
  expect(await drift()).not.toEqual([])
  for (const statement of upgrade.trim().split(';\n')) await testApp.inside((ctx) => ctx.query(sql.raw(statement)))
  expect(await drift()).toEqual([])
})

test('the migration backfills case and report counters without logging drift', async () => {
  const before = await getBoard(desks.governor)
  const upgrade = await readFile(new URL('migrations/006_by_procedure.sql', import.meta.url), 'utf8')
  await testApp.inside(async (ctx) => {
    await ctx.query(sql`delete from overview.rollup where measure ~ '^(cases|reports)[.]'`)
    await ctx.query(sql`
      update overview.own set numbers = numbers - array(select key from jsonb_object_keys(numbers) key where key ~ '^(cases|reports)[.]')`)
    await ctx.query(sql.raw(upgrade))
  })
  expect(await drift(), 'the consistency check detects stale counts').not.toEqual([])
  await runQueuedJobs(testApp.app, 'overview.countAgain')
  expect({ ...(await getBoard(desks.governor)), asOf: null }).toEqual({ ...before, asOf: null })
  expect(await testApp.inside((ctx) => ctx.query(sql`select from overview.drift`))).toEqual([])
})

test('every system lists only existing procedures, and none is listed twice', () => {
  const kinds = systems.flatMap((system) => system.kinds)
  expect(kinds.filter((code, n) => !procedures.some((kind) => kind.code === code) || kinds.indexOf(code) !== n)).toEqual([])
})
