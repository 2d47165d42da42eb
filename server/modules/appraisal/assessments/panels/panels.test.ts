/**
 * One scenario from the invitations to the day of the sessions, with four units and two panels of three. Each test continues from the
 * previous one.
 * The tests catch these mutations: ignoring merged predecessors, showing the seed before the announcement, and drawing a replacement from
 * another panel.
 */
import { hash, randomBytes, randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putMember } from '#contract/directory/members'
import { listNotifications } from '#contract/portal/notifications'
import * as contract from '#contract/appraisal/panels'
import { putFeed, readFeed } from '#contract/portal/papers'
import { putEntries, putEntry } from '#contract/directory/registers'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person, type TestOrganisation } from '#test-app'
import { carryOutChange } from '#modules/directory/organisations'
import { onBehalfOf, insert, setClock, sql, transact } from '#platform'
import { addDays, dayOf, drawPanels as repeat, drawReplacement, momentOn } from '#rules'
import { rubricOnlyScheme } from '../../../../test/drivers/assessment.ts'
import { memberBody } from '../../../../test/drivers/membership.ts'
import {
  asExpert,
  oneDaySchedule,
  drawPanels,
  inviteMembers,
  nextWorkingDay,
  type AssessmentParams,
  readPanels,
  scheduleAndAnnounce,
} from '../../../../test/drivers/panels.ts'
import { runJobToEnd } from '../../../../test/harness/passTime.ts'
import { readPdf } from '../../../../test/readers/pdf.ts'
import { getSession, listValidScores } from '../read.ts'
import { expectNoLostUpdate } from '../../../../test/drivers/versions.ts'

const county = '530102'
const unitNames = ['东局', '南局', '西局', '北局']
const tree: TestOrganisation[] = [
  { name: '省委', kind: 'LOCAL_COMMITTEE', above: null, county: '530000' },
  { name: '党校', kind: 'BRANCH', above: '省委', county: '530112' },
  { name: '公路局', kind: 'GRASSROOTS_COMMITTEE', above: '省委', county },
  ...['机关', '旧局', ...unitNames].map((name): TestOrganisation => ({ name, kind: 'BRANCH', above: '公路局', county })),
]

let testApp: TestApp
let office: Person
let params: AssessmentParams
const people = new Map<string, Person>()
const day = nextWorkingDay(nextWorkingDay())
const { frame: fullFrame, former } = oneDaySchedule(day)
const frame = { ...fullFrame, rooms: 2 }
const at = (clock: string) => new Date(momentOn(day, clock)).toISOString()

function required<T>(found: T | undefined | null): T {
  if (found === undefined || found === null) throw new Error('expected a value')
  return found
}
const person = (name: string) => required(people.get(name))
const panels = () => readPanels(office, params)
const unit = async (name: string) => required((await panels()).units.find((each) => each.name === name))
const activeSeats = async (name: string) => (await unit(name)).seats.filter(({ recused }) => !recused)
const tasksOf = async (who: Person) => (await who.call(listMyTasks)).items.filter(({ key }) => key.startsWith('assessments.panels'))
const taskKindsOf = async (who: Person) => (await tasksOf(who)).map(({ kind }) => kind.slice('assessments.'.length))
const noticesOf = async (who: Person, kind: string) => (await who.call(listNotifications)).items.filter((each) => each.kind === kind)
const solve = (more = {}) => office.call(contract.putSchedule, { params, body: { frame: { ...frame, ...more }, former } })
const announce = () => office.call(contract.announceSchedule, { params, body: {} })

async function createMember(name: string, branch: string): Promise<string> {
  const memberId = randomUUID()
  await person(branch).call(putMember, { params: { organisationId: testApp.node(branch).id, memberId }, body: memberBody({ name }) })
  people.set(name, await testApp.signIn('MEMBER', branch, { name, memberId }))
  return memberId
}

