/**
 * Stroke order (姓氏笔画) of names on a ballot (ELEC-ORDER). The `zh-u-co-stroke` collation uses radicals and other character forms, so
 * it wrongly puts 王 after 文 and 邓 after 白. It is only the fallback for characters missing from the table.
 */
import strokes from './strokes.json' with { type: 'json' }

let strokeRanks: Map<string, number> | undefined

function strokeRankOf(character: string): number {
  strokeRanks ??= new Map(Array.from(strokes.byStrokes.join(''), (one, n) => [one, n]))
  const known = strokeRanks.get(character)
  if (known !== undefined) return known
  const { compare } = new Intl.Collator('zh-u-co-stroke')
  const before = [...strokeRanks.keys()].filter((one) => compare(one, character) < 0)
  const nearest = before.reduce((last, one) => (compare(last, one) < 0 ? one : last), before[0] ?? '')
  const rank = Math.floor(strokeRanks.get(nearest) ?? -1) + 0.5
  strokeRanks.set(character, rank)
  return rank
}

/**
 * Compares names by the strokes of the first character. On a tie, two-character names come first, then the other characters decide. Text in
 * brackets is compared last.
 */
export function compareByStrokes(one: string, other: string): number {
  const [a = [], b = []] = [one, other].map((name) => {
    const [first = 0, ...rest] = Array.from(name.replace(/（.*|[^\p{L}]/gu, ''), strokeRankOf)
    return [first, Math.min(rest.length, 2), ...rest]
  })
  const differs = a.map((rank, n) => rank - (b[n] ?? -1)).find((difference) => difference !== 0)
  return differs ?? (a.length - b.length || one.localeCompare(other, 'zh', { numeric: true }))
}
