/**
 * Tests that the officer responsible for a registration's next step gets a notification and a task, and that both disappear once it is
 * done.
 */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { BodyIn } from '#contract/operation'
import { getMyFloating, getRegistration, listFloatTurns, registerMyself, takeIn, takeMyStep, takeStep } from '#contract/party-life/floating'
import { putHostPlace } from '#contract/party-life/hosts'
import { getGathering, listMyGatherings, notifyGathering, putGathering } from '#contract/party-life/meetings'
import { putMember, putStanding, transferMember } from '#contract/directory/members'
import { listWhoLooked, requestCode, signIn } from '#contract/portal/identity'
import { listNotifications } from '#contract/portal/notifications'
import { answerDispute, disputeParticipation, getMyLedger } from '#contract/party-life/participations'
import { getLetter, getMyLetter } from '#contract/portal/papers'
import { putDoorCheck } from '#contract/party-life/passes'
import { grantPost, listPosts } from '#contract/portal/posts'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { transact } from '#platform'
import { addDays, setRuleOverrides } from '#rules'
import {
  daysAgo,
  assignToHostBranch,
  startHostGathering,
  bindPassToPhone,
  confirmHostGathering,
  departureBody,
  issueTestPass,
  createFloatingScenario,
  registerDeparture,
  type FloatingScenario,
  reportInAtHost,
  today,
} from '../../../test/drivers/floating.ts'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { sendDeadlineReminders } from './jobs.ts'

let testApp: TestApp
let story: FloatingScenario
beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())
beforeEach(async () => {
  story = await createFloatingScenario(testApp)
})

/** Returns a person's notifications and pending steps for a registration. */
async function pendingFor(person: Person, registrationId: string): Promise<{ told: string[]; turns: string[] }> {
  await testApp.catchUp()
  const { items: notices } = await person.call(listNotifications)
  const { items } = await person.call(listFloatTurns)
  return {
    told: notices.filter(({ kind, href }) => kind.startsWith('floating.to') && href.includes(registrationId)).map(({ kind }) => kind),
    turns: items.filter(({ people }) => people.some((one) => one.registrationId === registrationId)).map(({ turn }) => turn),
  }
}
const nothing = { told: [], turns: [] }

/**
 * Plans a future gathering and sends its notice.
 * @returns the gathering id
 */
async function announceGathering(secretary: Person, organisationId: string, days: number): Promise<string> {
  const params = { organisationId, gatheringId: randomUUID() }
  const body = {
    title: `第${days}天的党日`,
    segments: [{ id: randomUUID(), kind: 'THEME_DAY' as const }],
    mode: 'ONSITE' as const,
    plannedStart: `${addDays(today, days)}T11:30:00.000Z`,
  }
  await secretary.call(putGathering, { params, body })
  await secretary.call(notifyGathering, { params })
  return params.gatheringId
}

test('updating a host place with a stale version is rejected', async () => {
  const params = { organisationId: testApp.node('乙镇党委').id }
  const [one, other] = [await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委'), await testApp.signIn('COMMITTEE_ADMIN', '乙镇党委')]
  const first = { address: '街上1号', hours: '每天', takesIn: true }
  const { version } = await one.call(putHostPlace, { params, body: first })
  expect((await other.call(putHostPlace, { params, body: first })).version, 'a repeated request keeps the version').toBe(version)
  expect(await other.refusal(putHostPlace, { params, body: { ...first, hours: '周一' } })).toMatchObject({ code: 'STALE_VERSION' })
  await one.call(putHostPlace, { params, body: { ...first, address: '街上2号', version } })
  const late = { params, body: { ...first, hours: '周一', version } }
  expect(await other.refusal(putHostPlace, late)).toMatchObject({ code: 'STALE_VERSION' })
})

test('each step from registration to assignment notifies the next responsible officer', async () => {
  const { member, memberId, committee, secretary, hostBranch, branch, home } = story
  const registrationId = randomUUID()
  const { memberId: _memberId, ...body } = departureBody(memberId, { outOn: daysAgo(3) })
  await member.call(registerMyself, { params: { registrationId }, body })
  expect(await pendingFor(committee, registrationId)).toEqual({ told: ['floating.toIssue'], turns: ['ISSUE'] })
  expect((await pendingFor(secretary, registrationId)).turns).toEqual(['NAME_CONTACT'])
  // Reading a registration must appear in the member's access log.
  await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
  expect((await member.call(listWhoLooked)).items.map(({ operation }) => operation)).toContain('floating.getRegistration')

  await issueTestPass(testApp, story, registrationId, today)
  expect(await pendingFor(committee, registrationId)).toEqual(nothing)

  await hostBranch.call(putHostPlace, {
    params: { organisationId: branch },
    body: { address: '马街', hours: '每天', takesIn: true },
  })
  await member.call(takeMyStep, {
    params: { registrationId, stepId: randomUUID() },
    body: { action: 'REPORT_IN', on: today, hostId: branch },
  })
  expect(await pendingFor(hostBranch, registrationId)).toEqual({ told: ['floating.toAssign'], turns: ['ASSIGN'] })
  await hostBranch.call(takeStep, {
    params: { organisationId: branch, registrationId, stepId: randomUUID() },
    body: { action: 'ASSIGN', on: today },
  })
  expect(await pendingFor(hostBranch, registrationId)).toEqual(nothing)
  expect((await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })).branchId).toBe(branch)
})

