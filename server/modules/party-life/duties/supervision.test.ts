/** Superiors count duties and remind branches. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { BodyOf } from '#contract/operation'
import { listDuties } from '#contract/party-life/duties'
import { countDuties, putReminders, withdrawReminders } from '#contract/party-life/supervision'
import { listNotifications } from '#contract/portal/notifications'
import { getOverview } from '#contract/portal/overview'
import { listMyTasks } from '#contract/portal/tasks'
import { rebuildProjection, sql, transact } from '#platform'
import { addDays, addMonths, dayOf } from '#rules'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { backdatePosts, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { interleave } from '../../../test/harness/interleave.ts'
import { sendDutyReminders } from './jobs.ts'
import { dutiesProjection } from './projections.ts'
import { recomputeAll } from './recompute.ts'
import { sendReminders } from './supervision.ts'

let testApp: TestApp
let county: Person
let town: Person
let secretary: Person
const today = dayOf(new Date())
const month = today.slice(0, 7)
const at = (name: string) => ({ organisationId: testApp.node(name).id })
const themeDay = (name = '甲村党支部', period = month) => ({ ...at(name), ruleId: 'MEET-THEME', period })
const inbox = async () =>
  (await secretary.call(listNotifications)).items.filter(({ kind, title }) => kind === 'duties.reminder' && title.zh.includes('主题党日'))
const remind = async (person: Person, duties: BodyOf<typeof putReminders>['duties'], batchId = randomUUID()) =>
  (await person.call(putReminders, { params: { ...at('甲镇党委'), batchId }, body: { duties } })).items
const listReminded = async (person: Person) =>
  (await person.call(listDuties, { params: at('甲村党支部'), query: { reminded: 'true' } })).items

beforeAll(async () => {
  testApp = await createTestApp()
  for (const name of ['甲村党支部', '丙村党支部']) await testApp.addMembers(name, 4)
  county = await testApp.signIn('ORG_DEPARTMENT', '甲县委', { name: '杨县' })
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委', { name: '周镇' })
  secretary = await testApp.signIn('BRANCH_SECRETARY', '甲村党支部')
  await backdatePosts(testApp, testApp.node('甲村党支部'), addMonths(today, -12))
  await testApp.inside(recomputeAll)
  await testApp.catchUp()
})
beforeEach(async () => {
  await testApp.inside((ctx) => ctx.query(sql`with gone as (delete from duties.reminder) delete from platform.notification`))
})
afterAll(() => testApp.close())

test('a second level sends nothing, and every level sees who reminded, also after a rebuild', async () => {
  const batchId = randomUUID()
  const first = await remind(county, [themeDay(), themeDay()], batchId)
  const reminder = { name: '杨县', organisationName: '甲县委' }
  expect(first).toMatchObject([{ outcome: 'SENT', reminder }])
  expect(await remind(county, [themeDay()], batchId)).toEqual(first)
  expect(await remind(town, [themeDay()])).toMatchObject([{ outcome: 'ALREADY_REMINDED', reminder }])
  expect(await inbox()).toMatchObject([{ title: { zh: '甲县委提醒：开展主题党日' }, href: expect.stringContaining('kind=THEME_DAY') }])
  expect((await secretary.call(listMyTasks)).items.filter(({ kind }) => kind.startsWith('duties'))).toEqual([])
  await rebuildProjection(testApp.app.jobsPool, dutiesProjection)
  for (const person of [county, town, secretary]) expect(await listReminded(person)).toMatchObject([{ ...themeDay(), reminder }])
})

test('two levels that remind at the same moment send one reminder', async () => {
  const slower = await interleave(
    () => remind(county, [themeDay()]),
    /as recipients/,
    () => remind(town, [themeDay()]),
  )
  expect(slower).toMatchObject([{ outcome: 'ALREADY_REMINDED', reminder: { name: '周镇' } }])
  expect(await inbox()).toMatchObject([{ title: { zh: '甲镇党委提醒：开展主题党日' } }])
})

test('only the sender withdraws a reminder, after which the duty can be reminded again', async () => {
  const params = { ...at('甲镇党委'), batchId: randomUUID() }
  await remind(county, [themeDay()], params.batchId)
  expect(await town.call(withdrawReminders, { params })).toEqual({ withdrawn: 0 })
  expect(await county.call(withdrawReminders, { params })).toEqual({ withdrawn: 1 })
  expect(await inbox()).toEqual([])
  expect(await remind(town, [themeDay()])).toMatchObject([{ outcome: 'SENT' }])
})

test('a reminder and the automatic notifications replace each other in the inbox', async () => {
  const daysBeforeEnd = (days: number) => ({ now: new Date(`${addDays(addMonths(`${month}-01`, 1), -1 - days)}T09:10:00+08:00`) })
  const { jobsPool } = testApp.app
  await transact(jobsPool, sendDutyReminders, daysBeforeEnd(7))
  expect(await inbox()).toHaveLength(1)
  const batch = { id: randomUUID(), duties: [themeDay()], sender: { accountId: county.accountId, name: '杨县', ...at('甲县委') } }
  await transact(jobsPool, (ctx) => sendReminders(ctx, testApp.node('甲县委'), batch), daysBeforeEnd(6))
  await transact(jobsPool, sendDutyReminders, daysBeforeEnd(5))
  expect(await inbox()).toMatchObject([{ title: { zh: '甲县委提醒：开展主题党日' } }])
  await transact(jobsPool, sendDutyReminders, daysBeforeEnd(1))
  expect(await inbox()).toMatchObject([{ because: { zh: expect.stringContaining('期末前1天') } }])
})

test('a reminded committee has a task until its election is no longer due', async () => {
  const { organisationId } = at('甲镇党委')
  const setTermEnd = (day: string) =>
    testApp.inside(async (ctx) => {
      await ctx.query(sql`delete from organisations.term where organisation_id = ${organisationId}`)
      await ctx.query(sql`insert into organisations.term (organisation_id, seq, start_on, nominal_end_on, seats)
        values (${organisationId}, 1, ${addMonths(day, -60)}, ${day}, '[]')`)
      await recomputeAll(ctx)
    })
  const tasks = async () => (await town.call(listMyTasks)).items.filter(({ kind }) => kind === 'duties.reminded')
  const election = { organisationId, ruleId: 'ORG-TERM-REMIND', period: '-' }
  await setTermEnd(addDays(today, 20))
  expect(await remind(town, [election])).toMatchObject([{ outcome: 'OWN_DUTY' }])
  await remind(county, [election])
  expect(await tasks()).toMatchObject([{ title: { zh: '甲县委提醒：按期换届' } }])
  await setTermEnd(addMonths(today, 50))
  expect(await tasks()).toEqual([])
  await setTermEnd(addDays(today, 20))
  expect(await remind(county, [election])).toMatchObject([{ outcome: 'SENT' }])
})

test('the result gives the reason for each skipped duty', async () => {
  await holdThemeDay(await testApp.signIn('RECORDER', '甲村党支部'), secretary, testApp.node('甲村党支部'))
  await testApp.catchUp()
  const old = themeDay('甲村党支部', addMonths(today, -5).slice(0, 7))
  const lecture = { ...at('甲村党支部'), ruleId: 'MEET-LECTURE', period: today.slice(0, 4) }
  const items = await remind(county, [themeDay(), themeDay('乙村党支部'), themeDay('丙村党支部'), old, lecture])
  expect(items.map(({ outcome }) => outcome)).toEqual(['DONE', 'NO_RECIPIENT', 'NOT_FOUND', 'TOO_OLD', 'NOT_REQUIRED'])
  expect(await listReminded(county)).toEqual([])
})

test('the counts equal the rows and the overview’s figures', async () => {
  await testApp.catchUp()
  const params = at('甲县委')
  async function count(filter: object): Promise<number> {
    const query = { reach: 'below', endsIn: month, ...filter } as const
    const total = (await county.call(countDuties, { params, query })).items.reduce((sum, item) => sum + item.count, 0)
    expect((await county.call(listDuties, { params, query })).items).toHaveLength(total)
    return total
  }
  const { measures } = await county.call(getOverview, { params })
  expect(measures.dutiesDue).toBeGreaterThan(0)
  expect(measures).toMatchObject({
    dutiesMet: await count({ state: 'DONE' }),
    dutiesDue: await count({ state: 'OPEN' }),
    dutiesMissed: await count({ state: 'MISSED' }),
  })
  expect(await count({ q: '乙村', ruleId: 'MEET-THEME' })).toBe(1)
  expect(await count({ q: '%' })).toBe(0)
})
