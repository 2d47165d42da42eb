import { segmentKinds } from '#contract/party-life/meetings'
import type { Duty } from './duties.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { periodInYear } from '../../period.ts'

type Named = Pick<Duty, 'ruleName' | 'kind'>

/** Returns a duty's short name: the kind of gathering that meets it, or else the rule's name. */
export const dutyName = ({ ruleName, kind }: Named, t: ReturnType<typeof useT>): string =>
  kind === null ? ruleName : t(segmentKinds.words[kind])

/**
 * Formats an unmet duty, such as 2026年9月的主题党日没有办成。 Before the deadline it ends in 还没有办。
 * @param today `YYYY-MM-DD`
 */
export const lackInWords = (duty: Named & { period: string; periodEnd: string }, today: string, t: ReturnType<typeof useT>): string =>
  t(duty.periodEnd < today ? 'shared.lacking.since' : 'shared.lacking.yet', {
    period: periodInYear(duty.period, t),
    name: dutyName(duty, t),
  })

/** Returns a function that names a duty. Rule names exist only in Chinese, so other languages use the kind of gathering where possible. */
export function useRuleName(): (of: Named) => string {
  const t = useT()
  const language = useLanguage()
  return (of) => (language === 'zh' ? of.ruleName : dutyName(of, t))
}
