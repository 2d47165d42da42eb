/** Tests that a voided record counts nowhere, and that a record with a corrected day counts as if it had been entered rightly. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { listDuties } from '#contract/party-life/duties'
import { putExemption } from '#contract/party-life/exemptions'
import { getGathering, listGatherings } from '#contract/party-life/meetings'
import { listParticipations } from '#contract/party-life/participations'
import { amendGathering, previewGatheringCorrection, putRecord, voidGathering } from '#contract/party-life/record'
import { getStudyPlan, putStudyPlan } from '#contract/party-life/study'
import { listAgreements } from '#contract/portal/agreements'
import { listNotifications } from '#contract/portal/notifications'
import { getOverview } from '#contract/portal/overview'
import { getPaper } from '#contract/portal/papers'
import { type Node, sql } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { backdatePosts, beginThemeDay, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { recordDeath } from '../../../test/drivers/departures.ts'
import { electSecretary } from '../../../test/drivers/election.ts'
import * as floating from '../../../test/drivers/floating.ts'
import { importFile } from '../../../test/drivers/importFile.ts'
import { registerMembers } from '../../../test/drivers/membership.ts'
import { holdResolutionMeeting } from '../../../test/drivers/standing.ts'
import { readPdf } from '../../../test/readers/pdf.ts'

const today = dayOf(new Date())
const dayOfMonthsAgo = (months: number) => addMonths(`${today.slice(0, 7)}-15`, -months)
const [wrongDay, rightDay] = [dayOfMonthsAgo(1), dayOfMonthsAgo(2)]

interface Branch {
  node: Node
  secretary: Person
  recorder: Person
}

let testApp: TestApp
let town: Person
let untidy: Branch
let clean: Branch

/** Five members have always belonged to the branch. A sixth came between the two days. */
async function createBranch(name: string): Promise<Branch> {
  const [node, secretary] = [testApp.node(name), await testApp.signIn('BRANCH_SECRETARY', name)]
  const recorder = await testApp.signIn('RECORDER', name)
  await registerMembers(secretary, node, 5, { branchSince: '2020-01-01' })
  await registerMembers(secretary, node, 1, { name: '白新来', branchSince: addDays(rightDay, 1) })
  await backdatePosts(testApp, node, dayOfMonthsAgo(4))
  return { node, secretary, recorder }
}

beforeAll(async () => {
  testApp = await createTestApp()
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  ;[untidy, clean] = [await createBranch('甲村党支部'), await createBranch('乙村党支部')]
})
afterAll(() => testApp.close())

async function holdWithStudy({ node, secretary, recorder }: Branch, day: string) {
  const params = await holdThemeDay(recorder, secretary, node, 0, `${day}T14:00:00+08:00`)
  const items = [{ id: randomUUID(), packId: null, title: '党章', minutes: 20 }]
  await secretary.call(putStudyPlan, { params, body: { items, version: (await secretary.call(getStudyPlan, { params })).version } })
  await testApp.catchUp()
  return params
}

async function readFigures({ node, secretary }: Branch) {
  await testApp.catchUp()
  await testApp.catchUp()
  const params = { organisationId: node.id }
  const duties = (await secretary.call(listDuties, { params, query: { limit: 200 } })).items
  return {
    months: (await secretary.call(getOverview, { params })).series,
    duties: duties.map(({ ruleId, period, state, done }) => ({ ruleId, period, state, done })),
    study: await testApp.inside((ctx) =>
      ctx.query(sql`select held_on, sum(minutes)::int as minutes from study.learned where organisation_id = ${node.id} group by 1`),
    ),
  }
}

const correctionOf = (params: { organisationId: string; gatheringId: string }, day: string) => ({
  params: { ...params, amendmentId: randomUUID() },
  body: { field: 'heldOn' as const, new: day, reason: '月份填错' },
})
const effectsOf = async (params: { organisationId: string; gatheringId: string }, query: { heldOn?: string } = {}) =>
  (await untidy.secretary.call(previewGatheringCorrection, { params, query })).effects.map(({ zh }) => zh).join('')