beforeAll(async () => {
  testApp = await createTestApp(tree)
  office = await testApp.signIn('COMMITTEE_ADMIN', '公路局', { name: '何主任' })
  for (const name of ['党校', '机关', ...unitNames]) people.set(name, await testApp.signIn('BRANCH_SECRETARY', name))
  const { id: organisationId, path } = testApp.node('公路局')
  params = { organisationId, assessmentId: randomUUID() }
  const of = { county, assessmentId: params.assessmentId, areaCode: `${county}000000` }
  const sessions = unitNames.map((unitName) => ({
    ...of,
    id: randomUUID(),
    unitId: testApp.node(unitName).id,
    unitName,
    path: testApp.node(unitName).path,
  }))
  const what = {
    organisationId,
    organisationName: '公路局',
    path,
    year: 2025,
    title: '年终考核',
    state: 'PUBLISHED',
    scheme: rubricOnlyScheme,
  }
  await testApp.inside(async (ctx) => {
    await ctx.query(insert('assessments.assessment', { county, id: params.assessmentId, ...what }))
    await ctx.query(insert('assessments.session', sessions))
  })
})
afterAll(() => testApp.close())

test('invited members get a task and the expert post; conflicts come from the own unit, a merged predecessor or declared kin', async () => {
  expect(await taskKindsOf(office)).toEqual(['invite'])
  const ids = [await createMember('赵一', '东局')]
  for (const name of ['钱二', '孙三', '李四', '周五']) ids.push(await createMember(name, '机关'))
  await testApp.inside(async (ctx) => {
    const post = { accountId: person('钱二').accountId, nodeId: testApp.node('旧局').id, from: '2015-01-01', until: '2018-12-31' }
    await testApp.app.services.identity.putPost(ctx, { ...post, role: 'BRANCH_SECRETARY' })
    const paper = { documentNo: '1号', decidedOn: '2025-09-01', effectiveOn: '2025-09-01', note: '' }
    const merge = { ...paper, change: { kind: 'MERGE', into: testApp.node('南局').id } } as const
    const by = onBehalfOf(
      { id: office.accountId },
      { id: office.postId, role: 'ORG_DEPARTMENT', node: testApp.node('省委'), from: '', until: null },
    )
    await ctx.as(by, (part) => carryOutChange(part, testApp.node('旧局'), randomUUID(), merge))
  })
  await inviteMembers(office, params, ids)
  await inviteMembers(office, params, ids)
  expect(await noticesOf(person('孙三'), 'assessments.invited')).toHaveLength(1)
  expect(await tasksOf(person('孙三'))).toMatchObject([{ title: { zh: '邀请您担任年终考核的专家' }, href: '/assessing' }])
  const ownParams = { assessmentId: params.assessmentId }
  await person('孙三').call(contract.declareMyConflict, {
    params: { ...ownParams, unitId: testApp.node('西局').id },
    body: { ground: 'KIN' },
  })
  await person('孙三').call(contract.answerAsExpert, { params: ownParams, body: { takesPart: true } })
  expect(await tasksOf(person('孙三'))).toEqual([])
  expect(Object.fromEntries((await panels()).experts.map(({ name, conflicts }) => [name, conflicts]))).toEqual({
    赵一: [{ unitId: testApp.node('东局').id, ground: 'SAME_UNIT', byName: null }],
    钱二: [{ unitId: testApp.node('南局').id, ground: 'FORMER_POST', byName: null }],
    孙三: [{ unitId: testApp.node('西局').id, ground: 'KIN', byName: '孙三' }],
    李四: [],
    周五: [],
  })
  expect((await person('东局').refusal(contract.answerAsExpert, { params: ownParams, body: { takesPart: true } })).status).toBe(404)
  expect((await (await asExpert(person('李四'))).refusal(contract.getPanels, { params })).status).toBe(403)
})

