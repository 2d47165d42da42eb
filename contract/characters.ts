/**
 * Counts and truncates text by whole characters. 𠮷 and emoji take two UTF-16 code units, and half of such a pair cannot be stored or
 * used in a name. Length limits count code points, like PostgreSQL's `length`.
 */

/** Created on first use, because loading its tables delays a page's start. */
let segmenter: Intl.Segmenter | undefined
const utf8 = new TextEncoder()

export const lengthOf = (text: string): number => Array.from(text).length
/** Returns the length in UTF-8 bytes, the unit of file systems and protocols. */
export const bytesOf = (text: string): number => utf8.encode(text).length

/** Firefox before 125 has no segmenter, and gets code points. */
function graphemesOf(text: string): Iterable<{ segment: string }> {
  if (!('Segmenter' in Intl)) return Array.from(text, (segment) => ({ segment }))
  segmenter ??= new Intl.Segmenter('zh', { granularity: 'grapheme' })
  return segmenter.segment(text)
}

/**
 * Truncates a text to at most `most` without splitting a grapheme (a user-visible character).
 * @param size measures text in the unit of `most`
 */
export function cut(text: string, most: number, size = lengthOf): string {
  let prefix = ''
  let used = 0
  for (const { segment } of graphemesOf(text)) {
    used += size(segment)
    if (used > most) break
    prefix += segment
  }
  return prefix
}
