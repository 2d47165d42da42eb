/** Reminders, returns and corrections, in a county without SMS. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { countAnnouncementAudience } from '#contract/administration/announcements'
import * as contract from '#contract/administration/forms'
import { remindMissingUnits, returnReply } from '#contract/administration/formFollowUp'
import { getCase, listCases } from '#contract/core/cases'
import { putReminders } from '#contract/party-life/supervision'
import { listNotifications } from '#contract/portal/notifications'
import type { Role } from '#contract/roles'
import { createSmsGateway } from '#modules/administration/sms'
import { sql } from '#platform'
import { listFormTemplates } from '#procedures'
import { addDays, addMonths, dayOf } from '#rules'
import { createTestApp, type TestApp } from '#test-app'
import { designOf, publish, replyTo, visitsField } from '../../../test/drivers/forms.ts'
import { backdatePosts } from '../../../test/drivers/gathering.ts'
import { type Desk, deskOf } from '../../../test/fixtures/offices.ts'
import { readRows } from '../../../test/readers/workbook.ts'

let testApp: TestApp
let county: Desk, approver: Desk, secretary: Desk, inactive: Desk, member: Desk

const today = dayOf(new Date())
const collection = {
  why: '安排慰问',
  level: 'BRANCH',
  every: 'ONCE',
  firstOn: addDays(today, 2),
  until: addDays(today, 9),
  minutes: 5,
} as const
const signIn = async (role: Role, at: string, name: string): Promise<Desk> =>
  deskOf(await testApp.signIn(role, at, { name }), testApp.node(at).id)
const inboxOf = async ({ person }: Desk): Promise<string> =>
  (await person.call(listNotifications)).items.map(({ title }) => title.zh).join()
const listUnseen = (kind: string): Promise<unknown[]> =>
  testApp.inside((ctx) =>
    ctx.query(sql`select id from platform.notification where account_id = ${inactive.person.accountId} and kind = ${kind}`),
  )

beforeAll(async () => {
  testApp = await createTestApp(undefined, { sms: (parts) => createSmsGateway(parts, 4000) })
  county = await signIn('ORG_DEPARTMENT', '甲县委', '周组织')
  approver = await signIn('APPROVER', '甲县委', '吴审批')
  secretary = await signIn('BRANCH_SECRETARY', '甲村党支部', '李书记')
  inactive = await signIn('BRANCH_SECRETARY', '乙村党支部', '钱书记')
  member = await signIn('MEMBER', '甲村党支部', '孙党员')
  await backdatePosts(testApp, testApp.node('乙村党支部'), addMonths(today, -12))
  await testApp.addMembers('乙村党支部', 4)
  await testApp.inside((ctx) =>
    ctx.query(sql`
    delete from platform.session where account_id in (select account_id from platform.post where node_id = ${inactive.organisationId})`),
  )
  await testApp.catchUp()
})
afterAll(() => testApp.close())

test('a unit is reminded once a day, also before activation, and its reply removes the reminder', async () => {
  const { id, params, requestId } = await publish(county, designOf({ audience: 'COLLECTION' }), { collection })
  expect((await county.person.refusal(remindMissingUnits, { params })).code).toBe('WRONG_STATE')
  await approver.take(requestId, 'agree')
  for (const reminded of [1, 0]) expect(await county.person.call(remindMissingUnits, { params })).toEqual({ reminded, unreachable: 1 })
  expect(await inboxOf(secretary)).toContain('报送提醒：走访情况')
  expect(await listUnseen('forms.reminder')).toHaveLength(1)
  await secretary.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  expect(await inboxOf(secretary)).not.toContain('报送提醒')
  expect((await county.person.call(contract.listMissingUnits, { params, query: {} })).items).toMatchObject([
    { hasAccount: true, canSignIn: false, remindedOn: today },
  ])
})

test('announcements and duty reminders also tell the sender that no officer can sign in', async () => {
  expect(
    await county.person.call(countAnnouncementAudience, {
      body: { audience: { organisationIds: [], kinds: [], includesBelow: true, roles: ['BRANCH_SECRETARY'] } },
    }),
  ).toMatchObject({ signing: 2, unstaffed: 1 })
  const duties = [{ organisationId: inactive.organisationId, ruleId: 'MEET-THEME', period: today.slice(0, 7) }]
  const params = { organisationId: county.organisationId, batchId: randomUUID() }
  expect((await county.person.call(putReminders, { params, body: { duties } })).items).toMatchObject([{ outcome: 'NOT_ACTIVATED' }])
  expect(await listUnseen('duties.reminder')).toHaveLength(1)
})

test('a request that a new version replaces is not reported as stopped', async () => {
  const design = designOf({ audience: 'COLLECTION' })
  const { id, requestId } = await publish(county, design, { collection })
  await approver.take(requestId, 'agree')
  await approver.take((await publish(county, { ...design, description: '新说明' }, { collection, formId: id })).requestId, 'agree')
  await testApp.catchUp()
  expect(await inboxOf(county)).toContain('已下发')
  expect(await inboxOf(county)).not.toContain('已停报')
})

test('a returned reply is a task and is not counted until it is corrected', async () => {
  const form = await publish(county, designOf())
  const { params, body } = replyTo(form.id, { visits: 900 })
  const count = async (): Promise<number> => (await county.person.call(contract.getTotals, { params: form.params, query: {} })).counted
  await member.person.call(contract.putReply, { params, body })
  const returning = { params: { ...form.params, ...params }, body: { reason: '户数有误', revision: 1 } }
  await county.person.call(returnReply, returning)
  expect(await member.waiting()).toContain('走访情况：已退回')
  expect((await member.person.call(contract.getReply, { params })).decision?.opinion).toBe('户数有误')
  expect(await count()).toBe(0)
  await member.person.call(contract.putReply, { params, body: { ...body, revision: 1, answers: { visits: 9 } } })
  expect((await county.person.refusal(returnReply, returning)).code).toBe('STALE_VERSION')
  expect(await member.waiting()).not.toContain('走访情况：已退回')
  expect(await count()).toBe(1)
  await county.person.call(returnReply, { ...returning, body: { reason: '重复填写', revision: 2 } })
  expect((await member.person.call(contract.withdrawReply, { params })).state).toBe('WITHDRAWN')
})

test('a correction stays in its version or moves to a newer one with the same approvals', async () => {
  const { id } = await publish(county, designOf())
  const { params, body } = replyTo(id, { visits: 1 })
  await member.person.call(contract.putReply, { params, body })
  await publish(
    county,
    designOf({ fields: [visitsField, { key: 'name', type: 'TEXT', label: '姓名', required: false, prefill: 'NAME' }] }),
    { formId: id },
  )
  expect(await member.person.call(contract.putReply, { params, body: { ...body, revision: 1 } })).toMatchObject({
    version: 1,
    upgrade: { version: 2, prefilled: { name: '孙党员' } },
  })
  await publish(county, designOf({ approvals: ['OWNER'] }), { formId: id })
  expect(await member.person.call(contract.putReply, { params, body: { ...body, revision: 2, version: 2 } })).toMatchObject({
    version: 2,
    upgrade: null,
  })
  expect((await member.person.refusal(contract.putReply, { params, body: { ...body, revision: 3, version: 3 } })).fields).toMatchObject([
    { path: 'body.version' },
  ])
})

test('an approver sees who sent and who withdrew a sensitive reply', async () => {
  const form = await publish(county, designOf({ sensitive: true, approvals: ['OWN'] }))
  const { id } = await member.person.call(contract.putReply, replyTo(form.id, { visits: 1 }))
  const { organisationId } = secretary
  const list = { params: { organisationId }, query: { view: 'all', procedure: 'form-approval' } } as const
  expect((await secretary.person.call(listCases, list)).items).toMatchObject([{ said: { title: '走访情况：孙党员' } }])
  const superior = await signIn('COMMITTEE_ADMIN', '甲镇党委', '王委员')
  expect(JSON.stringify((await superior.person.ask(listCases, list)).body)).not.toContain('孙党员')
  await member.person.call(contract.withdrawReply, { params: { replyId: id } })
  expect((await secretary.person.call(getCase, { params: { organisationId, caseId: id } })).entries.at(-1)?.by.zh).toBe('孙党员')
})

test('totals and export can be limited to approved replies, and the export names the final approver', async () => {
  const { id, params } = await publish(county, designOf({ repeatable: true, approvals: ['OWNER'] }))
  await member.person.call(contract.putReply, replyTo(id, { visits: 100 }))
  await county.take((await member.person.call(contract.putReply, replyTo(id, { visits: 7 }))).id, 'approve1', { opinion: '属实' })
  const input = { params, query: { approvedOnly: 'true' } } as const
  expect(await county.person.call(contract.getTotals, input)).toMatchObject({ counted: 1, fields: [{ numbers: { sum: 7 } }] })
  const { body } = await county.person.ask(contract.exportReplies, input)
  const rows = await readRows(body, '明细')
  expect(rows).toHaveLength(2)
  expect(rows[1]).toEqual(expect.arrayContaining(['甲县委 周组织', '属实']))
})

test('members see a new sign-up until they answer, without an inbox entry, and no standing form', async () => {
  const { id } = await publish(county, designOf({ title: '植树报名' }))
  await publish(county, listFormTemplates().hardship)
  expect(await member.waiting()).toContain('植树报名')
  expect(await member.waiting()).not.toContain('困难帮扶')
  expect(await inboxOf(member)).not.toContain('植树报名')
  await member.person.call(contract.putReply, replyTo(id, { visits: 1 }))
  expect(await member.waiting()).not.toContain('植树报名')
})
