/** On 3 January, December's duties can still be recorded, and January's have four weeks left. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { QueryIn } from '#contract/operation'
import { listDuties, listToHelp } from '#contract/party-life/duties'
import { putGathering } from '#contract/party-life/meetings'
import { countDuties } from '#contract/party-life/supervision'
import { getOverview } from '#contract/portal/overview'
import { setGoLiveDay } from '#modules/directory/organisations'
import { setClock } from '#platform'
import { createTestApp, type Person, type TestApp } from '#test-app'
import { backdatePosts, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { recomputeAll } from './recompute.ts'

let testApp: TestApp
let town: Person
let params: { organisationId: string }

beforeAll(async () => {
  setClock(new Date('2027-01-03T10:00+08:00'))
  testApp = await createTestApp()
  town = await testApp.signIn('COMMITTEE_ADMIN', '甲镇党委')
  params = { organisationId: testApp.node('甲镇党委').id }
  for (const name of ['甲村党支部', '乙村党支部']) await testApp.addMembers(name, 4)
  const branch = testApp.node('甲村党支部')
  const [secretary, recorder] = [await testApp.signIn('BRANCH_SECRETARY', branch), await testApp.signIn('RECORDER', branch)]
  await testApp.signIn('BRANCH_SECRETARY', '乙村党支部')
  await backdatePosts(testApp, branch, '2026-12-01')
  await backdatePosts(testApp, testApp.node('乙村党支部'), '2026-09-01')
  await holdThemeDay(recorder, secretary, branch, 0, '2026-12-30T10:00:00+08:00')
  await recorder.call(putGathering, {
    params: { organisationId: branch.id, gatheringId: randomUUID() },
    body: {
      title: '一月主题党日',
      segments: [{ id: randomUUID(), kind: 'THEME_DAY' }],
      mode: 'ONSITE',
      plannedStart: '2027-01-15T19:00:00+08:00',
    },
  })
  await testApp.inside(recomputeAll)
  await testApp.catchUp()
})
afterAll(() => testApp.close())

/** Reads the theme days in pages of two. */
async function listThemeDays(filter: QueryIn<typeof listDuties>): Promise<string[]> {
  const found: string[] = []
  for (let cursor: string | null | undefined; cursor !== null;) {
    const { items, next } = await town.call(listDuties, {
      params,
      query: { ...filter, reach: 'below', ruleId: 'MEET-THEME', limit: 2, cursor },
    })
    found.push(...items.map((duty) => `${duty.organisationName.slice(0, 2)} ${duty.period} ${duty.stateName?.zh ?? duty.state}`))
    cursor = next
  }
  return found
}

test('the duties to remind of come most urgent first, without scheduled ones and those too old', async () => {
  expect(await listThemeDays({ toRemind: 'true', order: 'urgency' })).toEqual([
    '乙村 2026-12 待补录',
    '乙村 2026-11 MISSED',
    '乙村 2027-01 UPCOMING',
  ])
})

test('the list, its counts and the warnings all name an ended, unrecorded duty 待补录', async () => {
  expect(await listThemeDays({ state: 'TO_RECORD' })).toEqual(['乙村 2026-12 待补录'])
  expect(await listThemeDays({ state: 'ENDING_SOON' })).toEqual([])
  const counts = await town.call(countDuties, { params, query: { reach: 'below', ruleId: 'MEET-THEME', state: 'DUE_SOON' } })
  expect(counts.items).toMatchObject([{ count: 1, toRecord: 1 }])
  const warned = (await town.call(listToHelp, { params })).items.flatMap(({ items }) => items)
  expect(warned.find(({ ruleId, period }) => ruleId === 'MEET-THEME' && period === '2026-12')?.stateName?.zh).toBe('待补录')
})

test('completion covers the ended months as their list does, and January has only a progress', async () => {
  const countOf = async (query: QueryIn<typeof countDuties>) =>
    (await town.call(countDuties, { params, query: { ...query, reach: 'below' } })).items.reduce((sum, { count }) => sum + count, 0)
  const { rates, series, completionPeriod } = await town.call(getOverview, { params, query: { period: 'LAST_12_MONTHS' } })
  expect(completionPeriod).toEqual({ from: '2026-02', until: '2026-12' })
  expect(rates.completion).toMatchObject({ part: 1, whole: await countOf({ endsIn: '2026-02', endsUntil: '2026-12', state: 'ASKED' }) })
  expect(series.at(-2)?.rates.completion?.value).toBe(1 / (await countOf({ endsIn: '2026-12', state: 'ASKED' })))
  expect(series.at(-1)?.rates).toMatchObject({
    completion: null,
    progress: { part: 0, whole: await countOf({ endsIn: '2027-01', state: 'ASKED' }) },
  })
})

test('the months before go-live have no completion, because only their completed duties apply', async () => {
  await testApp.inside((ctx) => setGoLiveDay(ctx, testApp.node('省委'), '2027-01-01'))
  await testApp.inside(recomputeAll)
  await testApp.catchUp()
  const overview = await town.call(getOverview, { params, query: { period: 'LAST_YEAR' } })
  expect(overview).toMatchObject({ completionPeriod: null, measures: { dutiesMet: 1, dutiesMissed: 0 } })
  expect(overview.rates.attendance).not.toBeNull()
  expect([overview, ...overview.children, ...overview.series].filter(({ rates }) => rates.completion !== null)).toEqual([])
})
