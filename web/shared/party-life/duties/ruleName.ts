import { segmentKinds } from '#contract/party-life/meetings'
import type { Duty } from './duties.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { periodInYear } from '../../period.ts'

type Named = Pick<Duty, 'ruleName' | 'kind'>

/** A duty in short: the kind of gathering that meets it; where none does, the rule's own words. */
export const dutyName = ({ ruleName, kind }: Named, t: ReturnType<typeof useT>): string =>
  kind === null ? ruleName : t(segmentKinds.words[kind])

/** 2026年9月的主题党日没有办成。 Or, while there is time: 还没有办。 @param today `YYYY-MM-DD` */
export const lackInWords = (duty: Named & { period: string; periodEnd: string }, today: string, t: ReturnType<typeof useT>): string =>
  t(duty.periodEnd < today ? 'shared.lacking.since' : 'shared.lacking.yet', {
    period: periodInYear(duty.period, t),
    name: dutyName(duty, t),
  })

/** What a duty is called: the rule's own words, which are Chinese; in another language what meets it, where a gathering does. */
export function useRuleName(): (of: Named) => string {
  const t = useT()
  const language = useLanguage()
  return (of) => (language === 'zh' ? of.ruleName : dutyName(of, t))
}
