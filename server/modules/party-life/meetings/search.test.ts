/** Tests that a search over tens of thousands of gatherings returns the newest matches first, however old they are. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { countGatheringsByDay, listGatherings } from '#contract/party-life/meetings'
import type { QueryIn } from '#contract/operation'
import { type TestApp, createTestApp, type Person } from '#test-app'
import { sql } from '#platform'
import { candidatesInWeek } from './titleSearch.ts'

let testApp: TestApp
/** A branch user and a county user run each query, because a wide scope uses different strategies to filter by kind and by title. */
let people: [person: Person, at: string][]

/** Gatherings to insert. Each group is spread evenly over its date range. */
const fixtures: [title: string, kind: string, count: number, from: string, until: string][] = [
  ['主题党日：植树', 'THEME_DAY', 6000, '2026-01-01', '2026-09-30'],
  ['专题学习：去年的精神', 'PARTY_LECTURE', 21_000, '2025-03-05', '2025-03-28'],
  ['专题学习：去年的精神（补课）', 'PARTY_LECTURE', 40, '2025-04-02', '2025-06-29'],
  ['专题学习：前年的精神', 'ORG_LIFE_MEETING', 300, '2024-03-01', '2024-12-31'],
]
/** SQL: gatherings of this kind. */
const hasKind = (kind: string) => `id in (select gathering_id from meetings.segment where kind = '${kind}')`

beforeAll(async () => {
  testApp = await createTestApp(undefined, { newDatabase: true })
  const { id, county, path } = testApp.node('甲村党支部')
  await testApp.inside(async (ctx) => {
    for (const [title, kind, count, from, until] of fixtures) {
      await ctx.query(sql`
        insert into meetings.gathering (county, id, organisation_id, path, title, state, mode, planned_start, content_hash)
        select ${county}, gen_random_uuid(), ${id}, ${path}, ${title}, 'NOTIFIED', 'ONSITE',
          ${from}::timestamptz + (${until}::timestamptz - ${from}::timestamptz) * n / ${count}, decode('00', 'hex') from generate_series(1, ${count}::int) n`)
      await ctx.query(sql`
        insert into meetings.segment (county, id, gathering_id, kind, place, planned_start)
        select county, gen_random_uuid(), id, ${kind}, 1, planned_start from meetings.gathering where title = ${title}`)
    }
    // Another county's gatherings must never be returned, although they are newer and of a kind that is searched for.
    const other = testApp.node('丙村党支部')
    await ctx.query(sql`
      with g as (
        insert into meetings.gathering (county, id, organisation_id, path, title, state, mode, planned_start, content_hash)
        select ${other.county}, gen_random_uuid(), ${other.id}, ${other.path}, '别处的', 'NOTIFIED', 'ONSITE', '2026-10-01'::timestamptz + n * interval '1 minute', decode('00', 'hex')
        from generate_series(1, 5200) n returning county, id, planned_start)
      insert into meetings.segment (county, id, gathering_id, kind, place, planned_start)
      select county, gen_random_uuid(), id, 'ORG_LIFE_MEETING', 1, planned_start from g`)
    await ctx.query(sql`analyze meetings.gathering`)
    await ctx.query(sql`analyze meetings.segment`)
  })
  people = [
    [await testApp.signIn('BRANCH_SECRETARY', '甲村党支部', {}), '甲村党支部'],
    [await testApp.signIn('ORG_DEPARTMENT', '甲县委', {}), '甲县委'],
  ]
})
afterAll(() => testApp.close())

/** Returns the ids that match a SQL condition, using a simple reference query. */
const referenceIds = (condition: string) =>
  testApp.inside(async (ctx) => {
    const rows = await ctx.query(sql<{ id: string }>`
      select id from meetings.gathering where title <> '别处的' and ${sql.raw(condition)} order by planned_start desc, id desc`)
    return rows.map((row) => row.id)
  })

async function fetchPages([person, at]: (typeof people)[number], query: QueryIn<typeof listGatherings>, count: number): Promise<string[]> {
  const found: string[] = []
  let cursor: string | undefined
  for (let n = 0; n < count; n += 1) {
    const page = await person.call(listGatherings, {
      params: { organisationId: testApp.node(at).id },
      query: { ...query, ...(cursor === undefined ? {} : { cursor }) },
    })
    found.push(...page.items.map((item) => item.id))
    if (page.next === null) break
    cursor = page.next
  }
  return found
}

