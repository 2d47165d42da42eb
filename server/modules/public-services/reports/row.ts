/** The `reports.report` row that lists and statistics read. It is derived from the case after each step. */
import { placeName } from '#modules/directory/agencies'
import type { CaseDetail } from '#modules/core/cases'
import { type Context, type RawBuilder, type LocalizedText, sql } from '#platform'
import { getAttachedFiles, getEarliestDueDate, getEarliestDueTime, type Spot, getCaseState, getAwaitedSides } from '#procedures'
import { findProcedure } from '#procedures/definitions'

export interface StoredReport {
  county: string
  id: string
  number: string
  areaCode: string
  category: string
  ownership: string
  source: string
  address: string
  spot: Spot | null
  state: string
  isOpen: boolean
  holderId: string | null
  dueAt: string | null
  repeats: number
  withdrawn: boolean
  forwarded: number
  others: number
  shownArea: string | null
  summary: string
  photoIds: string[]
}

export const selectReports = (which: RawBuilder<unknown>) => sql<StoredReport>`select * from reports.report r where ${which}`

/** Loads the report row of a case. @throws DomainError NOT_FOUND */
export const getReportRow = (ctx: Context, { county, id }: Pick<CaseDetail, 'county' | 'id'>): Promise<StoredReport> =>
  ctx.get(selectReports(sql`county = ${county} and id = ${id}`))

/** SQL condition: `r` has this number, ignoring spaces and other separators. */
export const hasNumber = (county: string, typed: string): RawBuilder<unknown> =>
  sql`r.county = ${county} and r.id = (select k.id from cases.case k where k.county = ${county} and k.number = ${typed.replaceAll(/\D/g, '')})`

/** States before the issue is marked as fixed. Other residents can join a report in these states. */
export const unfixedStates = ['NEW', 'ASSIGNED', 'JOINT', 'POSTPONED']
export const fixedStates = ['FIXED', 'CHECK', 'CONFIRMED', 'UNCONFIRMED']
/** States that are excluded from public lists and from rates. */
export const excludedStates = ['REJECTED', 'REFERRED', 'INVALID', 'ELSEWHERE', 'DUPLICATE', 'WITHDRAWN']

export const reportStateLabel = (state: string): LocalizedText => findProcedure('report')?.states[state]?.words ?? { zh: state, en: state }

/** The state as residents see it. A report that its reporter confirmed is resolved, even while the centre checks it. */
export const residentStateLabel = ({ state, solved }: { state: string; solved: boolean | null }): LocalizedText =>
  reportStateLabel(state === 'CHECK' && solved === true ? 'CONFIRMED' : state)

/** Builds SQL for the short name of an area. */
export const areaName = (code: RawBuilder<unknown>) => sql`(select a.short_name from areas.area a where a.code = ${code} collate "default")`
export const unitName = placeName(sql`r.unit_id`)

/** SQL condition: the area code in `column` is within `area`. */
export function isInArea(column: RawBuilder<unknown>, area: string): RawBuilder<unknown> {
  const stem = area.replace(/(0{10}|0{8}|0{6}|000)$/, '')
  return sql`${column} between ${stem.padEnd(12, '0')} and ${stem.padEnd(12, '9')}`
}

/** Returns the deadline of the current state. A deadline in days ends at midnight in Asia/Shanghai. */
export function dueAt({ defined, life }: Pick<CaseDetail, 'defined' | 'life'>): Date | null {
  const day = getEarliestDueDate(defined, life)?.day
  return getEarliestDueTime(defined, life) ?? (day === undefined ? null : new Date(`${day}T23:59:59+08:00`))
}

/** Derives which files show the problem and which its latest fix. The case's answers are encrypted, so a query cannot tell. */
export function deriveFileColumns({ rows }: CaseDetail): { beforeFileIds: string[]; afterFileIds: string[] } {
  const [beforeFileIds = [], afterFileIds = []] = [rows[0], rows.findLast(({ step }) => step === 'fix')].map((row) =>
    getAttachedFiles(row?.answers ?? {}).map(({ fileId }) => fileId),
  )
  return { beforeFileIds, afterFileIds }
}

/** The validated answers that the row copies. */
type StatusAnswers = { mentions?: boolean; category?: string; ownership?: string; to?: string; verdict?: string }

/** Derives the status columns of the row from the case's entries. */
export function deriveStatusColumns(detail: CaseDetail) {
  const { defined, life, rows, offices, closedOn } = detail
  const entriesOf = (...steps: string[]) => rows.filter(({ step }) => steps.includes(step))
  const [side = ''] = getAwaitedSides(defined, life).keys()
  const lastFeedback = entriesOf('confirm', 'reopen', 'dispute', 'rework').at(-1)
  const state = getCaseState(life)
  const isAssigned = !['NEW', 'JOINT', ...excludedStates].includes(state)
  const { mentions, category, ownership, to, verdict } = life.answers as StatusAnswers
  return {
    state,
    isOpen: closedOn === null,
    entries: rows.length,
    movedAt: rows.at(-1)?.at,
    mentions,
    category,
    ownership,
    holderId: offices.get(side)?.id ?? null,
    dueAt: dueAt(detail),
    unit: isAssigned ? to : null,
    unitId: isAssigned ? offices.get('unit')?.id : null,
    answeredAt: entriesOf('tell', 'postpone', 'fix').find((row) => row.side === 'unit')?.at,
    handovers: entriesOf('notOurs', 'doubt', 'recall').length,
    reopened: entriesOf('reopen', 'dispute').length > 0,
    solved: lastFeedback && lastFeedback.step === 'confirm',
    verdict: verdict ?? null,
    ...deriveFileColumns(detail),
  }
}
