/** Status bar at the top of the app: queued commands, data age and warnings. Hidden when online with nothing to report. */
import { Link } from 'wouter'
import { dayOf, showMoment, showTime } from '../../../shared/dates.ts'
import { type Language, useLanguage, useT } from '../../../shared/i18n.ts'
import { useKeeping, useSync } from '../../../shared/offline/useSync.ts'

type Words = ReturnType<typeof useT>

/** Formats a time today as 今天 08:12, and other times with the full date. */
export function showAsOf(moment: string, language: Language, t: Words): string {
  return dayOf(new Date(moment)) === dayOf(new Date())
    ? t('mobile.sync.today', { time: showTime(moment, language) })
    : showMoment(moment, language)
}

export function SyncStatusBar() {
  const t = useT()
  const language = useLanguage()
  useKeeping()
  const { waiting, told, asOf, reached, tight } = useSync()
  const age = asOf === null ? t('mobile.sync.never') : t('mobile.sync.asOf', { time: showAsOf(asOf, language, t) })
  const says = [
    ...(waiting.length > 0 ? [t(reached ? 'mobile.sync.sending' : 'mobile.sync.waiting', { count: waiting.length })] : []),
    ...(reached ? [] : waiting.length > 0 ? (asOf === null ? [] : [age]) : [t('mobile.sync.away'), age]),
    ...(told.length > 0 ? [t('mobile.sync.toRead', { count: told.length })] : []),
    ...(tight ? [t('mobile.sync.tight')] : []),
  ]
  if (says.length === 0) return null
  return (
    <p className="truth-line" role="status">
      <Link href="/sync">{says.join(t('mobile.sync.and'))}</Link>
    </p>
  )
}
