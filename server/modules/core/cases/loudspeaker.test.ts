/** Tests village broadcast requests (村务广播申请) from application to the broadcast slip (广播单). */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { addDays, dayOf } from '#rules'
import { readPdf } from '../../../test/readers/pdf.ts'

const branch = '甲村党支部'
let testApp: TestApp
let member: Person
let recorder: Person
let secretary: Person

beforeAll(async () => {
  testApp = await createTestApp()
  const [memberId = ''] = await testApp.addMembers(branch, 1)
  member = await testApp.signIn('MEMBER', branch, { name: '李阿香', memberId })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '杨正林' })
})
afterAll(() => testApp.close())

const tomorrow = addDays(dayOf(new Date()), 1)
const water = { text: '明天上午停水', day: tomorrow, times: 'MORNING', money: false }
const levy = { text: '收水费，每户20元', day: tomorrow, times: 'THREE', money: true }

const openRequest = async (answers: Record<string, unknown>) => {
  const caseId = randomUUID()
  await member.call(contract.openMyCase, { params: { caseId }, body: { procedure: 'loudspeaker', version: 1, answers } })
  return caseId
}
const takeOfficeStep = async (who: Person, caseId: string, step: string, seen: number, answers?: Record<string, unknown>) => {
  const entryId = randomUUID()
  const params = { organisationId: testApp.node(branch).id, caseId, entryId }
  await who.call(contract.takeStep, { params, body: { step, seen, answers } })
  return entryId
}
const takeMemberStep = (caseId: string, step: string, seen: number, answers?: Record<string, unknown>) =>
  member.call(contract.moveMyCase, { params: { caseId, entryId: randomUUID() }, body: { step, seen, answers } })

test('a request that is returned, corrected and accepted produces a broadcast slip', async () => {
  const caseId = await openRequest(water)
  expect((await recorder.call(listMyTasks)).items.map(({ title }) => title.zh)).toContain('村务广播申请：待审核')
  await takeOfficeStep(recorder, caseId, 'sendBack', 1, { fault: '写明几点停水' })
  await takeMemberStep(caseId, 'correct', 2, { ...water, text: '明天上午8点到11点停水' })
  const { items } = await recorder.call(contract.listCases, { params: { organisationId: testApp.node(branch).id } })
  expect(items).toMatchObject([{ id: caseId, name: '李阿香', said: { text: '明天上午8点到11点停水', day: tomorrow } }])
  const entryId = await takeOfficeStep(recorder, caseId, 'accept', 3)
  expect(await member.call(contract.getMyCase, { params: { caseId } })).toMatchObject({ end: 'done' })
  const slip = await testApp.app.http.inject({ url: `/api/me/cases/${caseId}/papers/${entryId}`, headers: member.headers })
  expect(readPdf(slip.rawPayload).text).toMatch(/广播单.*李阿香：.*已批准.*明天上午8点到11点停水.*■早上一次/s)
})

test('a broadcast date in the past is rejected', async () => {
  const late = { ...water, day: addDays(tomorrow, -2) }
  const request = { params: { caseId: randomUUID() }, body: { procedure: 'loudspeaker', version: 1, answers: late } }
  expect(await member.refusal(contract.openMyCase, request)).toMatchObject({ code: 'INVALID', fields: [{ path: 'body.answers.day' }] })
  const caseId = await openRequest(water)
  await takeOfficeStep(recorder, caseId, 'sendBack', 1, { fault: '写明几点停水' })
  const corrected = { params: { caseId, entryId: randomUUID() }, body: { step: 'correct', seen: 2, answers: late } }
  expect(await member.refusal(contract.moveMyCase, corrected)).toMatchObject({ code: 'INVALID', fields: [{ path: 'body.answers.day' }] })
})

test('a request can be withdrawn before the decision', async () => {
  const caseId = await openRequest(water)
  await takeMemberStep(caseId, 'withdraw', 1)
  expect(await member.call(contract.getMyCase, { params: { caseId } })).toMatchObject({ end: 'withdrawn' })
})

test('a broadcast about money needs approval from a secretary who did not review it', async () => {
  const caseId = await openRequest(levy)
  await takeOfficeStep(recorder, caseId, 'accept', 1)
  expect(await member.call(contract.getMyCase, { params: { caseId } })).toMatchObject({ end: null })
  await expect(takeOfficeStep(recorder, caseId, 'agree', 2)).rejects.toThrow('409')
  await takeOfficeStep(secretary, caseId, 'agree', 2)
  expect(await member.call(contract.getMyCase, { params: { caseId } })).toMatchObject({ end: 'done' })

  const own = await openRequest(levy)
  await takeOfficeStep(secretary, own, 'accept', 1)
  await expect(takeOfficeStep(secretary, own, 'agree', 2)).rejects.toThrow('409')
  expect(await member.call(contract.getMyCase, { params: { caseId: own } })).toMatchObject({ end: null })
})
