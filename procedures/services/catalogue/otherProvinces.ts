/** Some built-in items cite Yunnan regulations, which do not apply in other provinces. */
import type { Item } from '../item.ts'

const isYunnanRegulation = (law: string): boolean => law.startsWith('云南省')
const placeholderBasis = '本省相关规定（待确认）'
const replaceYunnanBasis = (law: string): string => (isYunnanRegulation(law) ? placeholderBasis : law)

/**
 * Adapts an item that cites a Yunnan regulation: replaces the citation with a placeholder, and suspends the item until an administrator has
 * checked it.
 */
export function adaptForOtherProvince(item: Item): Item {
  if (!item.basis.some(isYunnanRegulation)) return item
  return {
    ...item,
    status: 'SUSPENDED',
    basis: [...new Set(item.basis.map(replaceYunnanBasis))],
    conditions: item.conditions.map((condition) => ({ ...condition, basis: replaceYunnanBasis(condition.basis) })),
    papers: item.papers.map((paper) => ({ ...paper, basis: replaceYunnanBasis(paper.basis) })),
    ...(item.fee && { fee: { ...item.fee, basis: replaceYunnanBasis(item.fee.basis) } }),
  }
}
