/**
 * Proposes the fewest gatherings that cover a branch's open duties (本季度还缺的，最省事地安排好). It first adds duties to planned
 * gatherings. For the rest, `fewestDays` finds the fewest new days with the lowest cost. Runs on the server and offline on the phone. A
 * user must accept the proposals.
 */
import {
  type Clash,
  clashesOf,
  costAway,
  type MarketWish,
  minutesFor,
  type Sitting,
  sittingOf,
  type Surroundings,
  timeAfter,
} from './arrangeClash.ts'
import { fewestDays } from './arrangeDays.ts'
import {
  type AskedDuty,
  dayIn,
  isAlive,
  type KnownGathering,
  type Need,
  needsOf,
  partnerOf,
  type People,
  peopleOf,
  type Wish,
} from './arrangeNeeds.ts'
import type { GatheringKind } from './gatheringKinds.ts'
import { agendaFor, type Reason, titleFor, whyAddition, whyGathering, whyUnmet } from './arrangeWords.ts'
import type { CalendarDay } from '../calendar.ts'
import { nationalDefault, rule, type LocalizedText, type RuleContext, wording } from '../rule.ts'

/** When and where an audience usually meets. */
export interface Habit {
  people: People
  /** The usual dates within the planning period. If empty, the weekday in PLAN-DAY is preferred. */
  days: readonly string[]
  start: string
  /** Duration of the first segment; further segments take the default. If null, all take the default in PLAN-DAY. */
  minutes: number | null
  mode: 'ONSITE' | 'HYBRID' | 'ONLINE'
  place: string
  /** True for a configured fixed day, false for a pattern inferred from past gatherings. */
  fixed: boolean
}

export interface Asked {
  today: string
  /** Six-digit code of the branch's county. */
  county: string
  /** Last day of the planning period: the end of the quarter or year. */
  until: string
  duties: readonly AskedDuty[]
  /** All of the branch's gatherings in the relevant periods. */
  gatherings: readonly KnownGathering[]
  groups: readonly { id: string; name: string }[]
  /** From today to `until`. */
  calendar: readonly CalendarDay[]
  habits: readonly Habit[]
  marketWish: MarketWish
  wishes: readonly Wish[]
}

export interface ProposedGathering extends Sitting {
  kinds: GatheringKind[]
  groupId: string | null
  title: LocalizedText
  mode: Habit['mode']
  place: string
  meets: Reason[]
  agenda: LocalizedText[]
  why: LocalizedText
  clashes: Clash[]
}

/** Kinds to add to a planned gathering that has not been announced yet. */
export interface ProposedAddition {
  gatheringId: string
  title: string
  day: string
  kinds: GatheringKind[]
  meets: Reason[]
  agenda: LocalizedText[]
  why: LocalizedText
}

export interface Arrangement {
  gatherings: ProposedGathering[]
  additions: ProposedAddition[]
  unmet: (Reason & { why: LocalizedText })[]
  /** Number of required meetings covered. A duty that needs two meetings counts twice. */
  served: number
}

/** Proposes new gatherings and additions to planned ones, and lists the duties that no longer fit. */
export function arrange(asked: Asked): Arrangement {
  const needs = needsOf(asked)
  const around: Surroundings = {
    today: asked.today,
    county: asked.county,
    calendar: new Map(asked.calendar.map((each) => [each.day, each])),
    gatherings: asked.gatherings,
    proposed: [],
    marketWish: asked.marketWish,
  }
  // `ALL` sorts first. The committee and groups can then meet on the same day, so that members travel only once.
  const inTurn = [...new Set(needs.map(({ people }) => people))].toSorted()
  return inTurn.reduce<Arrangement>(
    (sofar, people) => {
      const some = arrangeFor(
        people,
        needs.filter((need) => need.people === people),
        asked,
        { ...around, proposed: sofar.gatherings },
      )
      return {
        gatherings: [...sofar.gatherings, ...some.gatherings].toSorted((a, b) => (`${a.day}${a.start}` < `${b.day}${b.start}` ? -1 : 1)),
        additions: [...sofar.additions, ...some.additions],
        unmet: [...sofar.unmet, ...some.unmet],
        served: sofar.served + some.served,
      }
    },
    { gatherings: [], additions: [], unmet: [], served: 0 },
  )
}

