/** Turns typed pinyin into a pattern of Chinese characters, so that a name is found by every reading and needs no stored spelling. */
import { loadPinyin } from '../runtime/libraries.ts'

/** Longer pinyin is no name. */
const maxLetters = 40
/** Each initial stands for up to 3,000 characters, and adds about 15 ms to PostgreSQL's compilation of the pattern. */
const maxInitials = 8
/** xian is also xi'an. Only this many ways to split the letters are tried, those with the fewest syllables. */
const maxSplits = 4
const maxSyllableLength = 6
/** The interjections m, n and ng would split nearly every word in further ways. */
const isSyllable = (reading: string): boolean => /^[a-z]*[aeiouv][a-z]*$/.test(reading)

let charactersBySyllable: Map<string, string[]> | undefined

/** Covers the CJK Unified Ideographs and their Extension A. */
function loadSyllables(): Map<string, string[]> {
  if (charactersBySyllable !== undefined) return charactersBySyllable
  const characters = Array.from({ length: 0xa000 - 0x3400 }, (_, n) => String.fromCodePoint(0x3400 + n))
  const readings = loadPinyin().polyphonic(characters.join(''), { toneType: 'none', type: 'array', v: true })
  const pairs = characters.flatMap((character, n) => (readings[n] ?? []).filter(isSyllable).map((syllable) => ({ syllable, character })))
  const groups = Map.groupBy(pairs, ({ syllable }) => syllable)
  charactersBySyllable = new Map(groups.entries().map(([syllable, group]) => [syllable, group.map(({ character }) => character)]))
  return charactersBySyllable
}

/** Writes pinyin as it is stored: in half width, without apostrophes, and with v for ü and for the passport spelling lyu. Other text stays. */
export const normalizeTypedPinyin = (typed: string): string =>
  typed
    .replaceAll(/[Ａ-Ｚａ-ｚ]/g, (letter) => letter.normalize('NFKC'))
    .replaceAll(/([ln])ü/gi, '$1v')
    .replace(/^(l)yu/i, '$1v')
    .replaceAll(/(?<=[a-z])['’＇](?=[a-z])/gi, '')

const listSyllablesStartingWith = (letters: string): string[] => [...loadSyllables().keys()].filter((one) => one.startsWith(letters))

/** For each character of a name, the syllables that it may have. */
type Spelling = string[][]

/** The last syllable may be incomplete, because the user is still typing. */
function splitIntoSyllables(letters: string): Spelling[] {
  const splitsFrom: Spelling[][] = []
  for (let start = letters.length - 1; start >= 0; start--) {
    const last = listSyllablesStartingWith(letters.slice(start))
    const splits: Spelling[] = last.length === 0 ? [] : [[last]]
    for (let end = start + 1; end <= start + maxSyllableLength && end < letters.length; end++) {
      const typed = letters.slice(start, end)
      const syllable = typed.replace(/^([ln])ue$/, '$1ve')
      if (loadSyllables().has(syllable)) splits.push(...(splitsFrom[end] ?? []).map((rest) => [[syllable], ...rest]))
    }
    splitsFrom[start] = splits.toSorted((a, b) => a.length - b.length).slice(0, maxSplits)
  }
  return splitsFrom[0] ?? []
}

function readAsInitials(letters: string): Spelling[] {
  const spelling = Array.from(letters, listSyllablesStartingWith)
  return letters.length <= maxInitials && spelling.every((syllables) => syllables.length > 0) ? [spelling] : []
}

const toCharacterClass = (syllables: readonly string[]): string =>
  `[${[...new Set(syllables.flatMap((syllable) => loadSyllables().get(syllable) ?? []))].toSorted().join('')}]`

/**
 * Returns a regular expression, valid in PostgreSQL and JavaScript, for the characters that the search spells: zhangyue and zy find 张乐.
 * @param options `initials: false` suits a table with stored initials, whose index is faster
 * @returns undefined unless the search is pinyin or initials
 */
export function toPinyinPattern(search: string, { initials = true } = {}): string | undefined {
  const letters = normalizeTypedPinyin(search.replaceAll(/\s/g, '')).toLowerCase()
  if (letters.length > maxLetters || !/^[a-z]+$/.test(letters)) return undefined
  const splits = splitIntoSyllables(letters)
  // Four letters or more that read as pinyin, such as zhang, are hardly initials.
  const mayBeInitials = initials && letters.length > 1 && (letters.length < 4 || splits.length === 0)
  const spellings = [...splits, ...(mayBeInitials ? readAsInitials(letters) : [])]
  // The dot is that of names such as 买买提·艾力.
  const patterns = spellings.map((spelling) => spelling.map(toCharacterClass).join('[·•・]?'))
  return patterns.length === 0 ? undefined : `(?:${patterns.join('|')})`
}
