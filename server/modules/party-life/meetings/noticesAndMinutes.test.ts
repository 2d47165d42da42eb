/**
 * Tests notices, exemptions, remote contributions, signatures, the record check and a group leader's access, in a branch of eleven members
 * with a group of three.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { putFile } from '#contract/portal/files'
import * as meetings from '#contract/party-life/meetings'
import * as recording from '#contract/party-life/record'
import * as attendance from '#contract/party-life/attendance'
import * as exemptions from '#contract/party-life/exemptions'
import type { BodyIn } from '#contract/operation'
import { listNotifications } from '#contract/portal/notifications'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { type Node, sql } from '#platform'
import { dayOf } from '#rules'
import { createTestGroup } from '../../../test/fixtures/group.ts'
import { createTaggedAudio } from '../../../test/fixtures/audio.ts'

let testApp: TestApp
let secretary: Person
let recorder: Person
let member: Person
let leader: Person
let group: Node
let ids: string[]

beforeAll(async () => {
  testApp = await createTestApp()
  ids = await testApp.addMembers('甲村党支部', 11)
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { name: '李阿普', memberId: memberIdAt(0) })
  recorder = await testApp.signIn('RECORDER', '甲村党支部', { name: '白云芬', memberId: memberIdAt(1) })
  member = await testApp.signIn('MEMBER', '甲村党支部', { name: '盘文亮', memberId: memberIdAt(3) })
  group = await createTestGroup(testApp, testApp.node('甲村党支部'), '甲村第一党小组', ids.slice(4, 7))
  leader = await testApp.signIn('GROUP_LEADER', group, { name: '普阿诺', memberId: memberIdAt(4) })
})
afterAll(() => testApp.close())

const memberIdAt = (n: number): string => ids[n] ?? ''
const paramsFor = (gatheringId: string) => ({ organisationId: testApp.node('甲村党支部').id, gatheringId })
const inDays = (days: number) => new Date(Date.now() + days * 86_400_000).toISOString()
type Plan = BodyIn<typeof meetings.putGathering>
type Record = BodyIn<typeof recording.putRecord>

const planFor = (more: Partial<Plan> = {}): Plan => ({
  title: '支部党员大会：讨论饮水管更换',
  segments: [{ id: randomUUID(), kind: 'GENERAL_MEETING' }],
  mode: 'HYBRID',
  place: '村活动室',
  plannedStart: inDays(1),
  hostId: memberIdAt(0),
  agenda: [{ id: randomUUID(), title: '更换饮水管' }],
  ...more,
})

async function announceGathering(more: Partial<Plan> = {}): Promise<string> {
  const gatheringId = randomUUID()
  await recorder.call(meetings.putGathering, { params: paramsFor(gatheringId), body: planFor(more) })
  await recorder.call(meetings.notifyGathering, { params: paramsFor(gatheringId) })
  return gatheringId
}

const fetchGathering = (gatheringId: string, by = recorder) => by.call(meetings.getGathering, { params: paramsFor(gatheringId) })
const updatePlan = async (gatheringId: string, more: Partial<Plan>) => {
  const { title, segments, mode, place: where, plannedStart, hostId, agenda, version } = await fetchGathering(gatheringId)
  const body = { title, segments, mode, place: where, plannedStart, hostId, agenda, version, ...more }
  return recorder.call(meetings.putGathering, { params: paramsFor(gatheringId), body })
}
const inbox = async (person: Person, gatheringId: string) =>
  (await person.call(listNotifications)).items.filter((item) => item.href.includes(gatheringId)).toReversed()
const titles = async (person: Person, gatheringId: string) => (await inbox(person, gatheringId)).map(({ title }) => title.zh.slice(0, 4))

/** Starts the gathering (by default two hours ago) with `present` members on site and the others on leave. */
async function startWithAttendance(gatheringId: string, present = 11, began = inDays(-1 / 12)): Promise<void> {
  const started = await recorder.call(meetings.startGathering, { params: paramsFor(gatheringId), body: { at: began } })
  const rows = started.roster.map(({ memberId }, n) => ({
    memberId,
    state: n < present ? ('PRESENT_ONSITE' as const) : ('LEAVE' as const),
    deviceAt: began,
  }))
  await recorder.call(attendance.putAttendance, { params: paramsFor(gatheringId), body: { rows } })
}

