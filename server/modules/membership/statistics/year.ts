/**
 * Reads an organisation's yearly statistics and the names behind each figure. Small organisations are counted in the request, large ones by
 * a job.
 */
import type { z } from 'zod'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import type { listCounted, Statistics } from '#contract/membership/statistics'
import { domainError, type Context, type Node, Scope, sql, validationError, invalidCursor } from '#platform'
import { dayOf, statisticsLockDeadline, yearEnd } from '#rules'
import { buildFigures, type CellTotals } from './figures.ts'
import { relatedOrganisationIds, countedLinesSql, organisationsAtYearEnd, subtreeAtYearEnd } from './lines.ts'

export type Year = z.output<typeof Statistics>

/** The most members that are counted within a request: about a large county. */
const maxDirectCount = 50_000

/** @throws DomainError DATES_DISAGREE if the year has not begun */
export function assertYearStarted(ctx: Context, year: number): void {
  if (dayOf(ctx.now) <= yearEnd(year - 1)) throw validationError('DATES_DISAGREE', 'path.year', '该年度尚未开始', 'this year has not begun')
}

export async function isLarge(ctx: Context, node: Node): Promise<boolean> {
  const { large } = await ctx.get(sql<{ large: boolean }>`
    select coalesce(sum(all_members), 0) > ${maxDirectCount} as large from members.tally where ${new Scope(node.path).covers(sql`path`)}`)
  return large
}

export const keyOf = (node: Node, year: number) => sql`county = ${node.county} and organisation_id = ${node.id} and year = ${year}`

export const findLock = (ctx: Context, node: Node, year: number) =>
  ctx.find(sql<{ at: string; byName: string }>`
    select locked_at as at, by_name from statistics.closed where ${keyOf(node, year)} and locked_at is not null`)

export interface Count {
  counties: string[]
  parts: Record<string, CellTotals>
  askedAt: string
}

/** Finds the stored count. A count made before the year was locked is ignored once it is locked. */
export const findCount = (ctx: Context, node: Node, year: number) =>
  ctx.find(sql<Count>`
    select counties, parts, asked_at from statistics.count
    where ${keyOf(node, year)} and is_final = exists (select from statistics.closed where ${keyOf(node, year)} and locked_at is not null)`)

export const countiesLeft = ({ counties, parts }: Count): string[] => counties.filter((county) => !(county in parts))

/** Calculates the total of each cell. @param county null for all counties */
export async function calculateCellTotals(ctx: Context, node: Node, year: number, county: string | null): Promise<CellTotals> {
  const rows = await ctx.query(sql<{ cell: string; count: number }>`
    with ${countedLinesSql(node, year, county, 'totals')} select cell, sum(gain)::int as count from line group by cell`)
  return Object.fromEntries(rows.map(({ cell, count }) => [cell, count]))
}

function mergeTotals(parts: readonly CellTotals[]): CellTotals {
  const sums: CellTotals = {}
  for (const [cell, count] of parts.flatMap((part) => Object.entries(part))) sums[cell] = (sums[cell] ?? 0) + count
  return sums
}

/** Reads the job's progress for a large organisation, and the totals once every county is counted. */
async function readStoredCount(ctx: Context, node: Node, year: number) {
  const count = await findCount(ctx, node, year)
  if (count === undefined) return { counting: { done: 0, total: 0, at: null }, sums: null, isWhole: true }
  const [total, left] = [count.counties.length, countiesLeft(count).length]
  return {
    counting: { done: total - left, total, at: count.askedAt },
    sums: left > 0 ? null : mergeTotals(Object.values(count.parts)),
    isWhole: left === 0,
  }
}

/** Counts within the request. `isWhole` is false if the job that locks a superior has not reached this organisation yet. */
async function countDirectly(ctx: Context, node: Node, year: number) {
  const { isWhole } = await ctx.get(sql<{ isWhole: boolean }>`
    select coalesce(bool_and(is_whole), true) as is_whole
    from (select is_whole from (${subtreeAtYearEnd(node, year)}) t union all select is_whole from (${organisationsAtYearEnd(relatedOrganisationIds(node), year - 1)}) t where turn is not null) both_ends`)
  return { counting: null, sums: await calculateCellTotals(ctx, node, year, null), isWhole }
}

/** Returns a year's figures and lock state. @throws DomainError DATES_DISAGREE */
export async function getYear(ctx: Context, node: Node, year: number): Promise<Year> {
  assertYearStarted(ctx, year)
  const locked = (await findLock(ctx, node, year)) ?? null
  const { counting, sums, isWhole } = await ((await isLarge(ctx, node)) ? readStoredCount : countDirectly)(ctx, node, year)
  const snapshot = await ctx.find(sql<{ name: string }>`select name from statistics.closed where ${keyOf(node, year)}`)
  const state = locked === null ? (dayOf(ctx.now) > yearEnd(year) ? 'OPEN' : 'RUNNING') : isWhole ? 'LOCKED' : 'LOCKING'
  const figures = sums && buildFigures(sums, year, node.county)
  return { year, name: snapshot?.name ?? node.name, state, lockBy: statisticsLockDeadline(year, node.county), locked, counting, figures }
}

export const notCountedError = () => domainError('WRONG_STATE', '数据尚未汇总完成，请先汇总。', 'Compile the statistics first.')

/** Lists the counties that have rows for a cell, to be queried one by one. Returns `[null]` (one query) for a small organisation. */
async function listCountiesForCell(ctx: Context, node: Node, year: number, cell: string): Promise<(string | null)[]> {
  if (!(await isLarge(ctx, node))) return [null]
  const count = await findCount(ctx, node, year)
  if (count === undefined || countiesLeft(count).length > 0) throw notCountedError()
  return count.counties.filter((county) => Object.hasOwn(count.parts[county] ?? {}, cell))
}

type Names = ReturnsOf<typeof listCounted>

/**
 * Lists the rows counted in one cell, by branch. For a large organisation, a page never spans two counties.
 * @throws DomainError DATES_DISAGREE, WRONG_STATE
 */
export async function listNames(ctx: Context, node: Node, year: number, query: QueryOf<typeof listCounted>): Promise<Names> {
  assertYearStarted(ctx, year)
  const { cell, limit, cursor = '0~0' } = query
  if (!/^\d{1,3}~\d{1,7}$/.test(cursor)) throw invalidCursor()
  const [countyIndex = 0, from = 0] = cursor.split('~').map(Number)
  const counties = await listCountiesForCell(ctx, node, year, cell)
  const county = counties[countyIndex]
  if (county === undefined) return { items: [], next: null }
  const rows = await ctx.query(sql<Names['items'][number]>`
    with ${countedLinesSql(node, year, county, 'names')}
    select member_id, name, organisation_id, on_day as "on", gain,
      coalesce((select name from ours where id = organisation_id), (select name from were_ours where id = organisation_id)) as organisation_name
    from (select * from line where cell = ${cell} order by on_day, organisation_id, name, member_id, gain offset ${from} limit ${limit + 1}) page`)
  const next = rows.length > limit ? `${countyIndex}~${from + limit}` : countyIndex + 1 < counties.length ? `${countyIndex + 1}~0` : null
  return { items: rows.slice(0, limit), next }
}
