/** Given a prefecture's officer who looks at a branch, then its plan is made by what its county laid down, not by that of the prefecture alone. */
import { expect, test } from 'vitest'
import { count } from '#rules'
import { holdToo } from './ruleOverrides.ts'

// Was: a page held what was laid down where its reader works, and judged every county below by that.
test('what is laid down for the reader and for what they look at holds together', () => {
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
