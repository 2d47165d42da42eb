/** Tests every path of a report through the centre and units of 楚雄市, and the resulting statistics. */
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest'
import { agencyId } from '#modules/directory/agencies'
import type { CaseDetail } from '#modules/core/cases'
import { getCase, takeStep } from '#contract/core/cases'
import * as office from '#contract/public-services/dispatch'
import type { QueryIn } from '#contract/operation'
import * as contract from '#contract/public-services/reports'
import { type TestApp, createTestApp, resetClock } from '#test-app'
import { setClock, sql } from '#platform'
import { getCategorySettings, defaultRoutingRules } from '#procedures/reports'
import { addDays, dayOf } from '#rules'
import { nodeAnswer, type Desk, deskAt, deskOf, seedOffices } from '../../../test/fixtures/offices.ts'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'
import {
  reportRequest,
  city,
  community,
  joinTestReport,
  solidColourPhoto,
  submitTestReport,
  uploadReportFile,
  township,
} from '../../../test/drivers/reporting.ts'
import { reportHooks } from './steps.ts'

let testApp: TestApp
let centre: Desk, head: Desk, urban: Desk, housing: Desk, water: Desk, committee: Desk, secretary: Desk

beforeAll(async () => {
  testApp = await createTestApp([
    { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
    { name: '镇党委', kind: 'GRASSROOTS_COMMITTEE', above: '省委', county: '532301' },
    { name: '社区党支部', kind: 'BRANCH', above: '镇党委', county: '532301' },
  ])
  await seedOffices(testApp)
  for (const [name, area] of [
    ['镇党委', township],
    ['社区党支部', community],
  ] as const)
    await testApp.inside((ctx) =>
      ctx.query(sql`update organisations.organisation set sector = 'COMMUNITY', area_code = ${area} where id = ${testApp.node(name).id}`),
    )
  centre = await deskAt(testApp, '起晓燕', city, 'ANY')
  head = await deskAt(testApp, '李春华', city, 'ANY', 'AGENCY_HEAD')
  urban = await deskAt(testApp, '罗有才', city, 'URBAN')
  housing = await deskAt(testApp, '张立新', city, 'HOUSING')
  water = await deskAt(testApp, '水务员', city, 'WATER')
  committee = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '镇党委'), testApp.node('镇党委').id)
  secretary = deskOf(await testApp.signIn('BRANCH_SECRETARY', '社区党支部'), testApp.node('社区党支部').id)
})
afterEach(() => resetClock())
afterAll(() => testApp.close())

const rubbish = { category: 'E0102', ownership: 'PUBLIC' }
const note = { note: '看过了' }
const officeParams = ({ organisationId }: Desk) => ({ organisationId })
const listReportsAt = async (desk: Desk, query: QueryIn<typeof office.listReports> = {}) =>
  (await desk.person.call(office.listReports, { params: officeParams(desk), query: { limit: 200, ...query } })).items
const listReportIds = async (...args: Parameters<typeof listReportsAt>) => (await listReportsAt(...args)).map(({ id }) => id)
const read = (caseId: string) => centre.person.call(office.getReport, { params: { ...officeParams(centre), caseId } })
const advanceHours = (hours: number) => setClock(new Date(Date.now() + hours * 3_600_000))

async function createAssignedReport(more: Parameters<typeof submitTestReport>[1] = {}, judged: object = {}) {
  const submitted = await submitTestReport(testApp.stranger, more)
  await centre.take(submitted.id, 'dispatch', { ...rubbish, ...judged })
  return submitted
}

/** Returns the final state, first passing the spot check that one report in twenty gets. */
async function getFinalState(caseId: string): Promise<string> {
  if ((await read(caseId)).row.state === 'CHECK') await centre.take(caseId, 'pass', note)
  return (await read(caseId)).row.state
}

