/** Rollups count a branch's meetings at every ancestor, and stay equal to the records when the tree changes. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { putChange } from '#contract/directory/organisations'
import { getOverview, listHappenings } from '#contract/portal/overview'
import { createTestApp, type TestApp, type Person } from '#test-app'
import { type Context, rebuildProjection, sql, transact } from '#platform'
import { withApproval } from '../../../test/drivers/approvals.ts'
import { addDays, dayOf } from '#rules'
import { beginThemeDay, earlierToday, holdThemeDay } from '../../../test/drivers/gathering.ts'
import { reconcile } from './reconcile.ts'
import { type Drift, findDrift } from './index.ts'
import { rollupsProjection } from './projection.ts'
import { seed } from './demo/seed.ts'

let testApp: TestApp
const today = dayOf(new Date())
const month = today.slice(0, 7)
const people = new Map<string, Person>()

/** Returns a cached, signed-in user with this post. */
async function userAt(role: 'BRANCH_SECRETARY' | 'RECORDER' | 'ORG_DEPARTMENT' | 'COMMITTEE_ADMIN', at: string): Promise<Person> {
  const known = people.get(`${role} ${at}`)
  if (known !== undefined) return known
  const person = await testApp.signIn(role, at)
  people.set(`${role} ${at}`, person)
  return person
}

const startMeeting = async (branch: string) => beginThemeDay(await userAt('RECORDER', branch), testApp.node(branch))
const holdMeeting = async (branch: string, absent = 0, daysAgo = 0) =>
  holdThemeDay(
    await userAt('RECORDER', branch),
    await userAt('BRANCH_SECRETARY', branch),
    testApp.node(branch),
    absent,
    earlierToday(daysAgo),
  )

const overviewOf = async (name: string, more: { month?: string; period?: 'LAST_12_MONTHS' } = {}) =>
  (await userAt('ORG_DEPARTMENT', '省委')).call(getOverview, { params: { organisationId: testApp.node(name).id }, query: more })

async function applyChange(name: string, change: Parameters<typeof changeDocument>[0]) {
  const [one, other] = [await userAt('ORG_DEPARTMENT', '省委'), await testApp.signIn('ORG_DEPARTMENT', '省委')]
  const params = { organisationId: testApp.node(name).id, changeId: randomUUID() }
  return withApproval(other, () => one.call(putChange, { params, body: changeDocument(change) }))
}

const changeDocument = (
  change:
    | { kind: 'MOVE'; newParentId: string }
    | { kind: 'MERGE'; into: string }
    | { kind: 'DISSOLVE' }
    | { kind: 'RENAME'; name: string; shortName: string },
) => ({
  documentNo: '云组发〔2026〕1号',
  decidedOn: today,
  effectiveOn: today,
  change,
})

const drift = () => testApp.inside((ctx) => findDrift(ctx))
const readRollupTables = () =>
  testApp.inside(async (ctx) => ({
    own: await ctx.query(sql<{ numbers: string }>`select o.*, numbers::text from overview.own o order by county, organisation_id, period`),
    rollup: await ctx.query(sql<{ value: number }>`select * from overview.rollup order by county, organisation_id, period, measure`),
    place: await ctx.query(sql`select * from overview.place order by county, organisation_id, since`),
  }))

beforeAll(async () => {
  testApp = await createTestApp()
  await rebuildProjection(testApp.app.jobsPool, rollupsProjection)
  for (const [branch, count] of Object.entries({ 甲村党支部: 6, 乙村党支部: 4, 丙村党支部: 7 })) await testApp.addMembers(branch, count)
  await testApp.catchUp()
})
afterAll(() => testApp.close())

