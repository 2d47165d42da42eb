/** Reports for offices: lists, search, the detail view, and publishing by the centre. */
import type { z } from 'zod'
import { areaCodePrefix, buildAreaFilter } from '#modules/directory/areas'
import { isAccused, grantReadAccess, serializeCase, readOfficeCase, readCaseDetail } from '#modules/core/cases'
import * as contract from '#contract/public-services/dispatch'
import type { BodyOf, QueryOf, ReturnsOf } from '#contract/operation'
import {
  afterCursor,
  assertUnchanged,
  type Context,
  domainError,
  DomainError,
  matchesSearch,
  type Node,
  pageOf,
  type RawBuilder,
  sql,
  timestampKey,
  update,
  versionOf,
} from '#platform'
import { getAttachedFiles } from '#procedures'
import { redactForPublic, suggestHandlingUnit, getCategorySettings } from '#procedures/reports'
import { findGrid } from '#modules/directory/registers'
import { dayOf } from '#rules'
import { getRoutingRules } from './routingRules.ts'
import { mayBeTruncated } from './submit.ts'
import { isDueBy } from './measures.ts'
import { withMergedText } from './merge.ts'
import { countConditions, isOfMonth } from './statistics.ts'
import { canReadReportsAt, isVisibleTo } from './places.ts'
import { isSimilarReport, isAtSamePlace } from './repeats.ts'
import {
  areaName,
  fixedStates,
  hasNumber,
  deriveFileColumns,
  getReportRow,
  reportStateLabel,
  selectReports,
  unfixedStates,
  unitName,
} from './row.ts'
import { buildReportTimeline } from './timeline.ts'
import type { Keys } from './tokens.ts'

type Row = z.output<typeof contract.ReportRow>

const newestFirst = { at: sql`r.made_at`, order: sql`r.made_at desc, r.id desc` }
const soonestDueFirst = { at: sql`r.due_at`, order: sql`r.due_at, r.id` }

/**
 * SQL condition: `r` does not name the caller, or the centre has cleared it. This hides reports that the caller cannot open. `offset 0`
 * stops PostgreSQL from scanning all entries.
 */
export function isNotAboutCaller({ account }: Context): RawBuilder<unknown> {
  const letters = account.name.match(/\p{L}/gu) ?? []
  if (letters.length < 2) return sql`true`
  return sql`(r.words || ' ' || r.address !~* ${letters.join('[^a-z\u3400-\u9fff]*')}
    or exists (select from cases.entry e where e.county = r.county and e.case_id = r.id and e.step = 'vouch' offset 0))`
}

/** Removes reports that accuse the caller. A row has only an excerpt, so the case is read when a flagged text may be truncated. */
async function filterOutAccusations<One extends Row>(ctx: Context, keys: Keys, rows: readonly One[]): Promise<One[]> {
  const visible: One[] = []
  for (const row of rows) {
    const detail =
      row.mentions && [row.words, row.address].some(mayBeTruncated)
        ? await ctx.as({ ...ctx.caller, record: row.id }, (caseCtx) =>
            readCaseDetail(caseCtx, keys, sql`k.county = ${row.areaCode.slice(0, 6)} and k.id = ${row.id}`),
          )
        : undefined
    if (detail === undefined || !isAccused(detail, ctx.account.name)) visible.push(row)
  }
  return visible
}

/**
 * SQL condition: a county is within an office's area. An office above county level has reports when it substitutes for an unstaffed one.
 */
const isCountyWithin = (column: RawBuilder<unknown>, county: string): RawBuilder<unknown> =>
  county.endsWith('00') ? sql`starts_with(${column}, ${areaCodePrefix(`${county}000000`)})` : sql`${column} = ${county}`

/** Reads one page of reports. It selects the ids first, so that a search can use an index-only scan. */
async function readRows(ctx: Context, keys: Keys, county: string, which: RawBuilder<unknown>, limit: number, { at, order } = newestFirst) {
  const inCounty = isCountyWithin(sql`r.county`, county)
  const [rules, rows] = await Promise.all([
    getRoutingRules(ctx, county),
    ctx.query(sql<Row & { key: string }>`
      select r.id, r.number, r.category, r.ownership, r.words, r.address, r.area_code, coalesce(${areaName(sql`r.area_code`)}, '') as area_name, r.spot, r.source, r.state,
        r.is_open, ${unitName} as unit_name, r.made_at, r.due_at, r.holder_id is not null and r.due_at < ${ctx.now} as late, r.entries, r.others, r.repeats, r.reopened, r.mentions,
        ${timestampKey(at)} as key
      from reports.report r where ${inCounty} and r.id = any(array(
        select r.id from reports.report r where ${inCounty} and ${which} and ${isNotAboutCaller(ctx)} order by ${order} limit ${limit + 1})) order by ${order}`),
  ])
  const proposedFor = (row: Row) =>
    row.state === 'NEW' && !row.mentions ? suggestHandlingUnit(rules, { ...row, area: row.areaCode }) : null
  const { items, next } = pageOf(
    rows.map((row) => ({ ...row, stateWords: reportStateLabel(row.state), proposed: proposedFor(row) })),
    limit,
  )
  return { items: await filterOutAccusations(ctx, keys, items), next }
}

