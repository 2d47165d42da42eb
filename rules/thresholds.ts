/** Parses and evaluates rule thresholds such as `present*5>=eligible*4`, using only integers. */
import { toChineseNumeral } from './cite.ts'
import { type LocalizedText, type RuleContext, ruleString } from './rule.ts'

/** The condition part × `per` ≥ total × `share`, or > if `strict`. */
export interface Threshold {
  strict: boolean
  per: number
  share: number
}

/**
 * Parses a threshold parameter of a rule.
 * @throws Error if the parameter is missing or malformed
 */
export function parseThreshold(ruleId: string, name: string, when: RuleContext): Threshold {
  const test = ruleString(ruleId, name, when)
  const match = /^[a-z]+(?:\*(\d+))?(>=|>)[a-z]+(?:\*(\d+))?$/.exec(test)
  if (match === null) throw new Error(`${ruleId} has a test that cannot be read: ${test}`)
  return { strict: match[2] === '>', per: Number(match[1] ?? 1), share: Number(match[3] ?? 1) }
}

/** Returns the smallest count that meets the threshold. It is at least 1, because a decision needs at least one person. */
export function minimumFor(total: number, { strict, per, share }: Threshold): number {
  const product = total * share
  const floor = (product - (product % per)) / per
  return Math.max(1, strict || product % per !== 0 ? floor + 1 : floor)
}

/** Formats a threshold as 半数以上, 超过半数 or 五分之四以上. */
export function formatThreshold({ strict, per, share }: Threshold): LocalizedText {
  const [zh, en] =
    per === 2 && share === 1 ? ['半数', 'half'] : [`${toChineseNumeral(per)}分之${toChineseNumeral(share)}`, `${share}/${per}`]
  return strict ? { zh: `超过${zh}`, en: `more than ${en}` } : { zh: `${zh}以上`, en: `at least ${en}` }
}

/** Formats the comparison so that a user can check it: 7×2≥11. */
export function formatComparison(part: number, total: number, { strict, per, share }: Threshold): string {
  const [left, right] = [part * per, total * share]
  const met = strict ? left > right : left >= right
  const sign = strict ? (met ? '＞' : '≤') : met ? '≥' : '＜'
  const side = (n: number, by: number) => (by === 1 ? `${n}` : `${n}×${by}`)
  return `${side(part, per)}${sign}${side(total, share)}`
}
