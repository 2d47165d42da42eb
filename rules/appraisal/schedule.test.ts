/**
 * Property tests on 10,000 random inputs: each gives a schedule without clashes, or a correct reason why none exists. The checker shares no
 * code with the solver and counts minutes from Monday. The tests detect these planted faults: no pause between sessions, a double-booked
 * room, and no moving of placed units.
 */
import fc from 'fast-check'
import { expect, test } from 'vitest'
import { SeededRandom } from '../seededRandom.ts'
import { type ScheduleAsked, solveSchedule } from './schedule.ts'
import { clashes, expertHours, type Placed } from './sittings.ts'

/** Monday 28 September 2026. The National Day holiday is 1 to 7 October, and Saturday the 10th is a working day. */
const monday = Date.UTC(2026, 8, 27, 16)
const worked = new Set([0, 1, 2, 10, 11, 12, 14, 15, 16, 17, 18, 21, 22])
const dayAt = (n: number) => (n < 3 ? `2026-09-${28 + n}` : `2026-10-${String(n - 2).padStart(2, '0')}`)
const at = (minutes: number) => monday + minutes * 60_000
const minutesOf = (moment: number) => (moment - monday) / 60_000
const clock = (time: string) => Number(time.slice(0, 2)) * 60 + Number(time.slice(3))
const times = <T>(n: number, make: (n: number) => T) => Array.from({ length: n }, (_, each) => make(each))

const whole = [
  { from: '08:30', until: '12:00' },
  { from: '14:00', until: '17:30' },
]

function problem(dice: SeededRandom, large: boolean): ScheduleAsked {
  const days = [...new Set(times(1 + dice.below(large ? 3 : 2), () => dice.of([0, 0, 1, 1, 2, 3, 10, 12, 13])))]
  const away = (permille: number) =>
    times(dice.permille(permille) ? 1 + dice.below(3) : 0, () => {
      const from = dice.of(days) * 1440 + 480 + dice.below(110) * 5
      return { from: at(from), until: at(from + 5 + dice.below(50) * 5) }
    })
  const panels = 1 + dice.below(large ? 8 : 4)
  const experts = times(panels * 2, (n) => ({ id: `e${n}`, name: `专家${n}`, away: away(200) }))
  const units = times(large ? 8 + dice.below(20) : 1 + dice.below(7), (n) => {
    const panel = large ? n % panels : dice.below(panels)
    const own = [`e${panel * 2}`, `e${panel * 2 + 1}`].slice(dice.below(2))
    return { id: `u${n}`, name: `单位${n}`, away: away(600), panel: panel + 1, experts: own }
  })
  const asked = {
    days: days.map(dayAt),
    hours: dice.permille(800) ? whole : [whole[0], { from: '12:05', until: '15:00' }].flatMap((part) => part ?? []),
    reading: dice.of([0, 15, 30]),
    talk: dice.of([40, 60, 75]),
    pause: dice.of([0, 10, 15]),
    rooms: 1 + dice.below(large ? 6 : 3),
    county: '530102',
    units,
    experts,
    now: at(dice.permille(100) ? dice.below(1440) : 0),
    kept: [],
  }
  const kept = [{ unitId: 'u0', room: 1, start: at(dice.of(days) * 1440 + 510 + dice.below(90) * 5) }]
  return dice.permille(300) && faults(asked, kept) === 0 ? { ...asked, kept } : asked
}

function faults(asked: ScheduleAsked, sessions: readonly Placed[]): number {
  const length = asked.reading + asked.talk
  const all = sessions.map(({ unitId, room, start }) => ({
    room,
    from: minutesOf(start),
    unit: asked.units.find(({ id }) => id === unitId),
  }))
  return all.filter(({ room, from, unit }, n) => {
    const [day, inDay] = [Math.floor(from / 1440), from % 1440]
    const needed = [
      ...(unit?.away ?? []).map((span) => ({ span, since: from + asked.reading })),
      ...asked.experts.flatMap(({ id, away }) => (unit?.experts.includes(id) === true ? away.map((span) => ({ span, since: from })) : [])),
    ]
    return (
      !worked.has(day) ||
      !asked.days.includes(dayAt(day)) ||
      !asked.hours.some((part) => inDay >= clock(part.from) && inDay + length <= clock(part.until)) ||
      room > asked.rooms ||
      needed.some(({ span, since }) => Math.max(since, minutesOf(span.from)) < Math.min(from + length, minutesOf(span.until))) ||
      all.some(
        (other, m) =>
          m !== n &&
          (other.room === room || other.unit?.panel === unit?.panel) &&
          other.from <= from &&
          from < other.from + length + asked.pause,
      )
    )
  }).length
}