test('a draw with too few experts is explained; an outside expert needs a register entry with the matching name', async () => {
  const draw = { params: { ...params, drawId: randomUUID() }, body: { panels: 2, size: 3 } }
  expect((await office.refusal(contract.putDraw, draw)).detail).toBe('2个组共需6位专家，现有5位。请再邀请至少1位，或调整分组条件。')
  const memberId = await createMember('吴六', '党校')
  const invitation = { params, body: { experts: [{ memberId, fields: ['PARTY' as const] }] } }
  expect((await office.refusal(contract.inviteExperts, invitation)).fields).toMatchObject([{ path: 'body.experts.0.memberId' }])
  const province = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const register = { organisationId: testApp.node('省委').id, register: 'experts' }
  const [entry, answers] = [
    { ...register, entryId: randomUUID() },
    { name: '吴六', unit: '党校教授', field: ['PARTY'] },
  ]
  await province.call(putEntry, { params: entry, body: { answers: { ...answers, member: { memberId, name: '别人' } }, until: null } })
  expect((await office.refusal(contract.inviteExperts, invitation)).code).toBe('INVALID')
  await province.call(putEntry, {
    params: entry,
    body: { answers: { ...answers, member: { memberId, name: '吴六' } }, until: null, version: 0 },
  })
  // After an Excel export and re-import, the entry still refers to the same member.
  const sheet = { trial: false, asks: [...Object.keys(answers), 'member'], rows: [{ answers: { ...answers, member: '吴六' }, unit: '' }] }
  expect((await province.call(putEntries, { params: { ...register, batchId: randomUUID() }, body: sheet })).verdicts).toMatchObject([
    { verdict: 'same' },
  ])
  expect((await office.call(contract.listExpertEntries, { params })).items).toEqual([
    { memberId, name: '吴六', about: '党校教授', fields: ['PARTY'] },
  ])
  await office.call(contract.inviteExperts, invitation)
  await office.call(contract.putDraw, draw)
  await office.call(contract.putDraw, draw)
  expect((await panels()).draws).toMatchObject([{ turn: 1, seedHash: expect.stringMatching(/^[\da-f]{64}$/), published: null }])
})

test('a second draw needs a reason and is recorded; no expert is assigned to a unit they have a conflict with', async () => {
  await expect(drawPanels(office, params, { panels: 2, size: 3 })).rejects.toThrow('body.reason')
  await drawPanels(office, params, { panels: 2, size: 3, fields: ['PARTY'], reason: '组长要懂党建' })
  const { draws, units, experts } = await panels()
  expect(draws.map(({ reason }) => reason)).toEqual(['组长要懂党建', ''])
  expect(units.map(({ seats }) => seats.map(({ chairs }) => chairs).join())).toEqual(Array(4).fill('true,false,false'))
  for (const { accountId, conflicts } of experts)
    for (const { unitId } of conflicts)
      expect(required(units.find((each) => each.unitId === unitId)).seats.map((seat) => seat.accountId)).not.toContain(accountId)
  expect(await taskKindsOf(office)).toEqual(['schedule'])
})

test('an impossible schedule returns suggestions; a manual move reports clashes, which block the announcement', async () => {
  const morning = { hours: frame.hours.slice(0, 1), rooms: 1 }
  const { obstacle } = await solve(morning)
  expect(obstacle?.sentence.zh).toContain('待安排4个单位，1间考核室仅可安排2场')
  expect(obstacle?.helps[0]).toMatchObject({ sentence: { zh: '考核室增至2间' }, frame: { rooms: 2 } })
  await expect(solve({ days: [addDays(dayOf(new Date()), -1)] })).rejects.toThrow('已过，请重新选择日期')
  // Sent from a device in another time zone: 08:00 to 10:00 in Yunnan.
  const away = [{ from: `${addDays(day, -1)}T19:00:00-05:00`, until: `${addDays(day, -1)}T21:00:00-05:00` }]
  await office.call(contract.putUnitAway, { params: { ...params, unitId: testApp.node('东局').id }, body: { away } })
  expect(await solve()).toEqual({ obstacle: null })
  const { unitId, planned } = await unit('东局')
  expect(planned?.start).toBe(at('10:15'))
  const move = (start: string) =>
    office.call(contract.moveSessions, { params, body: { moves: [{ unitId, room: required(planned).room, start }] } })
  expect((await move(at('08:30'))).clashes.map(({ what }) => what)).toEqual(['UNIT_AWAY', 'ROOM', 'PANEL'])
  await expect(announce()).rejects.toThrow('日程存在冲突：东局在08:30–10:00另有安排。')
  expect((await move(at('14:00'))).clashes).toEqual([])
  expect([await taskKindsOf(office), await taskKindsOf(person('东局'))]).toEqual([['announce'], []])
  expect((await person('东局').call(contract.listMyAssessing)).appointments).toEqual([])
})

