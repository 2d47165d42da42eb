/**
 * Start times of assessment sessions, and clash detection for a schedule. Moments are milliseconds since 1970. Times of day are in
 * Asia/Shanghai on every device.
 */
import { isWorkingDay } from '../calendar.ts'
import { formatDay, dayOf } from '../dates.ts'
import type { LocalizedText } from '../rule.ts'

/** The scheduling settings 日程条件 that the office chooses. Durations are in minutes. */
export interface ScheduleSettings {
  days: readonly string[]
  /** Working periods in order, for example `08:30` to `12:00` and `14:00` to `17:30`. */
  hours: readonly { from: string; until: string }[]
  /** A session is `reading` (the panel reads the evidence), then `talk` with the unit. Panel and room then need a `pause`. */
  reading: number
  talk: number
  pause: number
  /** Number of rooms in the command centre. Rooms are numbered from 1. */
  rooms: number
}

/** A unit or an expert. */
export interface Participant {
  id: string
  name: string
  away: readonly { from: number; until: number }[]
}

/** A session with its room and the time at which reading starts. */
export interface ScheduledSession {
  unitId: string
  room: number
  start: number
}

/** All data needed to check a schedule. */
export interface ScheduleContext extends ScheduleSettings {
  /** Six-digit county code, for local holidays. */
  county: string
  units: readonly (Participant & { panel: number; experts: readonly string[] })[]
  experts: readonly Participant[]
}

type Spans = readonly { from: string; until: string }[]

/** Builds `ScheduleContext` from API data, in which moments are ISO strings. */
export function buildScheduleContext(
  frame: ScheduleSettings,
  county: string,
  units: readonly {
    unitId: string
    name: string
    panel: number | null
    away: Spans
    seats: readonly { accountId: string; recused: boolean }[]
  }[],
  experts: readonly { accountId: string; name: string; away: Spans }[],
): ScheduleContext {
  const spans = (away: Spans) => away.map(({ from, until }) => ({ from: Date.parse(from), until: Date.parse(until) }))
  return {
    ...frame,
    county,
    units: units.map(({ unitId, name, panel, away, seats }) => ({
      id: unitId,
      name,
      panel: panel ?? 0,
      away: spans(away),
      experts: seats.flatMap(({ accountId, recused }) => (recused ? [] : accountId)),
    })),
    experts: experts.map(({ accountId, name, away }) => ({ id: accountId, name, away: spans(away) })),
  }
}

export interface ScheduleClash {
  what: 'DAY' | 'HOURS' | 'NO_ROOM' | 'UNIT_AWAY' | 'EXPERT_AWAY' | 'ROOM' | 'PANEL'
  unitIds: string[]
  sentence: LocalizedText
}

export const msPerMinute = 60_000

/** Formats a moment as `09:05` in Asia/Shanghai. */
export const formatShanghaiTime = (moment: string | number): string =>
  new Date(new Date(moment).getTime() + 480 * msPerMinute).toISOString().slice(11, 16)

/** Converts a date and time in Asia/Shanghai to milliseconds since 1970. */
export const momentOn = (day: string, clock: string): number => Date.parse(`${day}T${clock}:00+08:00`)

/** Lists the session start times, as close together as durations and pauses allow. */
export function listSessionStarts({ days, hours, reading, talk, pause }: ScheduleSettings, county: string): number[] {
  const starts: number[] = []
  const length = (reading + talk) * msPerMinute
  let free = 0
  for (const day of days.toSorted().filter((each) => isWorkingDay(each, county)))
    for (const { from, until } of hours)
      for (let start = Math.max(free, momentOn(day, from)); start + length <= momentOn(day, until); start = free) {
        starts.push(start)
        free = start + length + pause * msPerMinute
      }
  return starts
}

const isAway = ({ away }: Participant, from: number, until: number) => away.some((span) => span.from < until && from < span.until)