describe('a gathering', () => {
  test('is counted once by its branch and each ancestor when confirmed, and nowhere else @main', async () => {
    const line = ['甲村党支部', '甲镇党委', '甲县委', '省委']
    const before = await Promise.all([...line, '乙县委'].map((name) => overviewOf(name)))
    await holdMeeting('甲村党支部', 1)
    await testApp.catchUp()
    await testApp.catchUp()
    const after = await Promise.all([...line, '乙县委'].map((name) => overviewOf(name)))
    const moved = after.map(({ measures }, n) => [
      measures.gatherings - (before[n]?.measures.gatherings ?? 0),
      measures.expected - (before[n]?.measures.expected ?? 0),
      measures.present - (before[n]?.measures.present ?? 0),
      measures['held.THEME_DAY'] - (before[n]?.measures['held.THEME_DAY'] ?? 0),
    ])
    expect(moved).toEqual([...line.map(() => [1, 6, 5, 1]), [0, 0, 0, 0]])
    const province = after[3]
    expect(province?.measures).toMatchObject({ begun: 1, signIns: 5 })
    expect(province?.series.at(-1)).toMatchObject({ month, gatherings: 1, expected: province?.measures.expected, present: 5 })
    expect(province?.series).toHaveLength(12)
    expect(province?.measures).toMatchObject({ branches: 3, members: 17, fullMembers: 17 })
    expect(province?.children.map((child) => child.measures.gatherings)).toEqual([0, 1])
    expect(await drift()).toEqual([])
  })

  test('shows as lag until the projection has processed it', async () => {
    await holdMeeting('乙村党支部')
    const behind = await overviewOf('省委')
    expect(behind.asOf.source).toBe('overview.rollups')
    expect(behind.asOf.lagMilliseconds).toBeGreaterThan(0)
    await testApp.catchUp()
    const { asOf, measures } = await overviewOf('省委')
    expect(asOf.lagMilliseconds).toBe(0)
    expect(Date.parse(asOf.at)).toBeGreaterThan(Date.now() - 60_000)
    expect(measures.gatherings).toBe(behind.measures.gatherings + 1)
  })

  test('counts for today but not for the month while it is unconfirmed', async () => {
    const before = await overviewOf('乙县委')
    await startMeeting('丙村党支部')
    await testApp.catchUp()
    const { measures } = await overviewOf('乙县委')
    expect(measures.begun).toBe(before.measures.begun + 1)
    expect(measures.gatherings).toBe(before.measures.gatherings)
    expect(await drift()).toEqual([])
  })
})

describe('duties', () => {
  test('of the branches are counted by every superior, and turn to met when a theme day is confirmed', async () => {
    const before = await overviewOf('省委')
    const branch = await overviewOf('丙村党支部')
    expect(branch.measures.dutiesDue + branch.measures.dutiesMissed).toBeGreaterThan(0)
    await holdMeeting('丙村党支部')
    await testApp.catchUp()
    await testApp.catchUp()
    const after = await overviewOf('省委')
    expect(after.measures.dutiesMet).toBe(before.measures.dutiesMet + 1)
    const sums = (key: 'dutiesMet' | 'dutiesDue' | 'dutiesMissed') => after.children.reduce((sum, child) => sum + child.measures[key], 0)
    expect(after.measures).toMatchObject({ dutiesMet: sums('dutiesMet'), dutiesDue: sums('dutiesDue'), dutiesMissed: sums('dutiesMissed') })
    expect(await drift()).toEqual([])
  })
})

describe('the activity feed', () => {
  test('lists one message per event, newest first, for the subtree only', async () => {
    await holdMeeting('丙村党支部', 2)
    await testApp.catchUp()
    const secretary = await userAt('BRANCH_SECRETARY', '丙村党支部')
    const { items } = await secretary.call(listHappenings, {
      params: { organisationId: testApp.node('丙村党支部').id },
      query: { limit: 2 },
    })
    expect(items.map((item) => item.type)).toEqual(['meetings.gathering.confirmed', 'meetings.gathering.started'])
    expect(items[0]).toMatchObject({
      organisationName: '丙村党支部',
      trail: '省委 › 乙县委 › 乙镇党委',
      text: {
        zh: '丙村党支部确认主题党日“学习新党章”，应到 7 人，实到 5 人',
        en: 'Bingcun Village Branch confirmed theme day “学习新党章”: 5 of 7 attended',
      },
    })
    const below = await (
      await userAt('ORG_DEPARTMENT', '甲县委')
    ).call(listHappenings, { params: { organisationId: testApp.node('甲县委').id } })
    expect(below.items.length).toBeGreaterThan(0)
    expect(new Set(below.items.map((item) => item.organisationName))).toEqual(new Set(['甲村党支部', '乙村党支部']))
  })
})