test('a report is reassigned, reopened and confirmed; each office gets its task, and the deadline restarts once @main', async () => {
  const submitted = await submitTestReport(testApp.stranger)
  expect(await centre.waiting()).toEqual(['随手拍：已提交，待受理'])
  expect(await listReportsAt(centre)).toMatchObject([{ category: 'E0102', proposed: 'URBAN' }])
  await centre.take(submitted.id, 'dispatch', { ...rubbish, ownership: 'ESTATE' })
  expect(await housing.refused(submitted.id, 'notOurs', { ...note, to: 'HOUSING' })).toBe('body.answers.to')
  await housing.take(submitted.id, 'notOurs', { note: '在小区外面', to: 'URBAN' })
  expect([await housing.waiting(), await urban.waiting()]).toEqual([[], ['随手拍：办理中']])
  expect((await submitted.follow()).now?.zh).toMatch(/^楚雄市城市管理局应在.*起4个工作小时/)
  expect(await housing.refused(submitted.id, 'fix', note)).toContain('其他部门')
  await urban.take(submitted.id, 'fix', note)
  expect(await centre.refused(submitted.id, 'confirm'), 'an office cannot confirm for the reporter').toContain('其他部门')
  advanceHours(100)
  await submitted.say({ step: 'reopen', note: '只清了一半' })
  expect(Date.parse((await read(submitted.id)).row.dueAt ?? '')).toBeGreaterThan(Date.now())
  expect(await urban.refused(submitted.id, 'notOurs', { ...note, to: 'WATER' })).toContain('当前不符合')
  await urban.take(submitted.id, 'fix', note)
  expect((await submitted.follow()).steps).toEqual(['confirm', 'dispute'])
  await submitted.say({ step: 'dispute', note: '还在' })
  expect(await centre.waiting()).toEqual(['随手拍：中心复查中'])
  await centre.take(submitted.id, 'rework', note)
  await urban.take(submitted.id, 'fix', note)
  await submitted.say({ step: 'confirm', verdict: 'FAIR' })
  expect(await getFinalState(submitted.id)).toBe('CONFIRMED')
})

test('after a third return, or a return to an earlier unit, the party committee assigns the report finally', async () => {
  const [round, back] = [await createAssignedReport(), await createAssignedReport()]
  for (const [desk, to] of [
    [urban, 'HOUSING'],
    [housing, 'WATER'],
    [water, 'LAND'],
  ] as const)
    await desk.take(round.id, 'notOurs', { ...note, to })
  for (const [desk, to] of [
    [urban, 'HOUSING'],
    [housing, 'URBAN'],
  ] as const)
    await desk.take(back.id, 'notOurs', { ...note, to })
  expect(await committee.waiting()).toEqual(['随手拍2件：待党委定责'])
  expect(await listReportIds(committee)).toHaveLength(2)
  await committee.take(round.id, 'assign', { ...note, to: 'URBAN' })
  for (const step of ['notOurs', 'doubt']) expect(await urban.refused(round.id, step, note)).toContain('当前不符合')
})

test('a unit cannot return a report after 24 hours, and a late report escalates only as far as the centre', async () => {
  const { id, follow } = await createAssignedReport({}, { category: 'C0101' })
  advanceHours(25)
  expect(await housing.refused(id, 'notOurs', { ...note, to: 'URBAN' })).toContain('24小时')
  expect(await housing.refused(id, 'doubt', note)).toContain('已超时')
  await runJobToEnd(testApp.app, 'cases.keepMinutes')
  expect([await listReportIds(centre), await listReportIds(housing, { view: 'late' })]).toEqual([expect.arrayContaining([id]), [id]])
  expect((await follow()).late).toBe(true)
  advanceHours(48)
  await runJobToEnd(testApp.app, 'cases.keepTime')
  expect(await (await deskAt(testApp, '市长', city, undefined, 'AGENCY_HEAD')).waiting()).toEqual([])
})

