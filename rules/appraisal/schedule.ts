/**
 * Solves the assessment schedule 考核日程 exactly, as a maximum-flow problem: units → (panel, time) → rooms at that time. This works
 * because sessions start at the common times of `listSessionStarts` and no expert is in two panels. If a schedule exists at these times, the solver
 * finds the one that ends first. Otherwise it names a set of units with fewer slots than units, which is easy to check by hand.
 */
import { isWorkingDay } from '../calendar.ts'
import { addDays, formatDay } from '../dates.ts'
import type { LocalizedText } from '../rule.ts'
import {
  areTooClose,
  listAbsentAt,
  type ScheduleContext,
  formatShanghaiTime,
  type ScheduleSettings,
  type ScheduledSession,
  listSessionStarts,
} from './sessionTimes.ts'

export interface ScheduleInput extends ScheduleContext {
  /** Fixed sessions that the solver must not move. */
  kept: readonly ScheduledSession[]
  /** No new session starts before this time (ms since 1970). */
  now: number
}

/** A change that the solver has tried, and that alone makes the schedule solvable. */
export interface ScheduleSuggestion {
  sentence: LocalizedText
  change: Partial<ScheduleSettings>
  /** Id of the unit or expert who would have to cancel their absences. */
  freed?: string
}

export type ScheduleResult =
  | { sessions: ScheduledSession[] }
  | {
      /** These units share only `places` slots, which is too few. */
      obstacle: { unitIds: string[]; places: number }
      sentence: LocalizedText
      helps: ScheduleSuggestion[]
    }

interface TimeSlot {
  start: number
  rooms: number[]
  taken: PendingUnit[]
}

interface PendingUnit {
  id: string
  name: string
  panel: number
  times: TimeSlot[]
}

function buildSlots(input: ScheduleInput): { times: TimeSlot[]; wanted: PendingUnit[] } {
  const near = (start: number) => input.kept.filter((each) => areTooClose(input, start, each.start))
  const rooms = Array.from({ length: input.rooms }, (_, at) => at + 1)
  const times = listSessionStarts(input, input.county)
    .filter((start) => start >= input.now)
    .map((start): TimeSlot => ({ start, rooms: rooms.filter((room) => !near(start).some((each) => each.room === room)), taken: [] }))
  const panelOf = new Map(input.units.map(({ id, panel }) => [id, panel]))
  const wanted = input.units
    .filter(({ id }) => !input.kept.some(({ unitId }) => unitId === id))
    .map((unit) => ({
      ...unit,
      times: times.filter(
        ({ start }) =>
          listAbsentAt(input, unit, start).length === 0 && !near(start).some(({ unitId }) => panelOf.get(unitId) === unit.panel),
      ),
    }))
  return { times, wanted }
}

/** Assigns a unit a time no later than `last`, moving other units if needed. `seen` collects every unit visited. */
function assignSlot(unit: PendingUnit, last: number, seen: Set<PendingUnit>, full = new Set<TimeSlot>()): boolean {
  seen.add(unit)
  const times = unit.times.filter((time) => time.start <= last && !time.taken.includes(unit))
  const sameOf = (time: TimeSlot) => time.taken.filter(({ panel }) => panel === unit.panel)
  const free = times.find((time) => time.taken.length < time.rooms.length && sameOf(time).length === 0)
  if (free !== undefined) return free.taken.push(unit) > 0
  for (const time of times) {
    // Either the unit's panel or all rooms are busy at this time. One chain of moves tries to free a room only once per time.
    const own = sameOf(time)
    if (own.length === 0 && full.has(time)) continue
    if (own.length === 0) full.add(time)
    const moved = (own.length > 0 ? own : [...time.taken]).find((other) => !seen.has(other) && assignSlot(other, last, seen, full))
    if (moved === undefined) continue
    time.taken[time.taken.indexOf(moved)] = unit
    return true
  }
  return false
}

/**
 * Fills the time slots in order, so that the schedule ends as early as possible.
 * @returns the units without a slot
 */
function assignAllSlots(times: readonly TimeSlot[], wanted: readonly PendingUnit[]): PendingUnit[] {
  let left = [...wanted]
  const panels = new Set(wanted.map(({ panel }) => panel)).size
  for (const { start, rooms, taken } of times) {
    // A unit that could not be moved stays immovable until an assignment succeeds, so keep the visited sets until then.
    let [seen, full] = [new Set<PendingUnit>(), new Set<TimeSlot>()]
    left = left.filter((unit) => {
      if (taken.length === Math.min(rooms.length, panels) || !assignSlot(unit, start, seen, full)) return true
      ;[seen, full] = [new Set(), new Set()]
      return false
    })
  }
  return left
}

/** Assigns rooms. A panel keeps its room where possible. */
function assignRooms(times: readonly TimeSlot[]): ScheduledSession[] {
  const usual = new Map<number, number>()
  return times.flatMap(({ start, rooms, taken }) => {
    const sitting = new Map<number, PendingUnit>()
    const seat = (unit: PendingUnit, room: number | undefined) => {
      if (room === undefined || !rooms.includes(room) || sitting.has(room)) return false
      sitting.set(room, unit)
      usual.set(unit.panel, room)
      return true
    }
    const moving = taken.filter((unit) => !seat(unit, usual.get(unit.panel))).toSorted((a, b) => a.panel - b.panel)
    for (const unit of moving) rooms.some((room) => seat(unit, room))
    return [...sitting].map(([room, { id }]) => ({ unitId: id, room, start }))
  })
}

