import { segmentKinds } from '#contract/party-life/meetings'
import type { Duty } from './duties.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { periodNameWithYear } from '../../period.ts'

type NamedDuty = Pick<Duty, 'ruleName' | 'shortName' | 'kind'>

/** Returns a duty's short name: the kind of gathering that meets it, or else its own. A removed rule has only `ruleName`. */
export const dutyName = ({ ruleName, shortName, kind }: NamedDuty, t: ReturnType<typeof useT>): string =>
  kind === null ? (shortName ? t(shortName) : ruleName) : t(segmentKinds.words[kind])

/** Formats an unmet duty, such as 2026年9月主题党日未按期完成。 It names the same state as the duty list. */
export const formatUnmetDuty = (duty: NamedDuty & Pick<Duty, 'period' | 'state' | 'stateName'>, t: ReturnType<typeof useT>): string =>
  t(`shared.lacking.${duty.period === '-' ? 'standing' : duty.state === 'MISSED' ? 'since' : duty.stateName ? 'toRecord' : 'yet'}`, {
    period: periodNameWithYear(duty.period, t),
    name: dutyName(duty, t),
  })

/** Returns a function that names a duty. Rule names exist only in Chinese, so other languages use the kind of gathering where possible. */
export function useRuleName(): (duty: NamedDuty) => string {
  const t = useT()
  const language = useLanguage()
  return (duty) => (language === 'zh' && duty.kind !== null ? duty.ruleName : dutyName(duty, t))
}