async function recordFor(gatheringId: string, more: Partial<Record> = {}): Promise<Record> {
  const { actualStart, agenda, version } = await fetchGathering(gatheringId)
  const start = actualStart ?? inDays(-1 / 12)
  return {
    actualStart: start,
    actualEnd: new Date(Date.parse(start) + 3_600_000).toISOString(),
    hostId: memberIdAt(0),
    agenda: agenda.map((item) => ({ ...item, note: '全长 2.3 公里，先换上寨。' })),
    speeches: [{ memberId: memberIdAt(1), gist: '先换上寨' }],
    minutes: '大家看了现场的照片，讨论并通过了更换饮水管的方案。',
    version,
    ...more,
  }
}
const writeRecord = async (gatheringId: string, more: Partial<Record> = {}) =>
  recorder.call(recording.putRecord, { params: paramsFor(gatheringId), body: await recordFor(gatheringId, more) })

describe('notices', () => {
  test('the notice includes the agenda and goes to members and invitees, and replies appear on the roster', async () => {
    const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周书记', memberId: randomUUID() })
    const { items: leaders } = await recorder.call(meetings.listLeaders, { params: { organisationId: paramsFor('').organisationId } })
    expect(leaders).toMatchObject([{ name: '周书记', memberId: town.memberId, organisationName: '甲镇党委' }])
    const guests = [
      { id: randomUUID(), memberId: town.memberId, name: '周书记', capacity: 'LEADER' as const },
      { id: randomUUID(), name: '入党积极分子小陶', capacity: 'OBSERVER' as const },
    ]
    const gatheringId = await announceGathering({ guests })
    expect(await inbox(member, gatheringId)).toMatchObject([{ body: { zh: expect.stringContaining('议题：1. 更换饮水管') } }])
    expect(await inbox(town, gatheringId)).toMatchObject([{ because: { zh: expect.stringContaining('双重组织生活') } }])

    const params = { ...paramsFor(gatheringId), memberId: memberIdAt(3) }
    const answer = () => member.call(attendance.answerNotice, { params, body: { coming: true } })
    await answer()
    await answer()
    const { roster, expected } = await fetchGathering(gatheringId)
    expect(expected).toBe(11)
    expect(roster.filter(({ expected: counted }) => !counted).map(({ name, capacity, hasVote }) => [name, capacity, hasVote])).toEqual(
      expect.arrayContaining([
        ['周书记', 'LEADER', false],
        ['入党积极分子小陶', 'OBSERVER', false],
      ]),
    )
    expect(roster.filter(({ coming }) => coming).map(({ memberId }) => memberId)).toEqual([memberIdAt(3)])
    await member.call(attendance.askLeave, { params, body: { reason: 'ILLNESS' } })
    expect((await fetchGathering(gatheringId)).roster.find(({ memberId }) => memberId === memberIdAt(3))).toMatchObject({
      state: 'LEAVE',
      coming: false,
    })
    const other = await testApp.signIn('MEMBER', '甲村党支部', { memberId: memberIdAt(5) })
    expect((await fetchGathering(gatheringId, other)).roster.find(({ memberId }) => memberId === memberIdAt(3))).toMatchObject({
      state: 'LEAVE',
      leaveReason: null,
    })
    await answer()
    expect((await fetchGathering(gatheringId)).roster.find(({ memberId }) => memberId === memberIdAt(3))).toMatchObject({
      state: 'EXPECTED',
      coming: true,
    })
    expect(await other.refusal(attendance.answerNotice, { params, body: { coming: true } })).toMatchObject({ code: 'NOT_YOURS' })
  })

  test('a new time or place replaces the earlier notice, and a new title sends none', async () => {
    const gatheringId = await announceGathering()
    await updatePlan(gatheringId, { title: '改题' })
    expect(await titles(member, gatheringId)).toEqual(['会议通知'])
    await updatePlan(gatheringId, { place: '小广场' })
    const first = (await fetchGathering(gatheringId)).plannedStart
    const later = { reason: '暴雨', plannedStart: inDays(3) }
    await recorder.call(meetings.postponeGathering, { params: paramsFor(gatheringId), body: later })
    await updatePlan(gatheringId, { plannedStart: inDays(4) })
    await updatePlan(gatheringId, { plannedStart: first })
    await recorder.call(meetings.notifyGathering, { params: paramsFor(gatheringId) })
    expect(await titles(member, gatheringId)).toEqual(['改期通知'])
  })

  test('changing a gathering that was never announced sends no notice', async () => {
    const gatheringId = randomUUID()
    await recorder.call(meetings.putGathering, { params: paramsFor(gatheringId), body: planFor() })
    await recorder.call(meetings.postponeGathering, { params: paramsFor(gatheringId), body: { reason: '农忙', plannedStart: inDays(2) } })
    await updatePlan(gatheringId, { place: '别处' })
    expect(await titles(member, gatheringId)).toEqual([])
    await recorder.call(meetings.notifyGathering, { params: paramsFor(gatheringId) })
    expect(await titles(member, gatheringId)).toEqual(['会议通知'])
  })

  test('postponing requires a different future time, and the notice gives the reason', async () => {
    const gatheringId = await announceGathering()
    const { plannedStart } = await fetchGathering(gatheringId)
    const to = (start: string) => ({ params: paramsFor(gatheringId), body: { reason: '活动室漏雨', plannedStart: start } })
    for (const start of [plannedStart, inDays(-2)]) {
      expect(await recorder.refusal(meetings.postponeGathering, to(start))).toMatchObject({ fields: [{ path: 'body.plannedStart' }] })
    }
    const putOff = { from: plannedStart, reason: '活动室漏雨' }
    expect(await recorder.call(meetings.postponeGathering, to(inDays(3)))).toMatchObject({ state: 'POSTPONED', putOff })
    expect(await inbox(member, gatheringId)).toMatchObject([{ body: { zh: expect.stringContaining('改期原因：活动室漏雨') } }])
  })

  test('adding a segment sends a notice that names it', async () => {
    const gatheringId = await announceGathering({ title: '主题党日', segments: [{ id: randomUUID(), kind: 'THEME_DAY' }] })
    const { segments } = await fetchGathering(gatheringId)
    await updatePlan(gatheringId, { segments: [...segments, { id: randomUUID(), kind: 'ORG_LIFE_MEETING' }] })
    const [notice] = await inbox(member, gatheringId)
    expect([notice?.title.zh, notice?.body.zh]).toEqual(['内容变更：主题党日', expect.stringContaining('内容：组织生活会')])
  })

  test('no notice is sent for a gathering in the past', async () => {
    const gatheringId = await announceGathering({ plannedStart: inDays(-40) })
    expect(await titles(member, gatheringId)).toEqual([])
  })
})