/** Counts the slots for these units. Each time has the smaller of its free rooms and its available panels. */
const countSlots = (times: readonly TimeSlot[], units: readonly PendingUnit[]) =>
  times.reduce((sum, time) => {
    const panels = new Set(units.filter((unit) => unit.times.includes(time)).map(({ panel }) => panel))
    return sum + Math.min(time.rooms.length, panels.size)
  }, 0)

/** Returns a session for every unit without clashes, including the fixed sessions. If impossible, returns the obstacle and suggestions. */
export function solveSchedule(input: ScheduleInput): ScheduleResult {
  const { times, wanted } = buildSlots(input)
  const [left] = assignAllSlots(times, wanted)
  if (left === undefined) return { sessions: [...input.kept, ...assignRooms(times)] }
  const blocking = new Set<PendingUnit>()
  assignSlot(left, Infinity, blocking)
  // Prefer the simplest explanation: one unit, then one panel, then all units.
  const simpleSets = [...wanted.map((unit) => [unit]), ...wanted.map((unit) => wanted.filter(({ panel }) => panel === unit.panel)), wanted]
  const units = simpleSets.find((some) => countSlots(times, some) < some.length) ?? [...blocking]
  const places = countSlots(times, units)
  const unitIds = units.map(({ id }) => id)
  return { obstacle: { unitIds, places }, sentence: describeObstacle(input, times, units, places), helps: suggestChanges(input, unitIds) }
}

function describeObstacle(
  { reading, talk, rooms, units: all }: ScheduleInput,
  times: TimeSlot[],
  units: PendingUnit[],
  places: number,
): LocalizedText {
  if (times.length === 0)
    return {
      zh: `所选工作日均无${reading + talk}分钟的可用时段。`,
      en: `No selected working day has a ${reading + talk}-minute slot left.`,
    }
  const clocks = [...new Set(times.map(({ start }) => formatShanghaiTime(start)))].toSorted()
  const zh = `每场${reading + talk}分钟，${clocks.join('、')}开始，共${times.length}个时段。`
  const en = `Sessions of ${reading + talk} minutes begin at ${clocks.join(', ')}: ${times.length} times in all.`
  const names = units.map(({ name }) => name)
  const [panel, another] = new Set(units.map((unit) => unit.panel))
  if (units.length === 1)
    return {
      zh: `${zh}${names[0]}、第${panel}组和考核室无共同空闲时段。`,
      en: `${en} ${names[0]}, panel ${panel} and the rooms have no free slot in common.`,
    }
  if (another === undefined)
    return {
      zh: `${zh}第${panel}组需考核${names.join('、')}，共${units.length}场，可用时段仅${places}个。`,
      en: `${en} Panel ${panel} has ${units.length} sessions (${names.join(', ')}), but only ${places} slots are available.`,
    }
  const who = units.length === all.length ? { zh: '', en: '' } : { zh: `（${names.join('、')}）`, en: ` (${names.join(', ')})` }
  return {
    zh: `${zh}待安排${units.length}个单位${who.zh}，${rooms}间考核室仅可安排${places}场。`,
    en: `${en} ${units.length} units${who.en} need a session, but ${rooms} rooms offer only ${places} slots.`,
  }
}

/** Limits for suggestions: extra days, and units or experts asked to cancel their absences. */
const [maxExtraDays, maxFreed] = [5, 3]

function suggestChanges(input: ScheduleInput, unitIds: readonly string[]): ScheduleSuggestion[] {
  const isSolvableWith = (change: Partial<ScheduleInput>) => {
    const { times, wanted } = buildSlots({ ...input, ...change })
    return assignAllSlots(times, wanted).length === 0
  }
  const first = (helps: ScheduleSuggestion[]) => {
    const found = helps.find(({ change }) => isSolvableWith(change))
    return found === undefined ? [] : [found]
  }
  const panels = new Set(input.units.map(({ panel }) => panel)).size
  const rooms = Array.from({ length: Math.max(0, panels - input.rooms) }, (_, at) => input.rooms + at + 1).map((n) => ({
    change: { rooms: n },
    sentence: { zh: `考核室增至${n}间`, en: `Use ${n} rooms` },
  }))
  const further: string[] = []
  for (let day = input.days.toSorted().at(-1); day !== undefined && further.length < maxExtraDays;) {
    day = addDays(day, 1)
    if (isWorkingDay(day, input.county)) further.push(day)
  }
  const days = further
    .map((_, at) => further.slice(0, at + 1))
    .map((more) => {
      const labels = more.map((day) => formatDay(day))
      return {
        change: { days: [...input.days, ...more] },
        sentence: { zh: `增加${labels.map(({ zh }) => zh).join('、')}`, en: `Add ${labels.map(({ en }) => en).join(', ')}` },
      }
    })
  // Fixed sessions cannot be shortened.
  const shorter = (input.kept.length > 0 ? [] : [5, 10, 15])
    .map((less) => input.talk - less)
    .filter((talk) => talk * 2 >= input.talk)
    .map((talk) => ({ change: { talk }, sentence: { zh: `连线缩短至${talk}分钟`, en: `Shorten calls to ${talk} minutes` } }))
  const stuck = input.units.filter(({ id }) => unitIds.includes(id))
  const freed = [...stuck, ...input.experts.filter(({ id }) => stuck.some(({ experts }) => experts.includes(id)))]
    .filter(({ id, away }) => {
      const free = <T extends { id: string }>(each: T) => (each.id === id ? { ...each, away: [] } : each)
      return away.length > 0 && isSolvableWith({ units: input.units.map(free), experts: input.experts.map(free) })
    })
    .map(({ id, name }) => ({ change: {}, freed: id, sentence: { zh: `与${name}协调时间`, en: `Ask ${name} for more availability` } }))
  return [...first(rooms), ...first(days), ...first(shorter), ...freed.slice(0, maxFreed)]
}
