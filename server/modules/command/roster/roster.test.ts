import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { putIncident } from '#contract/command/incidents'
import { deleteShift, getCurrentDuty, getRoster, putRotation, putShift } from '#contract/command/roster'
import { getCase } from '#contract/core/cases'
import { putEntry, undoEntries } from '#contract/directory/registers'
import { listNotifications } from '#contract/portal/notifications'
import { sql } from '#platform'
import { addDays, dayOf, formatDay } from '#rules'
import { createTestApp, type TestApp } from '#test-app'
import { importFile } from '../../../test/drivers/importFile.ts'
import { type Desk, deskAt, readLastStepDocument, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'
import { findOnDuty, findStaffedShifts } from './onDuty.ts'

const county = '532530000000'
const phone = '0873-5221234'
const inDays = (days: number) => addDays(dayOf(new Date()), days)
let testApp: TestApp

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
})
afterAll(() => testApp.close())

/** Each test has its own bureau. The last name is its head's. */
async function staff(matter: string, ...names: string[]): Promise<Desk[]> {
  const desks = []
  for (const [n, name] of names.entries())
    desks.push(await deskAt(testApp, name, county, matter, n === names.length - 1 ? 'AGENCY_HEAD' : 'CASE_OFFICER'))
  return desks
}

const onDutyAt = async ({ organisationId }: Desk, day: string, time: string) =>
  (await testApp.inside((ctx) => findOnDuty(ctx, [organisationId], new Date(`${day}T${time}:00+08:00`)))).get(organisationId)

const monthOf = ({ person, organisationId }: Desk, day: string) =>
  person.call(getRoster, { params: { organisationId }, query: { month: day.slice(0, 7) } })

const rotation = ({ organisationId }: Desk, changes: object = {}) => ({
  params: { organisationId, batchId: randomUUID() },
  body: {
    isPreview: false,
    from: inDays(-1),
    to: inDays(5),
    pattern: 'DAY_NIGHT' as const,
    officers: [{ name: '张甲' }, { name: '李乙' }],
    leaders: [{ name: '赵局长' }],
    phone,
    ...changes,
  },
})

const night = ({ organisationId }: Desk, changes: object = {}) => ({
  params: { organisationId, shiftId: randomUUID() },
  body: {
    day: inDays(2),
    period: 'NIGHT' as const,
    start: '20:00',
    end: '08:00',
    officers: [{ name: '李伟' }],
    leader: { name: '赵局长' },
    phone,
    ...changes,
  },
})

test('a rotation is previewed, fills only free time, and is undone @main', async () => {
  const [first, second, head] = (await staff('WATER', '张甲', '李乙', '赵局长')) as [Desk, Desk, Desk]
  await head.person.call(putShift, night(head))
  const preview = await head.person.call(putRotation, rotation(head, { isPreview: true }))
  expect(preview.shifts.filter(({ outcome }) => outcome !== 'ADDED')).toMatchObject([{ day: inDays(2), period: 'NIGHT', outcome: 'KEPT' }])
  expect(await onDutyAt(head, inDays(1), '12:00')).toBeUndefined()

  const request = rotation(head)
  expect(await head.person.call(putRotation, request)).toEqual(preview)
  expect(await onDutyAt(head, inDays(1), '19:59')).toMatchObject({
    phone,
    officer: { name: '张甲', accountId: first.person.accountId },
    deputy: { accountId: second.person.accountId },
    leader: { accountId: head.person.accountId },
  })
  for (const [day, time, name] of [
    [1, '20:00', '李乙'],
    [2, '07:59', '李乙'],
    [2, '08:00', '张甲'],
    [3, '00:00', '李伟'],
  ] as const)
    expect((await onDutyAt(head, inDays(day), time))?.officer.name, `${day} ${time}`).toBe(name)
  const { running, mine } = await first.person.call(getCurrentDuty, { params: { organisationId: head.organisationId } })
  expect([running.length, mine[0]?.id]).toEqual([1, running[0]?.id])

  const replacing = rotation(head, { replaces: true, from: inDays(2), to: inDays(2) })
  expect((await head.person.call(putRotation, replacing)).shifts.map(({ outcome }) => outcome)).toEqual(['KEPT', 'REPLACED'])
  for (const { params } of [replacing, request]) await head.person.call(undoEntries, { params: { ...params, register: 'shifts' } })
  expect(await onDutyAt(head, inDays(1), '12:00')).toBeUndefined()
  expect((await onDutyAt(head, inDays(3), '00:00'))?.officer.name).toBe('李伟')
})

