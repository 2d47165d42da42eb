import { afterAll, beforeAll, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import { openPool, type Pool, type RawBuilder, sql } from '../db/database.ts'
import { transact } from '../db/transact.ts'
import { createMatcher, matchesIndexed, matchesSearch } from './matcher.ts'

const rows = [
  ['张乐', '《党章》学习（第２讲）'],
  ['吕曾', 'PPT 制作'],
  ['单晓梅', '50% 的村'],
  ['买买提·艾力', '⼈民调解'],
  ['西安', '10⁴ 亩'],
  ['王喆', '张乐的发言'],
  ['略阳', null],
] as const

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

async function findInSql(condition: RawBuilder<boolean>): Promise<string[]> {
  const values = sql.join(rows.map(([name, title]) => sql`(${name}::text, ${title}::text)`))
  const found = await transact(pool, (ctx) =>
    ctx.query(sql<{ name: string }>`select name from (values ${values}) r (name, title) where ${condition}`),
  )
  return found.map(({ name }) => name)
}

test.each([
  ['党章学习', ['张乐']],
  ['学习(第2讲)', ['张乐']],
  ['ｐｐｔ制作', ['吕曾']],
  ['学习、党章', ['张乐']],
  ['张乐　发言', ['王喆']],
  ['人民', ['买买提·艾力']],
  ['买买提.艾力', ['买买提·艾力']],
  ['%', ['单晓梅']],
  ['104', []],
  ['[', []],
  ['zhangle', ['张乐']],
  ['zhangyue', ['张乐']],
  ['ＺＨＡＮＧ Ｌ', ['张乐']],
  ['zhangle 党章', ['张乐']],
  ['lüzeng', ['吕曾']],
  ['lyuceng', ['吕曾']],
  ['lueyang', ['略阳']],
  ['shanxiaomei', ['单晓梅']],
  ['dxm', ['单晓梅']],
  ['wz', ['王喆']],
  ['maitiaili', ['买买提·艾力']],
  ["xi'an", ['西安']],
  ["shan'xiao'mei", ['单晓梅']],
  ['dangzhang', []],
  ['an'.repeat(20), []],
  [' ', rows.map(([name]) => name)],
])('"%s" finds %j, in SQL and in memory', async (search, expected) => {
  expect(await findInSql(matchesSearch({ names: [sql`name`], texts: [sql`title`] }, search))).toEqual(expected)
  const matches = createMatcher(search)
  expect(rows.filter(([name, title]) => matches({ names: [name], texts: [title] })).map(([name]) => name)).toEqual(expected)
})

test.each([
  ['《党章》学习（第２讲）', ['张乐']],
  ['<党章> 学习', ['张乐']],
  ['ｐｐｔ制作', ['吕曾']],
  ['pdf制作', []],
  ['党章学习', []],
])('through an index, "%s" finds %j', async (search, expected) => {
  expect(await findInSql(matchesIndexed(sql`title`, search))).toEqual(expected)
})
