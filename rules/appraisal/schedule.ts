/**
 * Solves the assessment schedule 考核日程 exactly, as a maximum-flow problem: units → (panel, time) → rooms at that time. This works
 * because sessions start at the common times of `startsOf` and no expert is in two panels. If a schedule exists at these times, the solver
 * finds the one that ends first. Otherwise it names a set of units with fewer slots than units, which is easy to check by hand.
 */
import { worksOn } from '../calendar.ts'
import { addDays, formatDay } from '../dates.ts'
import type { LocalizedText } from '../rule.ts'
import { areTooClose, awayAt, type Circumstances, clockOf, type Frame, type Placed, startsOf } from './sittings.ts'

export interface ScheduleAsked extends Circumstances {
  /** Fixed sessions that the solver must not move. */
  kept: readonly Placed[]
  /** No new session starts before this time (ms since 1970). */
  now: number
}

/** A change that the solver has tried, and that alone makes the schedule solvable. */
export interface Help {
  sentence: LocalizedText
  change: Partial<Frame>
  /** Id of the unit or expert who would have to cancel their absences. */
  freed?: string
}

export type Solved =
  | { sessions: Placed[] }
  | {
      /** These units share only `places` slots, which is too few. */
      obstacle: { unitIds: string[]; places: number }
      sentence: LocalizedText
      helps: Help[]
    }

interface Time {
  start: number
  rooms: number[]
  taken: Wanted[]
}

interface Wanted {
  id: string
  name: string
  panel: number
  times: Time[]
}

function wantedOf(asked: ScheduleAsked): { times: Time[]; wanted: Wanted[] } {
  const near = (start: number) => asked.kept.filter((each) => areTooClose(asked, start, each.start))
  const rooms = Array.from({ length: asked.rooms }, (_, at) => at + 1)
  const times = startsOf(asked, asked.county)
    .filter((start) => start >= asked.now)
    .map((start): Time => ({ start, rooms: rooms.filter((room) => !near(start).some((each) => each.room === room)), taken: [] }))
  const panelOf = new Map(asked.units.map(({ id, panel }) => [id, panel]))
  const wanted = asked.units
    .filter(({ id }) => !asked.kept.some(({ unitId }) => unitId === id))
    .map((unit) => ({
      ...unit,
      times: times.filter(
        ({ start }) => awayAt(asked, unit, start).length === 0 && !near(start).some(({ unitId }) => panelOf.get(unitId) === unit.panel),
      ),
    }))
  return { times, wanted }
}

