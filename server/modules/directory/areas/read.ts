/** Area lookup and search. The table is small (16,495 rows for Yunnan), so a search scans it and ranks the matches. */
import type { z } from 'zod'
import type { Area } from '#contract/directory/areas'
import { type Context, normalizeTypedPinyin, type RawBuilder, sql, toPinyinPattern, versionOf } from '#platform'
import { areaKeySql } from './codes.ts'

export type AreaView = z.output<typeof Area>

interface Row {
  code: string
  name: string
  shortName: string
  level: AreaView['level']
  parentCode: string | null
  trail: string[]
  children: number
  officialCode: string
  successorCode: string | null
}

const columns = sql`a.code, a.name, a.short_name, a.level, a.parent_code, a.above as trail, a.children,
  coalesce(a.new_code, a.code) as official_code, a.successor_code`

/** Adds the everyday names of the areas above, the province first. */
async function serializeAreas(ctx: Context, rows: Row[]): Promise<AreaView[]> {
  const codes = [...new Set(rows.flatMap((row) => row.trail))]
  const named = await ctx.query(
    sql<{ code: string; name: string }>`select code, short_name as name from areas.area where code = any(${codes}::text[])`,
  )
  const names = new Map(named.map(({ code, name }) => [code, name]))
  return rows.map((row) => ({
    ...row,
    nameVersion: versionOf(row.name),
    trail: row.trail.map((code) => ({ code, name: names.get(code) ?? '' })),
  }))
}

const queryAreas = async (ctx: Context, query: RawBuilder<Row>) => serializeAreas(ctx, await ctx.query(query))

export async function findArea(ctx: Context, code: string): Promise<AreaView | undefined> {
  return (await queryAreas(ctx, sql`select ${columns} from areas.area a where a.code = ${areaKeySql(code)}`))[0]
}

/** Lists an area's current direct children, ordered by code. */
export function listChildren(ctx: Context, code: string): Promise<AreaView[]> {
  return queryAreas(
    ctx,
    sql`select ${columns} from areas.area a where a.parent_code = ${areaKeySql(code)} and a.retired_on is null order by a.code`,
  )
}

/** Search is public, so one request tries at most this many ways to split the text into parent areas and a name. */
const maxAttempts = 12

/**
 * Searches areas by characters, pinyin or initials. Ranks exact names first, then prefixes, then substrings, with higher levels first. Then
 * adds matches where the text starts with a parent area: 昆明西山, 昆明市西山区, kmxs.
 * @param within limits the search to this area and its descendants
 */
export async function searchAreas(ctx: Context, text: string, within: string | undefined, limit: number): Promise<AreaView[]> {
  const found: AreaView[] = []
  const queue = [{ rest: normalizeTypedPinyin(text.replaceAll(/[\s\p{P}]/gu, '')), above: [] as string[] }]
  for (let attempts = 0; attempts < maxAttempts; attempts += 1) {
    const next = queue.shift()
    if (next === undefined) break
    const { rest, above } = next
    found.push(...(await searchByName(ctx, rest, within === undefined ? above : [within, ...above], limit)))
    if (found.length >= limit) break
    for (const place of await findParentPrefixes(ctx, rest, above)) queue.push({ rest: place.rest, above: [...above, place.code] })
  }
  return [...new Map(found.map((area) => [area.code, area])).values()].slice(0, limit)
}

/** Finds parent areas whose full or shortened name starts the search text, and returns the remaining text for each. */
const findParentPrefixes = (ctx: Context, typed: string, above: readonly string[]) =>
  ctx.query(sql<{ code: string; rest: string }>`
    select a.code, substr(${typed}, max(length(part)) + 1) as rest
    from areas.area a, unnest(array[name, short_name, regexp_replace(short_name, '.$', ''), pinyin,
      regexp_replace(pinyin, '(sheng|shi|zhou|xian|qu|zhen|xiang|jiedao)$', ''), initials, regexp_replace(initials, '.$', '')]) as part
    where a.children > 0 and a.above @> ${above}::text[] and length(part) between 2 and length(${typed}) - 1 and starts_with(lower(${typed}), part)
    group by a.code, a.above order by array_length(a.above, 1) nulls first, a.code limit ${maxAttempts}`)

async function searchByName(ctx: Context, typed: string, within: readonly string[], limit: number): Promise<AreaView[]> {
  const letters = typed.toLowerCase()
  if (letters === '') return []
  const otherReading = toPinyinPattern(letters, { initials: false })
  const inside = sql`and (a.above || a.code) @> ${within}::text[]`
  return queryAreas(
    ctx,
    sql`
    select ${columns} from (
      select a.*, case
        when ${typed} in (name, short_name) then 0
        when starts_with(short_name, ${typed}) or starts_with(name, ${typed}) then 1
        when pinyin = ${letters} then 2
        when starts_with(pinyin, ${letters}) then 3
        when starts_with(initials, ${letters}) then 4
        when position(${typed} in name) > 0 or position(${typed} in short_name) > 0 then 5
        when new_code = ${typed} or code in (select coalesce(successor_code, code) from areas.area
          where (retired_on is not null or former_names <> '{}') and not is_withdrawn
            and position(${typed} in array_to_string(former_names || short_name, ' ')) > 0) then 6
        when ${otherReading === undefined ? sql`false` : sql`short_name ~ ${`^${otherReading}`} or name ~ ${`^${otherReading}`}`} then 7 end as rank
      from areas.area a where a.retired_on is null ${inside}) a
    where a.rank is not null
    order by a.rank, array_length(a.above, 1) nulls first, length(a.initials), a.code limit ${limit}`,
  )
}

/** Lists all areas of one level, ordered by code. For other modules. */
export function listAreasOfLevel(ctx: Context, level: AreaView['level']) {
  return ctx.query(sql<{ code: string; name: string; shortName: string; parentCode: string | null }>`
    select code, name, short_name, parent_code from areas.area where level = ${level} and retired_on is null order by code`)
}

/**
 * Maps codes to short names prefixed with the parent areas below the province. A six-digit code means a county. Codes outside the province
 * are skipped.
 */
export async function areaNames(ctx: Context, codes: readonly string[]): Promise<Map<string, string>> {
  const rows = await ctx.query(sql<{ asked: string; name: string }>`
    select asked.code as asked, concat_ws(' ', (select string_agg(above.short_name, ' ' order by above.code) from areas.area above
      where above.code = any(a.above) and above.parent_code is not null), a.short_name) as name
    from unnest(${codes}::text[]) as asked(code) join areas.area a on a.code = rpad(asked.code, 12, '0')`)
  return new Map(rows.map((row) => [row.asked, row.name]))
}

/** Returns the code prefix shared by an area and its descendants: 532530 for 532530000000. */
export const areaCodePrefix = (code: string): string => code.replace(/(0{10}|0{8}|0{6}|0{3})$/, '')

/** SQL: the area is a county, or a city without counties (东莞), which does a county's work itself. @param alias of `areas.area` */
export const actsAsCounty = (alias: string): RawBuilder<boolean> => sql<boolean>`(${sql.ref(`${alias}.level`)} = 'COUNTY'
  or (${sql.ref(`${alias}.level`)} = 'PREFECTURE'
    and exists (select from areas.area town where town.parent_code = ${sql.ref(`${alias}.code`)} and town.level = 'TOWNSHIP')))`
