/**
 * A county's routing rules (`book`): handling units, time limits and the negative list. Each change is a new version and can be tested on
 * past reports.
 */
import { isDeepStrictEqual } from 'node:util'
import type * as contract from '#contract/public-services/dispatch'
import type { BodyOf, ReturnsOf } from '#contract/operation'
import { type Context, DomainError, insert, advisoryLock, type Node, sql, validationError } from '#platform'
import { type Book, categories, groups, isBarred, other, ownerships, route, type Route, units, usualBook } from '#procedures/reports'
import { isCentre } from './places.ts'
import { fixed } from './row.ts'

type Version = { version: number; on: string | null; byName: string; book: Book }
const usual: Version = { version: 0, on: null, byName: '', book: usualBook }

const versionsOf = (ctx: Context, county: string, most: number): Promise<Version[]> =>
  ctx.query(
    sql<Version>`select version, on_day as "on", by_name, book from reports.book where county = ${county} order by version desc limit ${most}`,
  )

/** Returns the county's current routing rules, or the defaults. */
export const bookOf = async (ctx: Context, county: string): Promise<Book> => (await versionsOf(ctx, county, 1))[0]?.book ?? usualBook

const mayPublish = async (ctx: Context, node: Node): Promise<boolean> =>
  ctx.post.role === 'AGENCY_HEAD' && !node.county.endsWith('00') && isCentre(ctx, node)

async function areasIn(ctx: Context, county: string, routes: readonly Route[]): Promise<Record<string, string>> {
  const areas = await ctx.query(sql<{ code: string; name: string }>`
    select code, short_name as name from areas.area where code = any(${routes.map(({ area }) => area)}::text[]) and starts_with(code, ${county})`)
  return Object.fromEntries(areas.map(({ code, name }) => [code, name]))
}

export async function getBook(ctx: Context, node: Node): Promise<ReturnsOf<typeof contract.getBook>> {
  const versions = [...(await versionsOf(ctx, node.county, 20)), usual]
  return { versions, mayPublish: await mayPublish(ctx, node) }
}

/** @throws DomainError INVALID with the path of the invalid rule */
function refuseAmiss(book: Book, areas: Record<string, string>): void {
  const codes = categories.map(({ code }) => code)
  const must = (holds: boolean, list: keyof Book, n: number, zh: string, en: string) => {
    if (!holds) throw validationError('INVALID', `body.book.${list}.${n}`, `第${n + 1}条：${zh}`, `Line ${n + 1}: ${en}`)
  }
  const unknown = ['请从列出的选项里选。', 'choose from the list.'] as const
  for (const [n, { area, category, ownership, unit }] of book.routes.entries()) {
    const isKnown = ['', ...codes, ...Object.keys(groups)].includes(category) && ['', ...Object.keys(ownerships)].includes(ownership)
    must(isKnown && Object.hasOwn(units, unit), 'routes', n, ...unknown)
    must(area === '' || area in areas, 'routes', n, '请选本县的乡镇或村（社区）。', 'choose a place in this county.')
    must(!isBarred(book, category, unit), 'routes', n, '这类事在负面清单上，不能交给村（社区）。', 'this is on the negative list.')
  }
  for (const [n, { code, ended }] of book.terms.entries()) {
    must(codes.includes(code), 'terms', n, ...unknown)
    must(code !== other || !ended, 'terms', n, '“其他”不能停用。', '“something else” cannot end.')
  }
  for (const [n, code] of book.barred.entries()) must(codes.includes(code), 'barred', n, ...unknown)
}

const mostTried = 5000

/**
 * Publishes routing rules (unless `trial` is set), and compares how the old and new rules route past reports.
 * @throws DomainError NOT_ALLOWED unless the caller heads the county's centre or government, INVALID, STALE_VERSION
 */
export async function putBook(
  ctx: Context,
  node: Node,
  sent: BodyOf<typeof contract.putBook>,
): Promise<ReturnsOf<typeof contract.putBook>> {
  if (!(await mayPublish(ctx, node))) throw new DomainError('NOT_ALLOWED')
  const { county } = node
  const book = sent.book as Book
  refuseAmiss(book, await areasIn(ctx, county, book.routes))
  await advisoryLock(ctx, `book ${county}`)
  const [now = usual] = await versionsOf(ctx, county, 1)
  const isNew = !isDeepStrictEqual(now.book, book)
  if (isNew && now.version !== sent.version) throw new DomainError('STALE_VERSION')
  if (isNew && !sent.trial) {
    await ctx.query(insert('reports.book', { county, version: now.version + 1, book, byName: ctx.account.name }))
    ctx.happened('reports.book.published', node, node.id)
  }
  const past = await ctx.query(sql<Route>`
    select area_code as area, category, ownership, unit from reports.report
    where county = ${county} and state = any(${fixed}::text[]) order by made_at desc limit ${mostTried}`)
  const lived = past.map((one) => ({ category: one.category, before: route(now.book, one), after: route(book, one), fixedBy: one.unit }))
  const differing = Map.groupBy(
    lived.filter(({ before, after }) => before !== after),
    (one) => JSON.stringify(one),
  )
  return {
    tried: lived.length,
    rightBefore: lived.filter(({ before, fixedBy }) => before === fixedBy).length,
    rightAfter: lived.filter(({ after, fixedBy }) => after === fixedBy).length,
    differing: [...differing.values()].flatMap((same) => same.slice(0, 1).map((one) => ({ ...one, count: same.length }))),
  }
}
