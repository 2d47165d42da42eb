/**
 * Tests an item of a branch's rectification list (整改清单) from creation to verification, and the migration of items from their legacy
 * table.
 */
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import * as contract from '#contract/core/cases'
import { listNotifications } from '#contract/portal/notifications'
import { listMyTasks } from '#contract/portal/tasks'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { runJobBatch, sql, transact } from '#platform'
import { addDays, dayOf } from '#rules'
import { remindMembers } from './workflow/reminders.ts'
import { voidOwnStep } from '../../../test/drivers/corrections.ts'
import { runJobToEnd } from '../../../test/harness/passTime.ts'

const today = dayOf(new Date())
const year = today.slice(0, 4)
const branch = '甲村党支部'

let testApp: TestApp
let secretary: Person
let recorder: Person
let superior: Person
let members: Person[]
let roster: { memberId: string; name: string }[]

beforeAll(async () => {
  testApp = await createTestApp()
  const ids = await testApp.addMembers(branch, 10)
  const names = await testApp.inside((ctx) => ctx.query(sql<{ id: string; name: string }>`select id, name from members.member`))
  roster = ids.map((memberId) => ({ memberId, name: names.find(({ id }) => id === memberId)?.name ?? '' }))
  secretary = await testApp.signIn('BRANCH_SECRETARY', branch, { name: '李阿普', memberId: rosterEntry(0).memberId })
  recorder = await testApp.signIn('RECORDER', branch, { name: '白云芬', memberId: rosterEntry(1).memberId })
  superior = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '罗书记' })
  // Adding the members created another secretary post at the branch. End it.
  await testApp.inside((ctx) =>
    ctx.query(
      sql`update platform.post set until_day = platform.today() - 1 where role = 'BRANCH_SECRETARY' and account_id <> ${secretary.accountId}`,
    ),
  )
  members = []
  for (const { memberId, name } of roster) members.push(await testApp.signIn('MEMBER', branch, { name, memberId }))
})
afterAll(() => testApp.close())

const rosterEntry = (n: number) => roster[n] ?? { memberId: '', name: '' }
const member = (n: number): Person => members[n] ?? testApp.stranger
const organisationId = () => testApp.node(branch).id
const item = (owner: number, more: object = {}) => ({
  procedure: 'rectification',
  version: 1,
  answers: { year, problem: '排班表贴出晚', measure: '每月25日前贴出', owner: rosterEntry(owner), dueOn: addDays(today, 5), ...more },
})
const list = async (by: Person, query: object = {}) =>
  (await by.call(contract.listCases, { params: { organisationId: organisationId() }, query: { procedure: 'rectification', ...query } }))
    .items
const createItem = async (owner: number, more: object = {}) =>
  (await recorder.call(contract.openCase, { params: { organisationId: organisationId(), caseId: randomUUID() }, body: item(owner, more) }))
    .id
const officeStepRequest = (caseId: string, name: string, answers: Record<string, unknown>) => ({
  params: { organisationId: organisationId(), caseId, entryId: randomUUID() },
  body: { step: name, answers, seen: 99 },
})
const memberStepRequest = (caseId: string, name: string, answers: Record<string, unknown>) => ({
  params: { caseId, entryId: randomUUID() },
  body: { step: name, answers, seen: 99 },
})
const countPendingNotices = async (by: Person) => {
  await testApp.catchUp()
  return (await by.call(listNotifications)).items.filter(({ kind }) => kind === 'cases.toHandle').length
}

