/** Status bar at the top of the app: queued commands, data age and warnings. Hidden when online with nothing to report. */
import { Link } from 'wouter'
import { dayOf, formatDateTime, formatTime } from '../../../shared/dates.ts'
import { type Language, useLanguage, useT } from '../../../shared/i18n.ts'
import { useOfflineSync, useSync } from '../../../shared/offline/useSync.ts'

type Translate = ReturnType<typeof useT>

/** Formats a time today as 今天 08:12, and other times with the full date. */
export function formatSyncTime(moment: string, language: Language, t: Translate): string {
  return dayOf(new Date(moment)) === dayOf(new Date())
    ? t('mobile.sync.today', { time: formatTime(moment, language) })
    : formatDateTime(moment, language)
}

export function SyncStatusBar() {
  const t = useT()
  const language = useLanguage()
  useOfflineSync()
  const { waiting, told, asOf, reached, isRetrying, isPersistent, tight } = useSync()
  const age = asOf === null ? t('mobile.sync.never') : t('mobile.sync.asOf', { time: formatSyncTime(asOf, language, t) })
  const progress = reached ? (isRetrying ? 'mobile.sync.retrying' : 'mobile.sync.sending') : 'mobile.sync.waiting'
  const messages = [
    ...(waiting.length > 0 ? [t(progress, { count: waiting.length })] : []),
    ...(reached ? [] : waiting.length > 0 ? (asOf === null ? [] : [age]) : [t('mobile.sync.away'), age]),
    ...(told.length > 0 ? [t('mobile.sync.toRead', { count: told.length })] : []),
    ...(waiting.length > 0 && (!reached || isRetrying) && !isPersistent ? [t('mobile.sync.mayBeCleared')] : []),
    ...(tight ? [t('mobile.sync.tight')] : []),
  ]
  if (messages.length === 0) return null
  return (
    <p className="truth-line" role="status">
      <Link href="/sync">{messages.join(t('mobile.sync.and'))}</Link>
    </p>
  )
}
