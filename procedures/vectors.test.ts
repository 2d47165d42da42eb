/** Test vectors for licence deadlines, computed by the case clock. They run in Node, and in Chromium through `web/e2e/vectors.test.ts`. */
import { expect, test } from 'vitest'
import { count } from '#rules'
import { dueAfter, timeOf } from './engine/clock.ts'

const when = { on: '2026-03-02', at: '532530' }

test('the clock of a licence', () => {
  const decision = { n: count('SVC-DECISION', 'days', when), unit: 'workingDays' } as const
  const days = [timeOf('SVC-CASE.accept', when), decision].map((time) => dueAfter(when.on, time, [], when.at)?.day)
  expect(days).toEqual(['2026-03-09', '2026-03-30'])
})

test('a year whose holidays are not published yet is counted by weekends, and is said to be provisional', () => {
  expect(dueAfter('2035-03-01', { n: 20, unit: 'workingDays' }, [], '530602')).toEqual({ day: '2035-03-29', provisional: true })
})
