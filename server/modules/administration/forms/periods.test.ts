/** A monthly collection that is revised while it runs. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as contract from '#contract/administration/forms'
import { returnReply } from '#contract/administration/formFollowUp'
import { getCase } from '#contract/core/cases'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import type { Role } from '#contract/roles'
import { setClock } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { designOf, publish, replyTo } from '../../../test/drivers/forms.ts'
import { type Desk, deskOf } from '../../../test/fixtures/offices.ts'
import { getSheet, loadWorkbook } from '../../../test/readers/workbook.ts'

let testApp: TestApp
let county: Desk, approver: Desk, secretary: Desk, other: Desk
/** Each test has its own year, so that the clock only advances. */
let year = new Date().getFullYear()
const on = (day: string): string => `${year}-${day}`

async function advanceTo(day: string): Promise<void> {
  setClock(new Date(`${on(day)}T02:00:00Z`))
  const signIn = async (role: Role, at: string, name: string): Promise<Desk> =>
    deskOf(await testApp.signIn(role, at, { name }), testApp.node(at).id)
  county = await signIn('ORG_DEPARTMENT', '甲县委', '周组织')
  approver = await signIn('APPROVER', '甲县委', '吴审批')
  secretary = await signIn('BRANCH_SECRETARY', '甲村党支部', '李书记')
  other = await signIn('BRANCH_SECRETARY', '乙村党支部', '钱书记')
}

async function release(first: string, formId?: string): ReturnType<typeof publish> {
  const form = await publish(county, designOf({ audience: 'COLLECTION', description: formId ? '新说明' : '' }), {
    collection: { why: '安排慰问', level: 'BRANCH', every: 'MONTH', firstOn: on(first), until: on('10-30'), minutes: 5 },
    ...(formId !== undefined && { formId }),
  })
  await approver.take(form.requestId, 'agree')
  return form
}

async function start(first: string, today: string): ReturnType<typeof publish> {
  year += 1
  await advanceTo('05-20')
  const form = await release(first)
  await advanceTo(today)
  return form
}

const tasksOf = async ({ person }: Desk, id: string): Promise<unknown[]> =>
  (await person.call(listMyTasks)).items.filter(({ href }) => href?.includes(id))

beforeAll(async () => {
  testApp = await createTestApp()
})
afterAll(() => testApp.close())

test.each([
  { first: '06-30', today: '08-25', next: '06-30', periods: ['08-30', '07-30', '06-30'], dueBy: '每月30日', times: 3 },
  { first: '07-31', today: '09-02', next: '07-31', periods: ['08-31', '07-31'], dueBy: '每月最后一天', times: 1 },
  { first: '08-31', today: '10-29', next: '08-31', periods: ['09-30', '08-31'], dueBy: '每月最后一天', times: 1 },
  { first: '06-30', today: '08-25', next: '09-01', periods: ['09-01', '07-30', '06-30'], dueBy: '每月1日', times: 2 },
])('revising $first to $next on $today keeps the periods and replies', async ({ first, today, next, periods, dueBy, times }) => {
  const { id, params } = await start(first, today)
  await secretary.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  const { requestId: caseId } = await release(next, id)
  const [due] = periods.map(on)
  expect(await county.person.call(contract.getTotals, { params, query: {} })).toMatchObject({
    periods: periods.map(on),
    currentPeriod: due,
  })
  expect(await tasksOf(secretary, id)).toEqual([])
  expect(await tasksOf(other, id)).toMatchObject([{ due }])
  expect((await other.person.call(contract.putReply, replyTo(id, { visits: 2 }, { version: 1 }))).period).toBe(due)
  const { entries } = await county.person.call(getCase, { params: { organisationId: county.organisationId, caseId } })
  expect(entries[0]?.answers).toMatchObject({ dueBy, times })
})

test('a new schedule cannot start in the past, and does not take the replies of a past month', async () => {
  const { id } = await start('06-30', '09-02')
  await secretary.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  await expect(release('06-29', id)).rejects.toThrow(/INVALID/)
  await release('09-25', id)
  expect(await tasksOf(secretary, id)).toMatchObject([{ due: on('09-25') }])
})

test('the task and notification of a returned reply and the export name the period', async () => {
  const { id, params } = await start('06-30', '08-25')
  const { id: replyId } = await secretary.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  await county.person.call(returnReply, { params: { ...params, replyId }, body: { reason: '户数有误', revision: 1 } })
  const period = `${year}年8月30日到期`
  const zh = `走访情况（${period}）：已退回`
  expect(await tasksOf(secretary, replyId)).toMatchObject([{ title: { zh }, due: on('08-30') }])
  expect((await secretary.person.call(listNotifications)).items.map(({ title }) => title.zh)).toContain(zh)
  const { body } = await county.person.ask(contract.exportReplies, { params, query: {} })
  const workbook = await loadWorkbook(body)
  expect(getSheet(workbook, '汇总').rows[1]).toContain('全部期次')
  expect(getSheet(workbook, '未报送单位').rows[1]).toContain(period)
})