describe('a rectification item', () => {
  test('is finished by its owner, verified by another person, and reopened when sent back', async () => {
    const params = { organisationId: organisationId(), caseId: randomUUID() }
    const { id } = await recorder.call(contract.openCase, { params, body: item(0) })
    expect(await recorder.call(contract.openCase, { params, body: item(0) })).toMatchObject({
      state: 'OPEN',
      entries: [{ by: { zh: '白云芬' } }],
    })
    expect(await recorder.refusal(contract.openCase, { params, body: item(0, { problem: '别的' }) })).toMatchObject({ code: 'ID_TAKEN' })
    const stranger = item(0, { owner: { memberId: randomUUID(), name: '别人' } })
    expect(await recorder.refusal(contract.openCase, { params: { ...params, caseId: randomUUID() }, body: stranger })).toMatchObject({
      code: 'NOT_ON_ROSTER',
      fields: [{ path: 'body.answers.owner' }],
    })
    expect(await member(5).refusal(contract.openMyCase, { params: { caseId: randomUUID() }, body: item(5) })).toMatchObject({ status: 403 })
    expect(await member(5).refusal(contract.moveMyCase, memberStepRequest(id, 'finish', { done: '办好了' }))).toMatchObject({ status: 404 })
    expect((await member(0).call(listMyTasks)).items.map(({ title }) => title.zh)).toContain('整改事项：提交整改情况')
    await member(0).call(contract.moveMyCase, memberStepRequest(id, 'finish', { done: '连续三个月按时' }))
    expect(await secretary.refusal(contract.takeStep, officeStepRequest(id, 'verify', { verdict: '属实' }))).toMatchObject({
      code: 'SAME_PERSON',
      detail: expect.stringContaining('白云芬') as string,
    })
    expect(await countPendingNotices(recorder)).toBe(1)
    expect(await countPendingNotices(secretary), 'the subject of the case is not notified').toBe(0)
    expect((await recorder.call(listMyTasks)).items.map(({ title }) => title.zh)).toContain('整改事项：待核实')
    await recorder.call(contract.takeStep, officeStepRequest(id, 'sendBack', { verdict: '还差一户' }))
    expect(await countPendingNotices(recorder)).toBe(0)

    await recorder.call(contract.takeStep, officeStepRequest(id, 'finish', { done: '都通知到了' }))
    expect(await recorder.refusal(contract.takeStep, officeStepRequest(id, 'verify', { verdict: '属实' }))).toMatchObject({
      code: 'SAME_PERSON',
    })
    // No officer of the branch may verify it any more, so it goes to the superior.
    expect(await countPendingNotices(superior)).toBe(1)
    const note = officeStepRequest(id, 'follow', { note: '问过四户' })
    await recorder.call(contract.takeStep, note)
    expect((await recorder.call(contract.takeStep, note)).entries).toHaveLength(5)
    const at = { organisationId: testApp.node('甲镇党委').id, caseId: id, entryId: randomUUID() }
    const done = { params: at, body: { step: 'verify', answers: { verdict: '查过，属实' }, seen: 5 } }
    expect(await superior.call(contract.takeStep, done)).toMatchObject({ end: 'done', stateWords: { zh: '已核实' } })
  })

  test('rejects a change from a stale form', async () => {
    const id = await createItem(3)
    const change = (problem: string, seen: number) => {
      const { params, body } = officeStepRequest(id, 'change', item(3, { problem }).answers)
      return { params, body: { ...body, seen } }
    }
    await secretary.call(contract.takeStep, change('排班表没有贴出', 1))
    expect(await recorder.refusal(contract.takeStep, change('排班表贴错了', 1))).toMatchObject({ code: 'STALE_VERSION' })
    expect((await recorder.call(contract.takeStep, change('排班表贴错了', 2))).entries).toHaveLength(3)
  })

  test('is listed by year for all members of the branch, and hidden from other branches', async () => {
    const id = await createItem(2, { year: '2021', problem: '学习少' })
    expect(await list(member(9), { view: 'all', filed: '2021' })).toMatchObject([
      { id, said: { problem: '学习少', owner: rosterEntry(2) } },
    ])
    const other = await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
    expect(await other.refusal(contract.getCase, { params: { organisationId: organisationId(), caseId: id } })).toMatchObject({
      status: 404,
    })
    const elsewhere = { organisationId: testApp.node('乙村党支部').id, caseId: id }
    expect(await other.refusal(contract.getCase, { params: elsewhere })).toMatchObject({ status: 404 })
    expect(await member(9).refusal(contract.takeStep, officeStepRequest(id, 'finish', { done: '好' }))).toMatchObject({ status: 403 })
  })

  test('is hidden from ordinary members of the superior organisation', async () => {
    await createItem(6)
    const above = await testApp.signIn('MEMBER', '甲镇党委')
    const params = { organisationId: testApp.node('甲镇党委').id }
    for (const query of [{ q: rosterEntry(6).name }, { view: 'open' as const }])
      expect((await above.call(contract.listCases, { params, query })).items).toEqual([])
    expect((await superior.call(contract.listCases, { params, query: { q: rosterEntry(6).name } })).items).toHaveLength(1)
  })

  test('cannot be verified by its previous owner', async () => {
    const id = await createItem(0)
    await secretary.call(contract.takeStep, officeStepRequest(id, 'change', item(5).answers))
    await member(5).call(contract.moveMyCase, memberStepRequest(id, 'finish', { done: '好' }))
    expect(await secretary.refusal(contract.takeStep, officeStepRequest(id, 'verify', { verdict: '属实' }))).toMatchObject({
      code: 'SAME_PERSON',
    })
  })

  test('a secretary cannot approve a room loan requested from their second account', async () => {
    const caseId = randomUUID()
    const body = { procedure: 'room-loan', version: 1, answers: { purpose: '写春联', usedOn: today } }
    await member(0).call(contract.openMyCase, { params: { caseId }, body })
    expect(await secretary.refusal(contract.takeStep, officeStepRequest(caseId, 'lend', {}))).toMatchObject({ code: 'SAME_PERSON' })
    await recorder.call(contract.takeStep, officeStepRequest(caseId, 'lend', {}))
  })

  test('can get a new owner and due date only while it is open', async () => {
    const id = await createItem(3)
    const { answers } = item(4, { dueOn: addDays(today, 9) })
    const { waitsFor } = await recorder.call(contract.takeStep, officeStepRequest(id, 'change', answers))
    expect(waitsFor).toMatchObject([{ name: { zh: rosterEntry(4).name }, due: addDays(today, 9) }])
    expect(await member(3).refusal(contract.moveMyCase, memberStepRequest(id, 'finish', { done: '好' }))).toMatchObject({
      code: 'WRONG_STATE',
    })
    await member(4).call(contract.moveMyCase, memberStepRequest(id, 'finish', { done: '好' }))
    expect(await recorder.refusal(contract.takeStep, officeStepRequest(id, 'change', answers))).toMatchObject({ code: 'WRONG_STATE' })
  })

  test('reminds its owner once per reminder date, and never at night', async () => {
    await createItem(8)
    await testApp.catchUp()
    expect((await member(8).call(listNotifications)).items.map(({ kind }) => kind)).toEqual(['cases.moved'])
    const remindAt = (moment: string) =>
      transact(testApp.app.jobsPool, (ctx) => remindMembers(ctx, testApp.app.services), { now: new Date(moment) })
    const countReminders = async () => (await member(8).call(listNotifications)).items.filter(({ kind }) => kind === 'cases.due').length
    await remindAt(`${today}T22:00:00+08:00`)
    expect(await countReminders()).toBe(0)
    await remindAt(`${today}T09:20:00+08:00`)
    await remindAt(`${today}T14:20:00+08:00`)
    await remindAt(`${addDays(today, 1)}T09:20:00+08:00`)
    expect(await countReminders()).toBe(1)
    await remindAt(`${addDays(today, 4)}T09:20:00+08:00`)
    expect(await countReminders()).toBe(2)
  })

  test('is escalated to the branch when overdue, and no further', async () => {
    const id = await createItem(6, { dueOn: today })
    await testApp.inside((ctx) => ctx.query(sql`update cases.entry set on_day = on_day - 30 where case_id = ${id}`))
    const runTimeouts = async () => {
      await runJobToEnd(testApp.app, 'cases.keepTime')
    }
    const late = officeStepRequest(id, 'change', item(6, { year: '2020', dueOn: '2020-12-31' }).answers)
    await recorder.call(contract.takeStep, late)
    await runTimeouts()
    await runTimeouts()
    expect((await list(recorder)).map((row) => row.id)).toContain(id)
    expect(
      (await superior.call(contract.listCases, { params: { organisationId: testApp.node('甲镇党委').id } })).items.map((row) => row.id),
    ).not.toContain(id)
  })

  test('is migrated from the legacy table with all notes and dates, as are pledges', async () => {
    const { county, path, id: organisation } = testApp.node(branch)
    const [open, verified, promise] = [randomUUID(), randomUUID(), randomUUID()]
    const migration = (name: string) => readFileSync(new URL(`../../party-life/reviews/migrations/${name}`, import.meta.url), 'utf8')
    const before = migration('001_reviews.sql').matchAll(/create table reviews\.(?:rectification|promise|follow_up) \([\s\S]*?\n\);/g)
    const owner = new pg.Client({ connectionString: testApp.url })
    await owner.connect()
    await owner.query([...before].join('\n'))
    const { memberId, name } = rosterEntry(7)
    await owner.query(
      `insert into reviews.rectification (county, id, organisation_id, path, year, problem, measure, member_id, name, due_on, state, done_on, done_account_id, done_name, done_note,
         verified_on, verified_name, verified_note)
       values ($1, $2, $3, $4, '2022', '路灯', '换灯', $5, $6, '2022-09-30', 'OPEN', null, null, '', '', null, '', ''),
         ($1, $7, $3, $4, '2022', '水管', '换管', $5, $6, '2022-08-31', 'VERIFIED', '2022-08-20', $8, '白云芬', '换好了', '2022-08-25', '李阿普', '看过')`,
      [county, open, organisation, path, memberId, name, verified, recorder.accountId],
    )
    await owner.query(
      `insert into reviews.promise (county, id, organisation_id, path, year, member_id, name, text, state, closing, closed_on)
       values ($1, $2, $3, $4, '2022', $5, $6, '巡护两次', 'CLOSED', '去了三次', '2022-12-20')`,
      [county, promise, organisation, path, memberId, name],
    )
    await owner.query(
      `insert into reviews.follow_up (county, id, path, rectification_id, promise_id, at, by_name, text)
       values ($1, gen_random_uuid(), $2, $3, null, '2022-08-10T10:00:00+08:00', '白云芬', '管材已到'),
         ($1, gen_random_uuid(), $2, null, $4, '2022-10-10T10:00:00+08:00', '白云芬', '去了一次')`,
      [county, path, verified, promise],
    )
    await owner.query(migration('005_cases.sql'))
    const { rows } = await owner.query<{ payload: Record<string, unknown> }>(
      `select payload from graphile_worker._private_jobs where key like 'cases.openPast:%'`,
    )
    await owner.end()
    expect(rows).toHaveLength(3)
    // Run each job twice, as happens when a finished job is not acknowledged.
    for (const { payload } of [...rows, ...rows])
      for (const job of testApp.app.jobs) if (job.name === 'cases.openPast') await runJobBatch(testApp.app.jobsPool, job, payload)
    expect((await list(recorder, { view: 'all', filed: '2022' })).map(({ id }) => id).toSorted()).toEqual([open, verified].toSorted())
    const timelineOf = async (caseId: string) => {
      const detail = await recorder.call(contract.getCase, { params: { organisationId: organisation, caseId } })
      return [
        detail.end,
        ...detail.entries.map(({ step: taken, on, by, answers }) => [
          taken,
          on,
          by.zh,
          Object.values(answers).find((value) => typeof value === 'string'),
        ]),
      ]
    }
    expect(await timelineOf(verified)).toEqual([
      'done',
      ['open', '2022-08-10', '', '2022'],
      ['follow', '2022-08-10', '白云芬', '管材已到'],
      ['finish', '2022-08-20', '白云芬', '换好了'],
      ['verify', '2022-08-25', '李阿普', '看过'],
    ])
    expect(await timelineOf(promise)).toEqual([
      'done',
      ['open', '2022-01-01', name, '巡护两次'],
      ['follow', '2022-10-10', '白云芬', '去了一次'],
      ['close', '2022-12-20', '', '去了三次'],
    ])
    expect(await list(member(7), { view: 'all', procedure: 'promise', filed: '2022' })).toMatchObject([{ id: promise, name }])
    await member(7).call(contract.moveMyCase, memberStepRequest(open, 'finish', { done: '换了' }))
  })
})

test('a member who was made the owner by a voided step is told, and can no longer read the item', async () => {
  const caseId = await createItem(0)
  await recorder.call(contract.takeStep, officeStepRequest(caseId, 'change', item(9).answers))
  await testApp.catchUp()
  await voidOwnStep({ person: recorder, organisationId: organisationId() }, caseId)
  await testApp.catchUp()
  expect((await member(9).refusal(contract.getMyCase, { params: { caseId } })).code).toBe('NOT_FOUND')
  const { items } = await member(9).call(listNotifications)
  expect([items[0]?.body.zh, items.filter(({ href }) => href?.includes(caseId))]).toEqual(['该指派录入有误，无须办理。', []])
  expect((await member(0).call(contract.getMyCase, { params: { caseId } })).waitsFor).toMatchObject([{ yours: true }])
})