test('for a short absence the branch writes a letter, and the member has it on the phone', async () => {
  const { member, memberId, committee, secretary, home } = story
  const write = async (registrationId: string) => {
    const params = { organisationId: home, registrationId, stepId: randomUUID() }
    return secretary.ask(takeStep, { params, body: { action: 'CERTIFY', on: today } })
  }
  const [registrationId, until] = [randomUUID(), addDays(today, 29)]
  const { memberId: _memberId, ...body } = departureBody(memberId, { outOn: today, expectedBackOn: until })
  await member.call(registerMyself, { params: { registrationId }, body })
  expect(await pendingFor(committee, registrationId)).toEqual(nothing)
  expect((await pendingFor(secretary, registrationId)).turns).toEqual(['CERTIFY', 'NAME_CONTACT'])
  expect(await member.refusal(getMyLetter)).toMatchObject({ status: 404 })
  // Deadlines that fall after the expected return are not shown.
  const { registration } = await member.call(getMyFloating)
  expect(registration?.clocks.map(({ ruleId }) => ruleId)).toEqual(['FLOW-RETURN'])

  expect((await write(registrationId)).status).toBe(200)
  expect((await pendingFor(secretary, registrationId)).turns).toEqual(['NAME_CONTACT'])
  expect((await member.call(listNotifications)).items.map(({ title }) => title.zh)).toContain('党员证明信已开具')
  const { text } = readPdf((await member.ask(getMyLetter)).body as Buffer)
  for (const said of [`〔${today.slice(0, 4)}〕第1号`, '起外出务工', '本信有效期30天']) expect(text).toContain(said)
  const [other = ''] = await testApp.addMembers('甲村党支部', 1)
  expect(await write(await registerDeparture(story, other)), 'a pass is required').toMatchObject({ status: 409 })
})

test('a letter can be written before departure, and becomes invalid if the absence dates change', async () => {
  const { member, memberId, secretary, home } = story
  const [registrationId, outOn] = [randomUUID(), addDays(today, 3)]
  const { memberId: _memberId, ...body } = departureBody(memberId, { outOn, expectedBackOn: addDays(today, 20) })
  await member.call(registerMyself, { params: { registrationId }, body })
  const step = { params: { organisationId: home, registrationId, stepId: randomUUID() }, body: { action: 'CERTIFY' as const, on: today } }
  const { version } = await secretary.call(takeStep, step)
  const noted = { ...body, note: '春节前回来' }
  const { registration } = await member.call(registerMyself, { params: { registrationId }, body: { ...noted, version } })
  expect(registration?.hasLetter).toBe(true)
  const longer = { ...noted, expectedBackOn: addDays(today, 60), version: registration?.version }
  expect((await member.call(registerMyself, { params: { registrationId }, body: longer })).registration?.hasLetter).toBe(false)
  expect(await member.refusal(getMyLetter)).toMatchObject({ status: 404 })
  expect((await pendingFor(secretary, registrationId)).turns).toContain('CERTIFY')
})

