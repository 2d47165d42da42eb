/** Tests organisation search and its scope on the demo data. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { areas, toPinyin } from '#modules/directory/areas'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { type Context, createHookRegistry, openPool, type Pool, Scope, type Services, sql, transact, withHooks } from '#platform'
import { demoId } from './demo/data.ts'
import { organisations } from './index.ts'
import { findNode } from './nodes.ts'
import { search } from './search.ts'

let database: TestDatabase
let pool: Pool

beforeAll(async () => {
  database = await createTestDatabase()
  pool = withHooks(openPool(database.url, 'jobs', 4), createHookRegistry([areas, organisations]))
  // Neither seed uses services.
  const services = {} as Services
  await transact(pool, async (ctx) => areas.seed?.(ctx, services))
  await transact(pool, async (ctx) => organisations.seed?.(ctx, services))
})

afterAll(async () => {
  await pool.end()
  await database.close()
})

const inReadTransaction = <T>(work: (ctx: Context) => Promise<T>) => transact(pool, work, { reads: true })

async function scopeOf(id: string): Promise<Scope> {
  const node = await inReadTransaction((ctx) => findNode(ctx, id))
  if (node === undefined) throw new Error('not in the demo')
  return new Scope(node.path)
}

const province = () => scopeOf(demoId('committee', '530000000000'))

test('the demo has committees for the whole province down to townships, and the 隔界村 branch', async () => {
  const counts = await inReadTransaction((ctx) =>
    ctx.query(sql<{ level: string; rows: number }>`
    select a.level, count(*)::int as rows from organisations.organisation o join areas.area a on a.code = o.area_code
    where o.kind in ('LOCAL_COMMITTEE', 'WORK_COMMITTEE', 'GRASSROOTS_COMMITTEE') and o.sector in ('GOV', 'COMMUNITY') and a.level <> 'VILLAGE' group by 1`),
  )
  expect(Object.fromEntries(counts.map((c) => [c.level, c.rows]))).toEqual({ PROVINCE: 1, PREFECTURE: 16, COUNTY: 129, TOWNSHIP: 1461 })
  const branch = await inReadTransaction((ctx) => findNode(ctx, demoId('branch', '隔界村')))
  expect(branch).toMatchObject({ name: '隔界村党支部', county: '532530', kind: 'BRANCH' })
})

test.each(['隔界村', '隔界村党支部', 'gejiecun', 'gjcdzb', '金水河镇隔界村'])('%s finds the branch with its ancestors', async (q) => {
  const scope = await province()
  const { items } = await inReadTransaction((ctx) => search(ctx, scope, { q, limit: 5 }))
  expect(items.map((item) => item.shortName)).toContain('隔界村党支部')
  expect(items.find((item) => item.shortName === '隔界村党支部')?.trail).toBe(
    '云南省委 › 红河州委 › 金平县委 › 金水河镇党委 › 金水河村党总支',
  )
})

// Pinyin keyboards often produce a wrong character with the same sound.
test('homophones match, and prefix matches rank before substring matches', async () => {
  const county = await scopeOf(demoId('committee', '532530000000'))
  const names = async (q: string) =>
    (await inReadTransaction((ctx) => search(ctx, county, { q, limit: 5 }))).items.map((item) => item.shortName)
  expect(await names('隔届村党支部')).toEqual(['隔界村党支部'])
  expect((await names('金水河')).slice(0, 2)).toEqual(['金水河镇党委', '金水河村党总支'])
})

test('an exact name ranks first', async () => {
  const scope = await province()
  const { items } = await inReadTransaction((ctx) => search(ctx, scope, { q: '金河镇党委', limit: 5 }))
  expect(items[0]?.shortName).toBe('金河镇党委')
})

test('in a county, a name is also found by pinyin from its middle', async () => {
  const county = await scopeOf(demoId('committee', '532530000000'))
  const { items } = await inReadTransaction((ctx) => search(ctx, county, { q: 'shuihezhen', limit: 5 }))
  expect(items[0]?.shortName).toBe('金水河镇党委')
})

test('nothing outside the scope is found', async () => {
  const xishan = await scopeOf(demoId('committee', '530112000000'))
  expect((await inReadTransaction((ctx) => search(ctx, xishan, { q: '隔界村', limit: 5 }))).items).toEqual([])
})

test.each(['', '新村', 'xincun', '党支部'])('pages of “%s” give every organisation once', async (q) => {
  const scope = await province()
  const seen: string[] = []
  let cursor: string | undefined
  do {
    const page = await inReadTransaction((ctx) => search(ctx, scope, { q, limit: 150, ...(cursor === undefined ? {} : { cursor }) }))
    seen.push(...page.items.map((item) => item.id))
    cursor = page.next ?? undefined
  } while (cursor !== undefined)
  const { rows } = await inReadTransaction((ctx) =>
    ctx.get(sql<{ rows: number }>`
    select count(*)::int as rows from organisations.organisation
    where (${q} ~ '^[一-龥]+$' and starts_with(pinyin, ${toPinyin(q).pinyin})) or position(${q} in short_name) > 0 or position(${q} in name) > 0 or position(${q} in name_full) > 0 or starts_with(pinyin, ${q}) or starts_with(initials, ${q})`),
  )
  expect([seen.length, new Set(seen).size]).toEqual([rows, rows])
})
