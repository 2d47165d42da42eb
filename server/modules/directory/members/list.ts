/** Lists the members of an organisation and its descendants, today or on a past day. */
import type { QueryOf } from '#contract/operation'
import type { listMembers } from '#contract/directory/members'
import {
  type Context,
  invalidCursor,
  isDay,
  isId,
  type Node,
  normalizeTypedPinyin,
  pageBy,
  type RawBuilder,
  Scope,
  sql,
  toPinyinPattern,
  validationError,
} from '#platform'
import { serializeMemberRow, rowColumns, type MemberListDbRow } from './rows.ts'
import { educationLevelSql } from './subject.ts'
import { isVoterSql } from './tallies.ts'
import { countyPathLength, isBelowCounty } from '#modules/directory/organisations'

type Query = QueryOf<typeof listMembers>

/** Decodes a page cursor into the last row's sort key and ID. */
function decodeCursor(cursor: string, sort: Query['sort']): [key: string, id: string] {
  const [key, id] = Buffer.from(cursor, 'base64url').toString().split('~')
  const isKey = sort.endsWith('name') ? key !== undefined && !key.includes('\0') : isDay(key)
  if (key !== undefined && isKey && isId(id)) return [key, id]
  throw invalidCursor()
}

/** The key of a missing joining date in the index `member_joined`. */
const unknownDay = '9999-12-31'

/** SQL: the text is at least `from` and below `to`, in code point order. */
const isInRange = (column: RawBuilder<unknown>, from: string, to: string) =>
  sql`(${column} collate "C" >= ${from} and ${column} collate "C" < ${to})`

/** Returns a text that sorts after all texts with this prefix. */
const endOf = (prefix: string) => `${prefix}\u{10ffff}`

/** SQL: a prefix match. Uses a range instead of `like`, because under row-level security only leakproof operators can use an index. */
const hasPrefix = (column: RawBuilder<unknown>, typed: string) => isInRange(column, typed, endOf(typed))

/**
 * SQL: the subtree's members as relation `m`. With `asOf`, the members on that day, each with the organisation of that day.
 * Queries for the whole tree and for a county each use a dedicated index that gives the sort order.
 */
function memberRelation(node: Node, asOf: string | undefined): RawBuilder<unknown> {
  const scope = new Scope(node.path)
  const isInside = scope.covers(sql`m.path`)
  if (asOf === undefined) {
    const isOurs = node.parentId === null ? sql`${isInside} is true` : isCounty(node) ? sql`m.upper = ${node.path}` : isInside
    return sql`(select * from members.member m where ${isOurs}) m`
  }
  return sql`(
    select m.id, m.county, a.organisation_id, a.group_id, m.name, m.plain, m.pinyin, m.initials, m.gender, m.stage, m.membership, m.contact, m.mobility,
      m.joined_on, m.month_only, m.phone_masked, m.rights_suspended_until
    from members.tally t join members.affiliation a on a.county = t.county and a.organisation_id = t.organisation_id
    join members.member m on m.county = a.county and m.id = a.member_id
    where ${scope.covers(sql`t.path`)} and a.valid_from <= ${asOf} and (a.valid_to is null or a.valid_to > ${asOf}) and ${isInside} is true
    union all select id, county, organisation_id, group_id, name, plain collate "C", pinyin collate "C", initials collate "C", gender, stage, membership,
      'IN_CONTACT', 'RESIDENT', joined_on, '{}', '', null from members.gone(${node.path}, ${asOf})) m`
}

/** Column `upper` has the county's part of a member's path. */
const isCounty = ({ path }: Node): boolean => path.length === countyPathLength

/** SQL: a condition that follows from the scope, and that the indexes of names can check. The top and a county need none. */
function upperConditions(node: Node): RawBuilder<unknown>[] {
  if (node.parentId === null || isCounty(node)) return []
  const upper = node.path.slice(0, countyPathLength)
  return [upper === node.path ? new Scope(upper).covers(sql`m.upper`) : sql`m.upper = ${upper}`]
}

/** Separator dots used in names such as 阿卜杜热合曼·买买提依明. */
export const nameDots = '·•・‧.．∙⋅'
const separatorPattern = new RegExp(`[${nameDots}\\s]`, 'g')

/** Removes dots and spaces, as the column members.member.plain does. Users write 阿卜杜热合曼·买买提依明 with different dots or none. */
export const normalizeMemberName = (typed: string): string => typed.replaceAll(separatorPattern, '')

/** A name is often pasted with its quotation marks or a comma. A search of punctuation only stays. */
const withoutEnclosingPunctuation = (typed: string): string => /[^\p{P}\s](.*[^\p{P}\s])?/u.exec(typed)?.[0] ?? typed

/** Latin letters also match pinyin and initials. Chinese characters match only the name. */
const isPinyinQuery = (typed: string): boolean => /^[a-z]/i.test(typed)

/**
 * SQL: conditions that match the search text as a prefix of the name, pinyin or initials. They are mutually exclusive and each reads one
 * range of an index. Empty for an empty search.
 */
