/**
 * Organisation search within a scope, designed for 150,000 rows. Exact matches come first. Then come names that start with the same pinyin,
 * which tolerates a wrong character with the right sound. Other matches come last. Each group is ordered by path (parents first), which is
 * also the paging key.
 */
import type { QueryOf } from '#contract/operation'
import type { searchOrganisations } from '#contract/directory/organisations'
import { toPinyin } from '#modules/directory/areas'
import {
  type Context,
  DomainError,
  invalidCursor,
  matchesIndexed,
  matchesSearch,
  normalizeTypedPinyin,
  pageBy,
  type RawBuilder,
  Scope,
  sql,
  toPinyinPattern,
} from '#platform'
import { branchKinds } from '#rules/branches'
import { findNode, superiorsOf, ancestorsOf } from './nodes.ts'
import { type OrganisationRow, rowColumns } from './rows.ts'

type Query = QueryOf<typeof searchOrganisations>
type SearchRow = OrganisationRow & { path: string }

const resultGroups = ['exact', 'sound', 'rest'] as const

/** The end of the previous page: its result group and its last path. */
interface Cursor {
  part: (typeof resultGroups)[number]
  after: string
}

const start: Cursor = { part: 'exact', after: '' }

const encodeCursor = ({ part, after }: Cursor) => Buffer.from(`${part}:${after}`).toString('base64url')

function decodeCursor(cursor: string | undefined): Cursor {
  if (cursor === undefined) return start
  const [name = '', after = ''] = /^(\w+):((?:[0-9a-z]+\/)*)$/.exec(Buffer.from(cursor, 'base64url').toString())?.slice(1) ?? []
  const part = resultGroups.find((one) => one === name)
  if (part === undefined) throw invalidCursor()
  return { part, after }
}

/** The number of rows scanned in path order before falling back to the text index. A common word fills a page from these rows. */
const scanLimit = 3000

/**
 * Narrows the scope to the subtree of `under`.
 * @throws DomainError NOT_FOUND outside the scope
 */
async function narrowScope(ctx: Context, scope: Scope, under: string | undefined): Promise<Scope> {
  if (under === undefined) return scope
  const node = await findNode(ctx, under)
  if (node === undefined || !scope.contains(node.path)) throw new DomainError('NOT_FOUND')
  return new Scope(node.path)
}

const toTyped = (words: string): string => normalizeTypedPinyin(words.replaceAll(/\s+/g, ''))

function isOfKind(kind: Query['kind']) {
  if (kind === undefined) return sql`true`
  return kind === 'ANY_BUT_GROUP' ? sql`o.kind <> 'GROUP'` : sql`o.kind = any(${kind === 'ANY_BRANCH' ? branchKinds : [kind]}::text[])`
}

/** @returns one page of active organisations in the scope, each with a breadcrumb of its ancestors */
export async function search(ctx: Context, within: Scope, query: Query) {
  const scope = await narrowScope(ctx, within, query.under)
  const typed = toTyped(query.q)
  const from = decodeCursor(query.cursor)
  const inside = sql`${scope.covers(sql`o.path`)} and o.dissolved_on is null and ${isOfKind(query.kind)}`
  const wanted = query.limit + 1
  const found: (SearchRow & { part: Cursor['part'] })[] = []
  const take = (part: Cursor['part'], rows: SearchRow[]) => found.push(...rows.map((row) => ({ ...row, part })))
  if (typed === '') take('rest', await queryInPathOrder(ctx, sql`${inside} and o.path > ${from.after}`, wanted))
  else {
    const exact = sql`(o.short_name = ${typed} or o.pinyin = ${typed.toLowerCase()} or o.initials = ${typed.toLowerCase()})`
    const sound = pinyinPrefixCondition(typed)
    const after = (part: Cursor['part']) => sql`o.path > ${from.part === part ? from.after : ''}`
    if (from.part === 'exact') take('exact', await queryByFilterIndex(ctx, sql`${inside} and ${exact} and ${after('exact')}`, wanted))
    if (sound !== undefined && from.part !== 'rest' && found.length < wanted) {
      take(
        'sound',
        await queryByFilterIndex(ctx, sql`${inside} and ${sound} and not ${exact} and ${after('sound')}`, wanted - found.length),
      )
    }
    if (found.length < wanted) {
      take(
        'rest',
        await listMatches(
          ctx,
          scope,
          sql`${inside} and not ${exact} and not ${sound ?? sql`false`} and ${after('rest')}`,
          query.q,
          wanted - found.length,
        ),
      )
    }
  }
  const { items, next } = pageBy(found, query.limit, (last) => encodeCursor({ part: last.part, after: last.path }))
  const superiors = await superiorsOf(
    ctx,
    items.map((row) => row.path),
  )
  const trail = (path: string) => ancestorsOf(path, superiors).map(({ name }) => name)
  return { items: items.map(({ path, part: _part, ...row }) => ({ ...row, trail: trail(path).join(' › ') })), next }
}

