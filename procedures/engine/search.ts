/** Searches services by Chinese characters, pinyin or initials. Shared by the server, the phone and offline counters. */
import type { LocalizedText } from '#rules'

/** Converts to lower case and removes spaces and the apostrophes that an input method puts between syllables. */
const plain = (text: string) => text.replaceAll(/[\s'’]/g, '').toLowerCase()

export interface Findable {
  names: readonly string[]
  about: string
}

/**
 * Builds the search keys of one item. Cache the result when there are thousands of items.
 * @param spelt the name in pinyin and as initials, separated by spaces
 */
export const findable = (name: LocalizedText, about?: LocalizedText, spelt = ''): Findable => ({
  names: [name.zh, name.en, ...spelt.split(' ')].map(plain),
  about: plain(`${name.zh}|${name.en}|${about?.zh ?? ''}|${about?.en ?? ''}`),
})

/**
 * Returns matches ranked by: name starts with the query, name contains every word, description contains every word. Ties keep their order.
 */
export function findAmong<One>(all: readonly One[], typed: string, by: (one: One) => Findable): One[] {
  const [whole, words] = [plain(typed), typed.split(/\s+/).map(plain)]
  const [begin, hold, say]: [One[], One[], One[]] = [[], [], []]
  for (const one of all) {
    const { names, about } = by(one)
    if (names.some((name) => name.startsWith(whole))) begin.push(one)
    else if (words.every((word) => names.some((name) => name.includes(word)))) hold.push(one)
    else if (words.every((word) => about.includes(word))) say.push(one)
  }
  return [...begin, ...hold, ...say]
}
