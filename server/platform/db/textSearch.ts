/** Text search through indexes of characters and their pairs, which need no extension. */
import type { Context } from './context.ts'
import { type RawBuilder, sql } from './database.ts'

/** SQL: case-insensitive substring match. Uses an index on `platform.grams` of exactly this expression, if one exists. */
export const contains = (text: RawBuilder<unknown>, searchText: string): RawBuilder<boolean> =>
  sql<boolean>`(position(lower(${searchText}) in lower(${text})) > 0 and platform.grams(${text}) @> platform.sought(${searchText}))`

/** Each word is a list of its synonyms. They hold only Chinese characters, lower-case letters and digits. */
type Words = readonly (readonly string[])[]

export interface TextMatch {
  required: Words
  /** These only order the rows. */
  optional: Words
  /** If few rows have all required words, some of these suffice. Leave out single characters: they match too many rows to be fast. */
  keywords?: Words
  /** The last resort in a text: two of these single characters. Give at most six. */
  characters?: readonly string[]
}

/** Rows of each tier of `selectCandidates`. */
const candidatesPerTier = 12
/** A tier is ordered among this many matches, so that a common word does not read the whole table. */
const maxMatches = 200

/** Returns the `tsquery` that finds a normalized word in a `platform.search_vector`. */
export function toPairQuery(word: string): string {
  const characters = Array.from(word)
  const pairs = characters.length === 1 ? characters : characters.slice(1).map((second, n) => `${characters[n]}${second}`)
  return pairs.join('&')
}

/** Returns the `tsquery` that finds any synonym. One that contains another is left out, because the shorter finds it too. */
function toQuery(synonyms: readonly string[]): string {
  const shortest = synonyms.filter((word) => !synonyms.some((other) => other !== word && word.includes(other)))
  return `(${shortest.map(toPairQuery).join('|')})`
}

/** Returns the `tsquery` that needs at least `count` of the queries. */
function atLeast(count: number, queries: readonly string[]): string {
  if (count === 1 || count === queries.length) return `(${queries.join(count === 1 ? '|' : '&')})`
  const [first, ...rest] = queries
  return `(${first}&${atLeast(count - 1, rest)}|${atLeast(count, rest)})`
}

/**
 * Selects up to 23 rows for the caller to rank: those with all words in the title, with all in the text, and with two keywords.
 * The table needs `id`, and GIN indexes on `title_vector` and `text_vector`, made by `platform.search_vector`.
 * @param source `from` is the table with its alias; `order` says which rows are preferred within a tier; `columns` must include `id`
 * @param partialIn where the keywords are looked for; the text costs several times as much, and one keyword or two characters suffice as a last resort
 */
export async function selectCandidates<Row extends { id: string }>(
  ctx: Context,
  match: TextMatch,
  { columns, from, where, order }: Record<'columns' | 'from' | 'where' | 'order', RawBuilder<unknown>>,
  partialIn: 'title' | 'text' = 'title',
): Promise<Row[]> {
  if (match.required.length === 0) return []
  const words = match.required.map(toQuery)
  const optionalWords = match.optional.map(toQuery)
  const keywords = match.keywords?.map(toQuery) ?? []
  const allWords = [...new Set([...words, ...optionalWords, ...keywords])]
  const tiers = [
    { vector: 'title_vector', query: words.join('&'), preferred: optionalWords },
    { vector: 'text_vector', query: words.join('&'), preferred: optionalWords },
  ]
  for (const count of partialIn === 'text' ? [2, 1] : [2])
    if (words.length > count && keywords.length >= count)
      tiers.push({ vector: `${partialIn}_vector`, query: atLeast(count, keywords), preferred: allWords })
  const { characters = [] } = match
  if (partialIn === 'text' && characters.length >= 2)
    tiers.push({ vector: 'text_vector', query: atLeast(2, characters), preferred: [...new Set([...allWords, ...characters])] })
  const rows = new Map<string, Row>()
  for (const tier of tiers) {
    if (rows.size >= candidatesPerTier) break
    const matches = tier.preferred.map((word) => sql`(text_vector @@ ${word}::tsquery)::int`)
    const byMatches = matches.length === 0 ? sql`` : sql`${sql.join(matches, sql` + `)} desc,`
    const found = await ctx.query(sql<Row>`
      select ${columns} from ${from} where id = any(array(
        select id from ${from} where ${sql.id(tier.vector)} @@ ${tier.query}::tsquery and ${where} limit ${maxMatches}))
        and ${where}
      order by ${byMatches} ${order} limit ${candidatesPerTier}`)
    for (const row of found) rows.set(row.id, row)
  }
  return [...rows.values()]
}
