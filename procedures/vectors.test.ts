/** Test vectors for licence deadlines, computed by the case clock. They run in Node, and in Chromium through `web/e2e/vectors.test.ts`. */
import { expect, test } from 'vitest'
import { ruleInteger } from '#rules'
import { calculateDueDate, resolveTimeLimit } from './engine/clock.ts'

const when = { on: '2026-03-02', at: '532530' }

test('calculates the acceptance and decision deadlines of a licence', () => {
  const decision = { n: ruleInteger('SVC-DECISION', 'days', when), unit: 'workingDays' } as const
  const days = [resolveTimeLimit('SVC-CASE.accept', when), decision].map((time) => calculateDueDate(when.on, time, [], when.at)?.day)
  expect(days).toEqual(['2026-03-09', '2026-03-30'])
})

test('in a year without published holidays, skips only weekends and marks the deadline provisional', () => {
  expect(calculateDueDate('2035-03-01', { n: 20, unit: 'workingDays' }, [], '530602')).toEqual({ day: '2035-03-29', provisional: true })
})
