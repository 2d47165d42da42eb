/** When a prefecture officer views a branch, its plan must use the overrides of the branch's county as well as the prefecture's. */
import { expect, test } from 'vitest'
import { count } from '#rules'
import { holdToo } from './ruleOverrides.ts'

// Regression: a page applied only the overrides of the user's own area to every county below it.
test("overrides for the user's area and for the viewed area apply together", () => {
  const laid = { ruleId: 'MEET-THEME', from: '2026-05-01', source: '通知', article: null }
  const prefecture = [{ ...laid, at: '532500', params: { per: 'MONTH', min: 2, fixedDay: true } }]
  const county = [...prefecture, { ...laid, at: '532530', params: { per: 'MONTH', min: 3, fixedDay: true } }]
  const asked = () => ['532501', '532530'].map((at) => count('MEET-THEME', 'min', { on: '2026-06-01', at }))
  const [leave, close] = [holdToo(prefecture), holdToo(county)]
  const again = holdToo(prefecture)
  expect(asked()).toEqual([2, 3])
  close()
  again()
  expect(asked()).toEqual([2, 2])
  leave()
  expect(asked()).toEqual([1, 1])
})
