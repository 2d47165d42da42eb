/** Reads one page of a list from its definition: filters, search, sorting, total and paging. */
import { maxListTotal } from '#contract/operation'
import { invalidCursor } from '../runtime/errors.ts'
import { isId } from '../runtime/inputPatterns.ts'
import { matchesSearch, type Searched } from '../search/matcher.ts'
import type { Context } from './context.ts'
import { type RawBuilder, sql } from './database.ts'
import {
  encodeSortValue,
  isAfterKeys,
  isAfterRow,
  isAfterSorted,
  type OrderKey,
  type SortValue,
  toKeyTexts,
  toOrderTerms,
} from './listOrder.ts'
import { pageBy, readOffset } from './pagination.ts'

type Sql = RawBuilder<unknown>

/** The parameters that every list understands. */
export interface ListQuery {
  cursor?: string | undefined
  limit: number
  q?: string | undefined
  sort?: string | undefined
  total?: 'yes' | undefined
}

/** A list's rows. Other queries can share it through `selectFrom`. */
export interface RowSource<Row> {
  columns: RawBuilder<Row>
  /** A table with its alias and joins. */
  from: Sql
}

type SortName<Query extends ListQuery> = Exclude<NonNullable<Query['sort']>, `-${string}`>

export type ListDefinition<Query extends ListQuery, Row> = RowSource<Row> & {
  /** The caller's scope, and whatever else every row must meet. */
  where: Sql
  /** By query parameter: the column that must equal it, or a function that makes the condition. An absent parameter adds none. */
  filters?: { [Name in keyof Query]?: Sql | ((value: NonNullable<Query[Name]>) => Sql | Promise<Sql>) }
  /** The names and texts in which `q` is looked for. */
  search?: Searched<Sql>
  /**
   * The default order, which must end in a unique value. With keys, a page starts after the last row of the one before, so a row that is
   * added meanwhile repeats no other. With the terms of an `order by`, the cursor is a row number.
   */
  order: readonly OrderKey[] | Sql
  /** Makes the default order's cursor only the last row's id. @returns `from` and `where` of that row, with the aliases of the keys */
  cursorRow?: (id: string) => Sql
} & ('sort' extends keyof Query ? { sorts: Record<SortName<Query>, SortValue> } : { sorts?: never })

export interface ListPage<Row> {
  items: Row[]
  /** Null on the last page. */
  next: string | null
  /** Only on the first page, with `total=yes`. Null above `maxListTotal`. */
  total?: number | null
}

/** The parts of a page's query that follow from its order and cursor. */
interface Position {
  /** Selected for `toCursor`. */
  keys: readonly OrderKey[]
  isAfterCursor?: Sql | undefined
  orderTerms: Sql
  offset?: number
  toCursor: (keyTexts: readonly (string | null)[]) => string
}

/** SQL: selects a source's rows. @param condition may end with `order by`, `limit` or `for update` */
export const selectFrom = <Row>({ columns, from }: RowSource<Row>, condition: Sql): RawBuilder<Row> =>
  sql`select ${columns} from ${from} where ${condition}`

/** A text is sorted by its start, so that it fits into a cursor. */
const maxSortedCharacters = 40

/** Text is sorted by pinyin, or by code point on a PostgreSQL without ICU. An empty text counts as null. */
async function toSortKey(ctx: Context, [type, value]: SortValue, isDescending: boolean): Promise<OrderKey> {
  const hasIcu = type === 'text' && (await ctx.find(sql`select from pg_collation where collname = 'zh-x-icu'`)) !== undefined
  const collation = sql.id(hasIcu ? 'zh-x-icu' : 'C')
  const key = type === 'text' ? sql`(nullif(left(${value}, ${sql.lit(maxSortedCharacters)}), '') collate ${collation})` : value
  return isDescending ? [type, key, 'desc'] : [type, key]
}

function positionByOffset(query: ListQuery, orderTerms: Sql): Position {
  const offset = readOffset(query.cursor)
  return { keys: [], orderTerms, offset, toCursor: () => String(offset + query.limit) }
}

function positionByKeys({ cursor }: ListQuery, keys: readonly OrderKey[], cursorRow: ((id: string) => Sql) | undefined): Position {
  const orderTerms = toOrderTerms(keys)
  if (cursorRow === undefined) {
    const isAfterCursor = cursor === undefined ? undefined : isAfterKeys(keys, cursor.split('~'))
    return { keys, orderTerms, isAfterCursor, toCursor: (texts) => texts.join('~') }
  }
  if (cursor !== undefined && !isId(cursor)) throw invalidCursor()
  const isAfterCursor = cursor === undefined ? undefined : isAfterRow(keys, cursorRow(cursor))
  return { keys: keys.slice(-1), orderTerms, isAfterCursor, toCursor: (texts) => texts.join('~') }
}

