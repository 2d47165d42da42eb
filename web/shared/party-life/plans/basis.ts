/** Loads the duties, gatherings and settings for a branch's yearly plan, and runs the planning rules on this device. */
import { useMemo } from 'react'
import type { z } from 'zod'
import { listDuties, type Duty as DutyShape } from '#contract/party-life/duties'
import { listGatherings, type GatheringRow as RowShape } from '#contract/party-life/meetings'
import type { ReturnsOf } from '#contract/operation'
import { getPlanBasis } from '#contract/party-life/plans'
import {
  type Arrangement,
  arrange,
  betterDay,
  type CalendarDay,
  calendarOf,
  type Clash,
  clashesOf,
  daysOfSeries,
  habitsOf,
  isAhead,
  isOver,
  type KnownGathering,
  type ProposedGathering,
  proposeYear,
  sittingOf,
  type Surroundings,
} from '#rules'
import type { Problem } from '../../client.ts'
import { dayOf, momentAt } from '../../dates.ts'
import { useHolidaySchedules } from '../../installation.ts'
import { useOperation } from '../../query.ts'

export type GatheringRow = z.output<typeof RowShape>
type Duty = z.output<typeof DutyShape>
export type Basis = ReturnsOf<typeof getPlanBasis>
export type Kit = Basis['kits'][number]

export interface YearOf {
  organisationId: string
  year: string
  today: string
  basis: Basis
  duties: Duty[]
  rows: GatheringRow[]
  /** Every day of the year. */
  calendar: CalendarDay[]
}

const todayIs = () => dayOf(new Date())

/** Loads a branch's planning data for a year. `data` is undefined until all of it has loaded, and `error` reports a failure. */
export function useYear(organisationId: string, year: string): { data: YearOf | undefined; error: Problem | null; refetch: () => void } {
  const params = { organisationId }
  const [from, until] = [`${Number(year) - 1}-01-01`, `${year}-12-31`]
  const basis = useOperation(getPlanBasis, { params, query: { from: `${year}-01`, until: `${year}-12` } })
  const duties = useOperation(listDuties, { params, query: { from, limit: 200 } })
  const gatherings = useOperation(listGatherings, { params, query: { reach: 'own', from, until, limit: 200 } })
  const asked = [basis, duties, gatherings]
  const schedules = useHolidaySchedules()
  // Memoised, because calculating a year of lunar dates takes a few milliseconds.
  const data = useMemo(() => {
    if (basis.data === undefined || duties.data === undefined || gatherings.data === undefined) return undefined
    const rows = gatherings.data.items
    const calendar = calendarOf(`${year}-01-01`, `${year}-12-31`, basis.data)
    return { organisationId, year, today: todayIs(), basis: basis.data, duties: duties.data.items, rows, calendar }
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `calendarOf` reads the schedules
  }, [basis.data, duties.data, gatherings.data, organisationId, year, schedules])
  return {
    data,
    error: data === undefined ? (asked.find(({ error }) => error !== null)?.error ?? null) : null,
    refetch: () => void Promise.all(asked.map(({ refetch }) => refetch())),
  }
}

/** The day a gathering was held or is planned for. */
export const dayOfRow = (row: GatheringRow): string => row.heldOn ?? dayOf(new Date(row.plannedStart))

const known = (row: GatheringRow): KnownGathering => ({
  ...row,
  groupId: null,
  kinds: row.segments.map(({ kind }) => kind),
})

const open = ['UPCOMING', 'DUE_SOON']

/** Returns the last day of the current calendar quarter. */
function endOfQuarter(today: string): string {
  const month = Math.ceil(Number(today.slice(5, 7)) / 3) * 3
  const next = new Date(Date.UTC(Number(today.slice(0, 4)), month, 0))
  return next.toISOString().slice(0, 10)
}

/** Proposes the fewest gatherings that meet this quarter's remaining duties (本季度还缺的). */
export function arrangeQuarter({ basis, duties, rows, calendar, today }: YearOf): Arrangement {
  const gatherings = rows.map(known)
  const until = endOfQuarter(today)
  const ahead = calendar.filter(({ day }) => day.slice(0, 7) >= today.slice(0, 7) && day <= until)
  const habits = habitsOf(seriesOn(basis, today), gatherings, ahead)
  return arrange({
    today,
    county: basis.county,
    until,
    duties,
    gatherings,
    groups: basis.groups,
    calendar: ahead,
    habits,
    marketWish: basis.marketWish,
    wishes: [],
  })
}

