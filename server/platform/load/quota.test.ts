/** Room that nobody fills alone. Seen to fail while requests in work were one number for all. */
import { expect, test } from 'vitest'
import { Quota } from './quota.ts'

test('one takes a part, the rest is left to others, and what is given back is free again', () => {
  const room = new Quota(10, 4)
  const back = room.take('one', 3)
  expect(() => room.take('one', 2)).toThrow('BUSY')
  room.take('two', 4)
  expect(() => room.take('three', 4)).toThrow('BUSY')
  back()
  room.take('one', 4)
})
