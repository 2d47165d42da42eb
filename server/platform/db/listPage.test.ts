import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { maxListTotal } from '#contract/operation'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { type Pool, openPool, sql } from './database.ts'
import { newestFirst } from './listOrder.ts'
import { listPage } from './listPage.ts'
import { transact } from './transact.ts'

interface Row {
  id: string
  at: string
  name: string | null
  day: string | null
  count: number | null
  seen: string | null
  kind: string
}

/** Every column repeats its values, and all but the default order's have empty ones. */
const names = ['张三', '阿依', null, '王~五', '', '张三', '鑫源', '𠮷'.repeat(300), '陈 七']
const rows: Row[] = Array.from({ length: 23 }, (_, n) => ({
  id: randomUUID(),
  at: `2026-03-01T00:00:00.00000${n % 3}Z`,
  name: names[n % names.length] ?? null,
  day: n % 5 === 0 ? null : `2026-01-0${n % 5}`,
  count: [null, -2, 10, 9][n % 4] ?? null,
  seen: n % 2 === 0 ? null : `2026-04-01T00:00:00.00000${n % 5}Z`,
  kind: n % 2 === 0 ? 'EVEN' : 'ODD',
}))

const sorts = {
  name: ['text', sql`r.name`],
  day: ['day', sql`r.day`],
  count: ['integer', sql`r.count`],
  seen: ['moment', sql`r.seen`],
} as const
const tableOf = (all: Row[]) => sql`jsonb_to_recordset(${JSON.stringify(all)}::jsonb)
  r (id uuid, at timestamptz, name text, day date, count int, seen timestamptz, kind text)`
const orders = {
  keys: { order: newestFirst(sql`r.at`, sql`r.id`) },
  'keys of both directions': {
    order: [
      ['moment', sql`r.at`, 'desc'],
      ['id', sql`r.id`],
    ],
  },
  'row ids': { order: newestFirst(sql`r.at`, sql`r.id`), cursorRow: (id: string) => sql`${tableOf(rows)} where r.id = ${id}` },
  'row numbers': { order: sql`r.at desc, r.id` },
} as const

interface Query {
  limit?: number
  cursor?: string | undefined
  sort?: keyof typeof sorts | `-${keyof typeof sorts}` | undefined
  total?: 'yes'
  q?: string
  kind?: string
  above?: number
}

let database: TestDatabase
let pool: Pool

beforeAll(async () => {
  database = await createTestDatabase()
  pool = openPool(database.url, 'jobs', 1)
})
afterAll(async () => {
  await pool.end()
  await database.close()
})

const read = (query: Query, paging: keyof typeof orders = 'keys', all = rows) =>
  transact(pool, (ctx) =>
    listPage(
      ctx,
      { limit: 100, ...query },
      {
        columns: sql<Pick<Row, 'id' | 'name'>>`r.id, r.name`,
        from: tableOf(all),
        where: sql`r.kind = 'EVEN' or r.kind = 'ODD'`,
        filters: { kind: sql`r.kind`, above: (above) => sql`r.count > ${above} or r.count is null` },
        search: { names: [sql`r.name`], texts: [sql`r.kind`] },
        sorts,
        ...orders[paging],
      },
    ),
  )

async function readIds(query: Query, paging?: keyof typeof orders): Promise<string[]> {
  const { items, next } = await read(query, paging)
  expect(next?.length ?? 0).toBeLessThanOrEqual(400)
  return [...items.map(({ id }) => id), ...(next === null ? [] : await readIds({ ...query, cursor: next }, paging))]
}

const pinyinOrder = ['阿依', '陈 七', '王~五', '鑫源', '张三']
const rankOf = (row: Row, field: keyof typeof sorts) => {
  if (field !== 'name') return row[field]
  return row.name ? [...pinyinOrder, row.name].indexOf(row.name) : null
}

