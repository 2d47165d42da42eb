/** A branch's year as it is on record: read gathering by gathering through the doors, never all at once. */
import type { ReturnsOf } from '#contract/operation'
import type { listDuties } from '#contract/party-life/duties'
import { listFloating } from '#modules/party-life/floating'
import { getGathering, reachOf, listOwnGatherings } from '#modules/party-life/meetings'
import { listDuties as readDuties, sumYear, type YearBelow } from '#modules/party-life/duties'
import { getOrganisation, namesOf, superiorsOf, trailBetween } from '#modules/directory/organisations'
import { domainError, type Context, type Node } from '#platform'
import { addDays } from '#rules'
import { dayOf, type Gathering } from './format.ts'

/** No branch holds more in a year; beyond, somebody has named a superior, or something is wrong. */
const mostRecords = 600
const pageSize = 200

export interface Held {
  id: string
  title: string
  day: string
  state: Gathering['state']
}

const tooMany = (most: number) =>
  domainError(
    'TOO_MANY_RECORDS',
    `超过 ${most} 条记录，无法编成一份。请选择一个下级党组织。`,
    `More than ${most} records; choose an organisation below.`,
  )

/** Every row of a list that counts, page by page. @throws DomainError TOO_MANY_RECORDS */
export async function all<Row>(
  pageAt: (cursor: { cursor?: string }) => Promise<{ items: readonly Row[]; next: string | null }>,
  counts: (row: Row) => boolean,
  most = mostRecords,
): Promise<Row[]> {
  const found: Row[] = []
  let next: string | null = null
  do {
    const page = await pageAt(next === null ? {} : { cursor: next })
    found.push(...page.items.filter(counts))
    if (found.length > most) throw tooMany(most)
    next = page.next
  } while (next !== null)
  return found
}

/** Gatherings of exactly this organisation (at a group: of the group) that count for the year, the first one first. @throws DomainError TOO_MANY_RECORDS */
export async function gatheringsOf(ctx: Context, node: Node, year: number): Promise<Held[]> {
  const branch = await reachOf(ctx, node)
  // One planned for the last days of a year may have been held in the next, and count there.
  const span = { from: addDays(`${year}-01-01`, -45), until: addDays(`${year}-12-31`, 45), limit: pageSize }
  const rows = await all(
    (cursor) => listOwnGatherings(ctx, { ...branch, path: node.path }, { ...span, ...cursor }),
    (row) => dayOf(row).startsWith(`${year}-`),
  )
  return rows
    .map((row) => ({ id: row.id, title: row.title, day: dayOf(row), state: row.state }))
    .sort((a, b) => (a.day < b.day || (a.day === b.day && a.id < b.id) ? -1 : 1))
}

/** One whole record. @throws DomainError NOT_FOUND */
export const gatheringAt = async (ctx: Context, node: Node, id: string): Promise<Gathering> =>
  getGathering(ctx, await reachOf(ctx, node), id)

export type Duty = ReturnsOf<typeof listDuties>['items'][number]

/** Duties of exactly this organisation whose period ends in the year, the first period first. @throws DomainError TOO_MANY_RECORDS */
export async function dutiesOf(ctx: Context, node: Node, year: number): Promise<Duty[]> {
  const span = { from: `${year}-01-01`, until: `${year}-12-31`, limit: pageSize, reach: 'own' as const }
  const found = await all(
    (cursor) => readDuties(ctx, node, { ...span, ...cursor }),
    ({ periodEnd }) => periodEnd.startsWith(`${year}-`),
  )
  return found.sort((a, b) => (a.periodEnd < b.periodEnd || (a.periodEnd === b.periodEnd && a.ruleId < b.ruleId) ? -1 : 1))
}

/** What a year asked of one organisation, by rule. */
export interface BranchYear {
  name: string
  /** Its superiors below the one that asks. */
  trail: string
  rules: ReadonlyMap<string, YearBelow>
}

/** A prefecture has 9,000. */
const mostBranches = 20_000

/** The year of every organisation below that duties are kept of, place by place. @throws DomainError TOO_MANY_RECORDS */
export async function yearsBelow(ctx: Context, node: Node, year: number): Promise<BranchYear[]> {
  if ((await getOrganisation(ctx, node.id)).below > mostBranches) throw tooMany(mostBranches)
  const branches = [...Map.groupBy(await sumYear(ctx, node, year), ({ path }) => path)]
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
    trail: trailBetween(node, path, superiors),
    rules: new Map(rows.map((row) => [row.ruleId, row])),
  }))
}

export type FloatingRow = Awaited<ReturnType<typeof listFloating>>['items'][number]

/** Rows of a list of floating members at most: a prefecture has 16,000. */
const mostFloating = 40_000

/** Floating members of an organisation and those below, who are out or who are guests. @throws DomainError TOO_MANY_RECORDS */
export const floatingOf = (ctx: Context, node: Node, side: 'OUT' | 'IN'): Promise<FloatingRow[]> =>
  all(
    (cursor) => listFloating(ctx, node, { side, q: '', all: 'false', limit: pageSize, ...cursor }),
    () => true,
    mostFloating,
  )