interface Filled {
  day: string
  gathering: KnownGathering | undefined
  meets: Reason[]
}

/** Plans the needs of one audience. */
function arrangeFor(people: People, needs: readonly Need[], asked: Asked, around: Surroundings): Arrangement {
  const when = { on: asked.today, at: asked.county }
  const hosts = asked.gatherings
    .filter((gathering) => gathering.state === 'PLANNED' && isAlive(gathering, asked.today) && peopleOf(gathering) === people)
    .map((gathering): Filled => ({ day: dayIn(gathering.plannedStart), gathering, meets: [] }))
  const left = needs.map((need) => ({ need, times: need.times - fill(hosts, need, need.times) }))
  const habit = habitOf(people, asked)
  const costs = asked.calendar
    .filter(({ day }) => day >= asked.today && day <= asked.until)
    .map(({ day }) => ({ day, cost: costOf(people, day, habit, around) }))
  const wants = left.flatMap(({ need: { from, until }, times }) => (times > 0 ? [{ from, until, times }] : []))
  const days = fewestDays(wants, costs).map((day): Filled => ({ day, gathering: undefined, meets: [] }))
  // Assign the tightest date ranges first, so that annual duties go to the least busy days.
  const unmet = left
    .toSorted((a, b) => (`${a.need.until}${b.need.from}` < `${b.need.until}${a.need.from}` ? -1 : 1))
    .flatMap(({ need, times }) => {
      const missing = times - fill(days, need, times)
      const reason: Reason = { kind: need.kind, duty: need.duty }
      return missing > 0 ? [{ ...reason, missing, why: whyUnmet(reason, missing, when) }] : []
    })
  return {
    gatherings: days.filter(({ meets }) => meets.length > 0).map((filled) => proposal(people, filled, habit, around)),
    additions: hosts.filter(({ meets }) => meets.length > 0).flatMap((filled) => addition(filled, when)),
    unmet: unmet.map(({ missing: _missing, ...reason }) => reason),
    served: needs.reduce((sum, { times }) => sum + times, 0) - unmet.reduce((sum, { missing }) => sum + missing, 0),
  }
}

const kindsIn = ({ gathering, meets }: Filled): string[] => [...(gathering?.kinds ?? []), ...meets.map(({ kind }) => kind)]

/**
 * Adds the kind to up to `times` days. Prefers a day with its paired kind, then the least busy, then the earliest.
 * @returns the number of days used
 */
function fill(days: Filled[], { kind, from, until, duty }: Need, times: number): number {
  const partner = partnerOf(kind)
  const free = days
    .filter((each) => each.day >= from && each.day <= until && !kindsIn(each).includes(kind))
    .map((each) => ({ each, apart: partner !== undefined && kindsIn(each).includes(partner) ? 0 : 1, full: kindsIn(each).length }))
    .toSorted((a, b) => a.apart - b.apart || a.full - b.full || (a.each.day < b.each.day ? -1 : 1))
    .slice(0, times)
  for (const { each } of free) each.meets.push({ kind, duty })
  return free.length
}

function habitOf(people: People, { habits }: Asked): Habit {
  const own = habits.find((habit) => habit.people === people)
  const all = habits.find((habit) => habit.people === 'ALL')
  const plain = { start: wording('PLAN-DAY', 'start', nationalDefault), minutes: null, mode: 'ONSITE' as const, place: all?.place ?? '' }
  return own ?? { ...plain, people, days: [], fixed: false }
}

/** Returns a day's cost for an audience; lower is better. The committee and groups prefer days when the whole branch meets. */
function costOf(people: People, day: string, habit: Habit, around: Surroundings): number {
  const together = people === 'ALL' || habit.days.length > 0 ? [] : daysOfAll(around)
  const usual = habit.days.length > 0 ? habit.days : together
  const weekday = around.calendar.get(day)?.weekday
  const away = usual.length === 0 ? (weekday === rule('PLAN-DAY', nationalDefault).params['weekday'] ? 0 : 1) : costAway(day, usual)
  const against = clashesOf({ people, day, ...timesOn(people, day, habit, 1, around) }, around)
  return away + against.reduce((sum, { cost }) => sum + cost, 0)
}

