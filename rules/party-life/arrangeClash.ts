/** Finds reasons to avoid a date: holidays, make-up working days, market days, other gatherings of the same people, and short notice. */
import { dayOfTimestamp, isStillExpected, type KnownGathering, type Audience, gatheringAudience } from './arrangeNeeds.ts'
import type { CalendarDay } from '../calendar.ts'
import { addDays, countDaysInclusive } from '../dates.ts'
import { ruleInteger, nationalDefault, rule, type LocalizedText } from '../rule.ts'

export interface Clash {
  what: 'HOLIDAY' | 'LOCAL_HOLIDAY' | 'MAKE_UP' | 'SAME_PEOPLE' | 'NO_NOTICE' | 'MARKET'
  /** The penalty; higher is worse. Source: PLAN-DAY. */
  cost: number
  sentence: LocalizedText
}

/** Whether the branch prefers market days, avoids them or has no preference. */
export type MarketPreference = 'SEEK' | 'AVOID' | 'NONE'

/** The audience, date and time of a gathering. */
export interface MeetingSlot {
  people: Audience
  day: string
  /** `19:30`, Asia/Shanghai. */
  start: string
  minutes: number
}

/** The data needed to check a date for clashes. */
export interface PlanningContext {
  today: string
  county: string
  calendar: ReadonlyMap<string, CalendarDay>
  gatherings: readonly KnownGathering[]
  /** Proposed but not yet accepted. */
  proposed: readonly (MeetingSlot & { title: LocalizedText })[]
  marketWish: MarketPreference
}

const penaltyFor = (name: string): number => {
  const { costs } = rule('PLAN-DAY', nationalDefault).params
  const value: unknown = typeof costs === 'object' && costs !== null ? Reflect.get(costs, name) : undefined
  if (typeof value !== 'number') throw new Error(`rules.json: PLAN-DAY states no cost ${name}`)
  return value
}

/**
 * Lists a time slot's clashes, worst first.
 * @param except id of the gathering being moved, so that it does not clash with itself
 */
export function findDayClashes(slot: MeetingSlot, context: PlanningContext, except?: string): Clash[] {
  const found = [...calendarClashes(slot.day, context), ...audienceClashes(slot, context, except)]
  return found.toSorted((a, b) => b.cost - a.cost)
}

function calendarClashes(day: string, { today, calendar, marketWish }: PlanningContext): Clash[] {
  const found: Clash[] = []
  const calendarDay = calendar.get(day)
  for (const { name, source, reach, provisional } of calendarDay?.holidays ?? []) {
    const local = reach === 'LOCAL'
    const unsure = provisional ? { zh: '，具体日期以当年通知为准', en: '; subject to the annual holiday notice' } : { zh: '', en: '' }
    found.push({
      what: local ? 'LOCAL_HOLIDAY' : 'HOLIDAY',
      cost: penaltyFor(local ? 'localHoliday' : 'holiday'),
      sentence: { zh: `当日为${name.zh}假期（${source.zh}）${unsure.zh}`, en: `${name.en} is a holiday (${source.en})${unsure.en}` },
    })
  }
  if (calendarDay?.work === 'MAKE_UP') {
    found.push({ what: 'MAKE_UP', cost: penaltyFor('makeUp'), sentence: { zh: '当日为调休工作日', en: 'Adjusted working day' } })
  }
  const enough = addDays(today, ruleInteger('PLAN-DAY', 'noticeDays', nationalDefault))
  if (day < enough) {
    found.push({
      what: 'NO_NOTICE',
      cost: penaltyFor('noNotice') * countDaysInclusive(day, enough),
      sentence: { zh: '日期过近，无法提前通知', en: 'Insufficient notice' },
    })
  }
  if (calendarDay !== undefined && marketWish === 'AVOID' && calendarDay.market) {
    found.push({ what: 'MARKET', cost: penaltyFor('market'), sentence: { zh: '当日为街天', en: 'Market day' } })
  }
  if (calendarDay !== undefined && marketWish === 'SEEK' && !calendarDay.market) {
    found.push({ what: 'MARKET', cost: penaltyFor('market'), sentence: { zh: '当日非街天', en: 'Not a market day' } })
  }
  return found
}

function audienceClashes(slot: MeetingSlot, { today, gatherings, proposed }: PlanningContext, except: string | undefined): Clash[] {
  const others = [
    ...gatherings.flatMap((gathering) =>
      gathering.id !== except && isStillExpected(gathering, today)
        ? [{ ...meetingSlotOf(gathering), title: { zh: gathering.title, en: gathering.title } }]
        : [],
    ),
    ...proposed,
  ]
  return others
    .filter((other) => mayShareMembers(slot.people, other.people) && slotsClash(slot, other))
    .map(({ title }) => ({
      what: 'SAME_PEOPLE' as const,
      cost: penaltyFor('samePeople'),
      sentence: { zh: `参会人员当日另有“${title.zh}”`, en: `Attendees also have “${title.en}” that day` },
    }))
}

/** Any two audiences can share members, except two different groups. */
const mayShareMembers = (a: Audience, b: Audience) => a === b || !(a.startsWith('GROUP') && b.startsWith('GROUP'))

/** Gatherings of the same audience clash on the same day, because they could be merged. Others clash only if their times overlap. */
function slotsClash(a: MeetingSlot, b: MeetingSlot): boolean {
  if (a.day !== b.day) return false
  if (a.people === b.people) return true
  const [from, other] = [minutesOf(a.start), minutesOf(b.start)]
  return from < other + b.minutes && other < from + a.minutes
}

/** Returns the default duration for a number of segments. Source: PLAN-DAY. */
export const minutesFor = (kinds: number): number => kinds * ruleInteger('PLAN-DAY', 'minutesEach', nationalDefault)

export function meetingSlotOf(gathering: KnownGathering): MeetingSlot {
  const { plannedStart, plannedEnd, kinds } = gathering
  const minutes = plannedEnd === null ? minutesFor(kinds.length) : Math.round((Date.parse(plannedEnd) - Date.parse(plannedStart)) / 60_000)
  const start = new Date(Date.parse(plannedStart) + 8 * 3_600_000).toISOString().slice(11, 16)
  return { people: gatheringAudience(gathering), day: dayOfTimestamp(plannedStart), start, minutes }
}

const minutesOf = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3))

/** Adds minutes to a time such as `19:30`, clamped to the same day. */
export function timeAfter(time: string, minutes: number): string {
  const sum = Math.min(23 * 60 + 59, Math.max(0, minutesOf(time) + minutes))
  return `${String(Math.trunc(sum / 60)).padStart(2, '0')}:${String(sum % 60).padStart(2, '0')}`
}

/** Returns the cost of a day's distance from the nearest usual day. */
export function distanceCost(day: string, usual: readonly string[]): number {
  if (usual.length === 0) return 0
  const nearest = Math.min(...usual.map((each) => (each < day ? countDaysInclusive(each, day) : countDaysInclusive(day, each)) - 1))
  return nearest * penaltyFor('awayFromUsual')
}
