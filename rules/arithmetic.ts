/** Parses and evaluates rule thresholds such as `present*5>=eligible*4`, using only integers. */
import { inChinese } from './cite.ts'
import { type LocalizedText, type RuleContext, wording } from './rule.ts'

/** The condition part × `per` ≥ total × `share`, or > if `strict`. */
export interface Fraction {
  strict: boolean
  per: number
  share: number
}

/**
 * Parses a threshold parameter of a rule.
 * @throws Error if the parameter is missing or malformed
 */
export function fractionOf(ruleId: string, name: string, when: RuleContext): Fraction {
  const test = wording(ruleId, name, when)
  const match = /^[a-z]+(?:\*(\d+))?(>=|>)[a-z]+(?:\*(\d+))?$/.exec(test)
  if (match === null) throw new Error(`${ruleId} has a test that cannot be read: ${test}`)
  return { strict: match[2] === '>', per: Number(match[1] ?? 1), share: Number(match[3] ?? 1) }
}

/** Returns the smallest count that meets the threshold. It is at least 1, because a decision needs at least one person. */
export function leastOf(whole: number, { strict, per, share }: Fraction): number {
  const product = whole * share
  const floor = (product - (product % per)) / per
  return Math.max(1, strict || product % per !== 0 ? floor + 1 : floor)
}

/** Formats a threshold as 半数以上, 超过半数 or 五分之四以上. */
export function inWords({ strict, per, share }: Fraction): LocalizedText {
  const [zh, en] = per === 2 && share === 1 ? ['半数', 'half'] : [`${inChinese(per)}分之${inChinese(share)}`, `${share}/${per}`]
  return strict ? { zh: `超过${zh}`, en: `more than ${en}` } : { zh: `${zh}以上`, en: `at least ${en}` }
}

/** Formats the comparison so that a user can check it: 7×2≥11. */
export function inSigns(part: number, whole: number, { strict, per, share }: Fraction): string {
  const [left, right] = [part * per, whole * share]
  const met = strict ? left > right : left >= right
  const sign = strict ? (met ? '＞' : '≤') : met ? '≥' : '＜'
  const side = (n: number, by: number) => (by === 1 ? `${n}` : `${n}×${by}`)
  return `${side(part, per)}${sign}${side(whole, share)}`
}
