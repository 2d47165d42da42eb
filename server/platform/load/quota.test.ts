/** In-flight quota. With only a total limit, one client could use all of it. */
import { expect, test } from 'vitest'
import { Quota } from './quota.ts'

test('enforces the per-client and total limits, and frees released capacity', () => {
  const room = new Quota(10, 4)
  const back = room.take('one', 3)
  expect(() => room.take('one', 2)).toThrow('BUSY')
  room.take('two', 4)
  expect(() => room.take('three', 4)).toThrow('BUSY')
  back()
  room.take('one', 4)
})
