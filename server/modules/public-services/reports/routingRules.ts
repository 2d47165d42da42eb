/**
 * A county's routing rules (`book`): handling units, time limits and the negative list. Each change is a new version and can be tested on
 * past reports.
 */
import { isDeepStrictEqual } from 'node:util'
import type * as contract from '#contract/public-services/dispatch'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { type Context, DomainError, insert, advisoryLock, type Node, sql, validationError } from '#platform'
import {
  type ReportRoutingRules,
  categories,
  categoryGroups,
  isOnNegativeList,
  fallbackCategoryCode,
  ownerships,
  suggestHandlingUnit,
  type ReportRoute,
  handlingUnits,
  defaultRoutingRules,
} from '#procedures/reports'
import { isCentre } from './places.ts'
import { fixedStates } from './row.ts'

type Version = { version: number; on: string | null; byName: string; book: ReportRoutingRules }
const defaultVersion: Version = { version: 0, on: null, byName: '', book: defaultRoutingRules }

const listVersions = (ctx: Context, county: string, limit: number): Promise<Version[]> =>
  ctx.query(
    sql<Version>`select version, on_day as "on", by_name, book from reports.book where county = ${county} order by version desc limit ${limit}`,
  )

/** Returns the county's current routing rules, or the defaults. */
export const getRoutingRules = async (ctx: Context, county: string): Promise<ReportRoutingRules> =>
  (await listVersions(ctx, county, 1))[0]?.book ?? defaultRoutingRules

const mayPublish = async (ctx: Context, node: Node): Promise<boolean> =>
  ctx.post.role === 'AGENCY_HEAD' && !node.county.endsWith('00') && isCentre(ctx, node)

async function getAreaNames(ctx: Context, county: string, routes: readonly ReportRoute[]): Promise<Record<string, string>> {
  const areas = await ctx.query(sql<{ code: string; name: string }>`
    select code, short_name as name from areas.area where code = any(${routes.map(({ area }) => area)}::text[]) and starts_with(code, ${county})`)
  return Object.fromEntries(areas.map(({ code, name }) => [code, name]))
}

export async function listRoutingRuleVersions(ctx: Context, node: Node): Promise<ReturnsOf<typeof contract.getBook>> {
  const versions = [...(await listVersions(ctx, node.county, 20)), defaultVersion]
  return { versions, mayPublish: await mayPublish(ctx, node) }
}

/** @throws DomainError INVALID with the path of the invalid rule */
function assertValidRules(book: ReportRoutingRules, areas: Record<string, string>): void {
  const codes = categories.map(({ code }) => code)
  const check = (isValid: boolean, list: keyof ReportRoutingRules, n: number, zh: string, en: string) => {
    if (!isValid) throw validationError('INVALID', `body.book.${list}.${n}`, `第${n + 1}条：${zh}`, `Line ${n + 1}: ${en}`)
  }
  const unknown = ['请从列表中选择。', 'choose from the list.'] as const
  for (const [n, { area, category, ownership, unit }] of book.routes.entries()) {
    const isKnown =
      ['', ...codes, ...Object.keys(categoryGroups)].includes(category) && ['', ...Object.keys(ownerships)].includes(ownership)
    check(isKnown && Object.hasOwn(handlingUnits, unit), 'routes', n, ...unknown)
    check(area === '' || area in areas, 'routes', n, '请选择本县的乡镇或村（社区）。', 'choose a place in this county.')
    check(
      !isOnNegativeList(book, category, unit),
      'routes',
      n,
      '该类事项已列入负面清单，不得下派村（社区）。',
      'this is on the negative list.',
    )
  }
  for (const [n, { code, ended }] of book.terms.entries()) {
    check(codes.includes(code), 'terms', n, ...unknown)
    check(code !== fallbackCategoryCode || !ended, 'terms', n, '“其他”不能停用。', '“Other issue” cannot be disabled.')
  }
  for (const [n, code] of book.barred.entries()) check(codes.includes(code), 'barred', n, ...unknown)
}

const maxSimulatedReports = 5000

/**
 * Publishes routing rules (unless `trial` is set), and compares how the old and new rules route past reports.
 * @throws DomainError NOT_ALLOWED unless the caller heads the county's centre or government, INVALID, STALE_VERSION
 */
export async function putRoutingRules(
  ctx: Context,
  node: Node,
  input: BodyOf<typeof contract.putBook>,
): Promise<ReturnsOf<typeof contract.putBook>> {
  if (!(await mayPublish(ctx, node))) throw new DomainError('NOT_ALLOWED')
  const { county } = node
  const book = input.book as ReportRoutingRules
  assertValidRules(book, await getAreaNames(ctx, county, book.routes))
  await advisoryLock(ctx, `book ${county}`)
  const [current = defaultVersion] = await listVersions(ctx, county, 1)
  const isNew = !isDeepStrictEqual(current.book, book)
  if (isNew && current.version !== input.version) throw new DomainError('STALE_VERSION')
  if (isNew && !input.trial) {
    await ctx.query(insert('reports.book', { county, version: current.version + 1, book, byName: ctx.account.name }))
    ctx.happened('reports.book.published', node, node.id)
  }
  const past = await ctx.query(sql<ReportRoute>`
    select area_code as area, category, ownership, unit from reports.report
    where county = ${county} and state = any(${fixedStates}::text[]) order by made_at desc limit ${maxSimulatedReports}`)
  const simulated = past.map((one) => ({
    category: one.category,
    before: suggestHandlingUnit(current.book, one),
    after: suggestHandlingUnit(book, one),
    fixedBy: one.unit,
  }))
  const differing = Map.groupBy(
    simulated.filter(({ before, after }) => before !== after),
    (one) => JSON.stringify(one),
  )
  return {
    tried: simulated.length,
    rightBefore: simulated.filter(({ before, fixedBy }) => before === fixedBy).length,
    rightAfter: simulated.filter(({ after, fixedBy }) => after === fixedBy).length,
    differing: [...differing.values()].flatMap((same) => same.slice(0, 1).map((one) => ({ ...one, count: same.length }))),
  }
}
