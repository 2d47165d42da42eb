import { expect, test } from 'vitest'
import { type MeasureName, measureNames } from '#contract/portal/measures'
import { calculateRates } from '#contract/portal/rates'
import { findChangedChildren, formatPercent, remainderOfMonth, seriesOf, shadeOf } from './figures.ts'
import type { Measures, Overview } from './figures.ts'

const measures: Measures = {
  ...(Object.fromEntries(measureNames.map((name) => [name, 0])) as Record<MeasureName, number>),
  branches: 10,
  members: 120,
  fullMembers: 110,
  floating: null,
  gatherings: 25,
  expected: 200,
  present: 180,
  dutiesMet: 30,
  dutiesDue: 8,
  dutiesMissed: 2,
}

const rates = calculateRates({ ended: measures })
const shadeWith = (figure: 'duties' | 'attendance', changes: Partial<Measures>) =>
  shadeOf(figure, { measures, rates: calculateRates({ ended: { ...measures, ...changes } }) })

test('the duty share is met / all and the attendance share is present / expected', () => {
  expect([rates.completion?.value, rates.attendance?.value]).toEqual([0.75, 0.9])
})

test('the shade is null, not zero, when no duties are due', () => {
  expect(shadeWith('duties', { dutiesMet: 0, dutiesDue: 0, dutiesMissed: 0 })).toBeNull()
  expect(shadeWith('duties', { dutiesMet: 0 })).toBe(0)
})

test('uses five shades and reserves the highest for 100 per cent', () => {
  expect(shadeWith('attendance', { expected: 10, present: 10 })).toBe(4)
  expect(shadeWith('attendance', { expected: 10, present: 3 })).toBe(0)
  expect(shadeWith('attendance', { expected: 1000, present: 999 }), 'one member is absent').toBe(3)
  expect(shadeOf('gatherings', { measures, rates })).toBe(2)
})

test('never rounds a percentage up to 100', () => {
  expect(formatPercent(0.9999)).toBe('99.9')
  expect(formatPercent(1)).toBe('100.0')
  expect(formatPercent(0)).toBe('0.0')
})

function createOverview(id: string, gatherings: number): Overview {
  const child = {
    organisationId: `${id}-child`,
    name: '红河州委',
    shortName: '红河',
    kind: 'LOCAL_COMMITTEE',
    areaCode: '532500000000',
    children: 1,
    ended: false,
    rates,
  } as const
  return {
    organisationId: id,
    name: '省委',
    shortName: '省委',
    kind: 'LOCAL_COMMITTEE',
    areaCode: '530000000000',
    month: '2026-11',
    period: { from: '2026-11', until: '2026-11' },
    completionPeriod: null,
    rates,
    trail: [],
    measures,
    series: [],
    sameDay: null,
    children: [{ ...child, measures: { ...measures, gatherings } }],
    asOf: { at: '2026-11-24T10:00:00+08:00', lagMilliseconds: 40, source: 'overview' },
  }
}

test('reports a child as changed only if its numbers differ within the same organisation', () => {
  expect(findChangedChildren(createOverview('a', 25), createOverview('a', 25))).toEqual([])
  expect(findChangedChildren(createOverview('a', 25), createOverview('a', 26))).toEqual(['a-child'])
  expect(findChangedChildren(createOverview('a', 25), createOverview('b', 26))).toEqual([])
})

test('a count is plotted as a count, and a rate as a rate', () => {
  const ended = { month: '2026-10', gatherings: 3, expected: 40, present: 20, dutiesMet: 3, dutiesMissed: 0 }
  const running = { month: '2026-11', gatherings: 2, expected: 12, present: 12, dutiesMet: 1, dutiesMissed: 0 }
  const series = [
    { ...ended, rates: calculateRates({ ended: { ...ended, dutiesDue: 1 } }) },
    { ...running, rates: calculateRates({ running: { ...running, dutiesDue: 9 } }) },
  ]
  expect([seriesOf('gatherings', { series }), seriesOf('attendance', { series })]).toEqual([
    [3, 2],
    [0.5, 1],
  ])
  expect(seriesOf('duties', { series }), 'a duty to be recorded is not complete, and a running month has no completion').toEqual([
    0.75,
    null,
  ])
})

test('the remainder makes the children add up to the total, and reveals no hidden count', () => {
  const children = [{ measures: { gatherings: 3, floating: null } }, { measures: { gatherings: 4, floating: 6 } }]
  const overview = { measures: { gatherings: 9, floating: 8 }, children, rates } as Overview
  expect(remainderOfMonth(overview).measures).toEqual({ gatherings: 2, floating: null })
})