/** Returns one of two periods that clash with no session. */
const awayLater = (which: 0 | 1) => [
  { from: `${addDays(day, 30 + which)}T08:00:00+08:00`, until: `${addDays(day, 30 + which)}T09:00:00+08:00` },
]

test('unavailable times are not saved over a newer list', async () => {
  const expert = async () => required((await panels()).experts.find(({ name }) => name === '李四'))
  const { accountId } = await expert()
  await expectNoLostUpdate({
    readVersion: async () => (await expert()).version,
    save: (which, version) =>
      office.ask(contract.putExpert, { params: { ...params, accountId }, body: { away: awayLater(which), version } }),
  })
  await office.call(contract.putExpert, { params: { ...params, accountId }, body: { away: [] } })
  await expectNoLostUpdate({
    readVersion: async () => (await person('李四').call(contract.listMyAssessing)).invitations[0]?.awayVersion,
    save: (which, version) =>
      person('李四').ask(contract.answerAsExpert, {
        params: { assessmentId: params.assessmentId },
        body: { away: awayLater(which), version },
      }),
  })
  const { unitId } = await unit('南局')
  await expectNoLostUpdate({
    readVersion: async () => (await unit('南局')).awayVersion,
    save: (which, version) =>
      office.ask(contract.putUnitAway, { params: { ...params, unitId }, body: { away: awayLater(which), version } }),
  })
  await office.call(contract.putUnitAway, { params: { ...params, unitId }, body: { away: [] } })
})

test('schedule settings are not saved over newer ones', async () => {
  await expectNoLostUpdate({
    readVersion: async () => (await panels()).scheduleVersion,
    save: (which, version) =>
      office.ask(contract.putSchedule, { params, body: { frame, former: [{ how: '实地考核', days: which + 1, experts: 9 }], version } }),
  })
  await solve()
})

test('the announcement notifies each participant once and publishes draws that a unit can reproduce', async () => {
  const { seedHash } = required((await panels()).draws[0])
  expect([await announce(), await announce(), await taskKindsOf(office)]).toEqual([{ sessions: 4 }, { sessions: 0 }, []])
  expect(await noticesOf(person('东局'), 'assessments.schedule')).toMatchObject([
    { body: { zh: expect.stringContaining('14:30–15:30（北京时间）') } },
  ])
  expect(await noticesOf(person('吴六'), 'assessments.schedule')).toHaveLength(1)
  const { draws, appointment } = required((await person('东局').call(contract.listMyAssessing)).appointments[0])
  const { asked, panels: drawn } = required(draws[0]?.published)
  expect([draws.length, hash('sha256', asked.seed), repeat(asked)]).toEqual([2, seedHash, { panels: drawn }])
  expect(drawn[appointment.panel - 1]?.experts.toSorted()).toEqual((await activeSeats('东局')).map(({ accountId }) => accountId).toSorted())
  await expect(drawPanels(office, params, { panels: 2, size: 3, reason: '不满意' })).rejects.toThrow('不可整体重抽')
})

test('expert hours are compared with the 11-day and 4-day assessments of earlier years, in the API and the PDF', async () => {
  expect((await panels()).hours).toMatchObject({
    scheduled: { hours: 18, days: 1 },
    held: { hours: 0 },
    former: [{ hours: 2310 }, { hours: 840 }],
  })
  const { text } = readPdf((await office.call(contract.getSchedulePaper, { params })) as Buffer)
  expect(text).toMatch(/14:0014:30–15:30\d号东局.*本次安排1天18小时.*11天2310小时.*4天840小时.*组长要懂党建/)
})

