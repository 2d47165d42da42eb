import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { type Context, createHookRegistry, openPool, type Pool, type Services, sql, transact, withHooks } from '#platform'
import { areas } from './index.ts'
import { findArea, listChildren, searchAreas } from './read.ts'

let database: TestDatabase
let pool: Pool

beforeAll(async () => {
  database = await createTestDatabase()
  pool = withHooks(openPool(database.url, 'jobs', 2), createHookRegistry([areas]))
  // The seed uses no services.
  await transact(pool, async (ctx) => areas.seed?.(ctx, {} as Services))
})

afterAll(async () => {
  await pool.end()
  await database.close()
})

const inReadTransaction = <T>(work: (ctx: Context) => Promise<T>) => transact(pool, work, { reads: true })

test('the seed loads every area of the province', async () => {
  const counts = await inReadTransaction((ctx) =>
    ctx.query(sql<{ level: string; rows: number }>`select level, count(*)::int as rows from areas.area group by 1`),
  )
  expect(Object.fromEntries(counts.map((c) => [c.level, c.rows]))).toEqual({
    PROVINCE: 1,
    PREFECTURE: 16,
    COUNTY: 129,
    TOWNSHIP: 1461,
    VILLAGE: 14888,
  })
})

test('an area is returned with its ancestors and its number of children @main', async () => {
  const town = await inReadTransaction((ctx) => findArea(ctx, '532530102000'))
  expect(town).toMatchObject({ name: '金水河镇', level: 'TOWNSHIP', parentCode: '532530000000' })
  expect(town?.trail.map((area) => area.name)).toEqual(['云南省', '红河州', '金平县'])
  expect(await inReadTransaction((ctx) => listChildren(ctx, '532530102000'))).toHaveLength(town?.children ?? -1)
})

test.each(['金平', 'jinping', 'jin ping', 'jpx', '金平苗族', 'JINPING'])('“%s” finds 金平县 first', async (typed) => {
  const [first] = await inReadTransaction((ctx) => searchAreas(ctx, typed, undefined, 5))
  expect(first?.name).toBe('金平苗族瑶族傣族自治县')
})

test.each(['昆明西山', '昆明市西山区', 'kmxs', 'kunmingxishan', 'kunming xishan', '云南昆明西山'])(
  '“%s”, which starts with a parent area, finds 西山区',
  async (typed) => {
    const found = await inReadTransaction((ctx) => searchAreas(ctx, typed, undefined, 5))
    expect(found.map(({ code }) => code)).toContain('530112000000')
  },
)

test('a search can be limited to one area', async () => {
  const found = await inReadTransaction((ctx) => searchAreas(ctx, '新村', '532301000000', 20))
  expect(found.length).toBeGreaterThan(0)
  expect(found.every((area) => area.code.startsWith('532301'))).toBe(true)
})
