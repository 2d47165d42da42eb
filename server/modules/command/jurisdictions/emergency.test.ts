import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { confirmEmergency, endEmergency, getEmergency, requestEmergency } from '#contract/command/jurisdictions'
import { sql } from '#platform'
import { createTestApp, type TestApp } from '#test-app'
import { type Desk, deskAt, seedOffices } from '../../../test/fixtures/offices.ts'
import { runQueuedJobs } from '../../../test/harness/passTime.ts'
import { findEmergencyMode } from './emergency.ts'

const [county, town] = ['532530000000', '532530102000']
const body = { reason: '金水河超警戒水位', hours: 12 }
let testApp: TestApp
let officer: Desk, mayor: Desk, below: Desk, bureau: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  officer = await deskAt(testApp, '杨值班', county, 'EMERGENCY')
  mayor = await deskAt(testApp, '段县长', county, undefined, 'AGENCY_HEAD')
  below = await deskAt(testApp, '李乡镇', town)
  bureau = await deskAt(testApp, '王水务', county, 'WATER')
})
afterAll(() => testApp.close())

async function request() {
  const params = { emergencyId: randomUUID() }
  await officer.person.call(requestEmergency, { params, body })
  return { params }
}

const noticesOf = async ({ person }: Desk) =>
  (
    await testApp.inside((ctx) =>
      ctx.query(
        sql<{ title: string }>`select title ->> 'zh' as title from platform.notification where account_id = ${person.accountId} order by 1`,
      ),
    )
  ).map(({ title }) => title)

test('a second officer of the area starts the mode, the offices below hear of it, and one officer ends it @main', async () => {
  const pending = await request()
  expect(await Promise.all([officer, mayor, below, bureau].map((desk) => desk.waiting()))).toEqual([[], ['确认启动金平县应急状态'], [], []])
  expect((await below.person.call(getEmergency)).mode).toBeNull()
  const refusals = await Promise.all([officer, below, bureau].map(({ person }) => person.refusal(confirmEmergency, pending)))
  expect(refusals.map(({ code }) => code)).toEqual(['SAME_PERSON', 'NOT_FOUND', 'KIND_NOT_APPLICABLE'])
  expect((await mayor.person.refusal(requestEmergency, { params: { emergencyId: randomUUID() }, body })).code).toBe('WRONG_STATE')

  await Promise.all([mayor.person.call(confirmEmergency, pending), mayor.person.call(confirmEmergency, pending)])
  await runQueuedJobs(testApp.app, 'platform.pushUrgent')
  expect(testApp.digests).toContainEqual({ accountId: mayor.person.accountId, titles: ['杨值班申请启动金平县应急状态'] })
  expect(testApp.digests).toContainEqual({ accountId: below.person.accountId, titles: ['金平县已启动应急状态'] })
  await below.person.call(endEmergency, pending)
  for (const { person } of [below, bureau])
    expect((await person.call(getEmergency)).mode).toMatchObject({ areaCode: county, reason: body.reason })
  expect([await mayor.waiting(), await noticesOf(mayor)]).toEqual([[], []])

  await officer.person.call(endEmergency, pending)
  expect((await below.person.call(getEmergency)).mode).toBeNull()
  expect((await noticesOf(below)).toSorted()).toEqual(['金平县已启动应急状态', '金平县已解除应急状态'])
  const log = await testApp.inside((ctx) =>
    ctx.query(
      sql<{
        line: string
      }>`select operation || ' ' || actor_name as line from platform.audit where operation like 'jurisdictions.emergency.%'`,
    ),
  )
  expect(log.map(({ line }) => line.replace('jurisdictions.emergency.', '')).toSorted()).toEqual([
    'ended 杨值班',
    'requested 杨值班',
    'started 段县长',
  ])
})

test('a rejected or stale request cannot be confirmed, and the mode expires by itself', async () => {
  const tooLong = { params: { emergencyId: randomUUID() }, body: { ...body, hours: 73 } }
  expect((await officer.person.refusal(requestEmergency, tooLong)).fields[0]?.path).toBe('body.hours')
  const rejected = await request()
  await mayor.person.call(endEmergency, rejected)
  expect(await noticesOf(officer)).toContain('段县长驳回了启动应急状态的申请')
  const stale = await request()
  await testApp.inside((ctx) => ctx.query(sql`update jurisdictions.emergency_request set requested_at = requested_at - interval '2 hours'`))
  for (const each of [rejected, stale]) expect((await mayor.person.refusal(confirmEmergency, each)).code).toBe('NOT_FOUND')

  await mayor.person.call(confirmEmergency, await request())
  const modeIn = (hours: number) =>
    testApp.inside((ctx) => ctx.as(ctx.caller, (later) => findEmergencyMode(later, town), new Date(ctx.now.getTime() + hours * 3_600_000)))
  expect([(await modeIn(11))?.areaCode, await modeIn(12)]).toEqual([county, undefined])
})