async function findPosition(
  ctx: Context,
  query: ListQuery,
  { order, cursorRow, sorts }: Pick<ListDefinition<ListQuery, unknown>, 'order' | 'cursorRow'> & { sorts?: Record<string, SortValue> },
): Promise<Position> {
  const { sort = '', cursor } = query
  const sortValue = sorts?.[sort.replace(/^-/, '')]
  if (sortValue === undefined) return 'length' in order ? positionByKeys(query, order, cursorRow) : positionByOffset(query, order)
  const sortKey = await toSortKey(ctx, sortValue, sort.startsWith('-'))
  const sortTerm = sql`${toOrderTerms([sortKey])} nulls last`
  if (!('length' in order)) return positionByOffset(query, sql`${sortTerm}, ${order}`)
  return {
    keys: [sortKey, ...order],
    orderTerms: sql`${sortTerm}, ${toOrderTerms(order)}`,
    isAfterCursor: cursor === undefined ? undefined : isAfterSorted(sort, sortKey, order, cursor),
    toCursor: ([value = null, ...texts]) => [encodeSortValue(sort, value), ...texts].join('~'),
  }
}

async function buildCondition<Query extends ListQuery>(query: Query, list: ListDefinition<Query, unknown>): Promise<Sql> {
  const conditions = [list.where]
  for (const [name, filter] of Object.entries<Sql | ((value: never) => Sql | Promise<Sql>) | undefined>(list.filters ?? {})) {
    const value = query[name as keyof Query]
    if (value === undefined || filter === undefined) continue
    conditions.push(typeof filter === 'function' ? await filter(value as never) : sql`(${filter}) = ${value}`)
  }
  if (list.search !== undefined) conditions.push(matchesSearch(list.search, query.q))
  return sql.join(
    conditions.map((condition) => sql`(${condition})`),
    sql` and `,
  )
}

/**
 * Pages a list that is built in memory. The cursor is a row number.
 * @throws DomainError INVALID unless the cursor is a `next` of this function
 */
export function slicePage<Row>(rows: readonly Row[], query: Pick<ListQuery, 'cursor' | 'limit'>): ListPage<Row> {
  const offset = readOffset(query.cursor)
  const end = offset + query.limit
  return { items: rows.slice(offset, end), next: end < rows.length ? String(end) : null }
}

async function countRows(ctx: Context, source: RowSource<unknown>, condition: Sql): Promise<number | null> {
  const { count } = await ctx.get(sql<{ count: number }>`
    select count(*)::int as count from (${selectFrom(source, condition)} limit ${maxListTotal + 1}) counted`)
  return count > maxListTotal ? null : count
}

/**
 * Reads one page of a list.
 *
 *     listPage(ctx, query, {
 *       columns: sql<Draft>`a.id, a.title`,
 *       from: sql`news.article a`,
 *       where: sql`a.node_id = ${node.id}`,
 *       filters: { state: sql`a.state` },
 *       search: { texts: [sql`a.title`], names: [sql`a.author`] },
 *       order: newestFirst(sql`a.updated_at`, sql`a.id`),
 *       sorts: { title: ['text', sql`a.title`] },
 *     })
 *
 * @param query the operation's parsed query. `sorts` is required if the operation is a `listOperation`
 * @throws DomainError INVALID unless the cursor is a `next` of this list in this order
 */
export async function listPage<Query extends ListQuery, Row>(
  ctx: Context,
  query: Query,
  list: ListDefinition<NoInfer<Query>, Row>,
): Promise<ListPage<Row>> {
  const { keys, isAfterCursor = sql`true`, orderTerms, offset, toCursor } = await findPosition(ctx, query, list)
  const condition = await buildCondition(query, list)
  const rows = await ctx.query(sql<Row & { listKeys: (string | null)[] }>`
    select ${list.columns}, ${toKeyTexts(keys)}::text[] as list_keys from ${list.from} where ${condition} and ${isAfterCursor}
    order by ${orderTerms} limit ${query.limit + 1} ${offset === undefined ? sql`` : sql`offset ${offset}`}`)
  const { items, next } = pageBy(rows, query.limit, (last) => toCursor(last.listKeys))
  const page = { items: items.map(({ listKeys: _listKeys, ...row }) => row as Row), next }
  if (query.total === undefined || query.cursor !== undefined) return page
  return { ...page, total: next === null ? items.length : await countRows(ctx, list, condition) }
}
