/** In-flight quota. With only a total limit, one client could use all of it. */
import { expect, test } from 'vitest'
import { Quota } from './quota.ts'

test('enforces the per-client and total limits, and frees released capacity', () => {
  const quota = new Quota(10, 4)
  const release = quota.take('one', 3)
  expect(() => quota.take('one', 2)).toThrow('BUSY')
  quota.take('two', 4)
  expect(() => quota.take('three', 4)).toThrow('BUSY')
  release()
  quota.take('one', 4)
})

test('one item above the limit per client is taken, but nothing beside it', () => {
  const quota = new Quota(10, 4)
  const release = quota.take('a', 8)
  expect(() => quota.take('a', 1)).toThrow(expect.objectContaining({ code: 'BUSY' }))
  release()
  expect(() => quota.take('a', 11)).toThrow(expect.objectContaining({ code: 'BUSY' }))
})