test('a letter becomes invalid when contact is lost or the absence ends', async () => {
  const { memberId, secretary, hostBranch, home, branch } = story
  const registrationId = await registerDeparture(story, memberId, { outOn: today, expectedBackOn: addDays(today, 20) })
  const params = { organisationId: home, registrationId }
  const take = (body: Omit<BodyIn<typeof takeStep>, 'on'>) =>
    secretary.call(takeStep, { params: { ...params, stepId: randomUUID() }, body: { on: today, ...body } })
  expect((await take({ action: 'CERTIFY' })).hasLetter).toBe(true)
  const letter = await secretary.ask(getLetter, { params })
  const [presented = ''] = /Z[\d-]{16}/.exec(readPdf(letter.body as Buffer).text) ?? []
  for (const how of ['PHONE', 'VISIT', 'FAMILY'] as const) await take({ action: 'CONTACT', how })
  await take({ action: 'LOSE', note: '找过' })
  const destination = { areaCode: '530302', place: '别处', unit: '', fixed: false }
  expect(await take({ action: 'FIND', note: '来电', destination })).toMatchObject({ state: 'REGISTERED_OUT', hasLetter: false })
  await take({ action: 'RETURN' })
  await take({ action: 'CLOSE' })
  const at = { organisationId: branch, gatheringId: await startHostGathering(story), checkId: randomUUID() }
  const check = await hostBranch.call(putDoorCheck, {
    params: at,
    body: { presented, deviceAt: new Date().toISOString(), admitted: false },
  })
  expect(check.sentence.zh).toContain('向流出地支部核实')
})

test('letter numbers are unique per branch, and a letter ends with the absence or the membership', async () => {
  const { secretary, committee, home } = story
  const [first = '', second = '', third = '', fourth = ''] = await testApp.addMembers('甲村党支部', 4)
  const write = async (memberId: string) => {
    const registrationId = await registerDeparture(story, memberId, { outOn: today, expectedBackOn: addDays(today, 20) })
    const params = { organisationId: home, registrationId, stepId: randomUUID() }
    const { entries } = await secretary.call(takeStep, { params, body: { action: 'CERTIFY', on: today } })
    return { registrationId, number: Number(/第(\d+)号/.exec(entries.find(({ action }) => action === 'CERTIFY')?.note ?? '')?.[1]) }
  }
  const { number } = await write(first)
  const { registrationId } = await write(second)
  const moved = {
    params: { organisationId: testApp.node('甲镇党委').id, memberId: first },
    body: { branchId: testApp.node('乙村党支部').id, since: today },
  }
  await committee.call(transferMember, moved)
  await testApp.catchUp()
  // A letter does not follow a transfer, because the new branch has its own numbering.
  const gone = await testApp.signIn('MEMBER', '乙村党支部', { memberId: first })
  expect((await gone.ask(getMyLetter)).status, 'a letter from the previous branch').toBe(404)
  // The app must stop offering the letter too.
  const offers = async (person: Person) => (await person.call(getMyFloating)).registration?.hasLetter
  expect(await offers(gone)).toBe(false)
  expect(await offers(await testApp.signIn('MEMBER', '甲村党支部', { memberId: second }))).toBe(true)
  const both = await Promise.all([write(third), write(fourth)])
  expect(new Set(both.map((letter) => letter.number - number))).toEqual(new Set([2, 3]))

  const printed = async (memberId: string, of: string) => {
    const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId })
    const asked = { params: { organisationId: home, registrationId: of } }
    return [(await member.ask(getMyLetter)).status, (await secretary.ask(getLetter, asked)).status]
  }
  expect(await printed(second, registrationId)).toEqual([200, 200])
  const body = { stage: 'FULL', membership: 'TERMINATED', reason: '录错了' } as const
  await withApproval(committee, () => secretary.call(putStanding, { params: { organisationId: home, memberId: second }, body }))
  expect(await printed(second, registrationId), 'expelled').toEqual([404, 404])
  const [back] = both
  const params = { organisationId: home, registrationId: back.registrationId, stepId: randomUUID() }
  await secretary.call(takeStep, { params, body: { action: 'RETURN', on: today } })
  expect(await printed(third, back.registrationId), 'back').toEqual([404, 404])
})

