/**
 * The calendar of a county: working days, holidays, lunar dates, local holidays of autonomous areas, and market days. Published years
 * follow the State Council's notice. Other years use the statutory holidays and are marked provisional.
 */
import data from './calendarDays.json' with { type: 'json' }
import { isMarketDay, type Market } from './calendarMarket.ts'
import { gregorianDayOf, listDaysOff, lunarDateOf, qingmingOf } from './chineseDays.ts'
import { addDays, countDaysInclusive } from './dates.ts'
import { enteredSchedules } from './enteredSchedules.ts'
import type { LocalizedText } from './rule.ts'
import { calendarChanges, changeOn, holidaySchedules, isPublished, noticeOn } from './workdays.ts'

export interface CalendarDay {
  day: string
  /** 1 Monday … 7 Sunday. */
  weekday: number
  /** 十月十七 */
  lunar: LocalizedText
  /** Day of the lunar month, from 1. */
  lunarDay: number
  /** `MAKE_UP` is a Saturday or Sunday on which people work. */
  work: 'WORKDAY' | 'WEEKEND' | 'HOLIDAY' | 'MAKE_UP'
  /** 国庆节, 火把节 … with the source; empty on other days. */
  holidays: readonly Holiday[]
  market: boolean
  /** The holidays are computed, because no official dates are published yet. */
  provisional: boolean
}

export interface Holiday {
  name: LocalizedText
  /** The source document. For a local holiday it also names the autonomous area. */
  source: LocalizedText
  reach: 'NATIONAL' | 'LOCAL'
  provisional: boolean
}

/** The location that determines local holidays and market days. */
export interface CalendarPlace {
  /** Six-digit county code. The first four digits identify the prefecture. */
  county: string
  market: Market | null
}

/**
 * Lists the calendar days from `from` to `until`, inclusive.
 * @throws RangeError for an invalid date
 */
export function calendarOf(from: string, until: string, { county, market }: CalendarPlace): CalendarDay[] {
  dropStaleCaches()
  const local = localHolidays(county, from, until)
  return Array.from({ length: Math.max(0, countDaysInclusive(from, until)) }, (_, n) => {
    const day = addDays(from, n)
    return applyLateChange(dayAt(day, local.get(day) ?? [], market), county)
  })
}

type WorkDay = { working: boolean; provisional: boolean }
const workDayCache = new Map<string, ReadonlyMap<string, WorkDay>>()

/**
 * Returns whether a county's offices work on a day. Local holidays are days off. Cached per county and year.
 * @param county six digits
 */
export function workDay(day: string, county: string): WorkDay {
  const change = changeOn(day, county)
  if (change !== undefined) return { working: change.works, provisional: false }
  dropStaleCaches()
  const year = day.slice(0, 4)
  const key = `${county} ${year}`
  let known = workDayCache.get(key)
  if (known === undefined) {
    const days = calendarOf(`${year}-01-01`, `${year}-12-31`, { county, market: null })
    known = new Map(
      days.map(({ day: each, work, holidays, provisional }) => {
        const local = holidays.some(({ reach }) => reach === 'LOCAL')
        return [each, { working: !local && (work === 'WORKDAY' || work === 'MAKE_UP'), provisional }]
      }),
    )
    workDayCache.set(key, known)
  }
  return known.get(day) ?? { working: false, provisional: true }
}

export const isWorkingDay = (day: string, county: string): boolean => workDay(day, county).working

/** Returns the county's `n`th working day after `day`, which itself does not count. */
export function addWorkingDays(day: string, n: number, county: string): string {
  let current = day
  for (let left = n; left > 0; left -= Number(isWorkingDay(current, county))) current = addDays(current, 1)
  return current
}

/** Applies a change announced after the year was published. It overrides the day's holidays and working status. */
function applyLateChange(known: CalendarDay, county: string): CalendarDay {
  const change = changeOn(known.day, county)
  if (change === undefined) return known
  const { works, zh, en, source, area } = change
  if (works) return { ...known, work: known.weekday <= 5 ? 'WORKDAY' : 'MAKE_UP', holidays: [], provisional: false }
  const reach = area.length > 2 ? 'LOCAL' : 'NATIONAL'
  const holiday = { name: { zh, en }, source: { zh: source, en: source }, reach, provisional: false } as const
  return { ...known, work: 'HOLIDAY', holidays: [holiday], provisional: false }
}

let notices: string[][] | undefined
let cachedFor: ReturnType<typeof enteredSchedules> | undefined

/** Cached days are valid only for the entered schedules that they were computed from. */
function dropStaleCaches(): void {
  if (cachedFor === enteredSchedules()) return
  cachedFor = enteredSchedules()
  notices = undefined
  for (const cache of [workDayCache, nationalDays]) cache.clear()
}

/** Returns all data that working days depend on. Due dates need recalculating only when this value changes. */
export function calendarEdition(): unknown {
  dropStaleCaches()
  if (notices === undefined) {
    notices = []
    for (let year = 2025; isPublished(`${year}-01-01`); year += 1) notices.push(listDaysOff(year))
  }
  return [notices, data, calendarChanges, holidaySchedules()]
}

