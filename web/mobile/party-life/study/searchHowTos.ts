import type { HowTo } from '#rules'

/**
 * Finds the answers that contain every word. If none does, the text is probably a whole Chinese question, which has no spaces; then the
 * answers that share the most pairs of characters with it are returned.
 */
export function searchHowTos(entries: readonly HowTo[], text: string): HowTo[] {
  const textOf = ({ question, answer, topic, keywords }: HowTo) =>
    [question.zh, question.en, answer.zh, answer.en, topic.zh, keywords].join(' ').toLowerCase()
  const words = text.toLowerCase().split(/\s+/)
  const exact = entries.filter((entry) => words.every((word) => textOf(entry).includes(word)))
  if (exact.length > 0) return exact
  const pairs = Array.from(text.matchAll(/(?=(\p{Script=Han}{2}))/gu), ([, pair = '']) => pair)
  const counts = entries.map((entry) => pairs.filter((pair) => textOf(entry).includes(pair)).length)
  const best = Math.max(1, ...counts)
  return entries.filter((_, n) => (counts[n] ?? 0) >= best)
}