describe("outside the caller's scope", () => {
  test('the overview and the feed return 404', async () => {
    const admin = await userAt('ORG_DEPARTMENT', '甲县委')
    for (const operation of [getOverview, listHappenings]) {
      const refusal = await admin.refusal(operation, { params: { organisationId: testApp.node('乙县委').id } })
      expect(refusal).toMatchObject({ status: 404, code: 'NOT_FOUND' })
    }
    const own = await admin.call(getOverview, { params: { organisationId: testApp.node('甲镇党委').id } })
    expect(own.trail.map((superior) => superior.name)).toEqual(['甲县委'])
  })
})

test('rejects a month outside 1900–2199, and returns a full series for the earliest month', async () => {
  const admin = await userAt('ORG_DEPARTMENT', '甲县委')
  const params = { organisationId: testApp.node('甲县委').id }
  for (const wrong of ['0000-10', '1899-12', '2200-01']) {
    expect(await admin.refusal(getOverview, { params, query: { month: wrong } })).toMatchObject({
      status: 400,
      fields: [{ path: 'query.month' }],
    })
  }
  const { series } = await admin.call(getOverview, { params, query: { month: '1900-01' } })
  expect(series.at(0)?.month).toBe('1899-02')
})

describe('a change of the tree', () => {
  /** The last day of the month before this one. */
  const daysAgo = Number(today.slice(8))
  const past = addDays(today, -daysAgo).slice(0, 7)

  test('a move transfers current counts and feed entries, and leaves past months with the old parent', async () => {
    await holdMeeting('甲村党支部', 1, daysAgo)
    await testApp.catchUp()
    await testApp.catchUp()
    const then = { from: await overviewOf('甲县委', { month: past }), to: await overviewOf('乙县委', { month: past }) }
    expect(then.from.measures).toMatchObject({ gatherings: 1, expected: 6, present: 5 })
    const before = await overviewOf('乙县委')
    const moving = await overviewOf('甲镇党委')
    await applyChange('甲镇党委', { kind: 'MOVE', newParentId: testApp.node('乙县委').id })
    await testApp.catchUp()
    const after = await overviewOf('乙县委')
    expect(after.measures.gatherings).toBe(before.measures.gatherings + moving.measures.gatherings)
    expect(after.measures.members).toBe(before.measures.members + moving.measures.members)
    const left = await overviewOf('甲县委')
    expect(left.measures).toMatchObject({ gatherings: 0, members: 0, branches: 0 })
    expect(left.children).toEqual([])
    expect(left.series.slice(0, -1)).toEqual(then.from.series.filter((each) => each.month < month).slice(-11))
    const now = { branches: 0, members: 0, fullMembers: 0, floating: null, begun: 0, signIns: 0 }
    const from = await overviewOf('甲县委', { month: past })
    expect(from.measures).toEqual({ ...then.from.measures, ...now })
    expect(from.children).toEqual(then.from.children.map((child) => ({ ...child, measures: { ...child.measures, ...now } })))
    const to = await overviewOf('乙县委', { month: past })
    expect(to.series).toEqual(then.to.series)
    expect(to.children.map((child) => child.name)).toEqual(['乙镇党委'])
    // Over several months, each parent counts the child for its own months.
    const countsOfYear = async (name: string) => {
      const { measures, children } = await overviewOf(name, { period: 'LAST_12_MONTHS' })
      return [measures.gatherings, children.find((child) => child.name === '甲镇党委')?.measures.gatherings]
    }
    expect(await countsOfYear('甲县委')).toEqual([1, 1])
    expect((await countsOfYear('乙县委'))[1]).toBe(moving.measures.gatherings)
    const { items } = await (
      await userAt('ORG_DEPARTMENT', '甲县委')
    ).call(listHappenings, { params: { organisationId: testApp.node('甲县委').id } })
    expect(items).toEqual([])
    expect(await drift()).toEqual([])
  })

  test('a merge keeps the member and gathering totals, and marks the merged branch as ended', async () => {
    const before = await overviewOf('乙县委')
    await applyChange('乙村党支部', { kind: 'MERGE', into: testApp.node('甲村党支部').id })
    await testApp.catchUp()
    await testApp.catchUp()
    const after = await overviewOf('乙县委')
    expect(after.measures).toMatchObject({
      branches: before.measures.branches - 1,
      members: before.measures.members,
      gatherings: before.measures.gatherings,
    })
    expect((await overviewOf('甲村党支部')).measures.members).toBe(10)
    const { children } = await overviewOf('甲镇党委')
    expect(children.map(({ name, ended }) => [name, ended])).toContainEqual(['乙村党支部', true])
    expect(await drift()).toEqual([])
  })
})