test('when a unit declines, only its session moves, its calendar updates, and a reply to the old time is rejected', async () => {
  const token = randomBytes(32).toString('base64url')
  await person('东局').call(putFeed, { params: { feedId: randomUUID() }, body: { token, label: '手机' } })
  const calendar = async () => String(await testApp.stranger.call(readFeed, { params: { token } }))
  const before = await panels()
  expect(await calendar()).toMatch(/T063000Z[^]*SUMMARY:东局年终考核[^]*TRIGGER:-PT15M/)
  expect(await taskKindsOf(person('东局'))).toEqual(['appointment'])
  const ownParams = { sessionId: (await unit('东局')).sessionId }
  const reply = (who: string, start: string, comes: boolean) =>
    person(who).call(contract.answerAppointment, { params: ownParams, body: { start, comes } })
  await expect(reply('南局', at('14:00'), false)).rejects.toThrow('404')
  await reply('东局', at('14:00'), false)
  await reply('东局', at('14:00'), false)
  expect([await taskKindsOf(office), await taskKindsOf(person('东局')), (await unit('东局')).away.length]).toEqual([['mend'], [], 2])
  await solve()
  expect(await announce()).toEqual({ sessions: 1 })
  const others = ({ units }: typeof before) => units.filter(({ name }) => name !== '东局')
  expect(others(await panels())).toEqual(others(before))
  expect(await calendar()).toContain('T024500Z')
  expect(await noticesOf(person('东局'), 'assessments.schedule')).toMatchObject([{ title: { zh: '年终考核日程已调整' } }])
  await expect(reply('东局', at('14:00'), true)).rejects.toThrow('考核时间已调整')
  await reply('东局', at('10:15'), true)
  expect([await taskKindsOf(person('东局')), (await unit('东局')).confirmed]).toEqual([[], true])
})

test('an expert who leaves loses the post; the panel keeps a chair, and the replacement is from no other panel', async () => {
  const { name } = required((await activeSeats('北局'))[0])
  await person(name).call(contract.answerAsExpert, { params: { assessmentId: params.assessmentId }, body: { takesPart: false } })
  expect((await person(name).call(contract.listMyAssessing)).invitations).toEqual([])
  expect((await activeSeats('北局')).map(({ chairs }) => chairs)).toEqual([true, false])
  expect(await noticesOf(office, 'assessments.recusal')).toContainEqual(
    expect.objectContaining({ body: expect.objectContaining({ zh: expect.stringContaining('北局的专家组空缺1席') }) }),
  )
  expect(await taskKindsOf(office)).toEqual(['fill'])
  await inviteMembers(office, params, [await createMember('郑七', '机关'), await createMember('王八一', '机关')])
  await office.call(contract.fillSeats, { params, body: {} })
  const { replacements, clashes } = await panels()
  // One person takes both sessions of the panel.
  expect([replacements.length, new Set(replacements.map(({ drawnId }) => drawnId)).size, clashes]).toEqual([2, 1, []])
  for (const { seed, among, unitId, field, drawnId } of replacements) expect(drawReplacement(seed, among, unitId, field)).toBe(drawnId)
  expect([(await activeSeats('北局')).length, await taskKindsOf(office)]).toEqual([3, []])
})

test('participants are reminded the day before and on the day, and the second reminder replaces the first', async () => {
  const reminded = async (clock: string, on: string) => {
    setClock(new Date(momentOn(on, clock)))
    await runJobToEnd(testApp.app, 'assessments.remindOfSessions')
    const reminders = [person('西局'), person(required((await activeSeats('西局'))[0]).name)].map((who) =>
      noticesOf(who, 'assessments.reminder'),
    )
    return (await Promise.all(reminders)).flat().map(({ title }) => title.zh)
  }
  expect(await reminded('16:00', addDays(day, -1))).toEqual(['明日考核提醒', '明日考核提醒'])
  expect(await reminded('07:00', day)).toEqual(['今日考核提醒', '今日考核提醒'])
  expect([await taskKindsOf(office), await taskKindsOf(person('东局'))]).toEqual([['desk'], ['today']])
})

test('the desk shows who is late, and a call rings only the chosen participant', async () => {
  const lateAt = async (clock: string) => {
    setClock(new Date(momentOn(day, clock)))
    const { sessions } = await office.call(contract.getDesk, { params })
    return sessions.flatMap((session) => session.people.flatMap((each) => (each.late === null ? [] : { ...session, ...each })))
  }
  expect(await lateAt('08:30')).toEqual([])
  expect((await lateAt('08:37')).map(({ part, late }) => `${part} ${late}`)).toEqual(['CHAIR 7', 'CHAIR 7'])
  const { sessionId, unitId, unitName } = required((await lateAt('09:02')).find(({ part, late }) => part === 'UNIT' && late === 2))
  await office.call(contract.callToSession, { params, body: { sessionId, whom: unitId } })
  expect((await lateAt('09:02')).filter(({ ring }) => ring !== null)).toMatchObject([{ name: unitName, ring: 'RINGING' }])
  expect((await person(unitName).call(listMyTasks)).items[0]?.kind).toBe('rooms.answer')
  const stranger = { params, body: { sessionId, whom: person('机关').accountId } }
  expect((await office.refusal(contract.callToSession, stranger)).fields).toMatchObject([{ path: 'body.whom' }])
})

