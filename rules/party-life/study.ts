/**
 * A member's study hours (学时) in a calendar year. Only collective study and training confirmed by another person count; private
 * reading does not. Hours do not carry over.
 */
import { withCitation } from '../cite.ts'
import { addDays, addMonths, countDaysInclusive } from '../dates.ts'
import { ruleInteger, type CitedVerdict, type LocalizedText, type RuleContext } from '../rule.ts'

/** Study at one confirmed gathering. */
export interface StudyCredit {
  minutes: number
  /** 集中培训 rather than 集体学习. */
  training: boolean
  /** True if `capDailyStudy` reduced the minutes. */
  capped?: boolean
  /** Earned before the platform went live. */
  isBeforeGoLive?: boolean
}

export interface StudyProgress extends CitedVerdict {
  /** 学时 in tenths, rounded down: 187 is 18.7. */
  tenths: number
  requiredTenths: number
  missingTenths: number
  /** Number of training courses 集中培训 still required. */
  trainingsMissing: number
}

/**
 * Returns a gathering's planned study minutes, capped at its duration.
 * @param lasted the duration in minutes; null if not yet known
 */
export function creditedStudyMinutes(items: readonly { minutes: number }[], lasted: number | null): number {
  const planned = items.reduce((sum, { minutes }) => sum + minutes, 0)
  return lasted === null ? planned : Math.min(planned, Math.max(0, Math.trunc(lasted)))
}

/** A member's attendance at a class 培训班. */
export interface ClassAttendance {
  firstDay: string
  lastDay: string
  hours: number
}

/**
 * Returns the minutes of a class that count in a calendar year. A class across New Year is split by days. Hours per day are capped,
 * whatever was announced. Source: EDU-TRAINING-DAY, EDU-HOUR-LENGTH.
 */
export function classMinutesInYear({ firstDay, lastDay, hours }: ClassAttendance, year: string, at: string): number {
  const when = { on: `${year}-01-01`, at }
  const from = firstDay.slice(0, 4) < year ? `${year}-01-01` : firstDay
  const to = lastDay.slice(0, 4) > year ? `${year}-12-31` : lastDay
  const days = countDaysInclusive(firstDay, lastDay)
  const within = Math.max(0, countDaysInclusive(from, to))
  const counted = Math.min(hours, days * ruleInteger('EDU-TRAINING-DAY', 'hours', when))
  return Math.round((counted * ruleInteger('EDU-HOUR-LENGTH', 'minutes', when) * within) / days)
}

/** Study at a gathering, or in a class of one or more days. */
type DatedStudy = { minutes: number } & ({ heldOn: string } | { firstDay: string; lastDay: string })

/**
 * Returns the minutes that count for each of one member's records, so that no day exceeds the daily limit. A class has no timetable, so
 * its minutes may fall on any of its days. Placing the earliest ending record first gives the highest total. Source: EDU-TRAINING-DAY.
 */
export function capDailyStudy(records: readonly DatedStudy[], year: string, at: string): number[] {
  const when = { on: `${year}-01-01`, at }
  const limit = ruleInteger('EDU-TRAINING-DAY', 'hours', when) * ruleInteger('EDU-HOUR-LENGTH', 'minutes', when)
  const spans = records.map((record) => {
    const { firstDay, lastDay } = 'heldOn' in record ? { firstDay: record.heldOn, lastDay: record.heldOn } : record
    return { firstDay, lastDay, minutes: record.minutes, counted: 0 }
  })
  const freeMinutes = new Map<string, number>()
  for (const span of spans.toSorted((a, b) => a.lastDay.localeCompare(b.lastDay)))
    for (let day = span.firstDay; day <= span.lastDay; day = addDays(day, 1)) {
      const free = freeMinutes.get(day) ?? (day.startsWith(year) ? limit : 0)
      const minutes = Math.min(free, span.minutes - span.counted)
      freeMinutes.set(day, free - minutes)
      span.counted += minutes
    }
  return spans.map(({ counted }) => counted)
}

/** Study at a gathering. `start` and `end` are whole minutes since 1970. */
interface TimedStudy {
  minutes: number
  start: number
  end: number
}

/** Returns the minutes that count for each of one member's gatherings, so that no minute of the clock counts twice. */
export function capOverlappingStudy(records: readonly TimedStudy[]): number[] {
  const spans = records.map((record) => ({ ...record, counted: 0 }))
  const used = new Set<number>()
  // Placing the earliest ending gathering first gives the highest total.
  for (const span of spans.toSorted((a, b) => a.end - b.end))
    for (let minute = span.start; minute < span.end && span.counted < span.minutes; minute += 1) {
      if (!used.has(minute)) span.counted += 1
      used.add(minute)
    }
  return spans.map(({ counted }) => counted)
}

/** Converts minutes to tenths of a study hour 学时, rounded down. Source: EDU-HOUR-LENGTH. */
export const toStudyHourTenths = (minutes: number, when: RuleContext): number =>
  Math.trunc((minutes * 10) / ruleInteger('EDU-HOUR-LENGTH', 'minutes', when))

