/** Examples fill the catalogue up to the province's size, so that lists, search and import meet it. Nobody may rely on one. */
import { count, nationalDefault, type LocalizedText } from '#rules'
import type { Written } from '../item.ts'

const marked = ({ zh, en }: LocalizedText, n: number): LocalizedText => ({ zh: `${zh}（示例${n}）`, en: `${en} (example ${n})` })

/** What it issues is marked too and has a key of its own, so that it never passes for the real paper. */
function exampleOf(parent: Written, n: number): Written {
  const { basicCode: _, result, ...same } = parent
  return {
    ...same,
    code: `x-${parent.code}-${n}`,
    name: marked(parent.name, n),
    ...(result && { result: { ...result, key: `x-${result.key}-${n}`, name: marked(result.name, n) } }),
  }
}

/**
 * As many as the written items lack of the number in rule SVC-CATALOGUE-YN: a first example of each, then a second, and so on. `x-homestead-7` is always the
 * seventh of `homestead`. When more items are written, the examples with the highest numbers make room.
 */
export function examplesOf(written: readonly Written[]): Written[] {
  const lacking = Math.max(0, count('SVC-CATALOGUE-YN', 'items', nationalDefault) - written.length)
  const rounds = written.length === 0 ? 0 : Math.ceil(lacking / written.length)
  return Array.from({ length: rounds }, (_, round) => written.map((parent) => exampleOf(parent, round + 1)))
    .flat()
    .slice(0, lacking)
}