/** Proposes gatherings for the rest of the year, based on the rules, the fixed days and last year. */
export function arrangeYear({ basis, duties, rows, calendar, today, year }: YearOf): Arrangement {
  const { groups, marketWish } = basis
  const series = seriesOn(basis, today)
  return proposeYear({ year, today, county: basis.county, duties, gatherings: rows.map(known), groups, calendar, marketWish, series })
}

const seriesOn = ({ series }: Basis, today: string) => series.filter(({ until }) => until === null || until >= today)

/** The days on which this year's fixed gatherings fall. */
export const fixedDays = ({ basis, calendar }: YearOf): string[] => basis.series.flatMap((series) => daysOfSeries(series, calendar))

const around = ({ basis, rows, calendar, today }: YearOf, proposed: readonly ProposedGathering[]): Surroundings => ({
  today,
  county: basis.county,
  calendar: new Map(calendar.map((each) => [each.day, each])),
  gatherings: rows.map(known),
  proposed,
  marketWish: basis.marketWish,
})

interface Judged {
  clashes: Clash[]
  /** A clearly better day in the same month. */
  better: string | undefined
}

const monthOf = (day: string) => ({ from: `${day.slice(0, 7)}-01`, until: `${day.slice(0, 7)}-31` })

/** Checks a proposal's day for clashes with other proposals and planned gatherings. It does not clash with its own saved copy. */
export function judge(of: YearOf, proposal: ProposedGathering & { id: string }, others: readonly ProposedGathering[]): Judged {
  const surroundings = around(of, others)
  return {
    clashes: clashesOf(proposal, surroundings, proposal.id),
    better: betterDay(proposal, monthOf(proposal.day), surroundings, fixedDays(of), proposal.id),
  }
}

/** Like `judge`, for a gathering that is already planned. */
export function judgeRow(of: YearOf, row: GatheringRow): Judged {
  if (!isAhead(row.state) || dayOfRow(row) < of.today) return { clashes: [], better: undefined }
  const surroundings = around(of, [])
  const sitting = sittingOf(known(row))
  // The short-notice warning is not useful for a gathering that is already planned.
  const clashes = clashesOf(sitting, surroundings, row.id).filter(({ what }) => what !== 'NO_NOTICE')
  const better = clashes.length === 0 ? undefined : betterDay(sitting, monthOf(sitting.day), surroundings, fixedDays(of), row.id)
  return { clashes, better }
}

/** Lists the open duties that are due this month and that no planned gathering will meet. */
function missingIn({ duties, rows, today }: YearOf, month: string): Duty[] {
  const waiting = rows.filter(({ state }) => !isOver(state))
  return duties.filter(({ kind, state, periodStart, periodEnd, required, done }) => {
    if (kind === null || !open.includes(state) || !periodEnd.startsWith(month) || periodEnd < today) return false
    const planned = waiting.filter((row) => {
      const day = dayOfRow(row)
      return row.segments.some((segment) => segment.kind === kind) && day >= periodStart && day <= periodEnd
    })
    return required > done + planned.length
  })
}

/** The twelve months of the year, `2026-01`. */
export const monthsOf = ({ year }: YearOf): string[] => Array.from({ length: 12 }, (_, n) => `${year}-${String(n + 1).padStart(2, '0')}`)

/** Returns a month's gatherings in order, its unplanned duties, the kits from superiors, and its distinct holidays. */
export function monthIn(of: YearOf, month: string) {
  const holidays = of.calendar.filter(({ day }) => day.startsWith(month)).flatMap((each) => each.holidays.map(({ name }) => name))
  return {
    rows: of.rows.filter((row) => dayOfRow(row).startsWith(month) && row.state !== 'CANCELLED').toReversed(),
    missing: missingIn(of, month),
    kits: of.basis.kits.filter((kit) => kit.month === month),
    holidays: [...new Map(holidays.map((name) => [name.zh, name])).values()],
  }
}

/** Converts a proposal's day, start time and duration into start and end timestamps. */
export function momentsOf({ day, start, minutes }: Pick<ProposedGathering, 'day' | 'start' | 'minutes'>) {
  const plannedStart = momentAt(day, start)
  return { plannedStart, plannedEnd: new Date(Date.parse(plannedStart) + minutes * 60_000).toISOString() }
}
