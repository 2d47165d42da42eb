/** Reading and checking one year's holiday schedule. The console and the server run the same checks. */
import type { Violation } from './party-life/violations.ts'
import { statutoryHolidays } from './calendar.ts'
import { addDays, countDaysInclusive, isDay } from './dates.ts'
import type { HolidaySchedule } from './enteredSchedules.ts'
import { holidaySchedules, isPublished, noticeOn } from './workdays.ts'

/** The longest holiday so far had 10 days (2020). */
const maxHolidayDays = 14
/** A make-up working day is on one of the weekends next to its holiday. */
const maxMakeUpDistanceDays = 14

const problem = (field: string, zh: string, en: string): Violation => ({ code: 'INVALID', field, sentence: { zh, en } })
const formatChineseDay = (day: string) => `${Number(day.slice(5, 7))}月${Number(day.slice(8))}日`

/** Returns the schedule in force for a year, entered or built in, or undefined if there is none. */
export function findHolidaySchedule(year: number): HolidaySchedule | undefined {
  const listed = holidaySchedules().find((each) => each.year === year)
  if (listed !== undefined || !isPublished(`${year}-01-01`)) return listed
  const schedule: HolidaySchedule = { year, source: `国务院办公厅关于${year}年部分节假日安排的通知`, holidays: [], workdays: [] }
  for (let day = `${year}-01-01`; day <= `${year}-12-31`; day = addDays(day, 1)) {
    const notice = noticeOn(day)
    if (notice === undefined) continue
    const last = schedule.holidays.at(-1)
    if (notice.work) schedule.workdays.push(day)
    else if (last?.name === notice.name.zh && addDays(last.until, 1) === day) last.until = day
    else schedule.holidays.push({ name: notice.name.zh, from: day, until: day })
  }
  return schedule
}

/** Lists likely typing mistakes, each with its field (`holidays.2`, `workdays.0`). All dates must be valid. */
export function holidayScheduleProblems(schedule: HolidaySchedule): Violation[] {
  const problems = [
    ...schedule.holidays.flatMap((holiday, index) => holidayProblem(schedule, holiday, index) ?? []),
    ...schedule.workdays.flatMap((day, index) => workdayProblem(schedule, day, index) ?? []),
  ]
  // Source: 全国年节及纪念日放假办法. A notice extends these days and never drops one.
  const missing = [...statutoryHolidays(String(schedule.year))].filter(([day]) => holidayOn(schedule, day) === undefined)
  for (const [name, days] of Map.groupBy(missing, ([, { zh }]) => zh)) {
    const zh = `${days.map(([day]) => formatChineseDay(day)).join('、')}是${name}法定假日，请列入放假日期。`
    const en = `Add the statutory holiday ${days[0]?.[1].en}: ${days.map(([day]) => day).join(', ')}.`
    problems.push(problem('holidays', zh, en))
  }
  return problems
}

const holidayOn = ({ holidays }: HolidaySchedule, day: string) => holidays.find(({ from, until }) => from <= day && day <= until)

/** The New Year holiday and its make-up day can fall in the last week of the year before. */
const isInYear = (year: number, day: string) => `${year - 1}-12-25` <= day && day <= `${year}-12-31`

function holidayProblem(
  { year, holidays }: HolidaySchedule,
  { name, from, until }: HolidaySchedule['holidays'][number],
  index: number,
): Violation | undefined {
  const field = `holidays.${index}`
  if (!isInYear(year, from) || !isInYear(year, until)) {
    return problem(field, `${name}的日期不在${year}年，请核对年份。`, `${name} is not in ${year}. Check the year.`)
  }
  if (until < from) return problem(field, `${name}的结束日期早于开始日期，请核对。`, `${name} ends before it starts. Check both dates.`)
  if (countDaysInclusive(from, until) > maxHolidayDays) {
    return problem(field, `${name}放假超过${maxHolidayDays}天，请核对月份。`, `${name} is over ${maxHolidayDays} days. Check the months.`)
  }
  const other = holidays.slice(0, index).find((each) => each.from <= until && from <= each.until)
  return (
    other && problem(field, `${name}与${other.name}的日期重叠，请修改或合并。`, `${name} overlaps ${other.name}. Change or merge them.`)
  )
}

function workdayProblem(schedule: HolidaySchedule, day: string, index: number): Violation | undefined {
  const invalid = (zh: string, en: string) => problem(`workdays.${index}`, `${formatChineseDay(day)}${zh}`, `${day} ${en}`)
  const { year, holidays, workdays } = schedule
  if (!isInYear(year, day)) return invalid(`不在${year}年，请核对年份。`, `is not in ${year}. Check the year.`)
  if (workdays.indexOf(day) < index) return invalid('重复，请删除一个。', 'is listed twice. Remove one.')
  const holiday = holidayOn(schedule, day)
  if (holiday !== undefined) return invalid(`在${holiday.name}假期内，请核对。`, `is inside ${holiday.name}. Check the date.`)
  if (![0, 6].includes(new Date(`${day}T00:00:00Z`).getUTCDay())) {
    return invalid('不是周六或周日，请核对调休上班日期。', 'is not a Saturday or Sunday. Check the date.')
  }
  const [earliest, latest] = [addDays(day, -maxMakeUpDistanceDays), addDays(day, maxMakeUpDistanceDays)]
  if (holidays.some(({ from, until }) => from <= latest && earliest <= until)) return undefined
  return invalid(
    `前后${maxMakeUpDistanceDays}天内没有假期，请核对月份。`,
    `is over ${maxMakeUpDistanceDays} days from any holiday. Check the month.`,
  )
}

/**
 * Extracts the dates from the text of a notice: `二、春节：2月15日（周日）至23日（周一）放假调休，共9天。2月14日（周六）上班。`
 * It only prefills a form: text in another wording gives fewer rows, never an error.
 */
export function parseHolidayNotice(text: string, year: number): HolidaySchedule {
  const normalized = text.normalize('NFKC').replaceAll(/\s/g, '')
  const source = /国务院办公厅关于\d{4}年部分节假日安排的通知/.exec(normalized)?.[0] ?? ''
  const schedule: HolidaySchedule = { year, source, holidays: [], workdays: [] }
  const sections = normalized
    .replaceAll(/\([^()]*\)/g, '')
    .matchAll(/[一二三四五六七八九十]、([^:。]{2,20}):(.*?)(?=[一二三四五六七八九十]、|$)/g)
  for (const [, name = '', body = ''] of sections) {
    for (const clause of body.split(/[。,;]/)) {
      const days = extractDays(clause, year)
      const [from, until] = [days[0], days.at(-1)]
      if (clause.includes('上班')) schedule.workdays.push(...days)
      else if (clause.includes('放假') && from !== undefined && until !== undefined) schedule.holidays.push({ name, from, until })
    }
  }
  return schedule
}

/** A date without a month continues the one before it. December without a year belongs to the New Year holiday, so to the year before. */
function extractDays(clause: string, year: number): string[] {
  let month = ''
  return [...clause.matchAll(/(?:(\d{4})年)?(?:(\d{1,2})月)?(\d{1,2})日/g)].flatMap(([, ownYear, ownMonth, date = '']) => {
    month = ownMonth ?? month
    const day = `${ownYear ?? (month === '12' ? year - 1 : year)}-${month.padStart(2, '0')}-${date.padStart(2, '0')}`
    return isDay(day) ? [day] : []
  })
}