describe('elderly and ill members', () => {
  test('are exempted once a year, need no leave for each gathering, and still count as expected', async () => {
    const params = { organisationId: paramsFor('').organisationId, exemptionId: randomUUID() }
    const today = dayOf(new Date())
    const body = { memberId: memberIdAt(9), year: Number(today.slice(0, 4)), reason: 'AGE_OR_DISABILITY' as const }
    const put = () => secretary.call(exemptions.putExemption, { params, body })
    expect(await put()).toEqual(await put())
    const again = { params: { ...params, exemptionId: randomUUID() }, body }
    expect(await secretary.refusal(exemptions.putExemption, again)).toMatchObject({ status: 400, fields: [{ path: 'body.memberId' }] })
    const stranger = { ...again, body: { ...body, memberId: randomUUID() } }
    expect(await secretary.refusal(exemptions.putExemption, stranger)).toMatchObject({ code: 'NOT_ON_ROSTER' })

    // Tomorrow may be in another year.
    const announceToday = () => announceGathering({ plannedStart: `${today}T23:59:00+08:00` })
    const { roster, expected } = await fetchGathering(await announceToday())
    expect(expected).toBe(11)
    expect(roster.find(({ memberId }) => memberId === memberIdAt(9))).toMatchObject({
      state: 'EXCUSED_LONG_TERM',
      leaveReason: 'AGE_OR_DISABILITY',
      expected: true,
      hasVote: true,
    })
    const visit = {
      params: { ...params, visitId: randomUUID() },
      body: { on: inDays(-1).slice(0, 10), visitors: '李阿普', brought: '新党章' },
    }
    await secretary.call(exemptions.putHomeVisit, visit)
    expect((await secretary.call(exemptions.putHomeVisit, visit)).visits).toHaveLength(1)
    const ahead = { params: { ...params, visitId: randomUUID() }, body: { ...visit.body, on: inDays(3).slice(0, 10) } }
    expect(await secretary.refusal(exemptions.putHomeVisit, ahead)).toMatchObject({ fields: [{ path: 'body.on' }] })

    const list = await recorder.call(exemptions.listExemptions, { params: { organisationId: params.organisationId } })
    expect(list).toMatchObject({
      items: [{ memberId: memberIdAt(9), visits: [{ brought: '新党章' }] }],
      means: [{ ruleId: 'MEET-EXEMPT' }, {}],
    })
    const neighbour = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
    const there = { organisationId: testApp.node('乙村党支部').id }
    expect((await neighbour.call(exemptions.listExemptions, { params: there })).items).toEqual([])
    expect(await neighbour.refusal(exemptions.putHomeVisit, { ...visit, params: { ...visit.params, ...there } })).toMatchObject({
      status: 404,
    })

    const ended = { params, body: { ...body, endedOn: today, version: 2 } }
    await secretary.call(exemptions.putExemption, ended)
    expect((await fetchGathering(await announceToday())).roster.find(({ memberId }) => memberId === memberIdAt(9))).toMatchObject({
      state: 'EXPECTED',
    })
  })

  test('cannot exempt themselves, but can end their own exemption', async () => {
    const params = { organisationId: paramsFor('').organisationId, exemptionId: randomUUID() }
    const body = { memberId: secretary.memberId, year: Number(inDays(1).slice(0, 4)), reason: 'ILLNESS' as const }
    const refused = await secretary.refusal(exemptions.putExemption, { params, body })
    expect(refused).toMatchObject({ code: 'SAME_PERSON' })
    expect(refused.detail).toContain('支部记录人')
    const { version } = await recorder.call(exemptions.putExemption, { params, body })
    const ended = { ...body, endedOn: inDays(0).slice(0, 10), version }
    expect(await secretary.call(exemptions.putExemption, { params, body: ended })).toMatchObject({ endedOn: ended.endedOn })
  })
})

