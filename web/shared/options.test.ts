import { expect, test } from 'vitest'
import { ethnicities } from '#contract/codes'
import { optionsInOrder } from './options.ts'

test('codes go by number, and other options stay as they were written', () => {
  expect(optionsInOrder(ethnicities.words)[0]?.[1].zh).toBe('汉族')
  expect(optionsInOrder({ YES: 1, NO: 2 }).map(([key]) => key)).toEqual(['YES', 'NO'])
})
