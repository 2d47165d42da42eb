/** Tests that membership status changes have a document, respect waiting periods, and are not decided by one person. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { getCasePaper, getMyCasePaper } from '#contract/core/caseDocuments'
import { voidStep } from '#contract/core/caseCorrections'
import * as cases from '#contract/core/cases'
import { getMember, putMember, putStanding, transferMember } from '#contract/directory/members'
import { getGathering } from '#contract/party-life/meetings'
import { listNotifications } from '#contract/portal/notifications'
import { amendGathering, voidGathering } from '#contract/party-life/record'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { changeMemberStatus, rosterOf, transferMembersToBranch } from '#modules/directory/members'
import { type Node, setClock, sql, transact } from '#platform'
import type { Answers, Member } from '#procedures'
import { addDays, dayOf, formatDay } from '#rules'
import { standingVectors } from '#rules/vectors'
import { admissionApplication, nextApplicantIdentityNumber } from '../../../test/drivers/admission.ts'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { previewOwnStep, settleMemberChanges, voidOwnStep } from '../../../test/drivers/corrections.ts'
import { beginThemeDay } from '../../../test/drivers/gathering.ts'
import { expectNoLostUpdate } from '../../../test/drivers/versions.ts'
import { createTestGroup } from '../../../test/fixtures/group.ts'
import { memberBody, registerMembers } from '../../../test/drivers/membership.ts'
import { runJobToEnd, runQueuedJobs } from '../../../test/harness/passTime.ts'
import { readPdf } from '../../../test/readers/pdf.ts'
import { branchCaseRequest, holdResolutionMeeting, caseStepRequest, takeCaseStep } from '../../../test/drivers/standing.ts'
import { requestTransfer } from '../../../test/drivers/transfer.ts'

let testApp: TestApp
let branch: Node
let town: Node
let county: Node
let secretary: Person
let recorder: Person
let committee: Person
let department: Person

/** Sets the clock to noon on that day and signs all users in again. */
async function setDay(day: string) {
  setClock(new Date(`${day}T12:00:00+08:00`))
  ;[secretary, recorder, committee, department] = await Promise.all([
    secretary.elsewhere(testApp.app),
    recorder.elsewhere(testApp.app),
    committee.elsewhere(testApp.app),
    department.elsewhere(testApp.app),
  ])
}

beforeAll(async () => {
  testApp = await createTestApp()
  ;[branch, town, county] = [testApp.node('甲村党支部'), testApp.node('甲镇党委'), testApp.node('甲县委')]
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李阿普' })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬' })
  committee = await testApp.signIn('COMMITTEE_ADMIN', town, { name: '周丽萍' })
  department = await testApp.signIn('ORG_DEPARTMENT', county, { name: '何振华' })
  await registerMembers(secretary, branch, 4, { branchSince: '2010-01-01' })
})
afterAll(() => testApp.close())

let memberCount = 0
async function createMember(more: Parameters<typeof registerMembers>[3] = {}): Promise<Member> {
  memberCount += 1
  const name = `陶${'甲乙丙丁戊己庚辛壬癸'[memberCount % 10]}${'子丑寅卯辰巳'[Math.floor(memberCount / 10)]}`
  const [memberId = ''] = await registerMembers(secretary, branch, 1, { name, branchSince: '2010-01-01', ...more })
  return { memberId, name }
}

const buildChangeRequest = (member: Member, what: string, more: Answers = {}) =>
  branchCaseRequest(branch, 'standing', { member, what, ...('document' in more ? {} : { grounds: '走访了家属' }), ...more })
const openChange = (...what: Parameters<typeof buildChangeRequest>) => recorder.call(cases.openCase, buildChangeRequest(...what))
const getOpenError = async (...what: Parameters<typeof buildChangeRequest>) =>
  (await recorder.refusal(cases.openCase, buildChangeRequest(...what))).detail
const openAndApprove = async (...what: Parameters<typeof buildChangeRequest>) =>
  takeCaseStep(committee, town, (await openChange(...what)).id, 'approve')