describe('remote contributions', () => {
  test('text and a voice note are stored once, and count as online attendance only if the recorder accepts them', async () => {
    const gatheringId = await announceGathering()
    await startWithAttendance(gatheringId, 8)
    await recorder.call(attendance.putAttendance, {
      params: paramsFor(gatheringId),
      body: { rows: [{ memberId: memberIdAt(3), state: 'EXPECTED', deviceAt: inDays(0) }] },
    })
    const fileId = randomUUID()
    await member.call(putFile, { params: { fileId }, query: { name: '发言.webm' }, body: await createTaggedAudio('webm', '甲村') })
    const params = { ...paramsFor(gatheringId), contributionId: randomUUID() }
    const body = { text: '同意更换，下寨排第二段。', fileId, deviceAt: inDays(-0.05) }
    const put = () => member.call(attendance.putContribution, { params, body })
    expect(await put()).toEqual(await put())
    const other = { ...body, text: '别的' }
    expect(await member.refusal(attendance.putContribution, { params, body: other })).toMatchObject({ code: 'ID_TAKEN' })
    const empty = { text: ' ', fileId: null, deviceAt: inDays(0) }
    const elsewhere = { ...params, contributionId: randomUUID() }
    expect(await member.refusal(attendance.putContribution, { params: elsewhere, body: empty })).toMatchObject({
      fields: [{ path: 'body.text' }],
    })

    const seen = await fetchGathering(gatheringId)
    expect(seen.contributions).toMatchObject([{ memberId: memberIdAt(3), text: body.text, counts: null, file: { fileId } }])
    expect(seen.roster.find(({ memberId }) => memberId === memberIdAt(3))).toMatchObject({ state: 'EXPECTED' })
    const heard = await recorder.ask(meetings.getGatheringFile, { params: { ...paramsFor(gatheringId), fileId } })
    expect(heard.status).toBe(200)

    const decide = (counts: boolean) => recorder.call(attendance.decideContribution, { params, body: { counts } })
    const state = async () => (await fetchGathering(gatheringId)).roster.find(({ memberId }) => memberId === memberIdAt(3))?.state
    await decide(true)
    expect((await decide(true)).contributions).toMatchObject([{ counts: true, decidedByName: '白云芬' }])
    expect(await state()).toBe('PRESENT_ONLINE')
    await decide(false)
    expect(await state()).toBe('EXPECTED')
  })
})

