/**
 * Stroke order (姓氏笔画) of names on a ballot (ELEC-ORDER). The `zh-u-co-stroke` collation uses radicals and other character forms, so
 * it wrongly puts 王 after 文 and 邓 after 白. It is only the fallback for characters missing from the table.
 */
import strokes from './strokes.json' with { type: 'json' }

let places: Map<string, number> | undefined

function placeOf(character: string): number {
  places ??= new Map(Array.from(strokes.byStrokes.join(''), (one, n) => [one, n]))
  const known = places.get(character)
  if (known !== undefined) return known
  const { compare } = new Intl.Collator('zh-u-co-stroke')
  const before = [...places.keys()].filter((one) => compare(one, character) < 0)
  const nearest = before.reduce((last, one) => (compare(last, one) < 0 ? one : last), before[0] ?? '')
  const place = Math.floor(places.get(nearest) ?? -1) + 0.5
  places.set(character, place)
  return place
}

/**
 * Compares names by the strokes of the first character. On a tie, two-character names come first, then the other characters decide. Text in
 * brackets is compared last.
 */
export function byStrokes(one: string, other: string): number {
  const [a = [], b = []] = [one, other].map((name) => {
    const [first = 0, ...rest] = Array.from(name.replace(/（.*|[^\p{L}]/gu, ''), placeOf)
    return [first, Math.min(rest.length, 2), ...rest]
  })
  const differs = a.map((place, n) => place - (b[n] ?? -1)).find((difference) => difference !== 0)
  return differs ?? (a.length - b.length || one.localeCompare(other, 'zh', { numeric: true }))
}
