/** Tests that mergers, regrouping and corrected minutes reach reviews, exemptions and participation records. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getClass, putClassSettings } from '#contract/education/classes'
import { getArticle } from '#contract/media/news'
import { listTransfers } from '#contract/membership/transfers'
import { putGroup } from '#contract/directory/groups'
import { previewChange, putChange } from '#contract/directory/organisations'
import { getMyLife } from '#contract/party-life/anniversaries'
import { askLeave, putAttendance } from '#contract/party-life/attendance'
import { listToRing } from '#contract/party-life/duties'
import { listExemptions, putExemption } from '#contract/party-life/exemptions'
import * as meetings from '#contract/party-life/meetings'
import { answerDispute, disputeParticipation, getMyLedger, listParticipations } from '#contract/party-life/participations'
import { amendGathering, voidGathering } from '#contract/party-life/record'
import * as reviews from '#contract/party-life/reviews'
import { listNotifications } from '#contract/portal/notifications'
import { putAct } from '#contract/portal/sync'
import { listMyTasks } from '#contract/portal/tasks'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { withApproval } from './drivers/approvals.ts'
import { recordDeath } from './drivers/departures.ts'
import * as floating from './drivers/floating.ts'
import { earlierToday } from './drivers/gathering.ts'
import { registerMembers } from './drivers/membership.ts'
import { createNewsDesk } from './drivers/news.ts'
import { holdResolutionMeeting } from './drivers/standing.ts'
import { openClass } from './drivers/training.ts'
import * as transfer from './drivers/transfer.ts'
import { runJobToEnd } from './harness/passTime.ts'
import { smallTree, type TestOrganisation } from './harness/tree.ts'

const { today } = floating
const year = today.slice(0, 4)
const unusedNames = Array.from({ length: 20 }, (_, n) => `第${n}党支部`)
let testApp: TestApp

beforeAll(async () => {
  const copyOf = (model: string, name: string): TestOrganisation[] =>
    smallTree.filter((one) => one.name === model).map((one) => ({ ...one, name }))
  testApp = await createTestApp([
    ...smallTree,
    ...copyOf('丙村党支部', '戊村党支部'),
    ...copyOf('甲镇党委', '邻镇党委'),
    { name: '邻村党支部', kind: 'BRANCH', above: '邻镇党委', county: '532530' },
    ...unusedNames.flatMap((name) => copyOf('甲村党支部', name)),
  ])
})
afterAll(() => testApp.close())

async function createBranch() {
  const branch = testApp.node(unusedNames.pop() ?? '')
  const [memberId = ''] = await testApp.addMembers(branch, 3)
  return { branch, memberId, organisationId: branch.id, secretary: await testApp.signIn('BRANCH_SECRETARY', branch) }
}
type Branch = Awaited<ReturnType<typeof createBranch>>

const mergerInto = (into: string) => ({
  documentNo: `组${randomUUID().slice(0, 8)}号`,
  decidedOn: today,
  effectiveOn: today,
  change: { kind: 'MERGE' as const, into },
})

async function merge(organisationId: string, into: string): Promise<void> {
  const [author, approver] = [
    await testApp.signIn('ORG_DEPARTMENT', '省委'),
    await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '王五' }),
  ]
  const request = { params: { organisationId, changeId: randomUUID() }, body: mergerInto(into) }
  await withApproval(approver, () => author.call(putChange, request))
  await testApp.catchUp()
  await testApp.catchUp()
}

async function exempt({ secretary, organisationId, memberId }: Branch) {
  const params = { organisationId, exemptionId: randomUUID() }
  const body = { memberId, year: Number(year), reason: 'ILLNESS' as const, endedOn: null }
  const { version } = await secretary.call(putExemption, { params, body })
  return { params, body: { ...body, version } }
}

async function announceMeeting({ secretary, organisationId }: Pick<Branch, 'secretary' | 'organisationId'>) {
  const params = { organisationId, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'GENERAL_MEETING' as const }]
  await secretary.call(meetings.putGathering, {
    params,
    body: { title: '党员大会', segments, mode: 'ONSITE', plannedStart: earlierToday() },
  })
  await secretary.call(meetings.notifyGathering, { params })
  return params
}

test('a review with open ratings blocks a merger, and its call list omits a member who has died', async () => {
  const { branch, secretary, organisationId, memberId } = await createBranch()
  await secretary.call(reviews.putReview, { params: { organisationId, year }, body: {} })
  await secretary.call(reviews.openRatings, { params: { organisationId, year }, body: { version: 1 } })
  const committee = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const { blockers } = await committee.call(previewChange, { params: { organisationId }, body: mergerInto(testApp.node('乙村党支部').id) })
  expect.soft(blockers.map(({ zh }) => zh)).toEqual([expect.stringContaining('民主评议')])
  await recordDeath(testApp, branch, memberId)
  expect((await secretary.call(listToRing, { params: { organisationId } })).items[0]?.people).toHaveLength(2)
})

test('a merger carries exemptions and self-assessments to the successor', async () => {
  const [from, into] = [await createBranch(), await createBranch()]
  const { memberId } = from
  const member = await testApp.signIn('MEMBER', from.branch, { memberId })
  await exempt(from)
  await from.secretary.call(reviews.putReview, { params: { organisationId: from.organisationId, year }, body: {} })
  await member.call(reviews.putMyAssessment, { params: { year }, body: { text: '护边没有缺过班。' } })
  await merge(from.organisationId, into.organisationId)
  const params = { organisationId: into.organisationId }
  expect
    .soft((await into.secretary.call(listExemptions, { params, query: {} })).items)
    .toMatchObject([{ memberId, reason: 'ILLNESS', endedOn: null }])
  expect((await into.secretary.call(reviews.getReview, { params: { ...params, year } })).people).toHaveLength(6)
  testApp.app.services.forget()
  expect((await member.call(getMyLife)).review).toMatchObject({ assessment: '护边没有缺过班。' })
})

test("a merger hands the members' open cases to the successor, and an earlier vote still counts", async () => {
  const [from, into] = [await createBranch(), await createBranch()]
  const [former, successor] = [
    { who: from.secretary, at: from.branch },
    { who: into.secretary, at: into.branch },
  ]
  const town = { who: await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), at: testApp.node('甲镇党委') }
  const register = async (name: string) => ({ name, memberId: (await registerMembers(from.secretary, from.branch, 1, { name }))[0] ?? '' })
  const sent = await transfer.requestTransfer(former, await register('刀玉香'), testApp.node('乙镇党委'))
  await transfer.approveTransfer(town, sent)
  const resignation = await transfer.openCaseAs(former, 'standing', {
    member: await register('陶文'),
    what: 'RESIGNED',
    grounds: '本人申请',
  })
  await holdResolutionMeeting(await testApp.signIn('RECORDER', from.branch), from.secretary, from.branch, '同意陶文退党')
  await merge(from.organisationId, into.organisationId)
  await runJobToEnd(testApp.app, 'transfers.look')
  expect(await transfer.readCase(successor, sent)).toMatchObject({ state: 'SENT' })
  const { items } = await town.who.call(listTransfers, { params: { organisationId: into.organisationId }, query: {} })
  expect(items).toMatchObject([{ caseId: sent }])
  expect((await into.secretary.call(listMyTasks)).items.map(({ href }) => href)).toContainEqual(expect.stringContaining(resignation))
  await transfer.takeStepAs(successor, resignation, 'voted')
  await transfer.takeStepAs(town, resignation, 'approve')
})

test('the notice of a merger counts only current members', async () => {
  const [from, into] = [await createBranch(), await createBranch()]
  await recordDeath(testApp, from.branch, from.memberId)
  await merge(from.organisationId, into.organisationId)
  expect(JSON.stringify(await into.secretary.call(listNotifications))).toContain('2名党员转入')
})

test("a merged branch's pending case goes to its successor, also when it is returned", async () => {
  const [from, into] = [await createBranch(), await createBranch()]
  const town = { who: await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), at: testApp.node('甲镇党委') }
  const answers = { title: '党费收支', kind: 'PARTY', text: '慰问草果种植户。', reach: 'EVERYBODY', until: '2199-01-01' }
  const caseId = await transfer.openCaseAs({ who: from.secretary, at: from.branch }, 'disclosure', answers)
  const hasTask = async (person: Person) => {
    await testApp.catchUp()
    await runJobToEnd(testApp.app, 'cases.keepTime')
    return (await person.call(listMyTasks)).items.some(({ href }) => href?.includes(caseId))
  }
  await merge(from.organisationId, into.organisationId)
  expect([await hasTask(town.who), await hasTask(into.secretary)]).toEqual([false, true])
  await transfer.takeStepAs(
    { who: await testApp.signIn('BRANCH_SECRETARY', into.branch, { name: '新书记' }), at: into.branch },
    caseId,
    'sendBack',
    { fault: '金额有误' },
  )
  expect([await hasTask(town.who), await hasTask(into.secretary)]).toEqual([false, true])
})

test('a letter of introduction lapses when its branch merges into one of another committee', async () => {
  const { secretary, branch } = await createBranch()
  const town = { who: await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委'), at: testApp.node('甲镇党委') }
  const [memberId = ''] = await registerMembers(secretary, branch, 1, { name: '刀玉兰' })
  const caseId = await transfer.requestTransfer({ who: secretary, at: branch }, { memberId, name: '刀玉兰' }, testApp.node('乙镇党委'))
  await transfer.approveTransfer(town, caseId)
  await merge(branch.id, testApp.node('邻村党支部').id)
  await runJobToEnd(testApp.app, 'transfers.look')
  expect(await transfer.readCase(town, caseId)).toMatchObject({ organisationId: branch.id, state: 'LAPSED' })
})

test('an article for a merged branch reaches the successor, unless that is outside the publisher', async () => {
  const [from, into] = [await createBranch(), await createBranch()]
  const desk = await createNewsDesk(testApp, '甲镇党委')
  const params = { articleId: await desk.publish({ audience: 'SUBTREE', audienceId: from.organisationId }) }
  await merge(from.organisationId, into.organisationId)
  expect((await into.secretary.ask(getArticle, { params })).status).toBe(200)
  await merge(into.organisationId, testApp.node('邻村党支部').id)
  expect((await (await testApp.signIn('MEMBER', '邻村党支部')).ask(getArticle, { params })).status).toBe(404)
})

test("a merged branch's places in a class are added to the successor's", async () => {
  const [from, into] = [await createBranch(), await createBranch()]
  const town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  const params = await openClass(town, testApp.node('甲镇党委').id, { firstDay: floating.daysAgo(-8), lastDay: floating.daysAgo(-8) })
  const quotas = [from, into].map(({ organisationId }) => ({ organisationId, places: 2 }))
  await town.call(putClassSettings, { params, body: { quotas, minAttendancePercent: 80, version: 0 } })
  await merge(from.organisationId, into.organisationId)
  expect((await town.call(getClass, { params })).quotas).toMatchObject([{ organisationId: into.organisationId, places: 4 }])
})

test('an exemption follows its member into a group', async () => {
  const branch = await createBranch()
  const { secretary, organisationId, memberId } = branch
  await exempt(branch)
  const groupId = randomUUID()
  await secretary.call(putGroup, {
    params: { organisationId, groupId },
    body: { name: '第一党小组', memberIds: [memberId], leaderId: null },
  })
  await testApp.catchUp()
  expect((await secretary.call(listExemptions, { params: { organisationId: groupId }, query: {} })).items).toMatchObject([{ memberId }])
})

test('a member whose exemption ends after the notice is expected when the meeting starts', async () => {
  const branch = await createBranch()
  const exemption = await exempt(branch)
  const params = await announceMeeting(branch)
  await branch.secretary.call(putExemption, { ...exemption, body: { ...exemption.body, endedOn: today } })
  const { roster } = await branch.secretary.call(meetings.startGathering, { params, body: { at: earlierToday() } })
  expect(roster.find(({ memberId }) => memberId === branch.memberId)?.state).toBe('EXPECTED')
})

test('an offline leave request for a meeting that was since cancelled is refused, as it is online', async () => {
  const branch = await createBranch()
  const { memberId } = branch
  const member = await testApp.signIn('MEMBER', branch.branch, { memberId })
  const params = await announceMeeting(branch)
  await branch.secretary.call(meetings.cancelGathering, { params, body: { reason: '暴雨' } })
  const deviceAt = new Date(Date.now() - 600_000).toISOString()
  const command = {
    operation: askLeave.id,
    params: { ...params, memberId },
    body: { reason: 'ILLNESS' },
    postId: member.postId,
    seq: 1,
    deviceAt,
    offsetMs: 0,
  }
  expect(await member.call(putAct, { params: { actId: randomUUID() }, body: command })).toMatchObject({
    outcome: 'REFUSED',
    problem: { code: 'WRONG_STATE' },
  })
})

test('a participation record follows a lost quorum, a corrected title and day, a voiding, and the mergers of host and home', async () => {
  const scenario = await floating.createFloatingScenario(testApp)
  const { member, memberId, hostBranch, hostRecorder, hostCommittee } = scenario
  const registrationId = await floating.registerDeparture(scenario, memberId)
  await floating.issueTestPass(testApp, scenario, registrationId)
  await floating.reportInAtHost(scenario, await floating.bindPassToPhone(member))
  await floating.assignToHostBranch(scenario, registrationId)
  async function attend() {
    const params = await announceMeeting({ secretary: hostRecorder, organisationId: scenario.branch })
    const { roster } = await hostRecorder.call(meetings.startGathering, { params, body: { at: earlierToday() } })
    const rows = roster.map((row) => ({ memberId: row.memberId, state: 'PRESENT_ONSITE' as const, deviceAt: earlierToday() }))
    await hostRecorder.call(putAttendance, { params, body: { rows } })
    await floating.confirmHostGathering(scenario, params.gatheringId)
    await testApp.catchUp()
    return { params, roster }
  }
  const voiding = { params: (await attend()).params, body: { reason: '重复录入' } }
  const { params, roster } = await attend()
  await withApproval(hostCommittee, () => hostBranch.call(voidGathering, voiding))
  const readRecord = async () => {
    await testApp.catchUp()
    const { items } = await scenario.secretary.call(listParticipations, { params: { organisationId: scenario.home }, query: { memberId } })
    expect(items).toHaveLength(1)
    return items[0] ?? expect.unreachable()
  }
  const { id: participationId, kinds } = await readRecord()
  expect(kinds).toEqual(['GENERAL_MEETING'])
  expect((await member.call(getMyLedger, { params: { year: Number(year) } })).participations).toMatchObject([{ id: participationId }])
  const absences = roster.filter(({ hasVote }) => hasVote).map((row) => ({ field: 'attendance' as const, of: row.memberId, new: 'ABSENT' }))
  for (const change of [
    ...absences,
    { field: 'title' as const, of: null, new: '座谈会' },
    { field: 'heldOn' as const, of: null, new: floating.daysAgo(2) },
  ]) {
    const amendment = { params: { ...params, amendmentId: randomUUID() }, body: { ...change, reason: '记录有误' } }
    await withApproval(hostCommittee, () => hostBranch.call(amendGathering, amendment))
  }
  expect.soft(await readRecord()).toMatchObject({ kinds: [], title: '座谈会', on: floating.daysAgo(2) })

  await member.call(disputeParticipation, { params: { participationId }, body: { text: '当天开的是党员大会' } })
  const hasTask = async () => (await hostCommittee.call(listMyTasks)).items.some(({ kind }) => kind === 'floating.ANSWER')
  expect(await hasTask()).toBe(false)
  await merge(scenario.branch, testApp.node('戊村党支部').id)
  expect.soft(await hasTask()).toBe(true)
  await hostCommittee.call(answerDispute, {
    params: { organisationId: scenario.host, participationId },
    body: { outcome: 'STANDS', text: '人数不足' },
  })
  expect(await hasTask()).toBe(false)

  const { secretary, organisationId } = await createBranch()
  await merge(scenario.home, organisationId)
  expect((await secretary.call(listParticipations, { params: { organisationId }, query: { memberId } })).items).toHaveLength(1)
})