const maxRareMatches = 2000

const containsAllTerms = (words: string[]) =>
  sql.join(
    words.map((word) =>
      /[a-z]/.test(word)
        ? sql`position(${word} in lower(r.words || ' ' || r.address)) > 0`
        : sql`(position(${word} in r.words) > 0 or position(${word} in r.address) > 0)`,
    ),
    sql` and `,
  )

/**
 * Finds candidate reports for rare search terms through the n-gram index.
 * @returns undefined for common terms, which a scan of the newest reports finds quickly
 */
async function findRareMatches(ctx: Context, county: string, words: string[]): Promise<string[] | undefined> {
  const pieces = words.map((word) => sql`reports.pieces(${county}, ${word}, ${/../u.test(word) ? 2 : 1})`)
  const tenAmongNewest = sql`
    select from (select words, address from reports.report where county = ${county} order by made_at desc limit 1000) r where ${containsAllTerms(words)} offset 9 limit 1`
  if ((await ctx.find(tenAmongNewest)) !== undefined) return undefined
  // With less memory the bitmap scan becomes lossy, and PostgreSQL recomputes the n-grams of every row on a page.
  await ctx.query(sql`set local work_mem = '32MB'`)
  const rows = await ctx.query(sql<{ id: string }>`
    select id from reports.report where reports.pieces(county, lower(words || ' ' || address), 1) @> (${sql.join(pieces, sql` || `)}) limit ${maxRareMatches}`)
  return rows.length < maxRareMatches ? rows.map(({ id }) => id) : undefined
}

/** Finds the reports that match only without width and punctuation. No index serves this, so it reads the county's newest 1,000. */
async function findNormalizedMatches(ctx: Context, county: string, words: string[]): Promise<string[]> {
  const matches = matchesSearch({ texts: [sql`r.words`, sql`r.address`] }, words.join(' '))
  const rows = await ctx.query(sql<{ id: string }>`
    select id from (select id, words, address from reports.report where county = ${county} order by made_at desc limit 1000) r
    where not (${containsAllTerms(words)}) and ${matches}`)
  return rows.map(({ id }) => id)
}

const isReportNumber = (typed = '') => /^\d{17}$/.test(typed.replaceAll(/[\s-]/g, ''))

async function buildSearchCondition(ctx: Context, county: string, typed: string): Promise<RawBuilder<unknown>> {
  if (isReportNumber(typed)) return hasNumber(county, typed)
  const words = typed.replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase()).split(/\s+/)
  const rare = await findRareMatches(ctx, county, words)
  const byWords = rare === undefined ? containsAllTerms(words) : sql`r.id = any(${rare}::uuid[]) and ${containsAllTerms(words)}`
  if (!/^\d{4}$/.test(typed)) {
    const ids = await findNormalizedMatches(ctx, county, words)
    return ids.length === 0 ? byWords : sql`(${byWords} or r.id = any(${ids}::uuid[]))`
  }
  // A resident who calls knows the last four digits of the number from the SMS.
  const ending = await ctx.query(
    sql<{ id: string }>`select id from reports.report where county = ${county} and is_open and right(number, 4) = ${typed}`,
  )
  return sql`(${byWords} or r.id = any(${ending.map(({ id }) => id)}::uuid[]))`
}

export async function listOfficeReports(
  ctx: Context,
  keys: Keys,
  node: Node,
  { view, month, fromMonth, area, category, q, cursor, limit }: QueryOf<typeof contract.listReports>,
): Promise<ReturnsOf<typeof contract.listReports>> {
  if (!canReadReportsAt(ctx, node)) return { items: [], next: null }
  const toDo: Partial<Record<string, RawBuilder<unknown>>> = {
    // Includes reports that were escalated to this office for being late.
    waiting: sql`r.is_open and r.id in (select t.case_id from cases.turn t where ${isCountyWithin(sql`t.county`, node.county)} and t.node_id = ${node.id} and t.done_on is null)`,
    today: isDueBy(`${dayOf(ctx.now)}T24:00+08`),
    late: isDueBy(ctx.now),
    open: sql`r.is_open`,
  }
  const counted: typeof toDo = countConditions(ctx.now)
  const sorted = view in toDo ? soonestDueFirst : newestFirst
  // A search by number also finds reports that the office was only called to by a whistle.
  const wasInvolved = isReportNumber(q)
    ? sql`exists (select from cases.turn t where t.county = r.county and t.case_id = r.id and t.node_id = ${node.id})`
    : sql`false`
  const which = [
    toDo[view] ?? (view === 'all' ? sql`true` : sql`${counted[view]} and ${isOfMonth(ctx, month, fromMonth)}`),
    ...(view === 'waiting' ? [] : [sql`r.county = ${node.county} and (${await isVisibleTo(ctx, node)} or ${wasInvolved})`]),
    ...(area === undefined ? [] : [await buildAreaFilter(ctx, sql`r.area_code`, area, { isFigure: view !== 'all' && !(view in toDo) })]),
    ...(category === undefined ? [] : [sql`r.category = ${category}`]),
    ...(q === undefined ? [] : [await buildSearchCondition(ctx, node.county, q)]),
    afterCursor(cursor, { at: sorted.at, id: sql`r.id`, rising: sorted === soonestDueFirst }),
  ]
  const found = await readRows(ctx, keys, node.county, sql.join(which, sql` and `), limit, sorted)
  if (found.items.length > 0)
    ctx.audit({ operation: contract.listReports.id, county: node.county, subjectId: null, rows: found.items.length })
  return found
}