test('each outcome has its own state, and an unconfirmed report counts as neither solved nor satisfied', async () => {
  const [silent, invalid, foreign] = [
    await createAssignedReport(),
    await submitTestReport(testApp.stranger),
    await submitTestReport(testApp.stranger),
  ]
  const until = (days: number) => ({ ...note, until: addDays(dayOf(new Date()), days) })
  for (const days of [-1, 400]) expect(await urban.refused(silent.id, 'postpone', until(days))).toBe('body.answers.until')
  await urban.take(silent.id, 'postpone', until(10))
  await urban.take(silent.id, 'fix', note)
  await centre.take(invalid.id, 'reject', note)
  await invalid.say({ step: 'object', note: '请再看看' })
  await centre.take(invalid.id, 'reject', note)
  await centre.take(foreign.id, 'elsewhere', { ...note, owner: '供电局 95598' })
  expect((await foreign.follow()).said?.note.zh).toContain('请联系：供电局 95598')
  const month = dayOf(new Date()).slice(0, 7)
  advanceHours(20 * 24)
  await runJobToEnd(testApp.app, 'cases.keepTime')
  expect([await getFinalState(silent.id), await getFinalState(invalid.id)]).toEqual(['UNCONFIRMED', 'INVALID'])
  expect(await listReportIds(centre, { view: 'silent', month })).toEqual([silent.id])
  for (const view of ['solved', 'satisfied'] as const) expect(await listReportIds(centre, { view, month })).not.toContain(silent.id)
})

test('concurrent retries and identical photos give one report, and a duplicate tracks the original', async () => {
  const { stranger } = testApp
  const photo = await solidColourPhoto('red').toBuffer()
  const sent = reportRequest({ fileIds: [await uploadReportFile(stranger, photo)] })
  const [first, again] = await Promise.all([stranger.call(contract.putReport, sent), stranger.call(contract.putReport, sent)])
  const copy = await submitTestReport(stranger, { fileIds: [await uploadReportFile(stranger, photo)] })
  const second = await submitTestReport(stranger)
  expect([again.number, copy.number]).toEqual([first.number, first.number])
  expect(await centre.refused(second.id, 'duplicate', { original: second.number })).toBe('body.answers.original')
  await centre.take(second.id, 'duplicate', { original: first.number })
  expect(await second.follow()).toMatchObject({ number: first.number, joined: true, others: 2 })
  await centre.take(copy.id, 'dispatch', rubbish)
  await urban.take(copy.id, 'fix', { note: '已清运' })
  expect(await second.follow()).toMatchObject({ said: { note: { zh: '已清运' } }, what: '垃圾没人收', steps: ['reopen', 'apart'] })
  await expect(second.say({ step: 'confirm' })).rejects.toThrow('WRONG_STATE')
  expect([await second.withdraw(), (await read(second.id)).story.what]).toEqual([{ erased: true }, ''])
})

test('a withdrawn report is erased, unless others joined it, in which case the first of them can confirm it', async () => {
  const [alone, shared] = [await createAssignedReport({ what: '撤回的KTV垃圾' }), await createAssignedReport()]
  for (const q of ['撤回的', '回的 撤回', '撤 回的', '撤', 'ktv', '“ＫＴＶ”垃圾'])
    expect(await listReportIds(centre, { view: 'all', q })).toEqual([alone.id])
  expect(await listReportIds(centre, { view: 'all', q: alone.number.slice(-4) })).toContain(alone.id)
  const neighbour = await joinTestReport(testApp.stranger, shared.id)
  expect([await alone.withdraw(), await shared.withdraw()]).toEqual([{ erased: true }, { erased: false }])
  expect(await read(alone.id)).toMatchObject({ row: { state: 'WITHDRAWN', words: '' }, story: { what: '' } })
  await expect(shared.follow()).rejects.toThrow('NOT_FOUND')
  await urban.take(shared.id, 'fix', note)
  await neighbour.say({ step: 'confirm' })
  expect(await getFinalState(shared.id)).toBe('CONFIRMED')
  expect((await read(shared.id)).story.what, 'the text is erased when the report closes').toBe('')
})

test('a report can be relocated, even to another county, and its token still works', async () => {
  const fileId = await uploadReportFile(testApp.stranger, await solidColourPhoto('blue').toBuffer())
  const submitted = await submitTestReport(testApp.stranger, { areaCode: township, fileIds: [fileId] })
  expect(await centre.refused(submitted.id, 'dispatch', { ...rubbish, to: 'VILLAGE' })).toBe('body.answers.to')
  await centre.take(submitted.id, 'relocate', { station: await nodeAnswer(testApp, agencyId(community)) })
  expect((await submitted.follow()).areaName).toBe('彝人古镇社区')
  await centre.take(submitted.id, 'relocate', { station: await nodeAnswer(testApp, agencyId('532530102201')) })
  expect(await submitted.follow()).toMatchObject({ areaName: '金水河村', what: '垃圾没人收', isOpen: true })
  expect(
    (await testApp.stranger.ask(contract.getFollowedFile, { ...submitted.token, params: { ...submitted.token.params, fileId } })).status,
  ).toBe(200)
  expect(await (await deskAt(testApp, '金平派单员', '532530000000', 'ANY')).waiting()).toEqual(['随手拍：已提交，待受理'])
})