describe('minutes', () => {
  test('proposals and ballot paper counts are stored, and inconsistent counts are rejected', async () => {
    const gatheringId = await announceGathering()
    await startWithAttendance(gatheringId, 9)
    const vote = { itemId: randomUUID(), title: '通过方案', ballot: 'SECRET_PAPER' as const, agree: 7, against: 1, abstain: 0 }
    const papers = { given: 9, returned: 9, invalid: 1 }
    const speeches = [{ memberId: memberIdAt(1), gist: '先换上寨', itemId: vote.itemId, proposal: true }]
    const { resolutions, ...written } = await writeRecord(gatheringId, { speeches, resolutions: [{ ...vote, papers }] })
    expect(written.speeches).toEqual(speeches)
    expect(resolutions).toMatchObject([{ passed: true, papers }])
    for (const wrong of [
      { given: 10, returned: 9, invalid: 1 },
      { given: 8, returned: 9, invalid: 1 },
      { given: 9, returned: 9, invalid: 0 },
    ]) {
      const body = await recordFor(gatheringId, { resolutions: [{ ...vote, papers: wrong }] })
      expect(await recorder.refusal(recording.putRecord, { params: paramsFor(gatheringId), body })).toMatchObject({
        code: 'VOTES_DO_NOT_ADD_UP',
        fields: [{ path: 'body.resolutions.0.papers' }],
      })
    }
  })

  test('resending the same record with the version it created changes nothing', async () => {
    const gatheringId = await announceGathering()
    await startWithAttendance(gatheringId)
    const body = await recordFor(gatheringId)
    const { version } = await recorder.call(recording.putRecord, { params: paramsFor(gatheringId), body })
    const again = await recorder.call(recording.putRecord, { params: paramsFor(gatheringId), body: { ...body, version } })
    expect(again.version).toBe(version)
    const { count } = await testApp.inside((ctx) =>
      ctx.get(sql<{ count: number }>`
        select count(*)::int as count from platform.event where subject_id = ${gatheringId} and type = 'meetings.gathering.recorded'`),
    )
    expect(count).toBe(1)
  })

  test('recorder and chair sign separately, and rewriting the record removes the signatures', async () => {
    const gatheringId = await announceGathering({ hostId: memberIdAt(3) })
    await startWithAttendance(gatheringId)
    const written = await writeRecord(gatheringId, { hostId: memberIdAt(3), sign: true })
    expect(written.signatures).toMatchObject([{ as: 'RECORDER', name: '白云芬' }])
    const signing = (person: Person, version: number) => ({ person, asked: { params: paramsFor(gatheringId), body: { version } } })
    const stranger = await testApp.signIn('MEMBER', '甲村党支部', { memberId: memberIdAt(6) })
    expect(await stranger.refusal(recording.signRecord, signing(stranger, written.version).asked)).toMatchObject({ code: 'NOT_YOURS' })
    expect(await fetchGathering(gatheringId, member)).toMatchObject({ may: ['contribute', 'sign', 'check'] })
    const signed = await member.call(recording.signRecord, signing(member, written.version).asked)
    expect(signed).toMatchObject({ may: ['contribute', 'check'], signatures: [{ as: 'RECORDER' }, { as: 'HOST', name: '盘文亮' }] })
    expect((await writeRecord(gatheringId, { hostId: memberIdAt(3), minutes: '重写。' })).signatures).toEqual([])
  })

  test('confirming also signs for a secretary who chaired the gathering', async () => {
    const gatheringId = await announceGathering()
    await startWithAttendance(gatheringId)
    const { version } = await writeRecord(gatheringId, { sign: true })
    const confirmed = await secretary.call(recording.confirmGathering, { params: paramsFor(gatheringId), body: { version } })
    expect(confirmed.signatures).toMatchObject([{ as: 'RECORDER' }, { as: 'HOST', name: '李阿普' }])
  })
})

