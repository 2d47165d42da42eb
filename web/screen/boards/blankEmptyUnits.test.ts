import { expect, test } from 'vitest'
import type { Answer } from '#contract/data/question'
import { blankEmptyUnits } from './blankEmptyUnits.ts'

test.each([
  ['a count of events by unit', {}, null],
  ['a current total', { isStock: true }, 0],
  ['a share', { metrics: [{ format: 'percent' }] }, 0],
  ['a count by level', { dimensions: [{ key: 'level' }] }, 0],
])('for %s, %o turns 0 into %s', (_name, changes, expected) => {
  const rows = [3, 0].map((value) => ({ keys: [String(value)], figures: [{ value }] }))
  const answer = { isStock: false, dimensions: [{ key: 'unit' }], metrics: [{ format: 'count' }], rows, ...changes } as Answer
  expect(blankEmptyUnits(answer).rows.map(({ figures }) => figures[0]?.value)).toEqual([3, expected])
})