const getRecord = ({ memberId }: Member) => secretary.call(getMember, { params: { organisationId: branch.id, memberId } })
const listTaskTitles = async (who: Person) => (await who.call(listMyTasks)).items.map(({ title }) => title.zh)
const findOnRoster = async ({ memberId }: Member, day: string) =>
  (await testApp.inside((ctx) => rosterOf(ctx, branch, { day }))).find((one) => one.memberId === memberId)

async function getLastDocumentText({ id: caseId, entries }: Awaited<ReturnType<typeof openChange>>): Promise<string> {
  const entryId = entries.findLast(({ paper }) => paper !== null)?.id ?? ''
  return readPdf((await secretary.ask(getCasePaper, { params: { organisationId: branch.id, caseId, entryId } })).body as Buffer).text
}

test('lost contact, suspension and removal are separate changes, each with its own document and date @main', async () => {
  await setDay('2027-03-01')
  const member = await createMember()
  expect(await getOpenError(member, 'SUSPENDED_LOST')).toContain('请先登记失去联系')
  expect(await getLastDocumentText(await openChange(member, 'LOST_CONTACT', { on: '2027-01-15' }))).toContain('党员状态变动登记表')
  expect(await getRecord(member)).toMatchObject({ contact: 'LOST_CONTACT', membership: 'NORMAL', counts: true })
  expect(await getOpenError(member, 'REMOVED_IDLE', { idleSince: '2026-01-01' })).toContain('失联不属于自行脱党')
  expect(await getOpenError(member, 'REMOVED_LOST')).toContain('先停止党籍')
  const invitation = `${member.name}仍处于失联状态，可研究停止党籍`
  await setDay('2027-07-14')
  expect(await listTaskTitles(secretary)).not.toContain(invitation)
  await setDay('2027-07-15')
  expect(await listTaskTitles(secretary)).toContain(invitation)
  const { id } = await openChange(member, 'SUSPENDED_LOST')
  expect(await listTaskTitles(secretary)).not.toContain(invitation)
  expect(await listTaskTitles(committee)).toContain('党员信息变更：待党委审批')
  expect(await getOpenError(member, 'SUSPENDED_LOST')).toContain('有未办结事项')
  await secretary.refusal(cases.takeStep, await caseStepRequest(secretary, branch, id, 'approve'))
  await takeCaseStep(committee, town, id, 'approve')
  expect([await findOnRoster(member, '2027-07-14'), await findOnRoster(member, '2027-07-15')]).toMatchObject([{ hasVote: true }, undefined])

  await setDay('2029-07-15')
  expect(await listTaskTitles(secretary)).toContain(`${member.name}仍处于失联状态，可研究除名`)
  const removal = await openChange(member, 'REMOVED_LOST')
  await holdResolutionMeeting(recorder, secretary, branch, `慰问${member.name}的家属`)
  await holdResolutionMeeting(recorder, secretary, branch, `对${member.name}予以除名`, 2)
  expect((await recorder.refusal(cases.takeStep, await caseStepRequest(recorder, branch, removal.id, 'voted'))).detail).toContain(
    '尚无已确认的党员大会决议通过',
  )
  await holdResolutionMeeting(recorder, secretary, branch, `对${member.name}予以除名`, 3)
  await takeCaseStep(recorder, branch, removal.id, 'voted')
  expect(await getLastDocumentText(await takeCaseStep(committee, town, removal.id, 'approve'))).toContain(
    '应到会有表决权4人，实到4人，赞成3人',
  )
  const { stage, changes } = await getRecord(member)
  expect([stage, ...changes.map(({ kind }) => kind)]).toEqual(['FORMER', 'REGISTERED', 'LOST_CONTACT', 'SUSPENDED', 'REMOVED'])
  expect(changes.at(-1)?.paper).toBe(`党籍变动批复 ${removal.number}`)
  expect(await getOpenError(member, 'RESTORED')).toContain('不支持此变更')
})