describe('the overview cache', () => {
  const gatherings = async () => (await overviewOf('省委')).measures.gatherings
  const addThree = (ctx: Context) =>
    ctx.query(sql`
      update overview.rollup set value = value + 3
      where organisation_id = ${testApp.node('省委').id} and period = ${month} and measure = 'gatherings'`)

  test('serves cached counts until an event or a repair invalidates them', async () => {
    await testApp.catchUp()
    const before = await gatherings()
    await testApp.inside(addThree)
    expect(await gatherings()).toBe(before)
    await holdMeeting('甲村党支部')
    expect(await gatherings()).toBe(before + 3)
    await testApp.catchUp()
    expect(await gatherings()).toBe(before + 4)
    await testApp.inside((ctx) => reconcile(ctx))
    expect(await gatherings()).toBe(before + 1)
  })

  test('shows a new name before the event is processed', async () => {
    await testApp.catchUp()
    await overviewOf('甲县委')
    await applyChange('甲县委', { kind: 'RENAME', name: '中共甲县委员会', shortName: '甲县县委' })
    expect((await overviewOf('甲县委')).shortName).toBe('甲县县委')
    await testApp.catchUp()
  })
})

describe('reconciliation', () => {
  test('finds, repairs and logs wrong rollups', async () => {
    const id = testApp.node('甲镇党委').id
    await testApp.inside(async (ctx) => {
      await ctx.query(
        sql`update overview.rollup set value = value + 3 where organisation_id = ${id} and period = ${month} and measure = 'gatherings'`,
      )
      await ctx.query(
        sql`update overview.own set numbers = numbers || '{"members": 99}' where organisation_id = ${testApp.node('丙村党支部').id} and period = 'now'`,
      )
      await ctx.query(
        sql`update overview.place set adds_to = adds_to[2:], adds_to_counties = adds_to_counties[2:] where organisation_id = ${testApp.node('甲村党支部').id}`,
      )
    })
    const found = (await drift()) ?? []
    expect(new Set(found.map((row) => row.what))).toEqual(new Set(['place', 'own', 'sum']))
    const loggedDrift = () => testApp.inside((ctx) => ctx.query(sql`select from overview.drift`))
    const before = await loggedDrift()
    const repaired = await testApp.inside((ctx) => reconcile(ctx))
    expect(repaired?.length).toBeGreaterThanOrEqual(3)
    expect(await drift()).toEqual([])
    expect(await loggedDrift()).toHaveLength(before.length + (repaired?.length ?? 0))
    expect(await testApp.inside((ctx) => reconcile(ctx))).toEqual([])
  })

  test('checks recent periods every night, and each older row once in a cycle', async () => {
    const branches = ['甲村党支部', '乙村党支部', '丙村党支部'].map((name) => testApp.node(name).id)
    const town = testApp.node('甲镇党委')
    // Ten to twelve older months make a cycle of four nights. Without a measure, these own counts add nothing to the sums.
    await testApp.inside(async (ctx) => {
      await ctx.query(sql`
        insert into overview.own (county, organisation_id, period, numbers)
        select ${town.county}, ${town.id}, '2001-' || to_char(n, 'FM00'), '{}' from generate_series(1, 10) n`)
      await ctx.query(sql`
        insert into overview.own (county, organisation_id, period, numbers)
        select county, organisation_id, '2001-01', '{"gatherings": 1}' from overview.place where organisation_id = any(${branches}::uuid[]) and until is null`)
      await ctx.query(
        sql`update overview.own set numbers = numbers || '{"members": 99}' where organisation_id = ${branches[0]} and period = 'now'`,
      )
    })
    const keysOf = (rows: Drift[] = []) => rows.map(({ what, organisationId, period }) => `${period} ${what} ${organisationId}`).toSorted()
    const all = keysOf(await drift())
    const nights: string[][] = []
    for (let night = 0; night < 4; night += 1) {
      const now = new Date(`${month}-1${night}T03:20:00+08:00`)
      nights.push(keysOf(await transact(testApp.app.jobsPool, (ctx) => findDrift(ctx, 'nightly'), { now })))
    }
    const isOlder = (key: string) => key.startsWith('2001')
    expect(all.filter((key) => key.startsWith('2001-01 own'))).toHaveLength(3)
    expect(all).toContain(`2001-01 sum ${town.id}`)
    expect(nights.flat().filter(isOlder).toSorted()).toEqual(all.filter(isOlder))
    for (const found of nights) expect(found).toContain(`now own ${branches[0]}`)
    await testApp.inside((ctx) => reconcile(ctx))
    expect(await drift()).toEqual([])
  })

  test('does not report unprocessed events as drift', async () => {
    await holdMeeting('甲村党支部')
    expect(await drift()).toEqual([])
    expect(await testApp.inside((ctx) => reconcile(ctx))).toEqual([])
    await testApp.catchUp()
    expect(await drift()).toEqual([])
  })

  test('a rebuild gives the same rollups as incremental updates', async () => {
    const before = await readRollupTables()
    await rebuildProjection(testApp.app.jobsPool, rollupsProjection)
    const after = await readRollupTables()
    expect(after.own.filter(({ numbers }) => numbers !== '{}')).toEqual(before.own.filter(({ numbers }) => numbers !== '{}'))
    expect(after.rollup.filter(({ value }) => value !== 0)).toEqual(before.rollup.filter(({ value }) => value !== 0))
    expect(after.place).toEqual(before.place)
  })
})

describe('data seeded without events', () => {
  test('is counted, and its latest gatherings appear in the feed', async () => {
    const before = await readRollupTables()
    await testApp.inside(async (ctx) => {
      for (const table of ['own', 'rollup', 'place', 'happening_at', 'happening'])
        await ctx.query(sql`delete from ${sql.table(`overview.${table}`)}`)
      await seed(ctx)
    })
    expect((await readRollupTables()).place).toEqual(before.place)
    expect(await drift()).toEqual([])
    const { items } = await (
      await userAt('ORG_DEPARTMENT', '省委')
    ).call(listHappenings, { params: { organisationId: testApp.node('省委').id } })
    expect(new Set(items.map((item) => item.type))).toEqual(new Set(['meetings.gathering.confirmed']))
    expect(items.map((item) => item.at)).toEqual(
      items
        .map((item) => item.at)
        .toSorted()
        .toReversed(),
    )
  })
})