test('four officers share the nights equally, and bad input names its field', async () => {
  const [head] = (await staff('FINANCE', '赵局长')) as [Desk]
  const officers = ['张甲', '李乙', '王丙', '刘丁'].map((name) => ({ name }))
  const { shifts } = await head.person.call(putRotation, rotation(head, { officers, to: inDays(2), isPreview: true }))
  expect(new Set(shifts.flatMap((shift) => (shift.period === 'NIGHT' ? shift.officers[0]?.name : []))).size).toBe(4)
  const invalid = {
    to: inDays(91),
    nightStart: '07:00',
    phone: '值班室',
    officers: [{ name: '张甲、李乙' }],
    leaders: [{ name: '赵局长', accountId: randomUUID() }],
  }
  for (const [field, value] of Object.entries(invalid))
    expect((await head.person.refusal(putRotation, rotation(head, { [field]: value }))).fields[0]?.path).toBe(`body.${field}`)
  await head.person.call(putShift, night(head))
  expect((await head.person.refusal(putShift, night(head))).fields[0]?.path).toBe('body.period')
  expect((await head.person.refusal(putShift, night(head, { phone: '值班室' }))).fields[0]?.path).toBe('body.phone')
})

test('a name reaches neither a namesake nor an officer whose post has ended', async () => {
  const [chosen, , head] = (await staff('LAND', '李伟', '李伟', '赵局长')) as [Desk, Desk, Desk]
  await staff('HEALTH', '孙外单位')
  const request = night(head, { deputy: { name: '孙外单位' } })
  await head.person.call(putShift, request)
  expect(await onDutyAt(head, inDays(2), '23:00')).toMatchObject({ officer: { accountId: null }, deputy: { accountId: null } })

  const { accountId, postId } = chosen.person
  await head.person.call(putShift, { ...request, body: { ...request.body, officers: [{ name: '李伟', accountId }], version: 0 } })
  await testApp.inside((ctx) => ctx.query(sql`update platform.post set until_day = ${inDays(2)} where id = ${postId}`))
  expect((await onDutyAt(head, inDays(2), '23:00'))?.officer.accountId).toBe(accountId)
  expect((await onDutyAt(head, inDays(3), '01:00'))?.officer).toEqual({ name: '李伟', accountId: null })
})

test('a swap puts the colleague who accepted on a stored free-text shift', async () => {
  const [asker, taker, , head] = (await staff('HOUSING', '李明', '王伟', '王伟', '赵局长')) as [Desk, Desk, Desk, Desk]
  const { organisationId } = head
  const [entryId, day] = [randomUUID(), inDays(2)]
  const answers = { name: `${formatDay(day).zh}夜班`, who: '李明华、李明', leader: '赵局长', phone }
  await head.person.call(putEntry, { params: { organisationId, register: 'shifts', entryId }, body: { answers } })
  expect(await onDutyAt(head, inDays(3), '03:00')).toMatchObject({ officer: { name: '李明' }, deputy: { name: '李明华', accountId: null } })
  const id = await asker.open('shift-swap', { shift: { entryId, name: answers.name, organisationId }, day })
  await head.take(id, 'allow')
  await taker.take(id, 'take')
  expect(await onDutyAt(head, inDays(3), '03:00')).toMatchObject({
    officer: { name: '王伟', accountId: taker.person.accountId },
    deputy: { name: '李明华' },
  })
})

test('the head has a task while staffed hours of the next days lack a reachable officer', async () => {
  const [officer, head] = (await staff('TRANSPORT', '张甲', '赵局长')) as [Desk, Desk]
  expect(await head.waiting()).toEqual([])
  await head.person.call(putRotation, rotation(head, { pattern: 'NIGHT', officers: [{ name: '张甲' }] }))
  expect(await head.waiting(), 'days were never staffed').toEqual([])
  const { shifts, gaps } = await monthOf(head, inDays(2))
  expect(gaps.map(({ to }) => to)).toContain(`${inDays(2)}T12:00:00.000Z`)

  const shiftId = shifts.find(({ day }) => day === inDays(2))?.id ?? ''
  await head.person.call(deleteShift, { params: { organisationId: head.organisationId, shiftId } })
  const task = ['值班表有空缺：金平县交通运输局']
  expect([await head.waiting(), await officer.waiting()]).toEqual([task, []])
  const request = night(head)
  await head.person.call(putShift, request)
  expect(await head.waiting(), '李伟 has no account').toEqual(task)
  await head.person.call(putShift, { ...request, body: { ...request.body, officers: [{ name: '张甲' }], version: 0 } })
  expect(await head.waiting()).toEqual([])
})

test('a hand-over keeps the incidents that were open when it was written', async () => {
  const [outgoing, incoming] = (await staff('EMERGENCY', '张甲', '赵局长')) as [Desk, Desk]
  const report = (title: string) =>
    outgoing.person.call(putIncident, { params: { incidentId: randomUUID() }, body: { title, level: 'IV' } })
  await report('金水河水位上涨')
  const id = await outgoing.open('handover', { happened: '夜间有雨' })
  await report('公路塌方')
  await incoming.take(id, 'takeOver')
  const record = await readLastStepDocument(incoming, id)
  expect(record).toContain('1.金水河水位上涨')
  expect(record).not.toContain('公路塌方')
})