describe('waiting-period test vectors, checked through the API and in the PDFs', () => {
  test.each(standingVectors)('%s counted from %s is allowed from %s', async (what, since, first) => {
    await setDay(since > '2026-01-01' ? since : '2026-01-01')
    const member = await createMember()
    if (what === 'SUSPENDED_LOST') await openChange(member, 'LOST_CONTACT', { on: since })
    if (what === 'SUSPENDED_STUDY') await openChange(member, 'ABROAD', { on: since })
    if (what === 'REMOVED_LOST') {
      await openChange(member, 'LOST_CONTACT', { on: '2024-01-01' })
      await openAndApprove(member, 'SUSPENDED_LOST')
    }
    const more = what === 'REMOVED_IDLE' ? { idleSince: since } : {}
    const [from, day] = [formatDay(since, '-'), formatDay(first, '-')]
    const expectedText = new RegExp(`${from.zh}.+自${day.zh}起`)
    await setDay(addDays(first, -1))
    expect(await getOpenError(member, what, more)).toMatch(expectedText)
    await setDay(first)
    const { id, entries } = await openChange(member, what, more)
    expect(entries[0]?.answers['sum']).toMatchObject({ en: expect.stringMatching(`${from.en}.+${day.en}`) })
    if (what.startsWith('REMOVED')) {
      await holdResolutionMeeting(recorder, secretary, branch, `对${member.name}予以除名`)
      await takeCaseStep(recorder, branch, id, 'voted')
    }
    expect(await getLastDocumentText(await takeCaseStep(committee, town, id, 'approve'))).toMatch(expectedText)
  })
})

test('a restored member is not on the roster for the period of suspension', async () => {
  await setDay('2031-01-10')
  const member = await createMember()
  await createTestGroup(testApp, branch, '第一党小组', [member.memberId])
  await openChange(member, 'ABROAD', { on: '2030-12-01' })
  await openAndApprove(member, 'SUSPENDED_SETTLED')
  await setDay('2031-06-10')
  await openChange(member, 'BACK', { on: '2031-06-01' })
  await openAndApprove(member, 'RESTORED')
  expect(await getRecord(member)).toMatchObject({ membership: 'NORMAL', mobility: 'RESIDENT', counts: true, joinedOn: '2005-07-01' })
  expect(await findOnRoster(member, '2031-03-01')).toBeUndefined()
  expect((await findOnRoster(member, '2031-06-10'))?.groupId).toBe((await getRecord(member)).groupId)
})

test('a death takes effect on its date, and pending changes for the member can no longer be approved', async () => {
  await setDay('2032-01-10')
  const member = await createMember({ stage: 'PROBATIONARY', fullMemberOn: null })
  await openChange(member, 'LOST_CONTACT', { on: '2031-01-01' })
  const { id } = await openChange(member, 'SUSPENDED_LOST')
  expect(await getOpenError(member, 'DIED', { on: '2003-12-28' })).toContain('早于入党日期')
  await openAndApprove(member, 'DIED', { on: '2031-12-28' })
  expect([await findOnRoster(member, '2031-12-27'), await findOnRoster(member, '2031-12-28')]).toMatchObject([
    { probationary: true },
    undefined,
  ])
  expect((await committee.refusal(cases.takeStep, await caseStepRequest(committee, town, id, 'approve'))).detail).toContain('不支持此变更')
})

test('voting rights are suspended for a date range without recording a reason', async () => {
  await setDay('2032-05-10')
  const member = await createMember()
  const votes = (...days: string[]) => Promise.all(days.map(async (day) => (await findOnRoster(member, day))?.hasVote))
  await openAndApprove(member, 'RIGHTS_REST', { on: '2032-05-01', until: '2033-04-30', document: '金纪〔2032〕7号' })
  expect(await votes('2032-04-30', '2032-05-01', '2033-04-30', '2033-05-01')).toEqual([true, false, false, true])
  const stranger = sql`select members.rests_until(${branch.county}, ${member.memberId}, '2032-06-01', null) as until`
  expect(await transact(testApp.app.services.pool, (ctx) => ctx.get(stranger))).toEqual({ until: null })
  await setDay('2034-02-10')
  await openAndApprove(member, 'RIGHTS_REST', { on: '2034-02-01', until: '2035-01-31', document: '金纪〔2034〕2号' })
  await openAndApprove(member, 'RIGHTS_REST', { on: '2034-02-01', until: '2034-02-09', document: '金纪〔2034〕3号' })
  expect(await votes('2032-06-01', '2033-06-01', '2034-02-09', '2034-02-10')).toEqual([false, true, false, true])
})