function searchConditions(node: Node, typed: string): RawBuilder<unknown>[] {
  if (typed === '') return []
  const name = hasPrefix(sql`m.plain`, typed)
  if (!isPinyinQuery(typed)) return [name]
  const letters = typed.toLowerCase()
  const [byPinyin, initials] = [hasPrefix(sql`m.pinyin`, letters), hasPrefix(sql`m.initials`, letters)]
  // Pinyin and initials start with the same letter, so the other matches of the initials sort under that letter, before or after `byPinyin`.
  const first = letters.slice(0, 1)
  const otherPinyin =
    letters === first ? [] : [isInRange(sql`m.pinyin`, first, letters), isInRange(sql`m.pinyin`, endOf(letters), endOf(first))]
  // The added condition changes no result. It selects the nearly empty index member_latin_initials.
  const byInitials = /[iuv]/.test(letters) ? sql`${initials} and m.initials ~ '[iuv]'` : initials
  // No index has a character's other readings, so they are tried only among the few members of a part of a county.
  const pattern = isBelowCounty(node) ? toPinyinPattern(typed) : undefined
  const byName = pattern === undefined ? name : sql`(${name} or m.plain ~ ${`^${pattern}`})`
  return [byPinyin, ...otherPinyin.map((range) => sql`${range} and ${byInitials}`), sql`${byName} and not ${byPinyin} and not ${initials}`]
}

/** SQL: the sort key. A search by Chinese characters sorts by the name itself, to match its index. */
function sortKey(sort: Query['sort'], typed: string): RawBuilder<unknown> {
  if (sort.endsWith('joinedOn')) return sql`coalesce(m.joined_on, ${sql.lit(unknownDay)}::date)`
  return typed === '' || isPinyinQuery(typed) ? sql`m.pinyin` : sql`m.plain`
}

/** SQL: the ranges of the sort key's index that follow the cursor. Backwards, the index has the unknown days first, so they are a range of their own. */
function rangesAfter(sort: Query['sort'], key: RawBuilder<unknown>, cursor: string | undefined): RawBuilder<unknown>[] {
  const [afterKey, afterId] = cursor === undefined ? [] : decodeCursor(cursor, sort)
  const isAfter =
    afterKey === undefined ? sql`true` : sql`(${key}, m.id) ${sql.raw(sort.startsWith('-') ? '<' : '>')} (${afterKey}, ${afterId}::uuid)`
  if (sort !== '-joinedOn') return [isAfter]
  const [isKnown, isUnknown] = [sql`${key} < ${unknownDay}`, sql`${key} = ${unknownDay}`]
  return afterKey === unknownDay ? [sql`${isUnknown} and ${isAfter}`] : [sql`${isKnown} and ${isAfter}`, isUnknown]
}

/** SQL: the conditions on sex, ethnicity, education and dates. @throws DomainError INVALID if combined with `asOf` */
function personalFilters({
  gender,
  ethnicity,
  education,
  bornFrom,
  bornUntil,
  joinedFrom,
  joinedUntil,
  asOf,
}: Query): RawBuilder<unknown>[] {
  const isAmong = (column: RawBuilder<unknown>, codes: string | undefined) =>
    codes === undefined ? [] : [sql`${column} = any(${codes.split(',')}::text[])`]
  const filters = [
    ...isAmong(sql`m.gender`, gender),
    ...isAmong(sql`m.ethnicity`, ethnicity),
    ...isAmong(educationLevelSql, education),
    ...(bornFrom === undefined ? [] : [sql`m.born_on >= ${bornFrom}`]),
    ...(bornUntil === undefined ? [] : [sql`m.born_on <= ${bornUntil}`]),
    ...(joinedFrom === undefined ? [] : [sql`m.joined_on >= ${`${joinedFrom}-01`}`]),
    ...(joinedUntil === undefined ? [] : [sql`m.joined_on < ${`${joinedUntil}-01`}::date + interval '1 month'`]),
  ]
  if (asOf !== undefined && filters.length > 0)
    throw validationError(
      'INVALID',
      'query.asOf',
      '历史名册不能按性别、民族、学历等筛选，请去掉名册日期。',
      'A past roster cannot be filtered by personal details. Remove the date.',
    )
  return filters
}

/**
 * SQL: the registration of `m` was voided, alone or by a merge. Such a record is stored as a former member, but has no affiliation. A
 * record whose merge was undone keeps the voided entry, and has its affiliations again.
 */
const isVoidedRecord = sql`(m.stage = 'FORMER' and exists (
  select from members.voided_change v
  where v.county = m.county and v.member_id = m.id and v.kind in ('REGISTERED', 'MOVED_IN', 'ADMITTED') and v.other_id is null
    and not exists (select from members.affiliation a where a.county = v.county and a.member_id = v.member_id)))`