/** Lists every room and start time that each unit could take if only the fixed sessions existed. */
function chances(asked: ScheduleAsked, unitIds: readonly string[]): Placed[][] {
  const length = asked.reading + asked.talk
  const inDay: number[] = []
  for (const part of asked.hours)
    for (let minute = clock(part.from); minute + length <= clock(part.until); minute += 5)
      if (minute >= (inDay.at(-1) ?? -1440) + length + asked.pause) inDay.push(minute)
  const starts = asked.days.flatMap((day) => inDay.map((minute) => at(minutesOf(Date.parse(`${day}T00:00:00+08:00`)) + minute)))
  return unitIds.map((unitId) =>
    starts
      .flatMap((start) => (start < asked.now ? [] : times(asked.rooms, (room) => ({ unitId, room: room + 1, start }))))
      .filter((one) => faults(asked, [...asked.kept, one]) === 0),
  )
}

function placesFor(asked: ScheduleAsked, unitIds: readonly string[]): number {
  const byStart = Map.groupBy(chances(asked, unitIds).flat(), ({ start }) => start)
  const panelOf = ({ unitId }: Placed) => asked.units.find(({ id }) => id === unitId)?.panel
  const sizes = [...byStart.values()].map((all) => Math.min(new Set(all.map(({ room }) => room)).size, new Set(all.map(panelOf)).size))
  return sizes.reduce((sum, size) => sum + size, 0)
}

function byBruteForce(asked: ScheduleAsked, [first, ...rest]: Placed[][], given: Placed[] = []): boolean {
  return first?.some((one) => faults(asked, [...given, one]) === 0 && byBruteForce(asked, rest, [...given, one])) ?? true
}

function isWhole(asked: ScheduleAsked, sessions: Placed[]): boolean {
  const placed = new Set(sessions.map(({ unitId }) => unitId))
  return (
    faults(asked, sessions) === 0 &&
    sessions.length === asked.units.length &&
    asked.units.every(({ id }) => placed.has(id)) &&
    asked.kept.every((each) => sessions.includes(each)) &&
    sessions.every((each) => each.start >= asked.now || asked.kept.includes(each))
  )
}

test('10,000 random inputs give a valid schedule, or a correct reason and suggestions that work', { timeout: 120_000 }, () => {
  const seen = { solved: 0, refused: 0, tried: 0, helped: 0 }
  const judge = (name: string) => {
    const dice = new SeededRandom(name)
    const asked = problem(dice, dice.permille(100))
    const found = solveSchedule(asked)
    if ('sessions' in found) return ++seen.solved > 0 && isWhole(asked, found.sessions)
    const { unitIds, places } = found.obstacle
    seen.refused += 1
    if (new Set(unitIds).size <= places || placesFor(asked, unitIds) !== places) return false
    if (unitIds.length <= 4 && ++seen.tried > 0 && byBruteForce(asked, chances(asked, unitIds))) return false
    if (found.helps.length === 0) return true
    const { change, freed } = dice.of(found.helps)
    const free = <T extends { id: string }>(each: T) => (each.id === freed ? { ...each, away: [] } : each)
    const helped = { ...asked, ...change, units: asked.units.map(free), experts: asked.experts.map(free) }
    const then = solveSchedule(helped)
    return ++seen.helped > 0 && 'sessions' in then && isWhole(helped, then.sessions)
  }
  fc.assert(fc.property(fc.noShrink(fc.uuid()), judge), { numRuns: 10_000 })
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(1000)
})

test('a manual move has a clash exactly when the reference checker finds a fault', () => {
  const agrees = (name: string) => {
    const dice = new SeededRandom(name)
    const asked = problem(dice, false)
    const start = () => at(minutesOf(Date.parse(`${dice.of(asked.days)}T08:00:00+08:00`)) + dice.below(120) * 5)
    const sessions = asked.units.slice(0, 3).map(({ id }) => ({ unitId: id, room: 1 + dice.below(asked.rooms + 0.2), start: start() }))
    return clashes(asked, sessions).length > 0 === faults(asked, sessions) > 0
  }
  fc.assert(fc.property(fc.noShrink(fc.uuid()), agrees), { numRuns: 2000 })
})

const bureau: ScheduleAsked = {
  days: [dayAt(12)],
  hours: whole,
  reading: 30,
  talk: 60,
  pause: 15,
  rooms: 4,
  county: '530102',
  units: times(16, (n) => ({
    id: `u${n}`,
    name: `单位${n}`,
    away: [],
    panel: (n % 6) + 1,
    experts: times(5, (m) => `e${(n % 6) * 5 + m}`),
  })),
  experts: times(30, (n) => ({ id: `e${n}`, name: `专家${n}`, away: [] })),
  kept: [],
  now: at(0),
}

test('16 units and 6 panels of 5 fit into 4 rooms on one working Saturday', () => {
  const found = solveSchedule(bureau)
  expect('sessions' in found && isWhole(bureau, found.sessions)).toBe(true)
  expect(expertHours(times(16, () => ({ minutes: 90, experts: 5 })))).toBe(120)
})

test('with only three rooms, explains the shortage and suggests another room or day', () => {
  expect(solveSchedule({ ...bureau, rooms: 3 })).toMatchObject({
    sentence: { zh: '每场90分钟，08:30、10:15、14:00、15:45开始，共4个时段。有16个单位要排，3间考核室在大家有空时只排得下12场。' },
    helps: [{ sentence: { zh: '用4间考核室' } }, { sentence: { zh: '加上10月12日' } }],
  })
})
