import { afterEach, expect, test } from 'vitest'
import { addWorkingDays, workDay } from './calendar.ts'
import { type HolidaySchedule, setEnteredSchedules } from './enteredSchedules.ts'
import { findHolidaySchedule, holidayScheduleProblems, parseHolidayNotice } from './holidaySchedule.ts'

const county = '110101'
afterEach(() => setEnteredSchedules([]))

function builtIn(year: number): HolidaySchedule {
  const schedule = findHolidaySchedule(year)
  if (schedule === undefined) throw new Error(`no schedule for ${year}`)
  return schedule
}

test.each([2025, 2026, 2027])('the published schedule of %i passes every check', (year) => {
  expect(holidayScheduleProblems(builtIn(year))).toEqual([])
})

test.each([
  [{ workdays: ['2027-02-15'] }, 'workdays.0', '不是周六或周日'],
  [{ workdays: ['2027-02-13'] }, 'workdays.0', '在春节假期内'],
  [{ workdays: ['2027-08-01'] }, 'workdays.0', '没有假期'],
  [{ workdays: ['2026-02-14'] }, 'workdays.0', '不在2027年'],
  [{ workdays: ['2027-02-14', '2027-02-14'] }, 'workdays.1', '重复'],
  [{ extra: { name: '州庆', from: '2027-11-18', until: '2027-11-17' } }, 'holidays.7', '早于开始日期'],
  [{ extra: { name: '州庆', from: '2027-11-18', until: '2027-12-19' } }, 'holidays.7', '超过14天'],
  [{ extra: { name: '州庆', from: '2027-10-07', until: '2027-10-08' } }, 'holidays.7', '与国庆节的日期重叠'],
  [{ extra: { name: '州庆', from: '2028-11-18', until: '2028-11-18' } }, 'holidays.7', '不在2027年'],
  [{ without: '端午节' }, 'holidays', '6月9日是端午节法定假日'],
])('the typing mistake %j is reported at its field', (mistake, field, text) => {
  const right = builtIn(2027)
  const holidays = right.holidays.filter(({ name }) => !('without' in mistake) || name !== mistake.without)
  const problems = holidayScheduleProblems({
    ...right,
    holidays: 'extra' in mistake ? [...holidays, mistake.extra] : holidays,
    workdays: 'workdays' in mistake ? mistake.workdays : right.workdays,
  })
  expect(problems).toMatchObject([{ field, sentence: { zh: expect.stringContaining(text) as string } }])
})

test('a pasted notice gives its ranges and working days, also across the turn of the year', () => {
  const text = `国务院办公厅关于2029年部分节假日安排的通知
    一、元旦：2028年12月30日（周六）至2029年1月1日（周一）放假，共3天。
    二、春节：2月12日（农历除夕、周一）至19日（农历正月初七、周一）放假调休，共8天。2月11日（周日）、24日（周六）上班。
    三、清明节：4月4日（周三）放假1天，不调休。
    四、国庆节、中秋节：9月30日至10月7日放假调休，共8天。10月13日（周六）上班。
    节假日期间，各地区要妥善安排好值班。国务院办公厅 2028年11月4日`
  expect(parseHolidayNotice(text, 2029)).toEqual({
    year: 2029,
    source: '国务院办公厅关于2029年部分节假日安排的通知',
    holidays: [
      { name: '元旦', from: '2028-12-30', until: '2029-01-01' },
      { name: '春节', from: '2029-02-12', until: '2029-02-19' },
      { name: '清明节', from: '2029-04-04', until: '2029-04-04' },
      { name: '国庆节、中秋节', from: '2029-09-30', until: '2029-10-07' },
    ],
    workdays: ['2029-02-11', '2029-02-24', '2029-10-13'],
  })
  expect(parseHolidayNotice('一、元旦：13月45日放假', 2029).holidays).toEqual([])
})

test('an entered year replaces cached days, including New Year holiday dates in the previous December', () => {
  expect(workDay('2028-01-03', county)).toEqual({ working: true, provisional: true })
  expect(addWorkingDays('2027-12-30', 1, county)).toBe('2027-12-31')
  setEnteredSchedules([{ year: 2028, source: '测试', holidays: [{ name: '元旦', from: '2027-12-31', until: '2028-01-03' }], workdays: [] }])
  expect(workDay('2028-01-03', county)).toEqual({ working: false, provisional: false })
  expect(addWorkingDays('2027-12-30', 1, county)).toBe('2028-01-04')
})
