/** Tests that a merge leaves no open gatherings, posts or registrations at the dissolved branch. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { listToRing } from '#contract/party-life/duties'
import { listFloating, putRegistration } from '#contract/party-life/floating'
import { listNotifications } from '#contract/portal/notifications'
import { listPosts } from '#contract/portal/posts'
import { putMember } from '#contract/directory/members'
import * as meetings from '#contract/party-life/meetings'
import { confirmGathering, putRecord } from '#contract/party-life/record'
import { previewChange, putChange } from '#contract/directory/organisations'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { departureBody } from '../../../test/drivers/floating.ts'
import { beginThemeDay } from '../../../test/drivers/gathering.ts'
import { memberBody } from '../../../test/drivers/membership.ts'

const today = dayOf(new Date())
let testApp: TestApp
let secretary: Person
let town: Person
let memberIds: string[]
beforeAll(async () => {
  testApp = await createTestApp()
  memberIds = await testApp.addMembers('甲村党支部', 4)
  await testApp.addMembers('乙村党支部', 3)
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', { memberId: memberIds[0] ?? '' })
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
})
afterAll(() => testApp.close())

test('a merge previews open work, cancels future gatherings, ends posts, moves registrations and blocks new members', async () => {
  const [from, into] = [testApp.node('甲村党支部'), testApp.node('乙村党支部')]
  const params = { organisationId: from.id, gatheringId: randomUUID() }
  const segments = [{ id: randomUUID(), kind: 'THEME_DAY' as const }]
  const plannedStart = `${addDays(today, 9)}T14:00:00+08:00`
  const plan = { params, body: { title: '冬至看望老党员', segments, mode: 'ONSITE' as const, plannedStart } }
  await secretary.call(meetings.putGathering, plan)
  await secretary.call(meetings.notifyGathering, { params })
  const begun = await beginThemeDay(secretary, from)
  const away = { organisationId: from.id, registrationId: randomUUID() }
  await secretary.call(putRegistration, { params: away, body: departureBody(memberIds[1] ?? '') })

  const document = {
    documentNo: '甲组〔2026〕1号',
    decidedOn: today,
    effectiveOn: today,
    change: { kind: 'MERGE' as const, into: into.id },
  }
  const preview = await town.call(previewChange, { params: { organisationId: from.id }, body: document })
  expect(preview.effects.map(({ zh }) => zh).join('')).toContain('已安排的1次活动将取消，并告知已通知人员')
  expect(preview.blockers.map(({ zh }) => zh).join('')).toContain('1次活动已到召开时间但无会议记录')
  const { version, roster } = begun.gathering
  const ended = {
    actualStart: begun.at,
    actualEnd: new Date().toISOString(),
    hostId: roster[0]?.memberId ?? '',
    agenda: [],
    minutes: '看望了老党员。',
    version,
  }
  await secretary.call(putRecord, { params: begun.params, body: ended })

  const decide = { params: { organisationId: from.id, changeId: randomUUID() }, body: document }
  const department = await testApp.signIn('ORG_DEPARTMENT', '甲县委')
  await withApproval(department, () => town.call(putChange, decide))
  await testApp.catchUp()

  expect(await town.call(meetings.getGathering, { params })).toMatchObject({
    state: 'CANCELLED',
    cancelReason: expect.stringContaining('已并入乙村党支部'),
  })
  const notices = (await secretary.call(listNotifications)).items
  expect(notices.map(({ title }) => title.zh)).toEqual(expect.arrayContaining([expect.stringContaining('活动取消'), '甲村党支部已撤销']))
  // The superior gets a link to each record that it must now confirm.
  const confirmRequests = (await town.call(listNotifications)).items.filter(({ kind }) => kind === 'meetings.toConfirm')
  expect(confirmRequests.map(({ href }) => href)).toEqual([`/meetings/${from.id}/${begun.params.gatheringId}`])
  // Members who must be phoned about the cancellation appear on the new branch's call list.
  const recorder = await testApp.signIn('RECORDER', into)
  const { items: toRing } = await recorder.call(listToRing, { params: { organisationId: into.id } })
  expect(toRing).toMatchObject([
    { id: params.gatheringId, calledOff: true, people: expect.arrayContaining([expect.objectContaining({ memberId: memberIds[2] })]) },
  ])
  expect(notices.find(({ title }) => title.zh.startsWith('活动取消'))?.href, 'the link leads to an accessible page').toBe('/meetings')
  expect((await town.call(listPosts, { params: { organisationId: from.id } })).items).toEqual([])
  const atHome = await town.call(listFloating, { params: { organisationId: into.id }, query: {} })
  expect(atHome.items.map(({ id }) => id)).toContain(away.registrationId)

  const member = { params: { organisationId: from.id, memberId: randomUUID() }, body: memberBody() }
  expect(await town.refusal(putMember, member)).toMatchObject({ status: 409, code: 'ENDED' })
  // The superior confirms the remaining record.
  const { version: last } = await town.call(meetings.getGathering, { params: begun.params })
  expect(await town.call(confirmGathering, { params: begun.params, body: { version: last } })).toMatchObject({ state: 'CONFIRMED' })
})
