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
  // Chinese puts words between a verb and its object: 交党费 also finds 交多少党费.
  const characters = text.match(/\p{Script=Han}/gu) ?? []
  const split = characters.length > 2 ? entries.filter(({ question }) => new RegExp(characters.join('.{0,3}')).test(question.zh)) : []
  if (exact.length + split.length > 0) return [...new Set([...exact, ...split])]
  const pairs = Array.from(text.matchAll(/(?=(\p{Script=Han}{2}))/gu), ([, pair = '']) => pair)
  const counts = entries.map((entry) => pairs.filter((pair) => textOf(entry).includes(pair)).length)
  const best = Math.max(1, ...counts)
  return entries.filter((_, n) => (counts[n] ?? 0) >= best)
}