describe('voiding', () => {
  test('a confirmed record takes a second person, stays readable, and counts nowhere', async () => {
    const params = await holdWithStudy(untidy, wrongDay)
    expect(await readFigures(untidy)).not.toEqual(await readFigures(clean))
    expect(await effectsOf(params)).toContain('不再计入主题党日的次数，6人')
    const request = { params, body: { reason: '会议并未召开' } }
    expect(await untidy.recorder.refusal(voidGathering, request)).toMatchObject({ status: 403 })
    expect(await untidy.secretary.refusal(voidGathering, request)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
    expect((await town.call(listAgreements)).others).toMatchObject([{ about: { zh: expect.stringContaining('会议并未召开。不再计入') } }])
    expect((await untidy.secretary.call(getGathering, { params })).state).toBe('CONFIRMED')

    expect(await withApproval(town, () => untidy.secretary.call(voidGathering, request))).toMatchObject({
      state: 'CANCELLED',
      minutes: '学习了新党章。',
      cancelReason: '会议并未召开',
      amendments: [{ reason: '会议并未召开', words: { old: { zh: '已确认' }, new: { zh: '已撤销' } } }],
      may: [],
    })
    expect(await readFigures(untidy)).toEqual(await readFigures(clean))
    const { body } = await untidy.secretary.ask(getPaper, { params, query: { kind: 'MINUTES' } })
    expect(readPdf(body as Buffer).text).toContain('本文书已作废')
    const titles = (await untidy.recorder.call(listNotifications)).items.map(({ title }) => title.zh)
    expect(titles).toContain('会议记录已撤销：学习新党章')
  })

  test('an unconfirmed record needs no approval, and its confirmation is no longer requested', async () => {
    const { node, secretary, recorder } = untidy
    const { params, at, gathering } = await beginThemeDay(recorder, node, `${wrongDay}T09:00:00+08:00`)
    const request = { params, body: { reason: '重复录入' } }
    expect(await secretary.refusal(voidGathering, request)).toMatchObject({ code: 'WRONG_STATE' })
    const times = { actualStart: at, actualEnd: `${wrongDay}T10:00:00+08:00`, lateReason: '没有网络' }
    const hostId = gathering.roster[0]?.memberId ?? ''
    await recorder.call(putRecord, { params, body: { ...times, hostId, agenda: [], minutes: '学习。', version: gathering.version } })
    const countRequests = async () =>
      (await secretary.call(listNotifications)).items.filter(({ kind }) => kind === 'meetings.toConfirm').length
    expect(await countRequests()).toBe(1)
    expect((await secretary.call(voidGathering, request)).state).toBe('CANCELLED')
    expect(await countRequests()).toBe(0)
    expect(await readFigures(untidy)).toEqual(await readFigures(clean))
  })
})

describe('correcting the day', () => {
  test('gives the roster, duties, study hours and monthly figures of a record that was entered rightly', async () => {
    const params = await holdWithStudy(untidy, wrongDay)
    const right = await clean.secretary.call(getGathering, { params: await holdWithStudy(clean, rightDay) })
    expect(await effectsOf(params, { heldOn: rightDay })).toContain('白新来当日不在应到名单中')
    const correction = correctionOf(params, rightDay)
    expect(await untidy.secretary.refusal(amendGathering, correction)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
    expect((await untidy.secretary.call(getGathering, { params })).heldOn).toBe(wrongDay)
    const { id: memberId } = await testApp.inside((ctx) =>
      ctx.get(sql<{ id: string }>`select id from members.member where organisation_id = ${params.organisationId} and name = '白新来'`),
    )
    const absence = { field: 'attendance' as const, of: memberId, new: 'ABSENT', reason: '当时尚未转入' }
    const amendment = { params: { ...params, amendmentId: randomUUID() }, body: absence }
    await withApproval(town, () => untidy.secretary.call(amendGathering, amendment))
    await withApproval(town, () => untidy.secretary.call(amendGathering, correction))

    const { heldOn, plannedStart, actualStart, actualEnd, expected, present } = right
    const corrected = await untidy.secretary.call(getGathering, { params })
    expect(corrected).toMatchObject({ heldOn, plannedStart, actualStart, actualEnd, expected, present, altered: false })
    expect(corrected.amendments.find(({ field }) => field === 'heldOn')).toMatchObject({ old: wrongDay, new: rightDay })
    const query = { from: rightDay, until: rightDay }
    const { items } = await town.call(listGatherings, { params: { organisationId: params.organisationId }, query })
    expect(items.map(({ id }) => id)).toEqual([params.gatheringId])
    expect(await readFigures(untidy)).toEqual(await readFigures(clean))
  })

  test('marks the record as entered late, and adds the members of that day without a mark', async () => {
    const { node, secretary, recorder } = untidy
    const params = await holdThemeDay(recorder, secretary, node)
    const backdating = correctionOf(params, dayOfMonthsAgo(3))
    expect(await withApproval(town, () => secretary.call(amendGathering, backdating))).toMatchObject({
      heldOn: dayOfMonthsAgo(3),
      lateEntry: true,
      lateReason: '月份填错',
    })

    const earlier = await holdThemeDay(recorder, secretary, node, 0, `${rightDay}T09:00:00+08:00`)
    expect(await effectsOf(earlier, { heldOn: wrongDay })).toContain('白新来列入应到名单')
    const correction = correctionOf(earlier, wrongDay)
    const { roster, expected, present } = await withApproval(town, () => secretary.call(amendGathering, correction))
    expect([roster.find(({ name }) => name === '白新来')?.state, expected, present]).toEqual(['EXPECTED', 6, 5])
  })

  test.each([
    ['a future day', () => addDays(today, 1), '不能晚于当前时间'],
    ['the recorded day', () => today, '与原日期相同'],
    ['no day', () => '2026-02-30', '请选择会议日期'],
    ['a day with fewer voters than votes', () => rightDay, '票'],
  ])('refuses %s before asking for approval', async (_name, getDay, message) => {
    const { node, secretary, recorder } = untidy
    const { id: gatheringId } = await holdResolutionMeeting(recorder, secretary, node, '修路')
    const params = { organisationId: node.id, gatheringId }
    const refusal = await secretary.refusal(amendGathering, correctionOf(params, getDay()))
    expect(refusal).toMatchObject({ status: 400, detail: expect.stringContaining(message), fields: [{ path: 'body.new' }] })
    expect(await secretary.call(getGathering, { params })).toMatchObject({ heldOn: today, altered: false })
  })
})

describe('later records', () => {
  test('an exempt member is excused on the corrected day, and a day after an attendee’s death is refused', async () => {
    const { node, secretary, recorder } = clean
    const params = await holdThemeDay(recorder, secretary, node, 1, `${dayOfMonthsAgo(14)}T09:00:00+08:00`)
    const [absent, present] = (await secretary.call(getGathering, { params })).roster.map(({ memberId }) => memberId)
    const exemption = { memberId: absent ?? '', year: Number(today.slice(0, 4)), reason: 'ILLNESS' as const }
    await secretary.call(putExemption, { params: { organisationId: node.id, exemptionId: randomUUID() }, body: exemption })
    const correction = correctionOf(params, `${today.slice(0, 4)}-01-01`)
    const { roster } = await withApproval(town, () => secretary.call(amendGathering, correction))
    expect(roster.find(({ memberId }) => memberId === absent)?.state).toBe('EXCUSED_LONG_TERM')

    const earlier = await holdThemeDay(recorder, secretary, node, 0, `${rightDay}T09:00:00+08:00`)
    await recordDeath(testApp, node, present ?? '', addDays(wrongDay, -1))
    expect((await secretary.refusal(amendGathering, correctionOf(earlier, wrongDay))).detail).toContain('已去世，却记为到会')
  })

  test('a floating guest does not count on a day before they left home', async () => {
    const scenario = await floating.createFloatingScenario(testApp)
    const { hostBranch, hostRecorder, hostCommittee, member, memberId } = scenario
    const registrationId = await floating.registerDeparture(scenario, memberId)
    await floating.issueTestPass(testApp, scenario, registrationId)
    await floating.reportInAtHost(scenario, await floating.bindPassToPhone(member))
    await floating.assignToHostBranch(scenario, registrationId)
    const params = await holdThemeDay(hostRecorder, hostBranch, testApp.node('丙村党支部'))
    async function read() {
      await testApp.catchUp()
      const { items } = await scenario.secretary.call(listParticipations, {
        params: { organisationId: scenario.home },
        query: { memberId },
      })
      return { participations: items.length, expected: (await hostBranch.call(getGathering, { params })).expected }
    }
    expect(await read()).toEqual({ participations: 1, expected: 3 })
    const correction = correctionOf(params, floating.daysAgo(60))
    await withApproval(hostCommittee, () => hostBranch.call(amendGathering, correction))
    expect(await read()).toEqual({ participations: 0, expected: 2 })
  })

  test('importing a ledger again brings back neither a voided meeting nor a corrected day', async () => {
    const { node, secretary } = untidy
    const [first, second] = [dayOfMonthsAgo(20), dayOfMonthsAgo(21)]
    const file = [
      ['支部名称', '会议时间', '会议类型', '会议主题', '应到人数', '实到人数'],
      [node.name, first, '党课', '学党史', 5, 5],
      [node.name, second, '党课', '学党章', 5, 4],
    ]
    const upload = async () => (await importFile(testApp, town, { kind: 'meetings', into: testApp.node('甲镇党委'), file })).outcomes
    expect(await upload()).toEqual(['added', 'added'])
    const { items } = await secretary.call(listGatherings, { params: { organisationId: node.id }, query: { from: second, until: first } })
    const [one, other] = items.map(({ id }) => ({ organisationId: node.id, gatheringId: id }))
    const [voiding, correction] = [
      { params: one ?? expect.unreachable(), body: { reason: '并未召开' } },
      correctionOf(other ?? expect.unreachable(), addDays(second, 1)),
    ]
    expect(await withApproval(town, () => secretary.call(voidGathering, voiding))).toMatchObject({ expected: 5, present: 5 })
    await withApproval(town, () => secretary.call(amendGathering, correction))
    expect(await upload()).toEqual(['unchanged', 'unchanged'])
  })

  test('the meeting that elected a committee cannot be voided', async () => {
    const { node, secretary, recorder } = untidy
    let memberId = ''
    for (const name of ['岩温', '岩罕', '玉香', '玉波'])
      [memberId = ''] = await registerMembers(secretary, node, 1, { name, branchSince: '2020-01-01' })
    const { id: gatheringId } = await holdResolutionMeeting(recorder, secretary, node, '选举办法')
    const params = { organisationId: node.id, gatheringId }
    await electSecretary({ person: secretary, at: node }, { person: town, at: testApp.node('甲镇党委') }, memberId)
    const successor = await testApp.signIn('BRANCH_SECRETARY', node)
    expect((await successor.refusal(voidGathering, { params, body: { reason: '并未召开' } })).detail).toContain('已依据本次会议作出决定')
  })
})