/** Assigns a unit a time no later than `last`, moving other units if needed. `seen` collects every unit visited. */
function place(unit: Wanted, last: number, seen: Set<Wanted>, full = new Set<Time>()): boolean {
  seen.add(unit)
  const times = unit.times.filter((time) => time.start <= last && !time.taken.includes(unit))
  const sameOf = (time: Time) => time.taken.filter(({ panel }) => panel === unit.panel)
  const free = times.find((time) => time.taken.length < time.rooms.length && sameOf(time).length === 0)
  if (free !== undefined) return free.taken.push(unit) > 0
  for (const time of times) {
    // Either the unit's panel or all rooms are busy at this time. One chain of moves tries to free a room only once per time.
    const own = sameOf(time)
    if (own.length === 0 && full.has(time)) continue
    if (own.length === 0) full.add(time)
    const moved = (own.length > 0 ? own : [...time.taken]).find((other) => !seen.has(other) && place(other, last, seen, full))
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
function flow(times: readonly Time[], wanted: readonly Wanted[]): Wanted[] {
  let left = [...wanted]
  const panels = new Set(wanted.map(({ panel }) => panel)).size
  for (const { start, rooms, taken } of times) {
    // A unit that could not be moved stays immovable until an assignment succeeds, so keep the visited sets until then.
    let [seen, full] = [new Set<Wanted>(), new Set<Time>()]
    left = left.filter((unit) => {
      if (taken.length === Math.min(rooms.length, panels) || !place(unit, start, seen, full)) return true
      ;[seen, full] = [new Set(), new Set()]
      return false
    })
  }
  return left
}

/** Assigns rooms. A panel keeps its room where possible. */
function roomed(times: readonly Time[]): Placed[] {
  const usual = new Map<number, number>()
  return times.flatMap(({ start, rooms, taken }) => {
    const sitting = new Map<number, Wanted>()
    const seat = (unit: Wanted, room: number | undefined) => {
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
const placesOf = (times: readonly Time[], units: readonly Wanted[]) =>
  times.reduce((sum, time) => {
    const panels = new Set(units.filter((unit) => unit.times.includes(time)).map(({ panel }) => panel))
    return sum + Math.min(time.rooms.length, panels.size)
  }, 0)

/** Returns a session for every unit without clashes, including the fixed sessions. If impossible, returns the obstacle and suggestions. */
export function solveSchedule(asked: ScheduleAsked): Solved {
  const { times, wanted } = wantedOf(asked)
  const [left] = flow(times, wanted)
  if (left === undefined) return { sessions: [...asked.kept, ...roomed(times)] }
  const inTheWay = new Set<Wanted>()
  place(left, Infinity, inTheWay)
  // Prefer the simplest explanation: one unit, then one panel, then all units.
  const plain = [...wanted.map((unit) => [unit]), ...wanted.map((unit) => wanted.filter(({ panel }) => panel === unit.panel)), wanted]
  const units = plain.find((some) => placesOf(times, some) < some.length) ?? [...inTheWay]
  const places = placesOf(times, units)
  const unitIds = units.map(({ id }) => id)
  return { obstacle: { unitIds, places }, sentence: inWords(asked, times, units, places), helps: helpsFor(asked, unitIds) }
}

function inWords({ reading, talk, rooms, units: all }: ScheduleAsked, times: Time[], units: Wanted[], places: number): LocalizedText {
  if (times.length === 0)
    return {
      zh: `所选日期里，今后的工作日没有一个放得下${reading + talk}分钟的时段。`,
      en: `No working day that was chosen has ${reading + talk} minutes left within its hours.`,
    }
  const clocks = [...new Set(times.map(({ start }) => clockOf(start)))].toSorted()
  const zh = `每场${reading + talk}分钟，${clocks.join('、')}开始，共${times.length}个时段。`
  const en = `Sessions of ${reading + talk} minutes begin at ${clocks.join(', ')}: ${times.length} times in all.`
  const names = units.map(({ name }) => name)
  const [panel, another] = new Set(units.map((unit) => unit.panel))
  if (units.length === 1)
    return {
      zh: `${zh}其中没有一个时段，${names[0]}、第${panel}组和考核室都有空。`,
      en: `${en} At none of them are ${names[0]}, panel ${panel} and a room all free.`,
    }
  if (another === undefined)
    return {
      zh: `${zh}第${panel}组要考核${names.join('、')}，共${units.length}场，能用的时段只有${places}个。`,
      en: `${en} Panel ${panel} has ${units.length} sessions (${names.join(', ')}), and only ${places} of the times can be used.`,
    }
  const who = units.length === all.length ? { zh: '', en: '' } : { zh: `（${names.join('、')}）`, en: ` (${names.join(', ')})` }
  return {
    zh: `${zh}有${units.length}个单位要排${who.zh}，${rooms}间考核室在大家有空时只排得下${places}场。`,
    en: `${en} ${units.length} units${who.en} need a session, and ${rooms} rooms hold only ${places} while people are free.`,
  }
}

/** Limits for suggestions: extra days, and units or experts asked to cancel their absences. */
const [mostDays, mostFreed] = [5, 3]

function helpsFor(asked: ScheduleAsked, unitIds: readonly string[]): Help[] {
  const does = (change: Partial<ScheduleAsked>) => {
    const { times, wanted } = wantedOf({ ...asked, ...change })
    return flow(times, wanted).length === 0
  }
  const first = (helps: Help[]) => {
    const found = helps.find(({ change }) => does(change))
    return found === undefined ? [] : [found]
  }
  const panels = new Set(asked.units.map(({ panel }) => panel)).size
  const rooms = Array.from({ length: Math.max(0, panels - asked.rooms) }, (_, at) => asked.rooms + at + 1).map((n) => ({
    change: { rooms: n },
    sentence: { zh: `用${n}间考核室`, en: `Use ${n} rooms` },
  }))
  const further: string[] = []
  for (let day = asked.days.toSorted().at(-1); day !== undefined && further.length < mostDays;) {
    day = addDays(day, 1)
    if (worksOn(day, asked.county)) further.push(day)
  }
  const days = further
    .map((_, at) => further.slice(0, at + 1))
    .map((more) => {
      const said = more.map((day) => formatDay(day))
      return {
        change: { days: [...asked.days, ...more] },
        sentence: { zh: `加上${said.map(({ zh }) => zh).join('、')}`, en: `Add ${said.map(({ en }) => en).join(', ')}` },
      }
    })
  // Fixed sessions cannot be shortened.
  const shorter = (asked.kept.length > 0 ? [] : [5, 10, 15])
    .map((less) => asked.talk - less)
    .filter((talk) => talk * 2 >= asked.talk)
    .map((talk) => ({ change: { talk }, sentence: { zh: `连线缩短到${talk}分钟`, en: `Talk for ${talk} minutes` } }))
  const stuck = asked.units.filter(({ id }) => unitIds.includes(id))
  const freed = [...stuck, ...asked.experts.filter(({ id }) => stuck.some(({ experts }) => experts.includes(id)))]
    .filter(({ id, away }) => {
      const free = <T extends { id: string }>(each: T) => (each.id === id ? { ...each, away: [] } : each)
      return away.length > 0 && does({ units: asked.units.map(free), experts: asked.experts.map(free) })
    })
    .map(({ id, name }) => ({ change: {}, freed: id, sentence: { zh: `请${name}腾出时间`, en: `Ask ${name} to make time` } }))
  return [...first(rooms), ...first(days), ...first(shorter), ...freed.slice(0, mostFreed)]
}
