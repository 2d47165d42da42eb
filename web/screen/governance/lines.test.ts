import { expect, test } from 'vitest'
import { systems } from '#contract/portal/measures'
import { formatFigure, getFigureValue, getShownValue, residentCasesLine } from './lines.ts'

test.each([
  ['senior-card', 1],
  ['service', 1],
  ['article', 0],
  ['shift-swap', 0],
])("one open %s adds %i to residents' cases", (kind, expected) => {
  const code = systems.find(({ kinds }) => kinds.includes(kind))?.code ?? kind
  const area = { systems: { [code]: { open: 1, late: 0, opened: 1, closed: 0 } }, reports: null }
  expect(getFigureValue(area, { line: residentCasesLine, measure: 'open' })).toBe(expected)
})

test.each([
  [0, [0, undefined, undefined]],
  [1, [0, 1, 0]],
])('with %i cases opened in the month, the open, opened and closed ones read %j', (opened, expected) => {
  const area = { systems: { [residentCasesLine]: { open: 0, late: 0, opened, closed: 0 } }, reports: null }
  const measures = ['open', 'opened', 'closed'] as const
  expect(measures.map((measure) => getShownValue(area, { line: residentCasesLine, measure }))).toEqual(expected)
})

test('a hidden figure has the mark of the boards, and differs from one without data', () => {
  expect([null, undefined, 0].map(formatFigure)).toEqual(['*', '—', '0'])
})
