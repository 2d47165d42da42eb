import { SolarTerm } from 'tyme4ts'
import { afterEach, describe, expect, test, vi } from 'vitest'
import { getDayDetail, gregorianDayOf, listDaysOff, lunarDateOf, qingmingOf } from './chineseDays.ts'

afterEach(() => void vi.unstubAllEnvs())

describe.each([
  ['Asia/Shanghai', -8],
  ['UTC', 0],
  ['America/Los_Angeles', 8],
  ['Pacific/Auckland', -13],
])('on a device in %s', (zone, hoursBehind) => {
  test('holidays and lunar dates fall on their days in China', () => {
    vi.stubEnv('TZ', zone)
    expect(new Date('2027-01-03').getTimezoneOffset()).toBe(hoursBehind * 60)
    expect(lunarDateOf('2027-02-06')).toMatchObject({ lunarMon: 1, lunarDay: 1, isLeap: false })
    expect(['2027-01-01', '2026-08-15'].map(gregorianDayOf)).toEqual(['2027-02-06', '2026-09-25'])
    expect(['2026-09-30', '2026-10-01', '2026-10-07', '2026-10-08'].map((day) => getDayDetail(day).work)).toEqual([
      true,
      false,
      false,
      true,
    ])
    expect(listDaysOff('2026', { withWeekends: false }).slice(0, 4)).toEqual(['2026-01-01', '2026-01-02', '2026-01-03', '2026-02-15'])
  })
})

test('清明 matches a reference library from 1950 to 2099', () => {
  const years = Array.from({ length: 150 }, (_, n) => 1950 + n)
  expect(years.map(qingmingOf)).toEqual(
    years.map((year) => `${year}-04-0${SolarTerm.fromName(year, '清明').getJulianDay().getSolarDay().getDay()}`),
  )
})