describe('the record check', () => {
  const advice = async (gatheringId: string, by = secretary) =>
    (await by.call(recording.checkRecord, { params: paramsFor(gatheringId) })).items.map(({ about, sentence }) => `${about} ${sentence.zh}`)

  test('warns about unusual times, overlaps, copied content and missing parts, and is closed to superiors', async () => {
    const plain = await announceGathering()
    await startWithAttendance(plain, 11, inDays(-5))
    await writeRecord(plain, { minutes: '七月的事情：修了水渠，栽了三百棵核桃苗，请了农科站的人来讲嫁接。', speeches: [], agenda: [] })
    const twin = await announceGathering({
      segments: (['GENERAL_MEETING', 'THEME_DAY'] as const).map((kind) => ({ id: randomUUID(), kind })),
    })
    await startWithAttendance(twin, 10, inDays(-5))
    const picture = randomUUID()
    const bytes = Buffer.from('%PDF-1.4 same')
    await recorder.call(putFile, { params: { fileId: picture }, query: { name: '现场.pdf' }, body: bytes })
    const start = inDays(-5)
    const again = randomUUID()
    await recorder.call(putFile, { params: { fileId: again }, query: { name: '现场二.pdf' }, body: bytes })
    const first = await recordFor(plain, {
      fileIds: [picture],
      minutes: '七月的事情：修了水渠，栽了三百棵核桃苗，请了农科站的人来讲嫁接。',
      speeches: [],
      agenda: [],
    })
    await recorder.call(recording.putRecord, { params: paramsFor(plain), body: first })
    await writeRecord(twin, {
      actualStart: start,
      actualEnd: new Date(Date.parse(start) + 240_000).toISOString(),
      fileIds: [again],
      minutes: '七月的事情：修了水渠，栽了三百棵核桃苗，请了农科站的人来讲嫁接！',
      speeches: [],
      agenda: [],
    })
    const warnings = await advice(twin)
    for (const expected of [
      'TIMES 会议时长仅 4 分钟',
      'TIMES 召开日期与通知不一致',
      'OVERLAP 与“支部党员大会：讨论饮水管更换”',
      'TEXT 内容与“支部党员大会：讨论饮水管更换”',
      'PHOTO 附件“现场二.pdf”',
      'PARTS 未填写议题',
      'LINES 合并召开支部党员大会、主题党日，但议题仅 0 项',
    ]) {
      expect(
        warnings.some((line) => line.startsWith(expected)),
        `${expected} in ${warnings.join(' | ')}`,
      ).toBe(true)
    }
    const above = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
    expect(await above.refusal(recording.checkRecord, { params: paramsFor(twin) })).toMatchObject({ status: 403 })
  })
})

