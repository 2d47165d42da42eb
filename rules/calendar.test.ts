/**
 * Tests working days, holidays, lunar dates and market days by county.
 *
 * `MAKE_UP` is a weekend day that is worked in exchange for a holiday (调休). A holiday's `reach` says where it applies.
 * The earthly branches (地支, `BRANCH`) are a twelve-day cycle in which each day has a zodiac animal. They are not Party branches.
 * `SOLAR_TEN` and `LUNAR_TEN` markets repeat in each ten days of the Gregorian or lunar month. `ends` lists the last digits of their
 * dates: [3, 8] means the 3rd, 8th, 13th, 18th and so on.
 */
import { SolarDay } from 'tyme4ts'
import { describe, expect, test } from 'vitest'
import { addWorkingDays, calendarOf } from './calendar.ts'
import { isMarketDay, formatMarket } from './calendarMarket.ts'
import { addDays } from './dates.ts'

const withoutLocalHolidays = { county: '110101', market: null }
const jinping = { county: '532530', market: null }

function calendarDayOf(day: string, place = withoutLocalHolidays) {
  const [found] = calendarOf(day, day, place)
  if (found === undefined) throw new Error(day)
  return found
}

test('working days skip statutory holidays in an unpublished year, and local holidays of an autonomous area', () => {
  // 1 January 2097 is a Tuesday.
  expect(addWorkingDays('2096-12-31', 1, withoutLocalHolidays.county)).toBe('2097-01-02')
  expect([withoutLocalHolidays.county, '532301'].map((county) => addWorkingDays('2026-04-14', 1, county))).toEqual([
    '2026-04-15',
    '2026-04-17',
  ])
})

describe('a published year', () => {
  test.each([
    { day: '2026-02-17', work: 'HOLIDAY', name: '春节' },
    { day: '2026-02-14', work: 'MAKE_UP', name: undefined },
    { day: '2026-10-01', work: 'HOLIDAY', name: '国庆节' },
    { day: '2026-10-10', work: 'MAKE_UP', name: undefined },
    { day: '2027-02-13', work: 'HOLIDAY', name: '春节' },
    { day: '2027-02-14', work: 'MAKE_UP', name: undefined },
    { day: '2026-11-25', work: 'WORKDAY', name: undefined },
    { day: '2026-11-28', work: 'WEEKEND', name: undefined },
  ])('$day is $work', ({ day, work, name }) => {
    const { holidays, provisional, ...about } = calendarDayOf(day)
    expect(about.work).toBe(work)
    expect(holidays[0]?.name.zh).toBe(name)
    expect(provisional).toBe(false)
  })
})

test('working days per month of 2027 match the published notice', () => {
  const working = calendarOf('2027-01-01', '2027-12-31', withoutLocalHolidays).filter(
    ({ work }) => work === 'WORKDAY' || work === 'MAKE_UP',
  )
  const months = Object.values(Object.groupBy(working, ({ day }) => day.slice(0, 7)))
  expect(months.map((days) => days?.length)).toEqual([21, 15, 23, 21, 19, 21, 22, 22, 22, 17, 22, 23])
})

test('a year without a notice uses the statutory holidays and marks them provisional', () => {
  const holidays = calendarOf('2028-01-01', '2028-12-31', withoutLocalHolidays).filter(({ work }) => work === 'HOLIDAY')
  expect(holidays.map(({ day, holidays: [first] }) => `${day} ${first?.name.zh}`)).toEqual([
    '2028-01-01 元旦',
    '2028-01-25 春节',
    '2028-01-26 春节',
    '2028-01-27 春节',
    '2028-01-28 春节',
    '2028-04-04 清明节',
    '2028-05-01 劳动节',
    '2028-05-02 劳动节',
    '2028-05-28 端午节',
    '2028-10-01 国庆节',
    '2028-10-02 国庆节',
    '2028-10-03 国庆节',
  ])
  expect(holidays.every(({ provisional }) => provisional)).toBe(true)
})

describe('an autonomous area', () => {
  test('has its own holidays, each with its source document', () => {
    const [torch] = calendarDayOf('2024-07-29', jinping).holidays
    expect(torch).toEqual({
      name: { zh: '火把节', en: 'Torch Festival' },
      source: { zh: '《云南省红河哈尼族彝族自治州自治条例》第69条', en: 'the autonomy regulations of Honghe' },
      reach: 'LOCAL',
      provisional: false,
    })
    expect(calendarDayOf('2024-07-29').holidays).toEqual([])
  })

  test('uses an announced date if there is one, otherwise the lunar date as provisional', () => {
    expect(calendarDayOf('2023-08-11', jinping).holidays[0]?.name.zh).toBe('火把节')
    expect(calendarDayOf('2023-08-10', jinping).holidays).toEqual([])
    expect(calendarDayOf('2026-08-06', jinping)).toMatchObject({
      lunar: { zh: '六月廿四', en: '6-24' },
      provisional: true,
      holidays: [{ name: { zh: '火把节' } }],
    })
  })
})

test('lunar dates and earthly branches match a reference library for every day from 2020 to 2045', () => {
  const mismatches: string[] = []
  for (let day = '2020-01-01'; day < '2046-01-01'; day = addDays(day, 1)) {
    const [year, month, date] = day.split('-').map(Number)
    const other = SolarDay.fromYmd(year ?? 0, month ?? 0, date ?? 0).getLunarDay()
    const branch = other.getSixtyCycle().getEarthBranch().getIndex()
    if (calendarDayOf(day).lunarDay !== other.getDay()) mismatches.push(`${day} lunar`)
    if (!isMarketDay(day, { by: 'BRANCH', branches: [branch] })) mismatches.push(`${day} branch`)
  }
  expect(mismatches).toEqual([])
}, 60_000)

describe('market days', () => {
  const inNovember = (market: Parameters<typeof isMarketDay>[1]) =>
    calendarOf('2026-11-01', '2026-11-30', { county: '532530', market }).flatMap(({ day, market: is }) => (is ? [day.slice(8)] : []))

  test.each([
    { market: { by: 'SOLAR_TEN' as const, ends: [3, 8] }, days: ['03', '08', '13', '18', '23', '28'], zh: '公历每旬逢三、逢八赶街' },
    { market: { by: 'LUNAR_TEN' as const, ends: [5, 0] }, days: ['03', '08', '13', '18', '23', '28'], zh: '农历每旬逢五、逢十赶街' },
    { market: { by: 'BRANCH' as const, branches: [0, 6] }, days: ['04', '10', '16', '22', '28'], zh: '属鼠、属马日赶街' },
    { market: { by: 'EVERY' as const, days: 6, from: '2026-11-02' }, days: ['02', '08', '14', '20', '26'], zh: '每6天一街' },
  ])('$zh', ({ market, days, zh }) => {
    expect(inNovember(market)).toEqual(days)
    expect(formatMarket(market).zh).toBe(zh)
  })
})
