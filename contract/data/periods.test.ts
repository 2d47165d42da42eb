import { expect, test } from 'vitest'
import { defaultPeriod, monthsOfPeriod, relativePeriods, toListMonths } from './periods.ts'

test('on 3 January, last month, last quarter and last year all end with December', () => {
  const ranges = relativePeriods.map((period) => `${period} ${Object.values(monthsOfPeriod(period, '2027-01-03')).join('~')}`)
  expect(ranges).toEqual([
    'THIS_MONTH 2027-01~2027-01',
    'LAST_MONTH 2026-12~2026-12',
    'THIS_QUARTER 2027-01~2027-01',
    'LAST_QUARTER 2026-10~2026-12',
    'THIS_YEAR 2027-01~2027-01',
    'LAST_YEAR 2026-01~2026-12',
    'LAST_12_MONTHS 2026-02~2027-01',
  ])
})

test.each([
  ['2027-01-01', 'LAST_12_MONTHS'],
  ['2027-03-31', 'LAST_12_MONTHS'],
  ['2027-04-01', 'THIS_YEAR'],
  ['2027-12-31', 'THIS_YEAR'],
])('on %s dashboards open on %s', (today, period) => {
  expect(defaultPeriod(today)).toBe(period)
})

test.each([
  ['THIS_MONTH', ''],
  ['THIS_YEAR', '&fromMonth=2027-01'],
  ['LAST_YEAR', '&month=2026-12&fromMonth=2026-01'],
] as const)('the list of %s gets the parameters “%s”', (period, parameters) => {
  expect(toListMonths(monthsOfPeriod(period, '2027-05-31'), '2027-05-31')).toBe(parameters)
})
