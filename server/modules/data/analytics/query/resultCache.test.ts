import { expect, test } from 'vitest'
import { sql } from '#platform'
import { ResultCache } from './resultCache.ts'

function createCache(maxRows: number) {
  const cache = new ResultCache<string[]>(maxRows, ({ length }) => length)
  const computed: string[] = []
  const get = (value: string, rows = 1) =>
    cache.get([sql`select ${value}`], async () => (computed.push(value), Array.from({ length: rows }, () => value)))
  return { get, computed }
}

test('computes a statement once, and again for other parameters', async () => {
  const { get, computed } = createCache(100)
  expect([await get('a'), await get('b'), await get('a')]).toEqual([['a'], ['b'], ['a']])
  expect(computed).toEqual(['a', 'b'])
})

test('drops the least recently used result when it is full', async () => {
  const { get, computed } = createCache(4)
  for (const value of ['a', 'b', 'a', 'c', 'a', 'b']) await get(value)
  expect(computed).toEqual(['a', 'b', 'c', 'b'])
})

test('returns a result that is too large, and does not keep it', async () => {
  const { get, computed } = createCache(4)
  expect(await get('a', 10)).toHaveLength(10)
  await get('a', 10)
  expect(computed).toEqual(['a', 'a'])
})