test('a missed session becomes a task for the office and is rescheduled later the same day', async () => {
  setClock(new Date(momentOn(day, '10:05')))
  expect(await taskKindsOf(office)).toEqual(['missed', 'desk'])
  const units = await scheduleAndAnnounce(office, params, { frame, former })
  expect(units.map(({ announced }) => announced?.start ?? '').toSorted()).toEqual([at('10:15'), at('10:15'), at('14:00'), at('14:00')])
  expect(await taskKindsOf(office)).toEqual(['desk'])
})

test('row-level security hides the pool, conflicts and vacancies from units', async () => {
  const rowsFor = (name: string) =>
    transact(testApp.app.services.pool, (ctx) =>
      ctx.as(
        onBehalfOf({ id: office.accountId }, { id: office.postId, role: 'RECORDER', node: testApp.node(name), from: '', until: null }),
        (part) =>
          Promise.all(
            ['expert', 'conflict', 'vacancy'].map(
              async (table) => (await part.query(sql`select from ${sql.table(`assessments.${table}`)}`)).length,
            ),
          ),
      ),
    )
  expect([await rowsFor('公路局'), await rowsFor('西局')]).toEqual([
    [8, 1, 2],
    [0, 0, 0],
  ])
})

test('when an expert declares a conflict after scoring, the score is dropped and a replacement is drawn', async () => {
  const { sessionId, unitId } = await unit('西局')
  const seats = await activeSeats('西局')
  const given = { county, sessionId, path: testApp.node('公路局').path, turn: 1, marks: { 1: 9000, 2: 9000 } }
  await testApp.inside(async (ctx) => {
    await ctx.query(
      insert(
        'assessments.score',
        seats.map(({ accountId }) => ({ ...given, id: randomUUID(), accountId })),
      ),
    )
    await ctx.query(sql`update assessments.session set state = 'SETTLED', held_seconds = 4800 where id = ${sessionId}`)
  })
  const brother = required(seats[1])
  const declare = () =>
    office.call(contract.putConflict, { params: { ...params, accountId: brother.accountId, unitId }, body: { ground: 'KIN' } })
  const own = { params: { assessmentId: params.assessmentId, unitId }, body: { ground: 'KIN' } } as const
  await person(brother.name).call(contract.declareMyConflict, own)
  expect((await noticesOf(office, 'assessments.recusal')).map(({ body }) => body.zh)).toContainEqual(
    expect.stringMatching(new RegExp(`^${brother.name}的评分不再计入。西局的席位由.+递补。$`)),
  )
  expect(await declare()).toEqual({ sentences: [] })
  const counted = await testApp.inside(async (ctx) =>
    listValidScores(ctx, (await getSession(ctx, testApp.node('公路局'), sessionId)).session),
  )
  expect([counted.length, (await activeSeats('西局')).length, (await unit('西局')).state]).toEqual([2, 3, 'SCORING'])
  expect(await noticesOf(person('西局'), 'assessments.recusal')).toMatchObject([{ title: { zh: `${brother.name}回避西局` } }])
  expect((await panels()).hours?.held).toMatchObject({ hours: 4, days: 1 })
  await expect(solve({ talk: 30 })).rejects.toThrow('时长不可修改')
})

test('an expert whose post has ended gives the office a task until the withdrawal is recorded', async () => {
  const { accountId, name } = required((await activeSeats('北局'))[0])
  await testApp.inside(async (ctx) => {
    const { identity } = testApp.app.services
    for (const { id } of await identity.posts(ctx, accountId)) await identity.endPost(ctx, id)
  })
  expect((await tasksOf(office)).map(({ title }) => title.zh)).toContain(`${name}的专家岗位已终止`)
  await office.call(contract.putExpert, { params: { ...params, accountId }, body: { takesPart: false } })
  expect(await taskKindsOf(office)).not.toContain('replace')
})
