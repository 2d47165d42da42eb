/** The text matcher of all lists: in SQL and in memory. It ignores width, case and punctuation. */
import { containsText, normalize, splitSearch } from '#search/text'
import { type RawBuilder, sql } from '../db/database.ts'
import { contains } from '../db/textSearch.ts'
import { toPinyinPattern } from './pinyin.ts'

type Sql = RawBuilder<unknown>

/** What a search reads of a row. */
export interface Searched<Text> {
  /** Names of people, places and units. These are also found by pinyin and initials, in every reading of a character. */
  names?: readonly Text[]
  /** Titles and other texts. Too many of them would match initials. */
  texts?: readonly Text[]
}

/** A search with more words is matched only as a whole, because each word reads the text again. */
const maxSearchWords = 6

/** A row matches if it has the whole search, or each of its words. */
function listAlternatives(search: string): string[][] {
  const words = splitSearch(search)
  return words.length === 1 || words.length > maxSearchWords ? [[search.trim()]] : [[search.trim()], words]
}

let variants: Map<string, string> | undefined

/** Returns the characters that `normalize` turns into this one, or into a text with it: a has A, ａ and ㏂. */
function findVariants(character: string): string {
  if (variants === undefined) {
    variants = new Map()
    for (let code = 0; code <= 0xffff; code++) {
      const variant = String.fromCodePoint(code)
      for (const plain of normalize(variant)) if (plain !== variant) variants.set(plain, (variants.get(plain) ?? '') + variant)
    }
  }
  return variants.get(character) ?? ''
}

/** SQL: substring match that also ignores width, punctuation and spaces. A plain number is matched as typed: 104 is not 10⁴ or 10.4. Uses no index. */
export function containsNormalized(text: Sql, searchText: string): RawBuilder<boolean> {
  const hasTyped = sql<boolean>`strpos(lower(${text}), lower(${searchText})) > 0`
  const normalized = /\D/.test(searchText) ? normalize(searchText) : ''
  const [character] = /[^a-z\d]/u.exec(normalized) ?? normalized
  if (character === undefined) return hasTyped
  // Normalizing takes ten times as long as looking for one character, which most rows lack.
  const others = findVariants(character)
  const hasCharacter = others === '' ? sql`strpos(${text}, ${character}) > 0` : sql`(${text}) ~ ${`[${character}${others}]`}`
  return sql`(${hasCharacter} and (${hasTyped} or strpos(platform.search_text(${text}), ${normalized}) > 0))`
}

const joinTexts = (texts: readonly Sql[]): Sql => (texts.length === 1 ? sql`(${texts[0]})` : sql`concat_ws(' ', ${sql.join(texts)})`)

/** SQL: does the row contain the search, or each of its words? An empty search matches. Reads every row; see `matchesIndexed`. */
export function matchesSearch({ names = [], texts = [] }: Searched<Sql>, search = ''): RawBuilder<boolean> {
  if (search.trim() === '') return sql`true`
  const hasWord = (word: string): Sql => {
    const hasText = containsNormalized(joinTexts([...names, ...texts]), word)
    const pattern = names.length === 0 ? undefined : toPinyinPattern(word)
    return pattern === undefined ? hasText : sql`(${hasText} or ${joinTexts(names)} ~ ${pattern})`
  }
  const alternatives = listAlternatives(search).map((words) => sql.join(words.map(hasWord), sql` and `))
  return sql`(${sql.join(alternatives, sql` or `)})`
}

/** Like `matchesSearch`, for rows in memory. Call it once for each search, not for each row. */
export function createMatcher(search = ''): (row: Searched<string | null | undefined>) => boolean {
  if (search.trim() === '') return () => true
  const alternatives = listAlternatives(search).map((words) =>
    words.map((word) => {
      const pattern = toPinyinPattern(word)
      return { word, pinyin: pattern === undefined ? undefined : new RegExp(pattern) }
    }),
  )
  return ({ names = [], texts = [] }) => {
    const [name, text] = [names.join(' '), [...names, ...texts].join(' ')]
    return alternatives.some((words) => words.every(({ word, pinyin }) => containsText(text, word) || pinyin?.test(name) === true))
  }
}

/** Returns the parts of a search to look up in an index of `platform.grams`, which holds a text with its width and punctuation. */
export const listIndexedParts = (search: string): string[] => search.match(/[\p{Script=Han}a-z\d]+/giu) ?? [search]

/**
 * Like `matchesSearch` for one text, through an index on `platform.grams` of exactly this expression. So it does not find a text that has
 * punctuation where the search has neither punctuation nor a space.
 */
export function matchesIndexed(text: Sql, search: string): RawBuilder<boolean> {
  const parts = listIndexedParts(search)
  const conditions = [
    ...parts.map((part) => contains(text, part)),
    ...(parts[0] === search ? [] : [matchesSearch({ texts: [text] }, search)]),
  ]
  return sql`(${sql.join(conditions, sql` and `)})`
}
