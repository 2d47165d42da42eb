import { expect, test } from 'vitest'
import { endAt, formatDate, formatDateTime, formatMonthDay, withIsoDates } from './dates.ts'

// Regression: the corrected end of a meeting that ran past midnight was before its start.
test('an end time earlier than the start time falls on the next day', () => {
  expect(endAt('2026-12-31', '23:00', '00:20')).toBe('2027-01-01T00:20:00+08:00')
  expect(endAt('2026-12-31', '19:30', '21:00')).toBe('2026-12-31T21:00:00+08:00')
})

test('a Chinese date has its weekday in brackets', () => {
  expect(formatDateTime('2020-12-30T11:30:00Z', 'zh')).toBe('2020年12月30日（周三）19:30')
})

test('an export writes dates with their year, and the page keeps its own format', () => {
  const format = () => [formatDateTime('2020-12-30T11:30:00Z', 'zh'), formatMonthDay('2020-12-30', 'zh'), formatDate('2020-12-30', 'zh')]
  expect(withIsoDates(format)).toEqual(['2020-12-30 19:30:00', '2020-12-30', '2020-12-30'])
  expect(format()).toEqual(['2020年12月30日（周三）19:30', '12月30日', '2020年12月30日'])
})
