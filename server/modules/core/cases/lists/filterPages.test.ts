import { expect, test } from 'vitest'
import { filterPages } from './filterPages.ts'

const rows = Array.from({ length: 4500 }, (_, n) => n)

function load({ cursor = '0', limit }: { cursor?: string | undefined; limit: number }) {
  const end = Number(cursor) + limit
  // Some rows are hidden after paging, as cases are from an excluded officer.
  return Promise.resolve({
    items: rows.slice(Number(cursor), end).filter((n) => n % 11 !== 1),
    next: end < rows.length ? String(end) : null,
  })
}

test.each([1, 7, 199, 4400])('paging returns every multiple of %i once, within the limit', async (step) => {
  const matches = (n: number) => n % step === 0
  const found: number[] = []
  let cursor: string | undefined
  do {
    const { items, next } = await filterPages({ cursor, limit: 5 }, load, matches)
    expect(items.length).toBeLessThanOrEqual(5)
    found.push(...items)
    cursor = next ?? undefined
  } while (cursor !== undefined)
  expect(found).toEqual(rows.filter((n) => matches(n) && n % 11 !== 1))
})

test('one call stops after 2,000 rows', async () => {
  expect(await filterPages({ limit: 5 }, load, () => false)).toEqual({ items: [], next: '2000' })
})
