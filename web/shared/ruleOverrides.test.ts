/** When a prefecture officer views a branch, its plan must use the overrides of the branch's county as well as the prefecture's. */
import { expect, test } from 'vitest'
import { ruleInteger } from '#rules'
import { addRuleOverrides } from './ruleOverrides.ts'

// Regression: a page applied only the overrides of the user's own area to every county below it.
test("overrides for the user's area and for the viewed area apply together", () => {
  const override = { ruleId: 'MEET-THEME', from: '2026-05-01', source: '通知', article: null }
  const prefecture = [{ ...override, at: '532500', params: { per: 'MONTH', min: 2, fixedDay: true } }]
  const county = [...prefecture, { ...override, at: '532530', params: { per: 'MONTH', min: 3, fixedDay: true } }]
  const minimums = () => ['532501', '532530'].map((at) => ruleInteger('MEET-THEME', 'min', { on: '2026-06-01', at }))
  const [leave, close] = [addRuleOverrides(prefecture), addRuleOverrides(county)]
  const again = addRuleOverrides(prefecture)
  expect(minimums()).toEqual([2, 3])
  close()
  again()
  expect(minimums()).toEqual([2, 2])
  leave()
  expect(minimums()).toEqual([1, 1])
})
