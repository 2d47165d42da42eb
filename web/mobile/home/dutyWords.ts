/** Formats a duty for the home page. The same text is displayed and read aloud. */
import { dutyName } from '../../shared/party-life/duties/ruleName.ts'
import { type Duty, isReview, type wayOf } from '../../shared/party-life/duties/duties.ts'
import type { Language, useLocalize, useT } from '../../shared/i18n.ts'
import { showShortDay } from '../ui/days.ts'
import { periodName } from '../../shared/period.ts'

interface Speech {
  t: ReturnType<typeof useT>
  say: ReturnType<typeof useLocalize>
  language: Language
}

export function dutyWords(duty: Duty, way: ReturnType<typeof wayOf>, { t, say, language }: Speech) {
  const name = dutyName(duty, t)
  const day = showShortDay(duty.periodEnd, language)
  return {
    title:
      way === undefined ? name : t('mobile.duty.lacking', { period: periodName(duty.period, t), count: duty.required - duty.done, name }),
    by: duty.period === '-' ? '' : t(duty.state === 'MISSED' ? 'mobile.duty.was' : 'mobile.duty.by', { day }),
    how: isReview(duty)
      ? t('shared.dutyWay.review')
      : way === undefined || way.how === 'PLAN'
        ? say(duty.why)
        : t(`shared.dutyWay.${way.how}`, { day: showShortDay(way.gathering.day, language), title: way.gathering.title }),
  }
}
