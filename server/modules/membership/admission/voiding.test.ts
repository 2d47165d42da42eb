/** Tests that a wrong step of an admission can be taken back, with what it wrote into the member record. */
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { openCase } from '#contract/core/cases'
import { getMember, transferMember } from '#contract/directory/members'
import { listAdmissions } from '#contract/membership/admission'
import { rosterOf } from '#modules/directory/members'
import { sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { createTestApp, type TestApp } from '#test-app'
import {
  type AdmissionActors,
  advanceAdmission,
  applyForAdmission,
  readAdmission,
  receiveBooks,
  settleAdmissions,
} from '../../../test/drivers/admission.ts'
import { correctChange, previewOwnStep, recordStatusChange, settleMemberChanges, voidOwnStep } from '../../../test/drivers/corrections.ts'
import { branchCaseRequest, takeCaseStep } from '../../../test/drivers/standing.ts'

const stepNumber = { filing: 4, assignMentors: 5, approval: 17, report: 18, place: 19, fullApproval: 24, archive: 25 }
let testApp: TestApp
let actors: AdmissionActors

vi.setConfig({ testTimeout: 180_000 })

beforeAll(async () => {
  testApp = await createTestApp()
  const [branch, committee] = [testApp.node('甲村党支部'), testApp.node('甲镇党委')]
  const [secretary, recorder] = [await testApp.signIn('BRANCH_SECRETARY', branch), await testApp.signIn('RECORDER', branch)]
  actors = { app: testApp.app, branch, committee, secretary, recorder, admin: await testApp.signIn('COMMITTEE_ADMIN', committee) }
  await testApp.addMembers(branch, 3)
  await receiveBooks(actors)
})
afterAll(() => testApp.close())

const atBranch = () => ({ person: actors.secretary, organisationId: actors.branch.id })
const atCommittee = () => ({ person: actors.admin, organisationId: actors.committee.id })

/** Reads what an admission shows, and what it has stored about its candidate. */
async function snapshot(id: string) {
  const { memberId, stateWords, next, stages, papers, acts } = await readAdmission(actors, id)
  const { version: _version, ...member } = await actors.secretary.call(getMember, {
    params: { organisationId: actors.branch.id, memberId },
  })
  const stored = await testApp.inside((ctx) =>
    ctx.get(sql`
      select m.earlier_stages, w.state, w.ask_on, w.admitted_on, (select count(*)::int from members.change where member_id = m.id) as changes
      from admission.way w join members.member m on m.id = w.member_id where w.id = ${id}`),
  )
  return { stateWords, next, stages, papers, acts, member, stored }
}

test('a voided filing returns the candidate to the earlier stage, and can be made again', async () => {
  const { id } = await applyForAdmission(actors, '误录试一', '2022-01-10')
  await advanceAdmission(actors, id, stepNumber.filing)
  const before = await snapshot(id)
  await advanceAdmission(actors, id, stepNumber.assignMentors)
  const after = await snapshot(id)
  await voidOwnStep(atCommittee(), id)
  expect(await snapshot(id)).toEqual(before)
  await advanceAdmission(actors, id, stepNumber.assignMentors)
  expect(await snapshot(id)).toEqual(after)
})

test('a wrong approval is voided with its ledger entry once the later steps are, for admission and for full membership', async () => {
  const { id, memberId } = await applyForAdmission(actors, '误录试二', '2022-01-10')
  await advanceAdmission(actors, id, stepNumber.approval)
  const beforeApproval = await snapshot(id)
  await advanceAdmission(actors, id, stepNumber.place)
  await expect(correctChange(actors, memberId, 'ADMITTED')).rejects.toThrow(/须先撤销该步骤/)
  await voidOwnStep(atCommittee(), id)
  expect((await previewOwnStep(atCommittee(), id)).obstacle?.zh).toContain('变动记录')
  await correctChange(actors, memberId, 'ADMITTED')
  await settleMemberChanges(testApp)
  expect(await snapshot(id)).toEqual(beforeApproval)
  await advanceAdmission(actors, id, stepNumber.fullApproval)
  const beforeFull = await snapshot(id)
  await advanceAdmission(actors, id, stepNumber.archive)
  await correctChange(actors, memberId, 'MADE_FULL')
  await settleMemberChanges(testApp)
  expect(await snapshot(id)).toEqual(beforeFull)
})

test('a voided suspension gives no vote for the days before full membership was approved', async () => {
  const { id, memberId, name } = await applyForAdmission(actors, '误录试权', '2022-01-10')
  const { next } = await advanceAdmission(actors, id, stepNumber.fullApproval)
  const approvedOn = addDays(next?.earliest?.day ?? '', 20)
  await advanceAdmission(actors, id, stepNumber.archive, approvedOn)
  const on = addDays(approvedOn, -10)
  const answers = { member: { memberId, name }, what: 'RIGHTS_REST', on, until: addDays(on, 365), document: '金纪〔2024〕1号' }
  const suspension = await actors.secretary.call(openCase, branchCaseRequest(actors.branch, 'standing', answers))
  await takeCaseStep(actors.admin, actors.committee, suspension.id, 'approve')
  await voidOwnStep(atCommittee(), suspension.id)
  await settleMemberChanges(testApp)
  const hasVote = async (day: string) =>
    (await testApp.inside((ctx) => rosterOf(ctx, actors.branch, { day }))).find((each) => each.memberId === memberId)?.hasVote
  expect([await hasVote(addDays(approvedOn, -1)), await hasVote(approvedOn)]).toEqual([false, true])
})

test('a voided death does not prevent voiding an earlier step, and the admission still moves with its candidate', async () => {
  const { id, memberId, name } = await applyForAdmission(actors, '误录试三', '2022-01-10')
  await advanceAdmission(actors, id, stepNumber.place + 1)
  await recordStatusChange(actors, { memberId, name }, 'DIED', { on: dayOf(new Date()) })
  await settleMemberChanges(testApp)
  await correctChange(actors, memberId, 'DIED')
  await settleMemberChanges(testApp)
  await voidOwnStep(atBranch(), id)
  const to = testApp.node('乙村党支部')
  await actors.admin.call(transferMember, {
    params: { organisationId: actors.committee.id, memberId },
    body: { branchId: to.id, since: dayOf(new Date()) },
  })
  await settleAdmissions(testApp.app)
  const { items } = await actors.admin.call(listAdmissions, { params: { organisationId: to.id }, query: {} })
  expect(items).toMatchObject([{ memberId, next: { number: stepNumber.place } }])
  await voidOwnStep(atCommittee(), items[0]?.id ?? '')
  const moved = await actors.admin.call(listAdmissions, { params: { organisationId: to.id }, query: {} })
  expect(moved.items).toMatchObject([{ next: { number: stepNumber.report } }])
})