/** Lists the participants who are absent for a session at `start`. The unit is not needed while the panel reads. */
export function listAbsentAt(
  { experts, reading, talk }: ScheduleContext,
  unit: ScheduleContext['units'][number],
  start: number,
): Participant[] {
  const end = start + (reading + talk) * msPerMinute
  const missing = experts.filter((expert) => expert.away.length > 0 && unit.experts.includes(expert.id) && isAway(expert, start, end))
  return isAway(unit, start + reading * msPerMinute, end) ? [unit, ...missing] : missing
}

/** Returns whether sessions at these two start times overlap, including the pause. */
export const areTooClose = ({ reading, talk, pause }: ScheduleSettings, a: number, b: number): boolean =>
  Math.abs(a - b) < (reading + talk + pause) * msPerMinute

function checkSession(
  context: ScheduleContext,
  unit: ScheduleContext['units'][number],
  { room, start: from }: ScheduledSession,
): ScheduleClash[] {
  const found: ScheduleClash[] = []
  const add = (what: ScheduleClash['what'], zh: string, en: string) => found.push({ what, unitIds: [unit.id], sentence: { zh, en } })
  const until = from + (context.reading + context.talk) * msPerMinute
  const [day, span] = [dayOf(new Date(from)), `${formatShanghaiTime(from)}–${formatShanghaiTime(until)}`]
  if (!isWorkingDay(day, context.county)) add('DAY', `${formatDay(day).zh}不是工作日。`, `${formatDay(day).en} is not a working day.`)
  else if (!context.days.includes(day)) add('DAY', `${formatDay(day).zh}不是考核日。`, `${formatDay(day).en} is not an assessment day.`)
  if (!context.hours.some((part) => momentOn(day, part.from) <= from && until <= momentOn(day, part.until)))
    add('HOURS', `${unit.name}的场次（${span}）超出工作时间。`, `The session of ${unit.name} (${span}) is outside working hours.`)
  if (room < 1 || room > context.rooms) add('NO_ROOM', `${room}号考核室不存在。`, `There is no room ${room}.`)
  for (const party of listAbsentAt(context, unit, from))
    add(party === unit ? 'UNIT_AWAY' : 'EXPERT_AWAY', `${party.name}在${span}另有安排。`, `${party.name} is not free at ${span}.`)
  return found
}

/** Lists all clashes of these sessions, whether the solver or a user placed them. */
export function findScheduleClashes(context: ScheduleContext, sessions: readonly ScheduledSession[]): ScheduleClash[] {
  const all = sessions.flatMap((placed) => context.units.filter(({ id }) => id === placed.unitId).map((unit) => ({ ...placed, unit })))
  const found = all.flatMap((each) => checkSession(context, each.unit, each))
  for (const [at, a] of all.entries())
    for (const b of all.slice(at + 1).filter(({ start }) => areTooClose(context, a.start, start))) {
      const zh = `${a.unit.name}（${formatShanghaiTime(a.start)}）和${b.unit.name}（${formatShanghaiTime(b.start)}）`
      const en = `${a.unit.name} (${formatShanghaiTime(a.start)}) and ${b.unit.name} (${formatShanghaiTime(b.start)})`
      const both = (what: 'ROOM' | 'PANEL', who: LocalizedText) =>
        found.push({
          what,
          unitIds: [a.unitId, b.unitId],
          sentence: {
            zh: `${who.zh}的场次时间冲突（含${context.pause}分钟休息）：${zh}。`,
            en: `${who.en} has overlapping sessions (including the ${context.pause}-minute break): ${en}.`,
          },
        })
      if (a.room === b.room) both('ROOM', { zh: `${a.room}号考核室`, en: `Room ${a.room}` })
      if (a.unit.panel === b.unit.panel) both('PANEL', { zh: `第${a.unit.panel}组`, en: `Panel ${a.unit.panel}` })
    }
  return found
}

/** Sums session minutes × experts. Returns hours, rounded half up to one decimal. */
export function expertHours(sessions: readonly { minutes: number; experts: number }[]): number {
  return Math.round(sessions.reduce((sum, { minutes, experts }) => sum + minutes * experts, 0) / 6) / 10
}
