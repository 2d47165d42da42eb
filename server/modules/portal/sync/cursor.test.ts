import { expect, test } from 'vitest'
import { getShelf, shortKey } from '#contract/portal/sync'
import { decodeCursor, encodeCursor } from './cursor.ts'

const cursorWith = (count: number) => ({
  shape: 2 as const,
  post: 'post',
  small: Object.fromEntries(Array.from({ length: count }, (_, index) => [shortKey(`article ${index}`), '2026-03-01'])),
  held: 'held',
  revision: 7,
  to: null,
  after: null,
})

test('the cursor of a phone with 200 entries is accepted and keeps them all', () => {
  const since = encodeCursor(cursorWith(200))
  expect(getShelf.query?.safeParse({ since }).success).toBe(true)
  expect(decodeCursor(since)).toEqual(cursorWith(200))
})

test('a cursor with too many entries drops some and keeps its revision', () => {
  const since = encodeCursor(cursorWith(2000))
  expect(since.length).toBeLessThanOrEqual(4000)
  expect(decodeCursor(since)).toMatchObject({ revision: 7, small: cursorWith(200).small })
})

test('a long uncompressed cursor of an earlier release is accepted', () => {
  const since = Buffer.from(JSON.stringify(cursorWith(150))).toString('base64url')
  expect(getShelf.query?.safeParse({ since }).success).toBe(true)
  expect(decodeCursor(since)).toEqual(cursorWith(150))
})

test('a damaged cursor causes a full download', () => {
  expect(decodeCursor(encodeCursor(cursorWith(5)).slice(0, -9))).toBeUndefined()
})