test('a backdated suspension of voting rights leaves a later one in force', async () => {
  await setDay('2034-02-10')
  const member = await createMember()
  await openAndApprove(member, 'RIGHTS_REST', { on: '2034-02-01', until: '2035-01-31', document: '金纪〔2034〕4号' })
  await openAndApprove(member, 'RIGHTS_REST', { on: '2032-05-01', until: '2033-04-30', document: '金纪〔2032〕8号' })
  const rosters = await Promise.all(['2032-06-01', '2033-06-01', '2034-02-10'].map((day) => findOnRoster(member, day)))
  expect(rosters).toMatchObject([{ hasVote: false }, { hasVote: true }, { hasVote: false }])
})

describe('voiding the approval of a suspension of voting rights', () => {
  const suspend = (member: Member, on: string, until: string) =>
    openAndApprove(member, 'RIGHTS_REST', { on, until, document: '金纪〔2034〕9号' })
  const atTown = () => ({ person: committee, organisationId: town.id })
  const votes = (member: Member, ...days: string[]) => Promise.all(days.map(async (day) => (await findOnRoster(member, day))?.hasVote))
  async function voidSuspension(caseId: string) {
    const voided = await voidOwnStep(atTown(), caseId, '选错了党员')
    await settleMemberChanges(testApp)
    return voided
  }

  test('gives the vote back months later, also at a running meeting, voids the document and tells the member', async () => {
    await setDay('2034-02-10')
    const member = await createMember()
    const { id, entries } = await suspend(member, '2034-02-01', '2035-01-31')
    await setDay('2034-08-10')
    const own = await testApp.signIn('MEMBER', branch, member)
    const { params } = await beginThemeDay(recorder, branch)
    const hasVoteAtMeeting = async () =>
      (await secretary.call(getGathering, { params })).roster.find(({ memberId }) => memberId === member.memberId)?.hasVote
    expect(await hasVoteAtMeeting()).toBe(false)
    const { effects } = await previewOwnStep(atTown(), id)
    expect(effects.map(({ zh }) => zh).join()).toMatch(/《党籍变动批复》作废.*2034年2月1日至2035年1月31日的表决权/)
    const approval = { organisationId: branch.id, caseId: id, entryId: entries.at(-1)?.id ?? '' }
    expect(await secretary.call(cases.getCase, { params: { organisationId: branch.id, caseId: id } })).not.toHaveProperty('notice')
    expect((await secretary.refusal(voidStep, { params: approval, body: { reason: '选错了党员' } })).code).toBe('WRONG_STATE')

    expect((await voidSuspension(id)).state).toBe('ASKED')
    expect([await votes(member, '2034-02-01', '2035-01-31'), await hasVoteAtMeeting()]).toEqual([[true, true], true])
    expect(await getRecord(member)).toMatchObject({ counts: true, rightsSuspendedUntil: null, changes: [{ kind: 'REGISTERED' }] })
    expect((await secretary.ask(getCasePaper, { params: approval })).status).toBe(404)
    expect((await own.call(listNotifications)).items.map(({ body }) => body.zh).join()).toContain('已撤销')
  })

  test('restores the suspensions that it had shortened or replaced', async () => {
    const member = await createMember()
    await suspend(member, '2033-01-01', '2033-12-31')
    await suspend(member, '2034-03-01', '2035-02-28')
    const shortening = await suspend(member, '2033-06-01', '2033-06-02')
    const replacing = await suspend(member, '2034-03-01', '2034-03-02')
    const days = ['2032-12-31', '2033-12-31', '2034-01-01', '2034-08-10']
    await voidSuspension(shortening.id)
    expect(await votes(member, ...days)).toEqual([true, false, true, true])
    await voidSuspension(replacing.id)
    expect(await votes(member, ...days)).toEqual([true, false, true, false])
    expect(await getRecord(member)).toMatchObject({ counts: false, rightsSuspendedUntil: '2035-02-28' })
  })

  test('reaches a member who has since moved to another county', async () => {
    const [member, to] = [await createMember(), testApp.node('丙村党支部')]
    const { id } = await suspend(member, '2034-02-01', '2035-01-31')
    await testApp.inside((ctx) => transferMembersToBranch(ctx, branch, to, [member.memberId], { on: '2034-08-01', paper: '' }))
    await voidSuspension(id)
    expect(await votes(member, '2034-03-01')).toEqual([true])
    expect(await testApp.inside((ctx) => rosterOf(ctx, to, { day: '2034-08-10' }))).toMatchObject([{ hasVote: true }])
  })

  test('is the only approval that is voided in its case', async () => {
    const { id } = await openAndApprove(await createMember(), 'DIED', { on: '2034-08-01' })
    expect((await previewOwnStep(atTown(), id)).obstacle?.zh).toContain('变动记录')
  })
})

