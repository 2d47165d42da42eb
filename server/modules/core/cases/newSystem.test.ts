/**
 * docs/new-system.md explains how to add a procedure, using a real one as its example. These tests check that the document matches the
 * source file and that the procedure works from application to PDF.
 */
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getMyCasePaper } from '#contract/core/caseDocuments'
import * as contract from '#contract/core/cases'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { dayOf } from '#rules'

const branch = '甲村党支部'
let testApp: TestApp
let member: Person
let recorder: Person

beforeAll(async () => {
  testApp = await createTestApp()
  const [memberId = ''] = await testApp.addMembers(branch, 1)
  member = await testApp.signIn('MEMBER', branch, { name: '李阿香', memberId })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬' })
})
afterAll(() => testApp.close())

const read = (path: string) => readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8')

test('the example in the document matches the procedure definition', () => {
  const [, example] = /```ts\n([\s\S]*?)```/.exec(read('docs/new-system.md')) ?? []
  expect(example).toBe(read('procedures/governance/roomLoan.ts'))
})

test('a member requests the room, the branch approves, and a PDF is issued', async () => {
  const caseId = randomUUID()
  const body = { procedure: 'room-loan', version: 1, answers: { purpose: '春节写春联', usedOn: dayOf(new Date()) } }
  expect(await member.call(contract.openMyCase, { params: { caseId }, body })).toMatchObject({ waitsFor: [{ name: { zh: branch } }] })
  const [task] = (await recorder.call(listMyTasks)).items.filter(({ kind }) => kind === 'cases.handle')
  expect(task).toMatchObject({
    title: { zh: '借用活动室：待答复' },
    note: { zh: expect.stringMatching(/春节写春联（使用日期：\d+月\d+日）$/) },
  })
  const organisationId = testApp.node(branch).id
  const { items } = await recorder.call(contract.listCases, { params: { organisationId } })
  expect(items).toMatchObject([{ id: caseId, said: { purpose: '春节写春联' } }])
  const entryId = randomUUID()
  await recorder.call(contract.takeStep, { params: { organisationId, caseId, entryId }, body: { step: 'lend', seen: 1 } })
  const own = await member.call(contract.getMyCase, { params: { caseId } })
  expect(own).toMatchObject({ end: 'done', entries: [{}, { by: { zh: '白云芬' }, paper: { zh: '活动室借用单' } }] })
  const paper = await member.ask(getMyCasePaper, { params: { caseId, entryId } })
  expect(paper.status).toBe(200)
})

test('a request by the only officer of a branch is decided by the superior', async () => {
  const small = '乙村党支部'
  const [memberId = ''] = await testApp.addMembers(small, 1)
  const officer = await testApp.signIn('BRANCH_SECRETARY', small, { name: '李阿普', memberId })
  const above = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周丽萍' })
  const caseId = randomUUID()
  const body = { procedure: 'room-loan', version: 1, answers: { purpose: '写春联', usedOn: dayOf(new Date()) } }
  await testApp.inside((ctx) =>
    ctx.query(sql`delete from platform.post where node_id = ${testApp.node(small).id} and account_id <> ${officer.accountId}`),
  )
  expect(await officer.call(contract.openMyCase, { params: { caseId }, body })).toMatchObject({ waitsFor: [{ name: { zh: '甲镇党委' } }] })
  expect((await officer.call(listMyTasks)).items.filter(({ kind }) => kind === 'cases.handle')).toEqual([])
  expect((await above.call(listMyTasks)).items.map(({ title }) => title.zh)).toContain('借用活动室：待答复')
  const step = { params: { organisationId: testApp.node(small).id, caseId, entryId: randomUUID() }, body: { step: 'lend', seen: 1 } }
  expect((await officer.refusal(contract.takeStep, step)).detail).toContain('可办理人员：周丽萍')
  await above.call(contract.takeStep, { ...step, params: { ...step.params, organisationId: testApp.node('甲镇党委').id } })
})