/** Formats tenths as hours: 187 → 18.7, 320 → 32. */
export const formatStudyHours = (tenths: number): string => (tenths % 10 === 0 ? `${tenths / 10}` : (tenths / 10).toFixed(1))

/** Counts the months of a year that begin on or after the go-live day. */
const countLiveMonths = (year: string, goLiveOn: string | null): number =>
  Array.from({ length: 12 }, (_, n) => addMonths(`${year}-01-01`, n)).filter((first) => first >= (goLiveOn ?? '')).length

/**
 * Calculates a member's recorded and missing study hours for a year, with an explanation.
 * @param leads true for a secretary or committee member, who needs more hours
 * @param today decides whether the year has ended
 * @param at county code; the rule version of 1 January applies
 * @param goLiveOn the months before it require only the hours on record for them, and their year requires no training
 */
export function calculateStudyProgress(
  record: readonly StudyCredit[],
  leads: boolean,
  year: string,
  today: string,
  at: string,
  goLiveOn: string | null = null,
): StudyProgress {
  const when = { on: `${year}-01-01`, at }
  const ruleId = leads ? 'EDU-HOURS-SECRETARY' : 'EDU-HOURS-MEMBER'
  const tenths = toStudyHourTenths(
    record.reduce((sum, { minutes }) => sum + minutes, 0),
    when,
  )
  const yearlyTenths = ruleInteger(ruleId, 'hours', when) * 10
  const liveMonths = countLiveMonths(year, goLiveOn)
  const earlierMinutes = record.reduce((sum, { minutes, isBeforeGoLive }) => sum + (isBeforeGoLive === true ? minutes : 0), 0)
  const requiredTenths = Math.min(yearlyTenths, Math.trunc((yearlyTenths * liveMonths) / 12) + toStudyHourTenths(earlierMinutes, when))
  const missingTenths = Math.max(0, requiredTenths - tenths)
  const trainings = record.filter(({ training }) => training).length
  const trainingsMissing = leads && liveMonths === 12 ? Math.max(0, ruleInteger(ruleId, 'concentrated', when) - trainings) : 0
  const message = describeProgress({
    year,
    leads,
    tenths,
    yearlyTenths,
    requiredTenths,
    missingTenths,
    trainingsMissing,
    over: year < today.slice(0, 4),
  })
  const daily = ruleInteger('EDU-TRAINING-DAY', 'hours', when)
  const explained = record.some(({ capped }) => capped === true)
    ? {
        zh: `${message.zh}；同一天最多计${daily}学时，超出部分未计入`,
        en: `${message.en}; hours beyond ${daily} on one day were not counted`,
      }
    : message
  return { tenths, requiredTenths, missingTenths, trainingsMissing, ...withCitation(ruleId, when, explained) }
}

interface ProgressFacts {
  year: string
  leads: boolean
  tenths: number
  yearlyTenths: number
  requiredTenths: number
  missingTenths: number
  trainingsMissing: number
  over: boolean
}

function describeProgress({
  year,
  leads,
  tenths,
  yearlyTenths,
  requiredTenths,
  missingTenths,
  trainingsMissing,
  over,
}: ProgressFacts): LocalizedText {
  const whom = leads ? { zh: '书记和班子成员', en: 'secretaries and committee members' } : { zh: '党员', en: 'members' }
  const head = {
    zh: `${year}年集体学习和集中培训累计${formatStudyHours(tenths)}学时；${whom.zh}每年一般不少于${formatStudyHours(yearlyTenths)}学时`,
    en: `${formatStudyHours(tenths)} hours of group study and training in ${year}; ${whom.en} generally need ${formatStudyHours(yearlyTenths)} a year`,
  }
  if (requiredTenths < yearlyTenths) {
    head.zh += '；平台上线前的月份不计缺额'
    head.en += '; nothing is owed for the months before go-live'
    if (missingTenths === 0 && tenths < yearlyTenths) return head
  }
  const missing = [
    ...(missingTenths > 0 ? [{ zh: `${formatStudyHours(missingTenths)}学时`, en: `${formatStudyHours(missingTenths)} hours` }] : []),
    ...(trainingsMissing > 0 ? [{ zh: `${trainingsMissing}次集中培训`, en: `${trainingsMissing} training` }] : []),
  ]
  if (missing.length === 0) return { zh: `${head.zh}，已达标`, en: `${head.en}: requirement met` }
  const what = { zh: missing.map(({ zh }) => zh).join('和'), en: missing.map(({ en }) => en).join(' and ') }
  return over
    ? { zh: `${head.zh}，缺${what.zh}`, en: `${head.en}: ${what.en} short` }
    : {
        zh: `${head.zh}，尚缺${what.zh}`,
        en: `${head.en}: ${what.en} remaining`,
      }
}