test('overdue deadlines stay pending for the home branch until it contacts the member', async () => {
  const { memberId, secretary, home } = story
  const [contactId = ''] = await testApp.addMembers('甲村党支部', 1)
  const registrationId = await registerDeparture(story, memberId, { outOn: daysAgo(300), expectedBackOn: daysAgo(20), contactId })
  expect((await pendingFor(secretary, registrationId)).turns.toSorted()).toEqual(['CONTACT', 'RETURN'])
  await secretary.call(takeStep, {
    params: { organisationId: home, registrationId, stepId: randomUUID() },
    body: { action: 'CONTACT', on: today, how: 'TALK' },
  })
  expect(await pendingFor(secretary, registrationId)).toEqual(nothing)
})

test.each(['a post', 'signing in'] as const)('a member who gets an account by %s after assignment receives a guest post', async (way) => {
  const { secretary, home, host, branch, hostCommittee } = story
  const memberId = randomUUID()
  const phone = way === 'signing in' ? '19988887778' : '19988887777'
  const name = way === 'signing in' ? '张绍华' : '张绍明'
  await secretary.call(putMember, { params: { organisationId: home, memberId }, body: memberBody({ name, phone }) })
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  const { pass } = await secretary.call(getRegistration, { params: { organisationId: home, registrationId } })
  await hostCommittee.call(takeIn, {
    params: { organisationId: host, stepId: randomUUID() },
    body: { presented: pass?.number ?? '', on: daysAgo(20) },
  })
  await assignToHostBranch(story, registrationId)
  const guard = await testApp.signIn('SECURITY_ADMIN', '省委')
  const ways = {
    'a post': () =>
      guard.call(grantPost, {
        params: { organisationId: home, postId: randomUUID() },
        body: { name, phone, role: 'MEMBER', from: today, until: null },
      }),
    'signing in': async () => {
      await testApp.stranger.call(requestCode, { body: { phone } })
      const sent = () => /\d{6}/.exec(testApp.messages.findLast((message) => message.phone === phone)?.text ?? '')?.[0]
      await expect.poll(sent).toBeDefined()
      await testApp.stranger.call(signIn, { body: { phone, code: sent(), deviceId: randomUUID() } })
    },
  }
  await ways[way]()
  const { items } = await guard.call(listPosts, { params: { organisationId: branch }, query: { limit: 50 } })
  expect(items.filter(({ personName }) => personName === name).map(({ role }) => role)).toEqual(['GUEST'])
})

test('an assigned member is added to gatherings the host has already announced, and is excused at home', async () => {
  const { member, memberId, secretary, home, hostBranch, branch } = story
  const [there, here] = [await announceGathering(hostBranch, branch, 5), await announceGathering(secretary, home, 6)]
  await testApp.catchUp()
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(member))
  await assignToHostBranch(story, registrationId)
  await testApp.catchUp()
  const rowAt = async (person: Person, organisationId: string, gatheringId: string) =>
    (await person.call(getGathering, { params: { organisationId, gatheringId } })).roster.find((row) => row.memberId === memberId)
  expect(await rowAt(hostBranch, branch, there)).toMatchObject({ capacity: 'FLOW_IN', state: 'EXPECTED' })
  expect(await rowAt(secretary, home, here)).toMatchObject({ state: 'EXCUSED_LONG_TERM', leaveReason: 'FLOATING' })
  const notice = (await member.call(listNotifications)).items.find(({ href }) => href.endsWith(there))
  // The notice must not call the guest a member of the host branch.
  expect(notice?.because.zh).toContain('已编入丙村党支部')
})

test('attendance totals exclude excused home gatherings and include host gatherings', async () => {
  const { member, memberId, hostCommittee, host, secretary, home } = story
  const [chair = ''] = await testApp.addMembers('甲村党支部', 2)
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(member))
  await assignToHostBranch(story, registrationId)
  const recorder = await testApp.signIn('RECORDER', '甲村党支部')
  const atHome = { ...story, hostBranch: secretary, hostRecorder: recorder, branch: home, hostMemberId: chair }
  for (const at of [story, atHome]) await confirmHostGathering(at, await startHostGathering(at))
  await testApp.catchUp()
  expect(await member.call(listMyGatherings)).toMatchObject({ present: 0, expected: 1 })
  // Participation at a host stays visible after the member moves away.
  await hostCommittee.call(takeStep, {
    params: { organisationId: host, registrationId, stepId: randomUUID() },
    body: { action: 'MOVE', on: today, destination: { areaCode: '530111', fixed: false } },
  })
  const { elsewhere, expected } = await member.call(listMyGatherings)
  expect({ expected, at: elsewhere.map(({ hostName }) => hostName) }).toEqual({ expected: 1, at: ['丙村党支部'] })
})