test('the third report at one location opens exactly one community topic', async () => {
  const repeats = []
  for (const north of [25.05, 25.0501, 25.06, 25.0502, 25.05]) {
    const { id } = await createAssignedReport({ spot: [101.52, north] })
    await urban.take(id, 'fix', note)
    repeats.push((await read(id)).row.repeats)
  }
  expect(repeats).toEqual([0, 1, 0, 2, 3])
  expect((await centre.person.call(office.countReports, { params: officeParams(centre) })).repeats).toMatchObject([
    { areaName: '彝人古镇社区', category: 'E0102', count: 3, most: 4 },
  ])
  expect(await secretary.waiting()).toEqual([expect.not.stringMatching(/\d件/)])
})

test('routing rules can be tested on past reports, and an open report keeps its deadline when its category is retired', async () => {
  const open = await createAssignedReport({}, { category: 'C0102' })
  const { dueAt } = (await read(open.id)).row
  const down = { area: township, category: 'E0102', ownership: '', unit: 'VILLAGE' }
  const book = {
    ...defaultRoutingRules,
    routes: [down],
    terms: [{ ...getCategorySettings(defaultRoutingRules, 'C0102'), time: 30, ended: true }],
  }
  const sent = (trial: boolean, more = {}) => ({ params: officeParams(head), body: { book: { ...book, ...more }, version: 0, trial } })
  expect((await centre.person.refusal(office.putBook, sent(false))).status).toBe(403)
  expect((await head.person.refusal(office.putBook, sent(true, { routes: [{ ...down, category: 'E0101' }] }))).detail).toContain('负面清单')
  const { tried, rightBefore, rightAfter } = await head.person.call(office.putBook, sent(true))
  expect([tried > 5, rightBefore, rightAfter]).toEqual([true, tried - 1, 0])
  const { id } = await submitTestReport(testApp.stranger)
  expect((await read(id)).row.proposed).toBe('URBAN')
  await head.person.call(office.putBook, sent(false))
  expect((await head.person.refusal(office.putBook, sent(false, { barred: [] }))).code).toBe('STALE_VERSION')
  expect((await read(id)).row.proposed).toBe('VILLAGE')
  expect(await centre.refused(id, 'dispatch', { ...rubbish, category: 'E0101', to: 'VILLAGE' })).toBe('body.answers.to')
  await housing.take(open.id, 'tell', note)
  expect((await read(open.id)).row).toMatchObject({ dueAt, category: 'C0102' })
  expect((await (await submitTestReport(testApp.stranger, { category: 'C0102' })).follow()).category).toBe('E0699')
})

test('each count equals the length of its list, and paging skips no report', async () => {
  for (const desk of [centre, urban]) {
    const { all, areas } = await desk.person.call(office.countReports, { params: officeParams(desk) })
    for (const view of office.reportCounts) expect((await listReportIds(desk, { view })).length, view).toBe(all.counts[view])
    expect(areas).toMatchObject([
      { name: { zh: '东瓜镇' }, counts: { solved: 1, judged: 1, satisfied: 1, rated: 1, reopened: 1, repeated: 3 } },
    ])
  }
  const province = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '省委'), testApp.node('省委').id)
  expect(await province.person.call(office.countReports, { params: officeParams(province) })).toMatchObject({
    areas: [{ name: { zh: '楚雄州' }, counts: { solved: 1 } }, { name: { zh: '红河州' } }],
    opens: false,
  })
  for (const view of ['open', 'all'] as const) {
    const first = await centre.person.call(office.listReports, { params: officeParams(centre), query: { view, limit: 3 } })
    expect([...first.items.map(({ id }) => id), ...(await listReportIds(centre, { view, cursor: first.next ?? '' }))]).toEqual(
      await listReportIds(centre, { view }),
    )
  }
})

