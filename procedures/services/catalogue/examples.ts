/**
 * Generates example items that fill the catalogue to the province's size, so that tests of the catalogue run at full scale. They are not
 * real services.
 */
import { ruleInteger, nationalDefault, type LocalizedText } from '#rules'
import type { ItemDefinition } from '../item.ts'

const labelAsExample = ({ zh, en }: LocalizedText, n: number): LocalizedText => ({ zh: `${zh}（示例${n}）`, en: `${en} (example ${n})` })

/** Copies an item as an example. Its result is also labelled and gets a separate key, so it cannot be mistaken for the real document. */
function createExampleItem(original: ItemDefinition, n: number): ItemDefinition {
  const { basicCode: _, result, ...copiedFields } = original
  return {
    ...copiedFields,
    code: `x-${original.code}-${n}`,
    name: labelAsExample(original.name, n),
    ...(result && { result: { ...result, key: `x-${result.key}-${n}`, name: labelAsExample(result.name, n) } }),
  }
}

/**
 * Generates enough examples to reach the total in rule SVC-CATALOGUE-YN (YN: Yunnan): a first copy of each item,
 * then a second, and so on.
 * `x-homestead-7` is always the seventh copy of `homestead`. Adding real items removes the examples with the highest numbers.
 */
export function generateExampleItems(items: readonly ItemDefinition[]): ItemDefinition[] {
  const missingCount = Math.max(0, ruleInteger('SVC-CATALOGUE-YN', 'items', nationalDefault) - items.length)
  const rounds = items.length === 0 ? 0 : Math.ceil(missingCount / items.length)
  return Array.from({ length: rounds }, (_, round) => items.map((original) => createExampleItem(original, round + 1)))
    .flat()
    .slice(0, missingCount)
}