test('a new full member votes from the approval date, although seniority counts from the end of probation', async () => {
  await setDay('2034-09-10')
  const member = await createMember({ stage: 'PROBATIONARY', joinedOn: '2033-07-01', fullMemberOn: null })
  const decision = { kind: 'MADE_FULL', on: '2034-07-01', approvedOn: '2034-09-10', paper: '批复' } as const
  await testApp.inside((ctx) => changeMemberStatus(ctx, testApp.app.services, branch.county, member.memberId, decision))
  expect([await findOnRoster(member, '2034-09-09'), await findOnRoster(member, '2034-09-10')]).toMatchObject([
    { hasVote: false },
    { hasVote: true },
  ])
})

test('a disposition goes through hearing, correction period, request to resign and removal, and is overturned on appeal', async () => {
  await setDay('2035-01-31')
  const identityNumber = nextApplicantIdentityNumber()
  const member = await createMember({ identityNumber })
  const own = await testApp.signIn('MEMBER', branch, member)
  const province = await testApp.signIn('ORG_DEPARTMENT', '省委', { name: '段永康' })
  const { id } = await secretary.call(
    cases.openCase,
    branchCaseRequest(branch, 'disposition', { member, grounds: '长期不参加学习', measure: 'MEND' }),
  )
  await (await testApp.signIn('MEMBER', branch, await createMember())).refusal(cases.getMyCase, { params: { caseId: id } })
  const takeMemberStep = async (step: string, answers: Answers) => {
    const self = await own.elsewhere(testApp.app)
    const { entries } = await self.call(cases.getMyCase, { params: { caseId: id } })
    return self.call(cases.moveMyCase, { params: { caseId: id, entryId: randomUUID() }, body: { step, answers, seen: entries.length } })
  }
  const pass = async (title: string) => {
    await holdResolutionMeeting(recorder, secretary, branch, title)
    await takeCaseStep(secretary, branch, id, 'voted')
    return takeCaseStep(committee, town, id, 'approve')
  }
  const isNotDropped = async () =>
    secretary.refusal(cases.takeStep, await caseStepRequest(secretary, branch, id, 'withdraw', { reason: '算了' }))
  expect(await listTaskTitles(own)).toContain('不合格党员组织处置：提交说明或申辩')
  await takeMemberStep('answer', { view: '家里有病人' })
  await takeCaseStep(committee, town, id, 'allow')
  await pass(`对${member.name}限期改正`)
  const tooLong = await caseStepRequest(secretary, branch, id, 'giveTime', { mendBy: '2036-02-01' })
  expect((await secretary.refusal(cases.takeStep, tooLong)).detail).toContain('最迟至2036年1月31日')
  expect(await getLastDocumentText(await takeCaseStep(secretary, branch, id, 'giveTime', { mendBy: '2036-01-31' }))).toContain(
    '2036年1月31日前改正',
  )
  expect(await getRecord(member)).toMatchObject({ counts: true })

  await setDay('2036-02-02')
  await runJobToEnd(testApp.app, 'cases.keepTime')
  await takeCaseStep(secretary, branch, id, 'notMended', { grounds: '仍不参加', measure: 'PERSUADE' })
  await takeMemberStep('answer', { view: '不同意' })
  await takeCaseStep(committee, town, id, 'allow')
  await pass(`劝${member.name}退党`)
  await takeCaseStep(department, county, id, 'confirm')
  await takeCaseStep(secretary, branch, id, 'stays')
  await isNotDropped()
  await secretary.refusal(cases.takeStep, await caseStepRequest(secretary, branch, id, 'voted'))
  await pass(`对${member.name}予以除名`)
  await takeCaseStep(department, county, id, 'confirm')
  await isNotDropped()
  await takeCaseStep(secretary, branch, id, 'doubt', { reason: '他认错了' })
  expect(await listTaskTitles(department)).toContain('不合格党员组织处置：支部建议不再处置，待组织部门决定')
  await takeCaseStep(department, county, id, 'insist', { reason: '仍不参加' })
  expect(await getRecord(member)).toMatchObject({ stage: 'FULL' })
  const { entries } = await takeCaseStep(secretary, branch, id, 'removed')
  expect(await getRecord(member)).toMatchObject({ stage: 'FORMER' })
  const paper = await (await own.elsewhere(testApp.app)).ask(getMyCasePaper, { params: { caseId: id, entryId: entries.at(-1)?.id ?? '' } })
  expect(readPdf(paper.body as Buffer).text).toContain('2036年4月2日前）申诉')

  await setDay('2036-03-01')
  const forged = {
    params: { organisationId: branch.id, caseId: randomUUID() },
    body: admissionApplication(member.name, '2036-03-01', identityNumber),
  }
  expect((await secretary.refusal(cases.openCase, forged)).code, 'a new application cannot cancel the right to appeal').toBe(
    'IDENTITY_NUMBER_TAKEN',
  )
  await takeMemberStep('appeal', { appeal: '我请过假' })
  await department.refusal(cases.takeStep, await caseStepRequest(department, county, id, 'uphold', { reason: '无误' }))
  await takeCaseStep(await province.elsewhere(testApp.app), testApp.node('省委'), id, 'overturn', { reason: '确有请假' })
  expect(await getRecord(member)).toMatchObject({ stage: 'FULL', membership: 'NORMAL', counts: true })
})