/** Lists the members of a subtree with keyset pagination. Omits voided and merged records. Without filters, the totals come from the tallies. */
export async function queryMembers(ctx: Context, node: Node, query: Query) {
  const scope = new Scope(node.path)
  const { asOf, stage, membership, mobility, sort, limit } = query
  const typed = normalizeTypedPinyin(normalizeMemberName(withoutEnclosingPunctuation(query.q)))
  const key = sortKey(sort, typed)
  const ranges = rangesAfter(sort, key, query.cursor)
  const filters = [
    ...(stage === undefined ? [] : [sql`m.stage = any(${stage === 'MEMBER' ? ['FULL', 'PROBATIONARY'] : [stage]}::text[])`]),
    ...(membership === undefined ? [] : [sql`m.membership = ${membership}`]),
    ...(mobility === undefined ? [] : [sql`m.mobility = ${mobility}`]),
    ...personalFilters(query),
    ...(typed === '' || asOf !== undefined ? [] : upperConditions(node)),
  ]
  // For other nodes, the best query plan depends on the size of the scope.
  if (asOf === undefined && (node.parentId === null || isCounty(node))) ctx.keepPlans()
  // PostgreSQL underestimates a range of paths. With a bitmap, it would read and sort the whole scope instead of one page of an index.
  const avoidsBitmaps = asOf === undefined && (isCounty(node) || typed !== '')
  const allowBitmaps = (value: 'on' | 'off') =>
    avoidsBitmaps ? ctx.query(sql`set local enable_bitmapscan = ${sql.raw(value)}`) : undefined
  const disabled = allowBitmaps('off')
  const from = memberRelation(node, asOf)
  const found = searchConditions(node, typed)
  const mayListVoided = asOf === undefined && (stage === undefined || stage === 'FORMER')
  const conditions = mayListVoided ? [...filters, sql`not ${isVoidedRecord}`] : filters
  const wheres = (found.length === 0 ? [sql`true`] : found).map((match) => sql.join([match, ...conditions], sql` and `))
  const direction = sort.startsWith('-') ? sql`desc` : sql`asc`
  const firsts = unionAll(
    wheres.flatMap((where) => ranges.map((range) => sql`${where} and ${range}`)),
    (where) =>
      sql`select ${rowColumns}, ${key} as key from ${from} where ${where} order by ${key} ${direction}, m.id ${direction} limit ${limit + 1}`,
  )
  const order = sql`${sort === '-joinedOn' ? sql`key = ${unknownDay},` : sql``} key ${direction}, id ${direction}`
  const isUnfiltered = found.length === 0 && filters.length === 0 && asOf === undefined
  const first = ctx.query(sql<MemberListDbRow & { key: string }>`select * from (${firsts}) m order by ${order} limit ${limit + 1}`)
  const counted = isUnfiltered ? undefined : countMatches(ctx, from, wheres, found.length === 0 ? countLimits.filtered : countLimits.byName)
  ctx.keepPlans()
  const [rows, totals] = await Promise.all([first, counted ?? sumTallies(ctx, scope), disabled, allowBitmaps('on')])
  const { items, next } = pageBy(rows, limit, (last) => Buffer.from(`${last.key}~${last.id}`).toString('base64url'))
  return { items: items.map(({ key: _key, ...row }) => serializeMemberRow(ctx, row)), next, ...totals }
}

/** SQL: `union all` of the same query for each condition. */
const unionAll = (wheres: readonly RawBuilder<unknown>[], buildQuery: (where: RawBuilder<unknown>) => RawBuilder<unknown>) =>
  sql.join(
    wheres.map((where) => sql`(${buildQuery(where)})`),
    sql` union all `,
  )

interface Totals {
  total: number
  full: number
  counts: number
  more: boolean
}

/** Counting stops at these limits. Users do not read that many rows; they refine the search instead. */
const countLimits = { byName: 200, filtered: 10_000 }

function countMatches(ctx: Context, from: RawBuilder<unknown>, wheres: readonly RawBuilder<unknown>[], limit: number) {
  const some = unionAll(
    wheres,
    (where) => sql`select m.stage, m.membership, m.rights_suspended_until from ${from} where ${where} limit ${limit + 1}`,
  )
  return ctx.get(sql<Totals>`
    select least(count(*), ${limit})::int as total, count(*) filter (where stage = 'FULL')::int as full,
      count(*) filter (where ${isVoterSql})::int as counts, count(*) > ${limit} as more
    from (select * from (${some}) m limit ${limit + 1}) m`)
}

/** Sums the tallies in a scope. `counts` is the number of voters: full members minus the few whose rights are suspended. */
const sumTallies = (ctx: Context, scope: Scope) =>
  ctx.get(sql<Totals>`
    select total, "full", "full" - suspended as counts, false as more from
      (select coalesce(sum(all_members), 0)::int as total, coalesce(sum(full_members), 0)::int as "full" from members.tally t where ${scope.covers(sql`t.path`)}) sums,
      (select count(*)::int as suspended from members.member m where ${scope.covers(sql`m.path`)} and stage = 'FULL' and membership = 'NORMAL' and rights_suspended_until >= platform.today()) s`)
