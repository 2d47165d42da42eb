import { expect, test } from 'vitest'
import { ethnicities } from '#contract/codes'
import { optionsInOrder } from './options.ts'

test('numeric codes are sorted by value, and other options keep their order', () => {
  expect(optionsInOrder(ethnicities.words)[0]?.[1].zh).toBe('汉族')
  expect(optionsInOrder({ YES: 1, NO: 2 }).map(([key]) => key)).toEqual(['YES', 'NO'])
})