describe('safeguards', () => {
  const called = async (name: string): Promise<Member> => ({ ...(await createMember({ name })), name })
  const idle = (member: Member) => openChange(member, 'REMOVED_IDLE', { idleSince: '2036-01-01' })
  const sent = async (who: Person, at: Node, ...step: [caseId: string, step: string, answers?: Answers]) =>
    who.ask(cases.takeStep, await caseStepRequest(who, at, ...step))
  const proposed = async (by: Person, member: Member) =>
    (await by.call(cases.openCase, branchCaseRequest(branch, 'disposition', { member, grounds: '长期不参加学习', measure: 'REMOVE' }))).id
  beforeAll(() => setDay('2037-03-01'))

  test.each([
    ['岩温', '对岩温罕予以除名', '岩温罕'],
    ['岩香', '慰问岩香，对玉罕予以除名', '玉罕'],
    ['岩龙', '对岩龙予以除名', '岩龙'],
    ['岩坎', '对岩坎不予除名', '玉香'],
  ])('rejects a vote about another person or against the measure: %s and “%s”', async (name, title, other) => {
    await called(other)
    const { id, number } = await idle(await called(name))
    await holdResolutionMeeting(recorder, secretary, branch, title)
    expect((await sent(recorder, branch, id, 'voted')).status).toBe(409)
    await holdResolutionMeeting(recorder, secretary, branch, `对${name}（编号${number.slice(-4)}）予以除名`)
    await takeCaseStep(recorder, branch, id, 'voted')
  })

  test('a vote to ask a member to resign does not count as a voluntary resignation', async () => {
    const member = await createMember()
    await holdResolutionMeeting(recorder, secretary, branch, `劝${member.name}退党`)
    expect((await sent(recorder, branch, (await openChange(member, 'RESIGNED')).id, 'voted')).status).toBe(409)
  })

  test('a vote cannot be approved if the corrected record shows that it failed', async () => {
    const member = await createMember()
    const { id } = await idle(member)
    const { id: gatheringId, agenda } = await holdResolutionMeeting(recorder, secretary, branch, `对${member.name}予以除名`)
    await takeCaseStep(recorder, branch, id, 'voted')
    const body = { field: 'votes' as const, of: agenda[0]?.id ?? '', new: '1 0 0', reason: '票数抄错了' }
    const params = { organisationId: branch.id, gatheringId, amendmentId: randomUUID() }
    await withApproval(committee, () => secretary.call(amendGathering, { params, body }))
    expect((await sent(committee, town, id, 'approve')).body).toMatchObject({ detail: expect.stringContaining('更正后') })
  })

  test('a vote holds after its day is corrected, and the approval then prevents voiding the record', async () => {
    const member = await createMember()
    const { id } = await idle(member)
    const { id: gatheringId } = await holdResolutionMeeting(recorder, secretary, branch, `对${member.name}予以除名`)
    await takeCaseStep(recorder, branch, id, 'voted')
    const params = { organisationId: branch.id, gatheringId }
    const body = { field: 'heldOn' as const, new: addDays(dayOf(new Date()), -1), reason: '日期填错' }
    const correction = { params: { ...params, amendmentId: randomUUID() }, body }
    await withApproval(committee, () => secretary.call(amendGathering, correction))
    await takeCaseStep(committee, town, id, 'approve')
    expect((await secretary.refusal(voidGathering, { params, body: { reason: '并未召开' } })).detail).toContain('已依据本次会议作出决定')
  })

  test('lost contact cannot be dated before a meeting that the member attended', async () => {
    const member = await createMember()
    await holdResolutionMeeting(recorder, secretary, branch, '修路')
    expect(await getOpenError(member, 'LOST_CONTACT', { on: '2036-01-01' })).toContain('参加组织生活，失去联系日期不得早于')
  })

  test('the approver is warned of a death dated before a meeting that the member attended', async () => {
    const member = await createMember()
    await holdResolutionMeeting(recorder, secretary, branch, '修路')
    const { id: caseId } = await openChange(member, 'DIED', { on: '2025-01-01' })
    const { warnings } = await committee.call(cases.getCase, { params: { organisationId: town.id, caseId } })
    expect(warnings).toMatchObject([{ zh: expect.stringContaining('参加组织生活') }])
    await takeCaseStep(committee, town, caseId, 'approve')
  })

  test('the secretary cannot end a suspended membership without approval', async () => {
    const { memberId } = await createMember({ membership: 'SUSPENDED' })
    const body = {
      stage: 'FORMER',
      membership: 'TERMINATED',
      joinedOn: '2005-07-01',
      fullMemberOn: '2006-07-01',
      reason: '录错了',
    } as const
    expect((await secretary.refusal(putStanding, { params: { organisationId: branch.id, memberId }, body })).code).toBe('AGREEMENT_NEEDED')
  })

  test.each([
    { contact: 'LOST_CONTACT', lostContactSince: '2030-01-01' },
    { mobility: 'ABROAD' },
    { joinedOn: '2004-07-01' },
    { stage: 'FORMER', membership: 'TERMINATED' },
  ] as const)('correcting %o needs a reason and approval by the superior, and is recorded in the change ledger', async (axes) => {
    const { identityNumber } = memberBody()
    const member = await createMember({ identityNumber })
    const params = { organisationId: branch.id, memberId: member.memberId }
    const body = memberBody({ name: member.name, identityNumber, version: 1, ...axes })
    expect((await secretary.refusal(putMember, { params, body })).fields).toMatchObject([{ path: 'body.reason' }])
    const { code, detail } = await secretary.refusal(putMember, { params, body: { ...body, reason: '抄错了行' } })
    expect([code, detail]).toEqual(['AGREEMENT_NEEDED', expect.stringContaining('抄错了行')])
    await withApproval(committee, () => secretary.call(putStanding, { params, body: { ...axes, reason: '抄错了行' } }))
    const kind = 'stage' in axes ? 'CORRECTED_OUT' : 'CORRECTED'
    expect(await getRecord(member)).toMatchObject({ ...axes, changes: [{ kind: 'REGISTERED' }, { kind, paper: '抄错了行' }] })
  })

  test('a correction that is based on an old status is refused', async () => {
    const params = { organisationId: branch.id, memberId: (await createMember()).memberId }
    await expectNoLostUpdate({
      readVersion: async () => (await secretary.call(getMember, { params })).standingVersion,
      async save(which, version) {
        const input = { params, body: { joinedOn: `2004-0${which + 1}-01`, reason: '抄错了行', version } }
        await withApproval(committee, () => secretary.call(putStanding, input)).catch(() => {})
        return secretary.ask(putStanding, input)
      },
    })
  })

  test("the proposer of a disposition cannot enter the member's response", async () => {
    const id = await proposed(secretary, await createMember())
    expect((await sent(secretary, branch, id, 'answer', { view: '没有意见' })).body).toMatchObject({ code: 'SAME_PERSON' })
    await takeCaseStep(recorder, branch, id, 'answer', { view: '家里有病人' })
  })

  test('a member with a pending decision cannot be transferred, by letter or by the superior of both branches', async () => {
    const member = await createMember()
    const caseId = await requestTransfer({ who: recorder, at: branch }, member, testApp.node('乙镇党委'))
    const id = await proposed(secretary, member)
    const move = {
      params: { organisationId: town.id, memberId: member.memberId },
      body: { branchId: testApp.node('乙村党支部').id, since: '2037-03-01' },
    }
    for (const { body } of [await sent(committee, town, caseId, 'approve'), await committee.ask(transferMember, move)])
      expect.soft(body).toMatchObject({ detail: expect.stringContaining('未办结') })
    await takeCaseStep(secretary, branch, id, 'withdraw', { reason: '查无实据' })
    await takeCaseStep(committee, town, caseId, 'approve')
  })

  test('a voted change can still be approved after a split or merger moves the member', async () => {
    const member = await createMember()
    const { id } = await idle(member)
    await holdResolutionMeeting(recorder, secretary, branch, `对${member.name}予以除名`)
    await takeCaseStep(recorder, branch, id, 'voted')
    const into = testApp.node('乙村党支部')
    await testApp.inside((ctx) => transferMembersToBranch(ctx, branch, into, [member.memberId], { on: '2037-03-01', paper: '党组织拆分' }))
    expect((await sent(committee, town, id, 'approve')).status).toBe(200)
  })

  test('an officer cannot withdraw a case about themselves', async () => {
    const member = await createMember()
    const own = await testApp.signIn('RECORDER', branch, member)
    const rest = await openChange(member, 'RIGHTS_REST', { on: '2037-03-01', until: '2038-02-28', document: '金纪〔2037〕1号' })
    for (const id of [await proposed(secretary, member), rest.id])
      expect.soft((await sent(own, branch, id, 'withdraw', { reason: '不必了' })).body).toMatchObject({ code: 'SAME_PERSON' })
  })
})

test("a death closes the member's undecided disposition and status change", async () => {
  const member = await createMember()
  const request = branchCaseRequest(branch, 'disposition', { member, grounds: '长期不参加组织生活', measure: 'MEND' })
  const opened = [await secretary.call(cases.openCase, request), await openChange(member, 'RESIGNED')]
  await openAndApprove(member, 'DIED', { on: '2025-12-28' })
  await testApp.catchUp()
  await runQueuedJobs(testApp.app, 'cases.applyDeparture')
  const closed = opened.map(({ id }) => secretary.call(cases.getCase, { params: { organisationId: branch.id, caseId: id } }))
  expect((await Promise.all(closed)).map(({ state }) => state)).toEqual(['DROPPED', 'WITHDRAWN'])
})