test.each(Object.keys(orders) as (keyof typeof orders)[])('paging by %s gives each row once in every order', async (paging) => {
  const usual = await readIds({}, paging)
  expect(usual.toSorted()).toEqual(rows.map(({ id }) => id).toSorted())
  expect(await readIds({ limit: 2 }, paging)).toEqual(usual)
  for (const field of Object.keys(sorts) as (keyof typeof sorts)[])
    for (const sign of [1, -1]) {
      const ranked = usual.map((id) => ({
        id,
        rank: rankOf(rows.find((row) => row.id === id) as Row, field),
      }))
      const expected = ranked.toSorted(({ rank: a }, { rank: b }) =>
        a === b ? 0 : a === null ? 1 : b === null ? -1 : a < b ? -sign : sign,
      )
      const sort = sign === 1 ? field : (`-${field}` as const)
      expect({ sort, ids: await readIds({ limit: 2, sort }, paging) }).toEqual({ sort, ids: expected.map(({ id }) => id) })
    }
})

test.each([undefined, 'name', '-day'] as const)('sorted by %s, adding or deleting a row of the first page moves no other', async (sort) => {
  const all = await readIds({ sort })
  const { items, next } = await read({ limit: 3, sort })
  const added = { ...(rows[1] as Row), id: randomUUID(), at: '2027-01-01T00:00:00Z', day: '2027-01-01' }
  for (const changed of [[...rows, added], rows.filter(({ id }) => id !== items[2]?.id)])
    expect((await read({ cursor: next ?? '', sort }, 'keys', changed)).items.map(({ id }) => id)).toEqual(all.slice(3))
})

test('the default order keeps the cursors of earlier releases', async () => {
  const { items, next } = await read({ limit: 1 })
  expect(next).toBe(`2026-03-01T00:00:00.000002Z~${items[0]?.id}`)
  expect((await read({ limit: 1 }, 'row ids')).next).toBe(items[0]?.id)
  expect((await read({ limit: 5, cursor: '3' }, 'row numbers')).next).toBe('8')
})

test('a cursor of another order, or with a value that PostgreSQL would not parse, is refused', async () => {
  const [usual, byDay] = [(await read({ limit: 1 })).next ?? '', (await read({ limit: 1, sort: 'day' })).next ?? '']
  const forge = (sort: string, value: unknown) => `${Buffer.from(JSON.stringify([sort, value])).toString('base64url')}~${usual}`
  const queries: Query[] = [
    { cursor: byDay },
    { cursor: '' },
    { cursor: `${usual}~1` },
    { cursor: usual.replace('03-01', '02-30') },
    { cursor: usual.replace('T00', 'T25') },
    { cursor: usual, sort: 'day' },
    { cursor: byDay, sort: '-day' },
    { cursor: forge('day', 'soon'), sort: 'day' },
    { cursor: forge('count', '1e99'), sort: 'count' },
    { cursor: forge('name', '\0'), sort: 'name' },
    { cursor: forge('name', {}), sort: 'name' },
  ]
  for (const query of queries) await expect(read(query)).rejects.toMatchObject({ code: 'INVALID', fields: [{ path: 'query.cursor' }] })
})

test('filters and the search narrow the rows together, although the conditions contain "or"', async () => {
  const expected = rows.filter(({ kind, count }) => kind === 'EVEN' && (count === null || count > 9))
  expect((await readIds({ kind: 'EVEN', above: 9 })).toSorted()).toEqual(expected.map(({ id }) => id).toSorted())
  const find = async (q: string) => [...new Set((await read({ q })).items.map(({ name }) => name))]
  expect(await find('王五')).toEqual(['王~五'])
  expect(await find(' ｅｖｅｎ　陈七 ')).toEqual(['陈 七'])
  expect(await find('%')).toEqual([])
})

test('the first page has the total of the filtered rows, if it was asked for and is known', async () => {
  const first = await read({ limit: 5, kind: 'ODD', total: 'yes' })
  expect(first.total).toBe(11)
  expect((await read({ kind: 'ODD', total: 'yes' })).total).toBe(11)
  expect(await read({ limit: 5, cursor: first.next ?? '', total: 'yes' })).not.toHaveProperty('total')
  expect(await read({ limit: 5 })).not.toHaveProperty('total')
  const count = (length: number) =>
    transact(pool, (ctx) =>
      listPage(
        ctx,
        { limit: 1, total: 'yes' as const },
        { columns: sql`n`, from: sql`generate_series(1, ${length}::int) n`, where: sql`true`, order: [['integer', sql`n`]] },
      ),
    )
  expect([(await count(maxListTotal)).total, (await count(maxListTotal + 1)).total]).toEqual([maxListTotal, null])
})