test('a reopened report stays in the rates after the centre refers it elsewhere', async () => {
  const submitted = await createAssignedReport({}, { to: 'URBAN' })
  await urban.take(submitted.id, 'fix', note)
  await expect(submitted.say({ step: 'reopen', note: '罗有才受贿' }), 'the accused official could read the note').rejects.toThrow(
    '纪委监委',
  )
  await submitted.say({ step: 'reopen', note: '还在' })
  await centre.take(submitted.id, 'recall', note)
  await centre.take(submitted.id, 'elsewhere', { ...note, owner: '别人' })
  expect(await listReportIds(centre, { view: 'judged' })).toContain(submitted.id)
  expect((await submitted.follow()).steps).toEqual(['object'])
})

test('a community can read accepted reports in its area, and receives those of its unstaffed station', async () => {
  const [fresh, others, ours] = [
    await submitTestReport(testApp.stranger),
    await createAssignedReport({}, { to: 'URBAN' }),
    await createAssignedReport({}, { to: 'VILLAGE' }),
  ]
  const opens = async (desk: Desk, caseId: string) =>
    (await desk.person.ask(office.getReport, { params: { ...officeParams(desk), caseId } })).status
  expect([await opens(secretary, fresh.id), await opens(secretary, others.id), await opens(water, others.id)]).toEqual([404, 200, 404])
  expect(await secretary.refused(others.id, 'fix', note)).toContain('其他部门')
  expect(await listReportIds(secretary)).toEqual([ours.id])
  await secretary.take(ours.id, 'fix', note)
})

test("a whistle gives the called units access and appears in the timeline, but does not count as the unit's response", async () => {
  const [sent, unsorted] = [await submitTestReport(testApp.stranger), await submitTestReport(testApp.stranger)]
  await centre.take(sent.id, 'dispatch', { ...rubbish, to: 'URBAN' })
  const call = {
    what: '清了又堆',
    kind: 'HARD',
    unit: await nodeAnswer(testApp, water.organisationId),
    second: await nodeAnswer(testApp, housing.organisationId),
  }
  const openWhistle = async (id: string) => secretary.open('whistle', { ...call, report: (await read(id)).row.number })
  const { number: q, dueAt } = (await read(sent.id)).row
  await expect(openWhistle(unsorted.id)).rejects.toThrow('无此编号')
  expect(await listReportIds(water, { view: 'all', q })).toEqual([])
  const id = await openWhistle(sent.id)
  expect(await listReportIds(water, { view: 'all', q })).toEqual([sent.id])
  await secretary.take(id, 'release', { whom: call.second, reason: '不用来了' })
  expect(await listReportIds(housing, { view: 'all', q })).toEqual([])
  for (const step of ['acknowledge', 'arrive']) await water.take(id, step)
  await water.take(id, 'finish', { result: '疏通了' })
  await secretary.take(id, 'rate', { solved: 'PARTLY', remark: '只给单位看' })
  expect(await listReportIds(water, { view: 'all', q }), 'not listed while the case is open').toEqual([])
  expect((await sent.follow()).line.slice(2).map((step) => step.note.zh)).toEqual([
    '社区党支部已吹哨，请楚雄市水务局、楚雄市住房和城乡建设局联合办理。',
    '楚雄市水务局已完成办理，社区党支部评价：部分解决。',
  ])
  expect((await read(sent.id)).row.dueAt).toBe(dueAt)
  expect(await testApp.inside((ctx) => ctx.get(sql`select answered_at from reports.report where id = ${sent.id}`))).toEqual({
    answeredAt: null,
  })
  const body = { step: 'fix', answers: note, seen: 2 }
  await urban.person.call(takeStep, { params: { ...officeParams(urban), caseId: sent.id, entryId: crypto.randomUUID() }, body })
  await expect(openWhistle(sent.id), 'the reporter would not be notified').rejects.toThrow('无此编号')
})