describe('a group leader', () => {
  const groupParams = (gatheringId: string) => ({ organisationId: group.id, gatheringId })
  const ofGroup = (more: Partial<Plan> = {}) =>
    planFor({
      title: '党小组会',
      segments: [{ id: randomUUID(), kind: 'GROUP_MEETING' }],
      groupId: group.id,
      hostId: memberIdAt(4),
      ...more,
    })

  test("plans, holds and records their own group's meetings, which the secretary confirms", async () => {
    const gatheringId = randomUUID()
    const params = groupParams(gatheringId)
    await leader.call(meetings.putGathering, { params, body: ofGroup() })
    const called = await leader.call(meetings.notifyGathering, { params })
    expect(called.organisationId).toBe(group.id)
    expect(called.roster.map(({ memberId }) => memberId).toSorted()).toEqual(ids.slice(4, 7).toSorted())
    const began = inDays(-0.1)
    await leader.call(meetings.startGathering, { params, body: { at: began } })
    const rows = ids.slice(4, 7).map((memberId) => ({ memberId, state: 'PRESENT_ONSITE' as const, deviceAt: began }))
    const { version } = await leader.call(attendance.putAttendance, { params, body: { rows } })
    const body = {
      actualStart: began,
      actualEnd: inDays(-0.05),
      hostId: memberIdAt(4),
      agenda: [],
      minutes: '分工巡水渠。',
      sign: true,
      version,
    }
    const written = await leader.call(recording.putRecord, { params, body })
    expect(written).toMatchObject({ state: 'DRAFT_MINUTES', may: expect.not.arrayContaining(['confirm']), present: 3 })
    expect(written.signatures.map(({ as }) => as).toSorted()).toEqual(['HOST', 'RECORDER'])
    expect(await leader.refusal(recording.confirmGathering, { params, body: { version: written.version } })).toMatchObject({ status: 403 })
    const confirmed = await secretary.call(recording.confirmGathering, {
      params: paramsFor(gatheringId),
      body: { version: written.version },
    })
    expect(confirmed).toMatchObject({ state: 'CONFIRMED', organisationId: testApp.node('甲村党支部').id })
    const { items } = await leader.call(meetings.listGatherings, { params: { organisationId: group.id } })
    expect(items.map((item) => item.id)).toEqual([gatheringId])
  })

  test('cannot access branch meetings, or plan for another group or of another kind', async () => {
    const ofBranch = await announceGathering()
    expect(await leader.refusal(meetings.getGathering, { params: groupParams(ofBranch) })).toMatchObject({ status: 404 })
    expect(await leader.refusal(meetings.getGathering, { params: paramsFor(ofBranch) })).toMatchObject({ status: 404 })
    expect(await leader.refusal(meetings.cancelGathering, { params: groupParams(ofBranch), body: { reason: '不开了' } })).toMatchObject({
      status: 404,
    })
    for (const body of [planFor(), ofGroup({ groupId: randomUUID() }), { ...planFor(), groupId: group.id }]) {
      expect(await leader.refusal(meetings.putGathering, { params: groupParams(randomUUID()), body })).toMatchObject({
        code: 'KIND_NOT_APPLICABLE',
      })
    }
    expect(await leader.refusal(meetings.putGathering, { params: groupParams(ofBranch), body: ofGroup() })).toMatchObject({
      code: 'ID_TAKEN',
    })
  })
})

test("an online meeting's notice says that it is online and names no room", async () => {
  const [notice] = await inbox(member, await announceGathering({ mode: 'ONLINE' }))
  expect(notice?.body.zh).toMatch(/^\d+月\d+日（周.）\d\d:\d\d，线上召开/)
  expect(notice?.body.zh).not.toContain('村活动室')
})