const publicContentOf = ({ summary, photoIds }: { summary: string; photoIds: string[] }) => ({ summary, photoIds })

/** Returns an office's detail view of a report. @throws DomainError NOT_FOUND */
export async function getOfficeReport(ctx: Context, keys: Keys, node: Node, caseId: string): Promise<ReturnsOf<typeof contract.getReport>> {
  // Grant read access if the report is in the office's list.
  const listed = await ctx.find(selectReports(sql`r.county = ${node.county} and r.id = ${caseId} and ${await isVisibleTo(ctx, node)}`))
  if (listed !== undefined) await grantReadAccess(ctx, listed, node)
  const { whole, reader } = await readOfficeCase(ctx, keys, node, caseId)
  const { county, openedOn } = whole
  const report = await getReportRow(ctx, whole)
  const [row] = (await readRows(ctx, keys, county, sql`r.id = ${caseId}`, 1)).items
  if (row === undefined) throw new DomainError('NOT_FOUND')
  const view = await serializeCase(ctx, whole, reader)
  const { opens, closes } = getCategorySettings(await getRoutingRules(ctx, county), row.category)
  const grid = row.spot && (await findGrid(ctx, row.spot, row.areaCode))
  const alike = sql`${isSimilarReport(report, openedOn)} and (r.state = any(${unfixedStates}::text[]) or (r.state = any(${fixedStates}::text[]) and ${isAtSamePlace(report, openedOn)}))`
  ctx.audit({ operation: contract.getReport.id, county, subjectId: caseId, rows: 1 })
  return {
    row,
    story: await withMergedText(ctx, keys, { caseId, sides: reader.sides }, buildReportTimeline(whole, view, ctx.now)),
    whole: { ...view, steps: view.steps.filter(({ step }) => !row.mentions || step !== 'dispatch') },
    opens,
    closes,
    grid: grid ? [grid.name, grid.worker, grid.phone].join(' ') : null,
    centre: reader.sides.includes('centre')
      ? {
          alike: (await readRows(ctx, keys, county, alike, 6)).items,
          summary: report.summary,
          photoIds: report.photoIds,
          publicVersion: versionOf(publicContentOf(report)),
        }
      : null,
  }
}

/**
 * Publishes a summary and reviewed photos of a report. Voice notes are never published.
 * @throws DomainError NOT_FOUND, WRONG_STATE, STALE_VERSION
 */
export async function publishSummary(
  ctx: Context,
  keys: Keys,
  node: Node,
  caseId: string,
  { summary, photoIds, version }: BodyOf<typeof contract.publishReport>,
): Promise<void> {
  const { whole, reader } = await readOfficeCase(ctx, keys, node, caseId, true)
  const { county, id, shownArea } = await getReportRow(ctx, whole)
  if (!reader.sides.includes('centre'))
    throw domainError('WRONG_STATE', '公开内容由受理中心审定。', 'Only the intake centre can publish content.')
  if (shownArea === null) throw domainError('WRONG_STATE', '反映人已撤回，不能公开。', 'Withdrawn reports cannot be published.')
  const own = whole.rows.flatMap(({ answers }) => getAttachedFiles(answers)).map(({ fileId }) => fileId)
  const photos = await ctx.query(sql<{ fileId: string }>`
    select id as file_id from platform.file where id = any(${photoIds.filter((one) => own.includes(one))}::uuid[]) and media_type like 'image/%' order by created_at`)
  const next = { summary: redactForPublic(summary.trim()), photoIds: photos.map(({ fileId }) => fileId) }
  const read = async () => publicContentOf(await getReportRow(ctx, whole))
  await assertUnchanged(ctx, { key: `public report ${id}`, version, read, next })
  await ctx.query(update('reports.report', { county, id }, { ...next, ...deriveFileColumns(whole) }))
  ctx.happened('reports.report.published', node, id)
}
