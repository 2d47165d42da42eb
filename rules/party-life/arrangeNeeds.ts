/** Lists the meetings still to plan: open duties that no planned gathering covers, plus the branch's customary meetings. */
import { dayOf } from '../dates.ts'
import { type GatheringKind, kindOf } from './gatheringKinds.ts'
import { periodOf } from '../periods.ts'
import { isAhead, isGoing } from './phases.ts'
import { nationalDefault, rule, type RuleContext } from '../rule.ts'

/** The fields of a duty that planning needs. */
export interface AskedDuty {
  ruleId: string
  /** Null if the duty is not met by a gathering. */
  kind: GatheringKind | null
  period: string
  periodStart: string
  periodEnd: string
  state: string
  required: number
  done: number
}

/** A gathering on the calendar, held or planned. */
export interface KnownGathering {
  id: string
  title: string
  state: string
  /** ISO 8601. */
  plannedStart: string
  plannedEnd: string | null
  kinds: readonly GatheringKind[]
  groupId: string | null
  place?: string
  mode?: 'ONSITE' | 'HYBRID' | 'ONLINE'
}

/** A meeting that no duty requires, but that the branch holds by habit or held last year. */
export interface Wish {
  kind: GatheringKind
  groupId: string | null
  from: string
  until: string
}

/** The audience: the whole branch, its committee, or one group. The group id is empty if unknown. */
export type People = 'ALL' | 'COMMITTEE' | `GROUP:${string}`

export interface Need {
  kind: GatheringKind
  people: People
  from: string
  until: string
  times: number
  /** Null for a customary meeting. */
  duty: { ruleId: string; period: string } | null
}

const strings = (value: unknown): string[] => (Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [])

/** Returns the audience for a kind of gathering. */
export function peopleAt(kind: string, groupId: string | null): People {
  const people = kindOf(kind)?.people
  return people === 'COMMITTEE' ? people : people === 'GROUP' ? `GROUP:${groupId ?? ''}` : 'ALL'
}

export const peopleOf = ({ kinds, groupId }: Pick<KnownGathering, 'kinds' | 'groupId'>): People => peopleAt(kinds[0] ?? '', groupId)

/** Returns the kind that is usually held together with this one. */
export function partnerOf(kind: string): string | undefined {
  const { pairs } = rule('PLAN-TOGETHER', nationalDefault).params
  const pair = (Array.isArray(pairs) ? pairs : []).map(strings).find((each) => each.includes(kind))
  return pair?.find((each) => each !== kind)
}

/** Returns whether a gathering is still expected to count. A gathering whose date has passed without starting is not. */
export const isAlive = ({ state, plannedStart }: KnownGathering, today: string): boolean =>
  isGoing(state) || (isAhead(state) && dayIn(plannedStart) >= today)

export const dayIn = (moment: string): string => dayOf(new Date(moment))

interface Asked {
  today: string
  county: string
  until: string
  duties: readonly AskedDuty[]
  gatherings: readonly KnownGathering[]
  groups: readonly { id: string }[]
  wishes: readonly Wish[]
}

/** Lists the needs whose period ends by `until`, with duties first. */
export function needsOf({ today, county, until, duties, gatherings, groups, wishes }: Asked): Need[] {
  const alive = gatherings.filter((gathering) => isAlive(gathering, today))
  const owed = duties.flatMap((duty) => (isOpen(duty, today, until) ? needsOfDuty(duty, alive, groups, { on: today, at: county }) : []))
  const held = gatherings.filter(({ state }) => state !== 'CANCELLED')
  const wished = wishes.flatMap((wish): Need[] => {
    const [from, people] = [wish.from < today ? today : wish.from, peopleAt(wish.kind, wish.groupId)]
    const same = ({ kinds, groupId, plannedStart }: KnownGathering) =>
      kinds.includes(wish.kind) &&
      peopleAt(wish.kind, groupId) === people &&
      dayIn(plannedStart) >= wish.from &&
      dayIn(plannedStart) <= wish.until
    const owing = (need: Need) => need.kind === wish.kind && need.people === people && need.from <= wish.until && need.until >= wish.from
    if (wish.until < today || wish.until > until || held.some(same) || owed.some(owing)) return []
    return [{ kind: wish.kind, people, from, until: wish.until, times: 1, duty: null }]
  })
  return [...owed, ...wished]
}

const isOpen = ({ kind, state, periodEnd, required, done }: AskedDuty, today: string, until: string) =>
  kind !== null && (state === 'UPCOMING' || state === 'DUE_SOON') && periodEnd >= today && periodEnd <= until && required > done

function needsOfDuty(duty: AskedDuty, alive: readonly KnownGathering[], groups: readonly { id: string }[], when: RuleContext): Need[] {
  const { kind, ruleId, period, periodStart, periodEnd, required, done } = duty
  if (kind === null) return []
  const first = usualStart(duty, when)
  const base = { kind, from: first < when.on ? when.on : first, until: periodEnd, duty: { ruleId, period } }
  const planned = alive.filter(
    ({ kinds, plannedStart }) => kinds.includes(kind) && dayIn(plannedStart) >= periodStart && dayIn(plannedStart) <= periodEnd,
  )
  const missing = required - done - planned.length
  if (missing <= 0) return []
  if (kindOf(kind)?.people !== 'GROUP') return [{ ...base, people: peopleAt(kind, null), times: missing }]
  // Each group has its own duty. Skip groups with a planned meeting, and take as many others as are missing.
  const open = groups.filter(({ id }) => !planned.some(({ groupId }) => groupId === id)).slice(0, missing)
  return open.map(({ id }) => ({ ...base, people: peopleAt(kind, id), times: 1 }))
}

/** Some annual meetings normally take place in one quarter (`quarter` in rules.json). Plan them from its start, unless it has ended. */
function usualStart({ ruleId, periodStart, periodEnd }: AskedDuty, when: RuleContext): string {
  const { quarter } = rule(ruleId, when).params
  if (typeof quarter !== 'number') return periodStart
  const month = String(quarter * 3).padStart(2, '0')
  const { start, end } = periodOf('QUARTER', `${periodEnd.slice(0, 4)}-${month}-01`)
  return end >= when.on && start >= periodStart ? start : periodStart
}
