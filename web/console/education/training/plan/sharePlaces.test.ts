import { expect, test } from 'vitest'
import { sharePlaces } from './sharePlaces.ts'

test('all places are shared, and the largest remainders get the rest', () => {
  expect(sharePlaces(10, [14, 5, 0, 11])).toEqual([5, 2, 0, 3])
})

test('no unit gets more than it needs', () => {
  expect(sharePlaces(40, [3, 0, 2])).toEqual([3, 0, 2])
})