test("each party is notified of the others' steps, and a returned member is expected at home again", async () => {
  const { member, memberId, secretary, home, hostBranch } = story
  const registrationId = await registerDeparture(story, memberId, { outOn: daysAgo(40) })
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(member))
  await assignToHostBranch(story, registrationId)
  const gatheringId = await announceGathering(secretary, home, 7)
  const step = (action: 'REPORT_BACK' | 'RETURN', note = '') => ({ action, on: today, note })
  await member.call(takeMyStep, { params: { registrationId, stepId: randomUUID() }, body: step('REPORT_BACK', '都好') })
  const { registration } = await member.call(getMyFloating)
  if (registration === null) throw new Error('not away')
  const { reason, destination, outOn, version } = registration
  const changed = { reason, destination, outOn, version, expectedBackOn: today }
  await member.call(registerMyself, { params: { registrationId }, body: changed })
  expect((await pendingFor(secretary, registrationId)).turns).toContain('RETURN')
  const params = { organisationId: home, registrationId, stepId: randomUUID() }
  await secretary.call(takeStep, { params, body: step('RETURN') })
  await testApp.catchUp()
  const notificationTitles = async (person: Person) =>
    (await person.call(listNotifications)).items.filter(({ kind }) => kind.startsWith('floating.')).map(({ title }) => title.zh)
  const { name } = registration
  expect(await notificationTitles(secretary)).toEqual(
    expect.arrayContaining([`${name}已在乙镇党委报到`, `${name}已提交汇报`, `${name}已修改外出登记`]),
  )
  expect(await notificationTitles(hostBranch)).toContain(`${name}已返回流出地支部`)
  expect(await notificationTitles(member)).toContain('返回查验已完成')
  const { roster } = await secretary.call(getGathering, { params: { organisationId: home, gatheringId } })
  expect(roster.find((row) => row.memberId === memberId)).toMatchObject({ state: 'EXPECTED', leaveReason: null })
})

test('a dispute stays pending for the host until it is answered', async () => {
  const { member, memberId, hostBranch, branch } = story
  const registrationId = await registerDeparture(story, memberId)
  await issueTestPass(testApp, story, registrationId)
  await reportInAtHost(story, await bindPassToPhone(member))
  await assignToHostBranch(story, registrationId)
  await confirmHostGathering(story, await startHostGathering(story))
  await testApp.catchUp()
  const { participations } = await member.call(getMyLedger, { params: { year: Number(today.slice(0, 4)) } })
  const participationId = participations[0]?.id ?? ''
  await member.call(disputeParticipation, { params: { participationId }, body: { text: '我在场' } })
  expect((await pendingFor(hostBranch, registrationId)).turns).toEqual(['ANSWER'])
  const params = { organisationId: branch, participationId }
  await hostBranch.call(answerDispute, { params, body: { outcome: 'CORRECTED', text: '在场' } })
  expect((await pendingFor(hostBranch, registrationId)).turns).toEqual([])
})

test('an overdue reminder cites the local rule override that set the deadline', async () => {
  const source = '甲县组发〔2026〕9号'
  setRuleOverrides([{ ruleId: 'FLOW-CONTACT', at: '532530', from: daysAgo(400), params: { months: 1, min: 1 }, source, article: null }])
  await registerDeparture(story, story.memberId)
  await transact(testApp.app.jobsPool, (ctx) => sendDeadlineReminders(ctx), { now: new Date(`${today}T09:20:00+08:00`) })
  setRuleOverrides([])
  const { items } = await story.secretary.call(listNotifications)
  const notice = items.find(({ body }) => body.zh.includes(source))
  expect(notice?.because.zh).toMatch(/^您是联系人/)
  expect(notice?.because.zh).not.toContain('中国共产党党员教育管理工作条例')
})

test('the note of a task labels the destination in each language', async () => {
  await registerDeparture(story, story.memberId)
  const { items } = await story.secretary.call(listMyTasks)
  const note = items.find(({ kind }) => kind.startsWith('floating.'))?.note
  expect(note?.zh).toMatch(/^去向：./)
  expect(note?.en).toBe(note?.zh.replace('去向：', 'Destination: '))
})
