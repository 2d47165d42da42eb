/** Tests the meetings that a township committee holds for its own seat holders. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { askLeave, putAttendance } from '#contract/party-life/attendance'
import { me } from '#contract/portal/identity'
import * as meetings from '#contract/party-life/meetings'
import { listNotifications } from '#contract/portal/notifications'
import { putChange } from '#contract/directory/organisations'
import { putFeed } from '#contract/portal/papers'
import { amendGathering, confirmGathering, putRecord } from '#contract/party-life/record'
import { putStudyPlan } from '#contract/party-life/study'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, addMonths, dayOf } from '#rules'
import { earlierToday } from '../../../test/drivers/gathering.ts'

const today = dayOf(new Date())
let testApp: TestApp
let clerk: Person
let seated: string[]
beforeAll(async () => {
  testApp = await createTestApp()
  clerk = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
  seated = [...(await testApp.addMembers('甲村党支部', 4)).slice(0, 2), ...(await testApp.addMembers('乙村党支部', 3)).slice(0, 1)]
})
afterAll(() => testApp.close())

const organisationId = () => testApp.node('甲镇党委').id
const termRequest = (memberIds: readonly string[]) => ({
  params: { organisationId: organisationId(), changeId: randomUUID() },
  body: {
    documentNo: `甲党发〔2026〕${memberIds.length}号`,
    decidedOn: addDays(today, -30),
    effectiveOn: addDays(today, -30),
    change: {
      kind: 'TERM' as const,
      term: {
        seq: 1,
        startOn: addDays(today, -30),
        nominalEndOn: addMonths(today, 60),
        extendedTo: null,
        seats: memberIds.map((memberId, n) => ({
          role: n === 0 ? ('书记' as const) : ('委员' as const),
          memberId,
          name: '-',
          from: addDays(today, -30),
          until: null,
          source: 'ELECTED' as const,
        })),
      },
    },
  },
})
const assignSeats = (memberIds: readonly string[]) => clerk.call(putChange, termRequest(memberIds))
const planBody = (kind: 'COMMITTEE_MEETING' | 'THEME_DAY' | 'THEORY_STUDY', at = new Date(Date.now() + 3 * 86_400_000).toISOString()) => ({
  title: '党委会',
  segments: [{ id: randomUUID(), kind }],
  mode: 'ONSITE' as const,
  plannedStart: at,
})

test('the clerk plans a meeting, seat holders from any branch are notified, and one of them confirms the record', async () => {
  const params = { organisationId: organisationId(), gatheringId: randomUUID() }
  expect((await clerk.ask(meetings.putGathering, { params, body: planBody('COMMITTEE_MEETING') })).body).toMatchObject({
    code: 'KIND_NOT_APPLICABLE',
  })
  const [memberId = '', other = '', far = ''] = seated
  const member = await testApp.signIn('MEMBER', '甲村党支部', { memberId, name: '白世志' })
  await testApp.signIn('MEMBER', '乙村党支部', { memberId: far, name: '黄开才' })
  await assignSeats(seated)
  expect((await clerk.ask(meetings.putGathering, { params, body: planBody('THEME_DAY') })).body).toMatchObject({
    code: 'KIND_NOT_APPLICABLE',
  })
  await clerk.call(meetings.putGathering, { params, body: planBody('COMMITTEE_MEETING') })
  const { roster } = await clerk.call(meetings.notifyGathering, { params })
  expect(roster.map((row) => row.memberId).sort()).toEqual([...seated].sort())
  expect((await member.call(listNotifications)).items.map(({ title }) => title.zh)).toContain('会议通知：党委会')

  // A seat comes with a post that can open the meeting.
  const { posts } = await member.call(me)
  expect(posts.find((post) => post.organisationId === organisationId())?.roleName.zh).toBe('班子成员')
  const asSeated = member.as(posts.find((post) => post.organisationId === organisationId())?.id ?? '')
  expect((await asSeated.call(meetings.getGathering, { params })).title).toBe('党委会')
  await asSeated.call(askLeave, { params: { ...params, memberId }, body: { reason: 'WORK_DUTY' } })
  // The committee's clerk is notified of leave requests.
  expect((await clerk.call(listNotifications)).items.map(({ kind }) => kind)).toContain('meetings.leave')

  const startedParams = { organisationId: organisationId(), gatheringId: randomUUID() }
  const at = earlierToday()
  await clerk.call(meetings.putGathering, { params: startedParams, body: planBody('COMMITTEE_MEETING', at) })
  await clerk.call(meetings.startGathering, { params: startedParams, body: { at } })
  const rows = seated.map((id) => ({ memberId: id, state: 'PRESENT_ONSITE' as const, deviceAt: new Date().toISOString() }))
  const { version } = await clerk.call(putAttendance, { params: startedParams, body: { rows } })
  const item = { id: randomUUID(), title: '村干部任用' }
  const vote = { itemId: item.id, title: item.title, ballot: 'HANDS' as const, agree: 2, against: 0, abstain: 0 }
  const resolutions = [vote, { ...vote, kind: 'CADRE' as const }]
  const record = {
    actualStart: at,
    actualEnd: new Date().toISOString(),
    hostId: other,
    agenda: [item],
    minutes: '研究换届。',
    resolutions,
    version,
  }
  // Only branches vote on admissions.
  const admission = { ...record, resolutions: [{ ...vote, kind: 'ADMISSION' as const }] }
  expect(await clerk.refusal(putRecord, { params: startedParams, body: admission })).toMatchObject({
    fields: [{ path: 'body.resolutions.0.kind' }],
  })
  const written = await clerk.call(putRecord, { params: startedParams, body: record })
  expect(written.confirmers.map(({ name }) => name)).toContain('白世志')
  expect(await clerk.refusal(confirmGathering, { params: startedParams, body: { version: written.version } })).toMatchObject({
    code: 'SAME_PERSON',
  })
  const confirmed = await asSeated.call(confirmGathering, { params: startedParams, body: { version: written.version } })
  // The quorum rule for branch committees does not apply here.
  expect(confirmed).toMatchObject({
    state: 'CONFIRMED',
    verdicts: [{ valid: true, eligible: 3, ruleId: null, reads: 'NO_MINIMUM' }],
    resolutions: [
      { passed: true, ruleId: 'MEET-COMMITTEE-PASS' },
      { passed: true, ruleId: 'CADRE-QUORUM' },
    ],
  })

  // The approval request goes to the superior, because seat holders cannot approve amendments.
  const above = await testApp.signIn('COMMITTEE_ADMIN', '甲县委')
  const amendment = {
    params: { ...startedParams, amendmentId: randomUUID() },
    body: { field: 'minutes' as const, new: '研究了换届。', reason: '漏字' },
  }
  expect(await clerk.refusal(amendGathering, amendment)).toMatchObject({ code: 'AGREEMENT_NEEDED' })
  await testApp.catchUp()
  const countApprovalRequests = async (person: Person) =>
    (await person.call(listNotifications)).items.filter(({ kind }) => kind === 'identity.toAgree').length
  expect([await countApprovalRequests(above), await countApprovalRequests(member)]).toEqual([1, 0])

  // A member who loses the seat loses access.
  await assignSeats(seated.slice(1))
  expect((await asSeated.ask(meetings.getGathering, { params })).status).toBe(403)
})

test('the clerk cannot plan a gathering for a branch', async () => {
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  expect(await clerk.refusal(meetings.putGathering, { params, body: planBody('THEME_DAY') })).toMatchObject({ status: 403 })
})

test('only a committee can hold theory study, and its clerk sets the study plan', async () => {
  const params = { organisationId: organisationId(), gatheringId: randomUUID() }
  await clerk.call(meetings.putGathering, { params, body: planBody('THEORY_STUDY') })
  expect((await clerk.call(meetings.notifyGathering, { params })).roster.every(({ memberId }) => seated.includes(memberId))).toBe(true)
  const items = [{ id: randomUUID(), packId: null, title: '乡村振兴', minutes: 60 }]
  expect(await clerk.call(putStudyPlan, { params, body: { items, version: 0 } })).toMatchObject({ minutes: 60, mayChange: true })
  const branch = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const refused = await secretary.ask(meetings.putGathering, { params: branch, body: planBody('THEORY_STUDY') })
  expect(refused.body).toMatchObject({ code: 'KIND_NOT_APPLICABLE' })
})

test("a committee seat gives access to the committee's meetings but not to those of its branches", async () => {
  const asSeated = await testApp.signIn('GUEST', '甲镇党委', { memberId: seated[2] ?? '' })
  const secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  const own = { organisationId: organisationId(), gatheringId: randomUUID() }
  const params = { organisationId: testApp.node('甲村党支部').id, gatheringId: randomUUID() }
  await clerk.call(meetings.putGathering, { params: own, body: planBody('COMMITTEE_MEETING') })
  await secretary.call(meetings.putGathering, { params, body: planBody('THEME_DAY') })

  expect((await asSeated.ask(meetings.getGathering, { params })).status).toBe(404)
  const { items } = await asSeated.call(meetings.listGatherings, { params: { organisationId: organisationId() } })
  expect(items.map(({ id }) => id)).toContain(own.gatheringId)
  expect(items.map(({ id }) => id)).not.toContain(params.gatheringId)
  const feed = { token: 'a'.repeat(43), organisationId: params.organisationId, label: '手机' }
  expect((await asSeated.ask(putFeed, { params: { feedId: randomUUID() }, body: feed })).status).toBe(404)
})

test("a member from outside the committee's subtree cannot be given a seat", async () => {
  const above = await testApp.signIn('ORG_DEPARTMENT', '省委')
  const elsewhere = await testApp.addMembers('丙村党支部', 1)
  const refused = await above.refusal(putChange, termRequest(elsewhere))
  expect(refused).toMatchObject({ code: 'CHANGE_NOT_POSSIBLE', title: expect.stringContaining('先转入组织关系') as string })
})