test('the end of a report withdraws its whistle, unless it is an emergency or a unit has arrived', async () => {
  const sent = await submitTestReport(testApp.stranger)
  await centre.take(sent.id, 'dispatch', { ...rubbish, to: 'URBAN' })
  const call = { what: '清了又堆', unit: await nodeAnswer(testApp, water.organisationId), report: (await read(sent.id)).row.number }
  const open = (kind: string, report = call.report) => secretary.open('whistle', { ...call, kind, report })
  const ids = [await open('HARD'), await open('HARD'), await open('EMERGENCY'), await open('HARD', '')] as const
  for (const step of ['acknowledge', 'arrive']) await water.take(ids[1], step)
  await sent.withdraw()
  await runQueuedJobs(testApp.app, 'reports.endWhistles')
  const whistles = await Promise.all(ids.map((caseId) => water.person.call(getCase, { params: { ...officeParams(water), caseId } })))
  expect(whistles.map(({ state }) => state)).toEqual(['WITHDRAWN', 'WORKING', 'CALLED', 'CALLED'])
  expect(whistles.map(({ entries }) => JSON.stringify(entries).includes('随手拍已结束'))).toEqual([true, true, true, false])
})

test('responses count as on time or late, and a late report stays late after it is rejected', async () => {
  setClock(new Date('2031-03-03T09:00:00+08:00'))
  const [desk, unit] = [await deskAt(testApp, '派单员', city, 'ANY'), await deskAt(testApp, '住建员', city, 'HOUSING')]
  const manhole = async () => {
    const { id } = await submitTestReport(testApp.stranger)
    await desk.take(id, 'dispatch', { ...rubbish, category: 'C0101', to: 'HOUSING' })
    return id
  }
  const [quick, slow, never] = [await manhole(), await manhole(), await manhole()]
  advanceHours(1)
  await unit.take(quick, 'tell', note)
  advanceHours(2)
  await unit.take(slow, 'tell', note)
  await desk.take(never, 'recall', note)
  await desk.take(never, 'reject', note)
  const { all } = await desk.person.call(office.countReports, { params: officeParams(desk) })
  expect([all.counts.responded, all.counts.owed, Math.round((all.minutes ?? 0) / 60)]).toEqual([1, 3, 2])
})

test('the figures of a province with many reports are up to a minute old, and all other figures are current', async () => {
  const province = deskOf(await testApp.signIn('COMMITTEE_ADMIN', '省委'), testApp.node('省委').id)
  const received = async (desk: Desk, month = '2020-01') =>
    (await desk.person.call(office.countReports, { params: officeParams(desk), query: { month } })).all.counts.received
  const addReports = (count: number) =>
    testApp.inside((ctx) =>
      ctx.query(sql`
        insert into reports.report (county, id, number, area_code, category, ownership, source, words, address, made_at, moved_at, state, is_open, entries)
        select '532301', gen_random_uuid(), '', ${community}, 'E0102', 'PUBLIC', 'PHONE', '', '', '2020-01-15', '2020-01-15', 'CONFIRMED', false, 1
        from generate_series(1, ${count}::int)`),
    )
  await addReports(1)
  expect(await received(province)).toBe(1)
  await addReports(9999)
  expect([await received(province), await received(centre)]).toEqual([10_000, 10_000])
  await addReports(1)
  expect([await received(province), await received(centre), await received(province, '2020-02')]).toEqual([10_000, 10_001, 0])
  setClock(new Date(Date.now() + 60_000))
  expect(await received(province)).toBe(10_001)
  // These rows have no events, so the check of the projections would report them.
  await testApp.inside((ctx) => ctx.query(sql`delete from reports.report where number = ''`))
})

test('one report in twenty is sampled for a spot check', async () => {
  const closing = { rows: [], county: '532301', openedOn: dayOf(new Date()) } as unknown as CaseDetail
  const drawn = await testApp.inside((ctx) =>
    Promise.all(Array.from({ length: 4000 }, () => reportHooks.brings(ctx, closing, 'close', {}, testApp.app.services))),
  )
  // Seven standard deviations.
  expect(Math.abs(drawn.filter((answers) => answers['drawn']).length - 200)).toBeLessThan(97)
})
