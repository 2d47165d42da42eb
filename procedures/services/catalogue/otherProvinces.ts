/** Some built-in items cite Yunnan regulations, which do not apply in other provinces. */
import type { Item } from '../item.ts'

const isYunnan = (law: string): boolean => law.startsWith('云南省')
const toConfirm = '本省相关规定（待确认）'
const replace = (law: string): string => (isYunnan(law) ? toConfirm : law)

/**
 * Adapts an item that cites a Yunnan regulation: replaces the citation with a placeholder, and suspends the item until an administrator has
 * checked it.
 */
export function outsideYunnan(item: Item): Item {
  if (!item.basis.some(isYunnan)) return item
  return {
    ...item,
    status: 'SUSPENDED',
    basis: [...new Set(item.basis.map(replace))],
    conditions: item.conditions.map((condition) => ({ ...condition, basis: replace(condition.basis) })),
    papers: item.papers.map((paper) => ({ ...paper, basis: replace(paper.basis) })),
    ...(item.fee && { fee: { ...item.fee, basis: replace(item.fee.basis) } }),
  }
}