const sittingsOfAll = ({ gatherings, proposed, today }: Surroundings): Sitting[] => [
  ...gatherings.filter((gathering) => isAlive(gathering, today) && peopleOf(gathering) === 'ALL').map(sittingOf),
  ...proposed.filter(({ people }) => people === 'ALL'),
]

const daysOfAll = (around: Surroundings): string[] => sittingsOfAll(around).map(({ day }) => day)

/**
 * Returns start time and duration. If the whole branch meets that day, the committee meets just before and groups just after, unless their
 * time is fixed.
 */
function timesOn(people: People, day: string, habit: Habit, kinds: number, around: Surroundings): { start: string; minutes: number } {
  const minutes = habit.minutes === null ? minutesFor(kinds) : habit.minutes + minutesFor(kinds - 1)
  const all = people === 'ALL' ? undefined : sittingsOfAll(around).find((sitting) => sitting.day === day)
  if (all === undefined || habit.fixed) return { start: habit.start, minutes }
  return { start: timeAfter(all.start, people === 'COMMITTEE' ? -minutes : all.minutes), minutes }
}

function proposal(people: People, { day, meets }: Filled, habit: Habit, around: Surroundings): ProposedGathering {
  const kinds = inOrder(meets.map(({ kind }) => kind))
  const sitting = { people, day, ...timesOn(people, day, habit, kinds.length, around) }
  const together = people !== 'ALL' && daysOfAll(around).includes(day)
  const because = together
    ? { zh: '和全体党员的活动同一天，不用多跑一趟', en: 'on the day on which all meet, so that nobody comes twice' }
    : habit.days.includes(day)
      ? habit.fixed
        ? { zh: '这天是固定的日子', en: 'this is the fixed day' }
        : { zh: '照往常的日子', en: 'this is the usual day' }
      : { zh: '这天大家最方便，也不与别的活动相撞', en: 'this day suits best and nothing else is in its way' }
  return {
    ...sitting,
    kinds,
    groupId: people.startsWith('GROUP:') && people.length > 6 ? people.slice(6) : null,
    title: titleFor(kinds, day),
    mode: habit.mode,
    place: habit.place,
    meets,
    agenda: agendaFor(kinds),
    why: whyGathering(meets, because, { on: around.today, at: around.county }),
    clashes: clashesOf(sitting, around),
  }
}

function addition({ day, gathering, meets }: Filled, when: RuleContext): ProposedAddition[] {
  if (gathering === undefined) return []
  const kinds = inOrder(meets.map(({ kind }) => kind))
  const { id: gatheringId, title } = gathering
  return [{ gatheringId, title, day, kinds, meets, agenda: agendaFor(kinds), why: whyAddition(meets, title, day, when) }]
}

/** Sorts kinds in the order of PLAN-TOGETHER, with the theme day first. */
function inOrder(kinds: readonly GatheringKind[]): GatheringKind[] {
  const order = rule('PLAN-TOGETHER', nationalDefault).params['together']
  const place = (kind: string) => (Array.isArray(order) ? order.indexOf(kind) : 0)
  return kinds.toSorted((a, b) => place(a) - place(b))
}

/** For a gathering with clashes, finds the day in the range with the lowest clash cost. Undefined if no day is better. */
export function betterDay(
  sitting: Sitting,
  stretch: { from: string; until: string },
  around: Surroundings,
  usual: readonly string[] = [],
  except?: string,
): string | undefined {
  const against = (day: string) => clashesOf({ ...sitting, day }, around, except).reduce((sum, { cost }) => sum + cost, 0)
  const here = against(sitting.day)
  if (here === 0) return undefined
  const days = [...around.calendar.keys()].filter((day) => day >= around.today && day >= stretch.from && day <= stretch.until)
  const best = days
    .map((day) => ({ day, against: against(day), away: costAway(day, [sitting.day]) + costAway(day, usual) }))
    .toSorted((a, b) => a.against - b.against || a.away - b.away || (a.day < b.day ? -1 : 1))[0]
  return best !== undefined && best.against < here ? best.day : undefined
}
