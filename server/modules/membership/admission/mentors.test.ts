/** Tests an admission whose mentors, introducers or applicant change while it is open. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { takeStep } from '#contract/core/cases'
import { getMember, putMember, transferMember } from '#contract/directory/members'
import { getAdmissionFile } from '#contract/membership/admission'
import { listMyTasks } from '#contract/portal/tasks'
import { suspendVotingRights } from '#modules/directory/members'
import type { Member } from '#procedures'
import { addDays, dayOf } from '#rules'
import { createTestApp, type TestApp } from '#test-app'
import {
  type AdmissionActors,
  advanceAdmission,
  applyForAdmission,
  buildAdmissionStep,
  holdAdmissionMeeting,
  joinAdmissionAtStage,
  nextApplicantIdentityNumber,
  readAdmission,
  receiveBooks,
  settleAdmissions,
  takeAdmissionStep as take,
} from '../../../test/drivers/admission.ts'
import { recordDeath } from '../../../test/drivers/departures.ts'
import { previewFile } from '../../../test/drivers/importFile.ts'
import { memberBody, registerMembers } from '../../../test/drivers/membership.ts'
import { readPdf } from '../../../test/readers/pdf.ts'

const today = dayOf(new Date())
const stepNumber = { assignMentors: 5, assignIntroducers: 9, preliminaryReview: 13, admit: 15, observe: 21 }
const findings = '表现良好。'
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

async function addMember(name: string): Promise<Member> {
  const [memberId = ''] = await registerMembers(actors.secretary, actors.branch, 1, { name, branchSince: '2020-01-01' })
  return { memberId, name }
}

async function startAdmission(name: string, until: number): Promise<string> {
  const { id } = await applyForAdmission(actors, name, '2022-01-10')
  await advanceAdmission(actors, id, until)
  return id
}

async function getStepError(id: string, step: string, answers = {}) {
  const { person, asked } = await buildAdmissionStep(actors, id, step, answers)
  return (await person.refusal(takeStep, asked)).detail
}

async function print(admissionId: string, paper: string): Promise<string> {
  const params = { organisationId: actors.branch.id, admissionId }
  return readPdf((await actors.secretary.ask(getAdmissionFile, { params, query: { paper } })).body as Buffer).text
}

test('after the only mentor has died, the branch must name another before a later examination', async () => {
  const [id, mentor] = [await startAdmission('联系试一', stepNumber.assignMentors), await addMember('邓有才')]
  await take(actors, id, 'mentor', { mentor })
  await recordDeath(testApp, actors.branch, mentor.memberId, '2022-10-01')
  const { acts, facts } = await readAdmission(actors, id)
  expect.soft(acts.filter(({ main }) => main).map(({ step, known }) => [step, known])).toEqual([['changeMentors', {}]])
  expect.soft(facts).toMatchObject([{ words: { zh: '原培养联系人（已不在本支部）' }, value: '邓有才' }])
  const { items } = await actors.secretary.call(listMyTasks)
  expect.soft(items.find(({ kind }) => kind === 'cases.replace')?.title.zh).toBe('发展党员：联系试一，更换培养联系人')

  await take(actors, id, 'examine', { examinedOn: '2022-07-10', findings })
  expect(await getStepError(id, 'examine', { examinedOn: '2023-01-10', findings })).toContain('更换培养联系人')
  await take(actors, id, 'changeMentors', { mentor: await addMember('赵永康') })
  await take(actors, id, 'examine', { examinedOn: '2023-01-10', findings })
  expect((await print(id, 'examination')).match(/考察人：.../g)).toEqual(['考察人：邓有才', '考察人：赵永康'])
})

test('a mentor who was entered today and died 200 days ago cannot sign an examination of 10 days ago', async () => {
  const id = await startAdmission('联系试九', stepNumber.assignMentors)
  const [memberId = ''] = await registerMembers(actors.secretary, actors.branch, 1, { name: '杨有福' })
  await take(actors, id, 'mentor', { mentor: { memberId, name: '杨有福' } })
  await recordDeath(testApp, actors.branch, memberId, addDays(today, -200))
  expect(await getStepError(id, 'examine', { examinedOn: addDays(today, -10), findings })).toContain('更换培养联系人')
})

test('a death that is recorded late removes the mentor from the examinations after it', async () => {
  const id = await startAdmission('联系试二', stepNumber.assignMentors)
  const [mentor, secondMentor] = [await addMember('周德明'), await addMember('钟玉芳')]
  await take(actors, id, 'mentor', { mentor, secondMentor })
  await take(actors, id, 'examine', { examinedOn: '2022-07-10', findings })
  await recordDeath(testApp, actors.branch, mentor.memberId, '2022-06-01')
  expect(await print(id, 'examination')).toContain('考察人：钟玉芳')
})

test('an introducer who has transferred must be replaced, and one who dies in the probation signs no later examination', async () => {
  const id = await startAdmission('联系试三', stepNumber.assignIntroducers)
  const [introducer, leaver] = [await addMember('朱正华'), await addMember('左文秀')]
  await take(actors, id, 'introduce', { introducer, secondIntroducer: leaver })
  await advanceAdmission(actors, id, stepNumber.preliminaryReview)
  await actors.admin.call(transferMember, {
    params: { organisationId: actors.committee.id, memberId: leaver.memberId },
    body: { branchId: testApp.node('乙村党支部').id, since: today },
  })
  expect(await getStepError(id, 'preview')).toMatch(/左文秀.*更换入党介绍人/)

  await take(actors, id, 'changeIntroducers', { secondIntroducer: await addMember('邹家旺') })
  await advanceAdmission(actors, id, stepNumber.observe)
  await recordDeath(testApp, actors.branch, introducer.memberId)
  await take(actors, id, 'observe', { findings })
  expect(await print(id, 'observation')).toContain('考察人：邹家旺')
})

test('the papers of a discontinued admission say so', async () => {
  const id = await startAdmission('联系试四', stepNumber.assignMentors)
  expect(await print(id, 'filing')).not.toContain('仅供存档')
  await take(actors, id, 'leave', { why: 'OWN' })
  expect(await print(id, 'filing')).toContain('已终止培养，本材料仅供存档')
})

test('a mentor whose rights are suspended must be replaced, and keeps the earlier examinations', async () => {
  const [id, mentor] = [await startAdmission('联系试五', stepNumber.assignMentors), await addMember('宗有福')]
  await take(actors, id, 'mentor', { mentor })
  await testApp.inside((ctx) => suspendVotingRights(ctx, actors.branch.county, mentor.memberId, '2022-10-01', addDays(today, 30)))
  const { items } = await actors.secretary.call(listMyTasks)
  expect.soft(items.map(({ title }) => title.zh)).toContain('发展党员：联系试五，更换培养联系人')
  expect.soft((await readAdmission(actors, id)).facts).toMatchObject([{ words: { zh: '原培养联系人' }, value: '宗有福' }])
  await take(actors, id, 'examine', { examinedOn: '2022-07-10', findings })
  expect(await getStepError(id, 'examine', { examinedOn: '2023-01-10', findings })).toContain('更换培养联系人')
  expect(await print(id, 'examination')).toContain('考察人：宗有福')
})

test('the admission vote counts only after an introducer who died before it is replaced', async () => {
  const id = await startAdmission('联系试六', stepNumber.assignIntroducers)
  const [introducer, secondIntroducer] = [await addMember('祝明德'), await addMember('庄秀兰')]
  await take(actors, id, 'introduce', { introducer, secondIntroducer })
  await advanceAdmission(actors, id, stepNumber.admit)
  await recordDeath(testApp, actors.branch, introducer.memberId, '2024-05-01')
  await holdAdmissionMeeting(actors, '2024-06-01', [{ admissionId: id, motion: 'ADMIT' }])
  const admission = await readAdmission(actors, id)
  expect(admission.state).toBe('FILLED')
  expect(JSON.stringify(admission.meeting)).toMatch(/祝明德.*更换入党介绍人/)
  await take(actors, id, 'changeIntroducers', { introducer: await addMember('卓永和') })
  await settleAdmissions(testApp.app)
  expect((await readAdmission(actors, id)).state).toBe('ADMITTED')
})

const applicant = { stage: 'APPLICANT', membership: 'NONE', joinedOn: null, fullMemberOn: null } as const

test('neither the form nor an import makes an applicant younger than 18 on the day of the application', async () => {
  const { secretary, branch } = actors
  const [name, identityNumber, bornOn] = ['年龄试一', nextApplicantIdentityNumber(), '2004-01-11']
  const { memberId } = await applyForAdmission(actors, name, '2022-01-10', identityNumber)
  const file = [
    ['姓名', '身份证号', '出生日期'],
    [name, identityNumber, bornOn],
  ]
  const { rows } = await previewFile(testApp, secretary, { kind: 'roster', into: branch, file })
  expect.soft(rows[0]?.problems).toContainEqual(expect.objectContaining({ severity: 'error', field: 'bornOn' }))
  const params = { organisationId: branch.id, memberId }
  const body = memberBody({ ...applicant, name, identityNumber, bornOn, version: (await secretary.call(getMember, { params })).version })
  expect(await secretary.refusal(putMember, { params, body })).toMatchObject({ fields: [{ path: 'body.bornOn' }] })
  await secretary.call(putMember, { params, body: { ...body, bornOn: '2004-01-10' } })
})

test('a minor cannot be registered as an applicant on the member form', async () => {
  const params = { organisationId: actors.branch.id, memberId: randomUUID() }
  const body = memberBody({ ...applicant, bornOn: addDays(today, -17 * 365) })
  expect(await actors.secretary.refusal(putMember, { params, body })).toMatchObject({ fields: [{ path: 'body.bornOn' }] })
})

test('the committee cannot file a candidate whose corrected birthday makes an application from before the platform too early', async () => {
  const params = { organisationId: actors.branch.id, memberId: randomUUID() }
  const body = memberBody({ ...applicant, name: '年龄试二' })
  const { version } = await actors.secretary.call(putMember, { params, body })
  const { id } = await joinAdmissionAtStage(actors, { memberId: params.memberId, appliedOn: '2022-01-10' })
  await actors.secretary.call(putMember, { params, body: { ...body, bornOn: '2005-01-01', version } })
  await expect(advanceAdmission(actors, id, stepNumber.assignMentors)).rejects.toThrow('年满18岁')
  await take(actors, id, 'leave', { why: 'OWN' })
})
