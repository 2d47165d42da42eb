/**
 * Deadline calculation. A due date is always derived from a time limit and a list of pauses; it is never adjusted in place.
 *
 * A day counts if the clock is running at the end of it. The day of the starting event and the day a pause begins do not count; the day a
 * pause ends does. Working days follow the State Council's notice and the local holidays of autonomous areas. A limit in days or months
 * that would end on a non-working day ends on the next working day. Source: 行政许可法 82, 45, 民法典 203.
 */
import { addDays, addMonths, cite, dayOf, countDaysInclusive, rule, type LocalizedText, type RuleContext, workDay } from '#rules'
import type { TimeRule, Within } from './procedure.ts'

/**
 * Minutes and hours (紧急工作时) run continuously, including holidays. Working hours (工作时) run only during office hours. Source: CJ/T
 * 315-2009.
 */
export const timeLimitUnits = ['minutes', 'hours', 'workingHours', 'workingDays', 'days', 'months'] as const

export interface TimeLimit {
  n: number
  unit: (typeof timeLimitUnits)[number]
}

/** A pause of the clock. `until` is the day the clock resumes, or null while it is still paused. */
export interface ClockPause {
  from: string
  until: string | null
}

export interface DueDate {
  day: string
  /** The holidays in this period are not all published yet, so the date may change. */
  provisional: boolean
}

/**
 * Resolves a reference to the time limit that applies on a date in a region.
 * @throws Error if the rule has no such limit, which is a bug in the definition
 */
export function resolveTimeLimit(reference: Within, when: RuleContext): TimeLimit {
  if (typeof reference !== 'string') return { n: reference.n, unit: reference.unit }
  const [ruleId = '', name = ''] = reference.split('.')
  const parameter = rule(ruleId, when).params[name] as Partial<Record<string, unknown>> | undefined
  for (const unit of timeLimitUnits) {
    const n = parameter?.[unit]
    if (typeof n === 'number') return { n, unit }
  }
  throw new Error(`${ruleId} states no time “${name}”`)
}

/**
 * Returns how many days before a deadline each reminder is sent, in descending order.
 * @throws Error if the rule has no such list
 */
export function getReminderDays(reference: TimeRule, when: RuleContext): number[] {
  const [ruleId = '', name = ''] = reference.split('.')
  const days = rule(ruleId, when).params[name]
  if (!Array.isArray(days)) throw new Error(`${ruleId} states no days “${name}”`)
  return days.map(Number).toSorted((a, b) => b - a)
}

const unitFormatters: Readonly<Record<TimeLimit['unit'], (n: number) => LocalizedText>> = {
  minutes: (n) => (n % 60 === 0 ? { zh: `${n / 60}小时`, en: `${n / 60} hours` } : { zh: `${n}分钟`, en: `${n} minutes` }),
  hours: (n) => ({ zh: `${n}小时`, en: `${n} hours` }),
  workingHours: (n) => ({ zh: `${n}个工作小时`, en: `${n} working hours` }),
  workingDays: (n) => ({ zh: `${n}个工作日`, en: `${n} working days` }),
  days: (n) => ({ zh: `${n}天`, en: `${n} days` }),
  months: (n) => ({ zh: `${n}个月`, en: `${n} months` }),
}

export const formatTimeLimit = ({ n, unit }: TimeLimit): LocalizedText => unitFormatters[unit](n)

/** Returns the citation for a time limit, such as 《…》第二条. */
export const citeTimeLimit = (reference: Within): LocalizedText =>
  typeof reference === 'string' ? cite(reference.split('.')[0] ?? '') : reference.source

const calendarDay = { working: true, provisional: false }

/** Returns the nth working day after `day` in the county `at`. */
export const nextWorkingDay = (day: string, at: string, n = 1): string =>
  calculateDueDate(day, { n, unit: 'workingDays' }, [], at)?.day ?? day

/** Checks whether a limit ends at an exact time instead of at the end of a day. */
export const endsAtExactTime = ({ unit }: TimeLimit): boolean => unit === 'minutes' || unit === 'hours' || unit === 'workingHours'

const hourMilliseconds = 3_600_000

/**
 * Calculates when a limit in minutes or hours ends (see `endsAtExactTime`).
 * @param since start time, ISO 8601
 * @param at county code
 */
export function calculateDueTime(since: string, { n, unit }: TimeLimit, at: string): Date {
  const begun = Date.parse(since)
  let remaining = n * (unit === 'minutes' ? 60_000 : hourMilliseconds)
  if (unit !== 'workingHours') return new Date(begun + remaining)
  const first = dayOf(new Date(begun))
  const spans = Object.values(rule('OFFICE-HOURS', { on: first, at }).params) as { opens: number; lasts: number }[]
  for (let day = first; ; day = addDays(day, 1)) {
    if (!workDay(day, at).working) continue
    for (const { opens, lasts } of spans.toSorted((a, b) => a.opens - b.opens)) {
      const opening = Date.parse(`${day}T00:00:00+08:00`) + opens * hourMilliseconds
      const from = Math.max(begun, opening)
      const open = Math.max(0, opening + lasts * hourMilliseconds - from)
      if (remaining <= open) return new Date(from + remaining)
      remaining -= open
    }
  }
}

/**
 * Calculates the last day of a time limit.
 * @param since start date, or an ISO 8601 timestamp for minutes and hours: 30 minutes from 23:45 end on the next day
 * @param at county code
 * @returns null while the clock is paused
 */
export function calculateDueDate(since: string, { n, unit }: TimeLimit, stops: readonly ClockPause[], at: string): DueDate | null {
  if (endsAtExactTime({ n, unit })) return { day: dayOf(calculateDueTime(since, { n, unit }, at)), provisional: false }
  const isStopped = (day: string) => stops.find(({ from, until }) => from <= day && (until === null || day < until))
  let remaining = unit === 'months' ? countDaysInclusive(since, addMonths(since, n)) - 1 : n
  let [day, provisional] = [since, false]
  while (remaining > 0) {
    day = addDays(day, 1)
    const stop = isStopped(day)
    if (stop?.until === null) return null
    const dayInfo = unit === 'workingDays' ? workDay(day, at) : calendarDay
    const { working } = dayInfo
    provisional ||= dayInfo.provisional
    if (stop === undefined && working) remaining -= 1
  }
  if (stops.some(({ until }) => until === null)) return null
  for (; unit !== 'workingDays' && !workDay(day, at).working; day = addDays(day, 1)) ({ provisional } = workDay(day, at))
  return { day, provisional }
}
