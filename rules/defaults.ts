/** Identifies rule values without a verified source, which operators see as defaults to confirm. */
import { parametersOf } from './parameters.ts'
import { allRules, type Rule, type LocalizedText } from './rule.ts'

/**
 * Lists the national rules, the platform's own rules and this province's rules.
 * @param province two digits
 */
export const rulesOfProvince = (province: string): Rule[] => allRules().filter((each) => (each.province ?? province) === province)

/** Explains why a built-in rule's values are only defaults. Undefined if the source is verified or the rule has no values. */
export function defaultReason({ source, confidence, scope, params }: Rule): LocalizedText | undefined {
  if (parametersOf(params).length === 0) return undefined
  if (source === 'product') return { zh: '平台设定，无文件依据', en: 'Platform default with no policy basis' }
  if (scope === 'local-example') return { zh: '参照外地规定', en: 'Based on another region’s regulations' }
  if (confidence === 'conflict') return { zh: '各文件表述不一致', en: 'Source documents differ' }
  return confidence === 'confirmed' ? undefined : { zh: '未与文件原文核对', en: 'Not verified against the source text' }
}