function dayAt(day: string, local: readonly Holiday[], market: Market | null): CalendarDay {
  const known = nationalDays.get(day) ?? nationalDay(day)
  nationalDays.set(day, known)
  return {
    ...known,
    holidays: [...known.holidays, ...local],
    market: market !== null && isMarketDay(day, market),
    provisional: known.provisional || local.some((holiday) => holiday.provisional),
  }
}

/** Cache of national day data, shared by all counties. */
const nationalDays = new Map<string, Omit<CalendarDay, 'market'>>()

function nationalDay(day: string): Omit<CalendarDay, 'market'> {
  const lunar = lunarDateOf(day)
  const weekday = ((new Date(`${day}T00:00:00Z`).getUTCDay() + 6) % 7) + 1
  const published = isPublished(day)
  const national = published ? publishedHoliday(day) : statutoryHolidayOn(day)
  const working = (published ? noticeOn(day)?.work : undefined) ?? (weekday <= 5 && national === undefined)
  return {
    day,
    weekday,
    lunar: {
      zh: `${lunar.isLeap ? '闰' : ''}${lunar.lunarMonCN}${lunar.lunarDayCN}`,
      en: `${lunar.isLeap ? 'leap ' : ''}${lunar.lunarMon}-${lunar.lunarDay}`,
    },
    lunarDay: lunar.lunarDay,
    work: working ? (weekday <= 5 ? 'WORKDAY' : 'MAKE_UP') : national === undefined ? 'WEEKEND' : 'HOLIDAY',
    holidays: national === undefined ? [] : [national],
    provisional: !published,
  }
}

function publishedHoliday(day: string): Holiday | undefined {
  const notice = noticeOn(day)
  if (notice === undefined || notice.work) return undefined
  return {
    name: notice.name,
    source: { zh: '国务院办公厅年度节假日安排通知', en: 'the State Council’s annual holiday notice' },
    reach: 'NATIONAL',
    provisional: false,
  }
}

type HolidayEntry = (typeof data.areas)[number]['days'][number] | (typeof data.national.days)[number]

/** Returns a holiday's first day in a Gregorian year, or undefined if it is neither announced nor computable. */
function firstDay(entry: HolidayEntry, year: string): string | undefined {
  const announced = 'announced' in entry ? entry.announced?.find((day) => day.startsWith(year)) : undefined
  if (announced !== undefined) return announced
  if ('solar' in entry && entry.solar !== undefined) return `${year}-${entry.solar}`
  if ('term' in entry && entry.term !== undefined) return qingmingOf(Number(year))
  if (!('lunar' in entry) || entry.lunar === undefined) return undefined
  const date = gregorianDayOf(`${year}-${entry.lunar}`)
  return 'before' in entry && entry.before !== undefined ? addDays(date, -entry.before) : date
}

const isAnnounced = (entry: HolidayEntry, day: string) => 'announced' in entry && (entry.announced ?? []).includes(day)

const statutoryCache = new Map<string, Map<string, LocalizedText>>()

/** Returns the statutory holiday on a day, for years without a notice. */
function statutoryHolidayOn(day: string): Holiday | undefined {
  const year = day.slice(0, 4)
  const known = statutoryCache.get(year) ?? statutoryHolidays(year)
  statutoryCache.set(year, known)
  const name = known.get(day)
  if (name === undefined) return undefined
  const source = { zh: '《全国年节及纪念日放假办法》', en: 'the law on public holidays' }
  return { name, source, reach: 'NATIONAL', provisional: true }
}

/** Returns the statutory holidays of a year, by day. */
export function statutoryHolidays(year: string): Map<string, LocalizedText> {
  const days = new Map<string, LocalizedText>()
  for (const entry of data.national.days) {
    const first = firstDay(entry, year)
    if (first === undefined) continue
    for (let n = 0; n < entry.days; n += 1) days.set(addDays(first, n), { zh: entry.zh, en: entry.en })
  }
  return days
}

/** Returns the holidays of the county's autonomous area, by day. Announced dates override computed dates. */
function localHolidays(county: string, from: string, until: string): Map<string, Holiday[]> {
  const found = new Map<string, Holiday[]>()
  for (const area of data.areas.filter(({ code }) => county.startsWith(code))) {
    const source = {
      zh: `《${area.source}》${'article' in area && area.article !== undefined ? `第${area.article}条` : ''}`,
      en: `the autonomy regulations of ${area.name_en}`,
    }
    for (let year = Number(from.slice(0, 4)); year <= Number(until.slice(0, 4)); year += 1) {
      for (const entry of area.days) {
        const first = firstDay(entry, String(year))
        if (first === undefined) continue
        const provisional = !isAnnounced(entry, first)
        for (let n = 0; n < entry.days; n += 1) {
          const day = addDays(first, n)
          found.set(day, [...(found.get(day) ?? []), { name: { zh: entry.zh, en: entry.en }, source, reach: 'LOCAL', provisional }])
        }
      }
    }
  }
  return found
}

/** Returns the date of 春节 (lunar New Year) in a Gregorian year. It falls between 21 January and 21 February. */
export function springFestival(year: number): string {
  for (let day = `${year}-01-20`; day <= `${year}-02-22`; day = addDays(day, 1)) {
    const { lunarMon, lunarDay, isLeap } = lunarDateOf(day)
    if (lunarMon === 1 && lunarDay === 1 && !isLeap) return day
  }
  throw new RangeError(`no first lunar month in ${year}`)
}
