/**
 * Generates example items that fill the catalogue to the province's size, so that lists, search and import run at full scale. They are not
 * real services.
 */
import { count, nationalDefault, type LocalizedText } from '#rules'
import type { Written } from '../item.ts'

const marked = ({ zh, en }: LocalizedText, n: number): LocalizedText => ({ zh: `${zh}（示例${n}）`, en: `${en} (example ${n})` })

/** Copies an item as an example. Its result is also labelled and gets a separate key, so it cannot be mistaken for the real document. */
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
 * Generates enough examples to reach the total in rule SVC-CATALOGUE-YN: a first copy of each item, then a second, and so on.
 * `x-homestead-7` is always the seventh copy of `homestead`. Adding real items removes the examples with the highest numbers.
 */
export function examplesOf(written: readonly Written[]): Written[] {
  const lacking = Math.max(0, count('SVC-CATALOGUE-YN', 'items', nationalDefault) - written.length)
  const rounds = written.length === 0 ? 0 : Math.ceil(lacking / written.length)
  return Array.from({ length: rounds }, (_, round) => written.map((parent) => exampleOf(parent, round + 1)))
    .flat()
    .slice(0, lacking)
}