test('an office’s spreadsheet is imported row by row', async () => {
  const [officer, head] = (await staff('LABOUR', '张甲', '赵局长')) as [Desk, Desk]
  const day = inDays(40)
  const file = [
    ['金平县人社局值班表'],
    ['日期', '星期', '班次', '时段', '值班人员', '带班领导', '联系电话'],
    [day, '一', '白班', '8:30—17:30', '张 甲', '赵局长', phone],
    [formatDay(day).zh, '一', '夜班', '', '李乙', '赵局长', phone],
    [day, '一', '机动', '', '李乙', '赵局长', phone],
    [inDays(41), '二', '白班', '上午', '李乙', '赵局长', phone],
    ['2月30日', '三', '白班', '', '李乙', '赵局长', phone],
    ['03/01/2027', '三', '白班', '', '李乙', '赵局长', phone],
    ['', '三', '夜班', '', '李乙', '赵局长', phone],
  ]
  const { rows } = await importFile(testApp, head.person, { kind: 'registers', variant: 'shifts', into: { id: head.organisationId }, file })
  expect(rows.map(({ outcome, problems }) => problems[0]?.field ?? outcome)).toEqual([
    'added',
    'added',
    'name',
    'hours',
    'day',
    'day',
    'day',
  ])
  expect((await onDutyAt(head, day, '08:30'))?.officer.accountId).toBe(officer.person.accountId)
  expect(await onDutyAt(head, day, '17:30')).toBeUndefined()
  expect((await onDutyAt(head, inDays(41), '02:00'))?.officer).toEqual({ name: '李乙', accountId: null })
})

/** Returns the bodies of a person's notifications about the roster, newest first. */
async function readNotices({ person }: Desk): Promise<string[]> {
  await runQueuedJobs(testApp.app, 'roster.followChanges')
  return (await person.call(listNotifications, { query: {} })).items.flatMap(({ kind, body }) =>
    kind.startsWith('roster.') ? body.zh : [],
  )
}

test('a pending swap is withdrawn when its shift is deleted, reassigned or moved, but not for a new phone number', async () => {
  const [asker, head] = (await staff('POLICE', '李伟', '赵局长')) as [Desk, Desk]
  const { organisationId } = head
  const changes = [null, { officers: [{ name: '李伟华' }] }, { day: inDays(20) }, { phone: '0873-5220000' }]
  const ends = []
  for (const [n, change] of changes.entries()) {
    const { params, body } = night(head, { day: inDays(5 + n) })
    await head.person.call(putShift, { params, body })
    const name = (await monthOf(head, body.day)).shifts.find(({ id }) => id === params.shiftId)?.name
    const caseId = await asker.open('shift-swap', { shift: { entryId: params.shiftId, name, organisationId }, day: body.day })
    if (n === 1) await head.take(caseId, 'allow')
    if (change === null) await head.person.call(deleteShift, { params })
    else await head.person.call(putShift, { params, body: { ...body, ...change, version: 0 } })
    await runQueuedJobs(testApp.app, 'roster.followChanges')
    ends.push((await asker.person.call(getCase, { params: { organisationId, caseId } })).end)
  }
  expect(ends).toEqual(['withdrawn', 'withdrawn', 'withdrawn', null])
  expect(await head.waiting()).toEqual(['换班申请：待负责人审批'])
  expect((await readNotices(asker)).join()).toContain('重新申请')
})

test('each officer gets one notification per change of the roster, and a push if the shift is within a day', async () => {
  const [first, second, head] = (await staff('CIVIL_AFFAIRS', '张甲', '李乙', '赵局长')) as [Desk, Desk, Desk]
  const countPushes = async () => {
    await runQueuedJobs(testApp.app, 'platform.pushUrgent')
    return testApp.digests.filter(({ accountId }) => accountId === first.person.accountId).length
  }
  const { params, body } = night(head, { day: inDays(9), officers: [{ name: '张甲' }] })
  await head.person.call(putShift, { params, body })
  await readNotices(first)
  await head.person.call(putShift, { params, body: { ...body, officers: [{ name: '李乙' }], version: 0 } })
  await head.person.call(putShift, { params, body: { ...body, officers: [{ name: '李乙' }], phone: '0873-5220000', version: 1 } })
  const duty = `${formatDay(body.day).zh}20:00–08:00值班`
  expect(await readNotices(first)).toEqual([`取消：${duty}`, `新增：${duty}`])
  expect([await readNotices(second), await readNotices(head), await countPushes()]).toEqual([[`新增：${duty}`], [], 0])

  const request = rotation(head)
  await head.person.call(putRotation, request)
  await head.person.call(undoEntries, { params: { ...request.params, register: 'shifts' } })
  expect([(await readNotices(first)).length, await countPushes()]).toEqual([4, 2])
})

test('an officer who has left the unit is not shown on duty', async () => {
  const [leaver, head] = (await staff('HOUSING', '周丁', '赵局长')) as [Desk, Desk]
  await head.person.call(putShift, night(head, { day: inDays(0), start: '00:00', end: '00:00', officers: [{ name: '周丁' }] }))
  const countShifts = async () => (await testApp.inside((ctx) => findStaffedShifts(ctx, [head.organisationId]))).size
  expect(await countShifts()).toBe(1)
  await testApp.inside((ctx) => testApp.app.services.identity.endPost(ctx, leaver.person.postId))
  expect(await countShifts()).toBe(0)
})
