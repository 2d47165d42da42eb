/** Text filters for lists in memory, on the server and in the browser. The server's matcher adds pinyin and SQL. */
import { normalize } from '../normalize.ts'

export { normalize }

/** Splits a search at spaces and Chinese commas. A search of commas only is one word. */
export function splitSearch(search: string): string[] {
  const words = search.split(/[\s，、]+/).filter(Boolean)
  return words.length > 0 ? words : search.split(/\s+/).filter(Boolean)
}

/** Substring match that ignores width, case and punctuation. A number, a date or bare punctuation is matched as typed: 30.00 is not 300.00. */
export function containsText(text: string, search: string): boolean {
  if (text.toLowerCase().includes(search.toLowerCase())) return true
  const normalized = /^[\d.,:/*%-]+$/.test(search) ? '' : normalize(search)
  return normalized !== '' && normalize(text).includes(normalized)
}

/** Checks whether each word of the search is in one of the texts. An empty search matches. */
export const containsWords = (texts: readonly (string | undefined)[], search = ''): boolean =>
  splitSearch(search).every((word) => texts.some((text = '') => containsText(text, word)))
