import { expect, test } from 'vitest'
import { systems } from '#contract/portal/measures'
import { getFigureValue, residentCasesLine } from './lines.ts'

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
