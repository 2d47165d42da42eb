/** Loads a year's records for ledgers and yearbooks, page by page through the other modules' public functions. */
import type { ReturnsOf } from '#contract/operation'
import type { listDuties } from '#contract/party-life/duties'
import { listFloating } from '#modules/party-life/floating'
import { getGathering, getMeetingScope, listOwnGatherings } from '#modules/party-life/meetings'
import { listDuties as readDuties, sumDutiesForYear, sumDutiesForYearAfter, type YearlyDutyTotal } from '#modules/party-life/duties'
import { getOrganisation, namesOf, superiorsOf, formatBreadcrumbBetween } from '#modules/directory/organisations'
import { domainError, type Context, type Node } from '#platform'
import { addDays } from '#rules'
import { dayOf, type Gathering } from './format.ts'

/** More than any branch has in a year. Exceeding it means that a superior organisation was selected, or the data is wrong. */
const maxRecords = 600
const pageSize = 200

export interface GatheringSummary {
  id: string
  title: string
  day: string
  state: Gathering['state']
}

const tooManyRecordsError = (maxRows: number) =>
  domainError(
    'TOO_MANY_RECORDS',
    `记录超过 ${maxRows} 条，无法生成，请选择下级党组织。`,
    `More than ${maxRows} records. Select a lower-level organisation.`,
  )

/**
 * Reads all pages of a list and returns the rows that pass the filter.
 * @throws DomainError TOO_MANY_RECORDS
 */
export async function readAllPages<Row>(
  pageAt: (cursor: { cursor?: string }) => Promise<{ items: readonly Row[]; next: string | null }>,
  filter: (row: Row) => boolean,
  maxRows = maxRecords,
): Promise<Row[]> {
  const found: Row[] = []
  let next: string | null = null
  do {
    const page = await pageAt(next === null ? {} : { cursor: next })
    found.push(...page.items.filter(filter))
    if (found.length > maxRows) throw tooManyRecordsError(maxRows)
    next = page.next
  } while (next !== null)
  return found
}

/**
 * Lists an organisation's or group's own gatherings in a year, oldest first.
 * @throws DomainError TOO_MANY_RECORDS
 */
export async function listYearGatherings(ctx: Context, node: Node, year: number): Promise<GatheringSummary[]> {
  const branch = await getMeetingScope(ctx, node)
  // Widen the range, because a gathering planned for late December may have been held in January and count there.
  const span = { from: addDays(`${year}-01-01`, -45), until: addDays(`${year}-12-31`, 45), limit: pageSize }
  const rows = await readAllPages(
    (cursor) => listOwnGatherings(ctx, { ...branch, path: node.path }, { ...span, ...cursor }),
    (row) => dayOf(row).startsWith(`${year}-`),
  )
  return rows
    .map((row) => ({ id: row.id, title: row.title, day: dayOf(row), state: row.state }))
    .sort((a, b) => (a.day < b.day || (a.day === b.day && a.id < b.id) ? -1 : 1))
}

/**
 * Loads one gathering's full record.
 * @throws DomainError NOT_FOUND
 */
export const gatheringAt = async (ctx: Context, node: Node, id: string): Promise<Gathering> =>
  getGathering(ctx, await getMeetingScope(ctx, node), id)

export type Duty = ReturnsOf<typeof listDuties>['items'][number]

/**
 * Lists an organisation's own duties whose period ends in the year, oldest first.
 * @throws DomainError TOO_MANY_RECORDS
 */
export async function listYearDuties(ctx: Context, node: Node, year: number): Promise<Duty[]> {
  const span = { from: `${year}-01-01`, until: `${year}-12-31`, limit: pageSize, reach: 'own' as const }
  const found = await readAllPages(
    (cursor) => readDuties(ctx, node, { ...span, ...cursor }),
    ({ periodEnd }) => periodEnd.startsWith(`${year}-`),
  )
  return found.sort((a, b) => (a.periodEnd < b.periodEnd || (a.periodEnd === b.periodEnd && a.ruleId < b.ruleId) ? -1 : 1))
}

/** One organisation's duty totals for a year, by rule. */
export interface BranchYear {
  name: string
  /** Its ancestors below the requesting organisation. */
  trail: string
  rules: ReadonlyMap<string, YearlyDutyTotal>
}

/** A prefecture has 9,000. */
const maxBranches = 20_000

/**
 * Returns the year's duty totals of every subordinate organisation that has duties, in tree order.
 * @throws DomainError TOO_MANY_RECORDS
 */
export async function listBranchYears(ctx: Context, node: Node, year: number): Promise<BranchYear[]> {
  if ((await getOrganisation(ctx, node.id)).below > maxBranches) throw tooManyRecordsError(maxBranches)
  return toBranchYears(ctx, node, await sumDutiesForYear(ctx, node, year))
}

/** Like `listBranchYears`, for the next `limit` organisations after a path. Pass an empty path for the first batch. */
export async function listBranchYearsAfter(
  ctx: Context,
  node: Node,
  year: number,
  path: string,
  limit: number,
): Promise<{ items: BranchYear[]; next: string | null }> {
  const totals = await sumDutiesForYearAfter(ctx, node, year, path, limit)
  const items = await toBranchYears(ctx, node, totals)
  return { items, next: items.length < limit ? null : (totals.at(-1)?.path ?? null) }
}

async function toBranchYears(ctx: Context, node: Node, totals: readonly YearlyDutyTotal[]): Promise<BranchYear[]> {
  const branches = [...Map.groupBy(totals, ({ path }) => path)]
  const ids = branches.flatMap(([, [first]]) => first?.organisationId ?? [])
  const [names, superiors] = await Promise.all([
    namesOf(ctx, ids),
    superiorsOf(
      ctx,
      branches.map(([path]) => path),
    ),
  ])
  return branches.map(([path, rows], n) => ({
    name: names.get(ids[n] ?? '') ?? '',
    trail: formatBreadcrumbBetween(node, path, superiors),
    rules: new Map(rows.map((row) => [row.ruleId, row])),
  }))
}

export type FloatingRow = Awaited<ReturnType<typeof listFloating>>['items'][number]

/** A prefecture has 16,000 floating members. */
const maxFloatingRows = 40_000

/**
 * Lists the outbound or inbound floating members of an organisation's subtree.
 * @throws DomainError TOO_MANY_RECORDS
 */
export const listAllFloating = (ctx: Context, node: Node, side: 'OUT' | 'IN'): Promise<FloatingRow[]> =>
  readAllPages(
    (cursor) => listFloating(ctx, node, { side, q: '', all: 'false', limit: pageSize, ...cursor }),
    () => true,
    maxFloatingRows,
  )