test.each([
  ['a title that was common a year ago and is rare since', { q: '去年的精神' }, `title like '%去年的精神%'`],
  [
    'an old title within a date range',
    { q: '去年的精神', from: '2025-03-10', until: '2025-05-31' },
    `title like '%去年的精神%' and planned_start >= '2025-03-10' and planned_start < '2025-06-01'`,
  ],
  [
    'the same filter within one month',
    { q: '去年的精神', from: '2025-03-01', until: '2025-03-31' },
    `title like '%去年的精神%' and planned_start < '2025-04-01'`,
  ],
  ['a title that is common over several years', { q: '专题学习' }, `title like '%专题学习%'`],
  ['a rare old title', { q: '前年' }, `title like '%前年%'`],
  ['a common recent title', { q: '植树' }, `title like '%植树%'`],
  ['no filter', {}, 'true'],
  ['a title with no matches', { q: '查无此会' }, 'false'],
  ['a state with no matches', { q: '精神', state: 'ARCHIVED' as const }, 'false'],
  ['a recent kind', { kind: 'THEME_DAY' as const }, hasKind('THEME_DAY')],
  ['a kind that only older gatherings have', { kind: 'PARTY_LECTURE' as const }, hasKind('PARTY_LECTURE')],
  [
    'the same filter within one month',
    { kind: 'PARTY_LECTURE' as const, from: '2025-03-01', until: '2025-03-31' },
    `${hasKind('PARTY_LECTURE')} and planned_start < '2025-04-01'`,
  ],
  ['a kind and a title', { kind: 'PARTY_LECTURE' as const, q: '补课' }, `title like '%补课%'`],
  ['a kind that is more common and recent in another county', { kind: 'ORG_LIFE_MEETING' as const }, hasKind('ORG_LIFE_MEETING')],
  ['a kind with no matches', { kind: 'DEMOCRATIC_REVIEW' as const }, 'false'],
])('finds the newest matches for %s', async (_what, query, condition) => {
  const expected = await referenceIds(condition)
  for (const one of people) expect(await fetchPages(one, { ...query, limit: 60 }, 3)).toEqual(expected.slice(0, 180))
})

test('order "soonest" returns the earliest gathering, and state BEGUN excludes planned ones', async () => {
  const first = (await referenceIds(`planned_start >= '2026-02-01'`)).at(-1)
  const begun = (await referenceIds('true'))[7]
  await testApp.inside((ctx) => ctx.query(sql`update meetings.gathering set state = 'IN_PROGRESS' where id = ${begun}`))
  for (const one of people) {
    expect(await fetchPages(one, { from: '2026-02-01', order: 'soonest', limit: 1 }, 2)).toEqual([first])
    expect(await fetchPages(one, { state: 'BEGUN' }, 2)).toEqual([begun])
  }
})

test('a title search spans weeks in both orders and in the calendar, at every level', async () => {
  const expected = await referenceIds(`title like '%补课%'`)
  const inMay = await referenceIds(`title like '%补课%' and planned_start >= '2025-05-01' and planned_start < '2025-06-01'`)
  for (const at of ['省委', '甲县委', '甲镇党委', '甲村党支部']) {
    const person = await testApp.signIn(at === '甲村党支部' ? 'BRANCH_SECRETARY' : 'COMMITTEE_ADMIN', at, {})
    expect(await fetchPages([person, at], { q: '补课', limit: 15 }, 4), at).toEqual(expected)
    expect(await fetchPages([person, at], { q: '补', order: 'soonest', limit: 15 }, 1), at).toEqual(expected.toReversed().slice(0, 15))
    const { days } = await person.call(countGatheringsByDay, {
      params: { organisationId: testApp.node(at).id },
      query: { month: '2025-05', q: '补课' },
    })
    expect(
      days.filter(({ day }) => day.startsWith('2025-05')).map(({ count }) => count),
      at,
    ).toEqual(inMay.map(() => 1))
    expect(await fetchPages([person, at], { q: '别处', limit: 1 }, 1), at).toHaveLength(at === '省委' ? 1 : 0)
  }
})

test.each(['甲镇党委', '甲村党支部'])('a title search at %s ignores punctuation, unless it has nothing else', async (at) => {
  const person = await testApp.signIn(at === '甲村党支部' ? 'BRANCH_SECRETARY' : 'COMMITTEE_ADMIN', at, {})
  const expected = await referenceIds(`title like '%补课%'`)
  for (const q of ['精神补课', '精神(补课)', '（']) expect(await fetchPages([person, at], { q, limit: 15 }, 4), q).toEqual(expected)
  for (const q of ['%', '_', '课补']) expect(await fetchPages([person, at], { q }, 1), q).toEqual([])
})

test.each(['甲县委', '甲镇党委'])('the title search at %s uses its index', async (at) => {
  const week = sql`(select timestamptz '2025-03-10' as start) w`
  const plan = await testApp.inside((ctx) =>
    ctx.query(sql`explain select from ${week} cross join lateral ${candidatesInWeek(testApp.node(at), '前年')}`),
  )
  expect(JSON.stringify(plan)).toContain('Bitmap Index Scan on gathering_search')
})

test('the calendar counts every day of a month with thousands of gatherings, within scope and filter', async () => {
  for (const [person, at] of people) {
    const count = async (query: QueryIn<typeof countGatheringsByDay>) =>
      (await person.call(countGatheringsByDay, { params: { organisationId: testApp.node(at).id }, query })).days
    const march = (await count({ month: '2025-03' })).filter(({ day }) => day.startsWith('2025-03'))
    expect(march.reduce((sum, day) => sum + day.count, 0)).toBe(21_000)
    const listed = await fetchPages([person, at], { from: '2025-03-05', until: '2025-03-05', limit: 200 }, 10)
    expect(march[0]).toEqual({ day: '2025-03-05', count: listed.length })
    expect(await count({ month: '2026-10', kind: 'ORG_LIFE_MEETING' })).toEqual([])
  }
})