/**
 * SQL condition: the short name starts with the pinyin of these characters. Undefined for Latin letters, and for a single character, which
 * has too many homophones.
 */
function pinyinPrefixCondition(typed: string): RawBuilder<unknown> | undefined {
  if (!/^\p{Script=Han}{2,}$/u.test(typed)) return undefined
  const { pinyin } = toPinyin(typed)
  return sql`(o.pinyin >= ${pinyin} and o.pinyin < ${`${pinyin}{`})`
}

const queryInPathOrder = (ctx: Context, where: RawBuilder<unknown>, limit: number) =>
  ctx.query(sql<SearchRow>`select ${rowColumns}, o.path from organisations.organisation o where ${where} order by o.path limit ${limit}`)

/** For queries with few matches: `offset 0` makes PostgreSQL use the filter's indexes and then sort, instead of scanning in path order. */
const queryByFilterIndex = (ctx: Context, where: RawBuilder<unknown>, limit: number) =>
  ctx.query(sql<SearchRow>`
    select ${rowColumns}, o.path from (select * from organisations.organisation o where ${where} offset 0) o order by o.path limit ${limit}`)

const isSmallScope = async (ctx: Context, scope: Scope): Promise<boolean> =>
  (await ctx.find(
    sql`select from organisations.organisation o where ${scope.covers(sql`o.path`)} order by o.path offset ${scanLimit} limit 1`,
  )) === undefined

/**
 * Matches the words in a name. Latin letters also match a prefix of the pinyin or initials. A scope of at most `scanLimit` organisations
 * needs no index, so there a name is also found without its punctuation, and by pinyin anywhere and in every reading.
 */
async function listMatches(ctx: Context, scope: Scope, where: RawBuilder<unknown>, words: string, limit: number): Promise<SearchRow[]> {
  const letters = toTyped(words).toLowerCase()
  const end = `${letters}{`
  const names = sql`(o.name_full || ' ' || o.name || ' ' || o.short_name)`
  const bySpelling = /^[a-z0-9]+$/.test(letters)
    ? sql`(o.pinyin >= ${letters} and o.pinyin < ${end}) or (o.initials >= ${letters} and o.initials < ${end})`
    : sql`false`
  if (await isSmallScope(ctx, scope)) {
    const pattern = toPinyinPattern(letters, { initials: false })
    const byReading = pattern === undefined ? sql`false` : sql`${names} ~ ${pattern}`
    return queryInPathOrder(ctx, sql`${where} and (${bySpelling} or ${byReading} or ${matchesSearch({ texts: [names] }, words)})`, limit)
  }
  const matches = sql`(${bySpelling} or ${matchesIndexed(names, words.trim())})`
  const near = await ctx.query(sql<SearchRow>`
    select ${rowColumns}, o.path from (select * from organisations.organisation o where ${where} order by o.path limit ${scanLimit}) o
    where ${matches} order by o.path limit ${limit}`)
  return near.length === limit ? near : queryByFilterIndex(ctx, sql`${where} and ${matches}`, limit)
}
