/** Tests shift handovers and shift swaps. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { getProcedure } from '#contract/core/procedures'
import { listEntries, putEntry } from '#contract/directory/registers'
import { listChoices } from '#contract/core/publicCases'
import { type TestApp, createTestApp } from '#test-app'
import { addDays, dayOf } from '#rules'
import { type Desk, deskAt, seedOffices, readLastStepDocument } from '../../../test/fixtures/offices.ts'

const [town, elsewhere] = ['532530102000', '532530101000']
let testApp: TestApp
let outgoing: Desk
let incoming: Desk
let outsider: Desk
let head: Desk

beforeAll(async () => {
  testApp = await createTestApp()
  await seedOffices(testApp)
  outgoing = await deskAt(testApp, '罗小琴', town)
  incoming = await deskAt(testApp, '李接班', town)
  outsider = await deskAt(testApp, '王外镇', elsewhere)
  head = await deskAt(testApp, '赵镇长', town, undefined, 'AGENCY_HEAD')
})
afterAll(() => testApp.close())

test('a handover completes only when a different person takes over', async () => {
  const id = await outgoing.open('handover', { happened: '金水河水位涨了 30 厘米', left: '明早 8 点再看一次水位' })
  expect(await outgoing.waiting()).toEqual([])
  expect(await outgoing.refused(id, 'takeOver')).toContain('须由其他人员办理')
  expect(await incoming.waiting()).toEqual(['交接班：待接班'])
  await incoming.take(id, 'takeOver')
  expect(await incoming.waiting()).toEqual([])
  expect(await readLastStepDocument(incoming, id)).toMatch(/^交接班记录.*再看一次水位.*\d\d:\d\d罗小琴登记.*\d\d:\d\d李接班接班/)
  const byMinutes = async (code: string) => (await incoming.person.call(getProcedure, { params: { code }, query: {} })).byMinutes
  expect(await Promise.all(['handover', 'event', 'whistle', 'shift-swap'].map(byMinutes))).toEqual([true, true, true, false])
})

test('a shift swap that the head approves and a colleague accepts updates the roster', async () => {
  const day = addDays(dayOf(new Date()), 3)
  const entryId = randomUUID()
  const params = { organisationId: outgoing.organisationId, register: 'shifts' }
  const answers = { name: '周四夜班', who: '罗小琴、王大山', leader: '赵镇长', phone: '0873-5221234' }
  await outgoing.person.call(putEntry, { params: { ...params, entryId }, body: { answers, until: addDays(day, 1) } })
  const choices = async ({ person }: Desk) =>
    (await person.call(listChoices, { params: { code: 'shift-swap', field: 'shift' }, query: {} })).items.map(({ name }) => name)
  expect([await choices(outgoing), await choices(outsider)]).toEqual([['周四夜班'], []])
  const shift = { entryId, name: '周四夜班', organisationId: outgoing.organisationId }
  await expect(outsider.open('shift-swap', { shift, day }), 'a shift of another office').rejects.toThrow('body.answers.shift')
  for (const other of [addDays(day, 60), addDays(day, -1)])
    await expect(outgoing.open('shift-swap', { shift, day: other }), 'not the day of that shift').rejects.toThrow('body.answers.day')

  const id = await outgoing.open('shift-swap', { shift, day, wish: '李接班，我替你值周日' })
  expect([await incoming.waiting(), await head.waiting()]).toEqual([[], ['值班表有空缺：金水河镇便民服务中心', '换班申请：待负责人审批']])
  await head.take(id, 'allow')
  expect(await incoming.waiting()).toEqual(['换班申请：待替班'])
  expect(await outgoing.waiting()).toEqual([])
  expect(await incoming.refused(id, 'withdraw')).toContain('仅限申请人本人')
  await incoming.take(id, 'take')
  expect(await readLastStepDocument(incoming, id)).toMatch(/^换班单.*周四夜班.*赵镇长同意换.*李接班确认替班/)
  expect((await incoming.person.call(listEntries, { params, query: {} })).items).toMatchObject([
    { answers: { who: '李接班、王大山' }, version: 1 },
  ])
  const again = await incoming.open('shift-swap', { shift, day })
  await head.take(again, 'allow')
  const body = { answers: { ...answers, who: '王大山' }, until: addDays(day, 1), version: 1 }
  await head.person.call(putEntry, { params: { ...params, entryId }, body })
  expect(await outgoing.refused(again, 'take'), 'the roster was changed meanwhile').toContain('已由李接班变更为')
  await incoming.take(again, 'withdraw')
})
