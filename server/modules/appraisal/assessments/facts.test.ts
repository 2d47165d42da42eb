/** The facts of a county that goes live during the year. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Fact } from '#contract/appraisal/facts'
import { putGoLiveDay } from '#contract/directory/organisations'
import { type Node, setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { appointDuesClerks, assessDues, collectDues } from '../../../test/drivers/dues.ts'
import { holdThemeDay } from '../../../test/drivers/gathering.ts'
import { importFile, undoFile } from '../../../test/drivers/importFile.ts'
import { memberBody } from '../../../test/drivers/membership.ts'
import { FactReader } from './facts.ts'

const year = new Date().getFullYear() + 1
let testApp: TestApp
let office: Person
let into: Node

beforeAll(async () => {
  testApp = await createTestApp()
  setClock(`${year}-07-01T10:00:00+08:00`)
  into = testApp.node('甲村党支部')
  const [memberId = ''] = await testApp.addMembers('甲村党支部', 3)
  const clerk = await testApp.signIn('BRANCH_SECRETARY', into)
  await appointDuesClerks(clerk, into)
  await assessDues(clerk, into, memberId, { fen: 300_000 })
  await collectDues(clerk, into, [memberId])
  setClock(`${year}-10-20T10:00:00+08:00`)
  office = await testApp.signIn('ORG_DEPARTMENT', '省委')
  await office.call(putGoLiveDay, { params: { organisationId: testApp.node('省委').id }, body: { day: `${year}-09-10` } })
})
afterAll(() => testApp.close())

const listDays = async (fact: Fact) =>
  (await testApp.inside((ctx) => new FactReader(ctx, into.path, year).list(fact, 0, 20))).items.map(({ day }) => day)

test('an imported member counts as admitted in the year of joining', async () => {
  const rows = [year, year - 1].map((each) => ['导入', memberBody().identityNumber, `${each}-03-05`])
  await importFile(testApp, office, { kind: 'roster', into, file: [['姓名', '身份证号', '入党日期'], ...rows] })
  expect(await listDays('admissions')).toEqual([`${year}-03-05`])
})

test('a month before go-live counts only if its dues were collected', async () => {
  expect(await listDays('duesMonths')).toEqual([`${year}-09-30`, `${year}-07-31`])
})

test('a meeting with an imported guest counts, and undo keeps that guest', async () => {
  const headings = ['姓名', '身份证号', '原党组织', '流出地', '报到日期']
  const file = [headings, ['周流入', memberBody().identityNumber, '福田街道党工委', '浙江义乌', `${year}-03-05`]]
  const secretary = await testApp.signIn('BRANCH_SECRETARY', into)
  const { id } = await importFile(testApp, secretary, { kind: 'floating-in', into, file })
  await holdThemeDay(await testApp.signIn('RECORDER', into), secretary, into)
  expect((await undoFile(testApp, secretary, id)).outcomes).toEqual(['kept'])
  expect(await listDays('guestGatherings')).toEqual([`${year}-10-20`])
})
