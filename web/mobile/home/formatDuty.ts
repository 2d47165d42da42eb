/** Formats a duty for the home page. The same text is displayed and read aloud. */
import { dutyName } from '../../shared/party-life/duties/ruleName.ts'
import { type Duty, isReviewDuty, type suggestDutyAction } from '../../shared/party-life/duties/duties.ts'
import type { Language, useLocalize, useT } from '../../shared/i18n.ts'
import { formatShortDay } from '../ui/days.ts'
import { periodName } from '../../shared/period.ts'

interface Translators {
  t: ReturnType<typeof useT>
  say: ReturnType<typeof useLocalize>
  language: Language
}

export function formatDuty(duty: Duty, suggestion: ReturnType<typeof suggestDutyAction>, { t, say, language }: Translators) {
  const name = dutyName(duty, t)
  const day = formatShortDay(duty.periodEnd, language)
  return {
    title:
      suggestion === undefined
        ? name
        : t('mobile.duty.lacking', { period: periodName(duty.period, t), count: duty.required - duty.done, name }),
    by: duty.period === '-' ? '' : t(duty.state === 'MISSED' ? 'mobile.duty.was' : 'mobile.duty.by', { day }),
    how: isReviewDuty(duty)
      ? t('shared.dutyWay.review')
      : suggestion === undefined || suggestion.how === 'PLAN'
        ? say(duty.why)
        : t(`shared.dutyWay.${suggestion.how}`, {
            day: formatShortDay(suggestion.gathering.day, language),
            title: suggestion.gathering.title,
          }),
  }
}
