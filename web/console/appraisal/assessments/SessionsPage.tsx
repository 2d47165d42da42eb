/**
 * An expert's sessions, or the room of the session in the URL. Loading this module turns on offline storage for this computer, as at a
 * service counter.
 */
import { Link } from 'wouter'
import { useT } from '../../../shared/i18n.ts'
import { useOfflineSync } from '../../../shared/offline/useSync.ts'
import { useSession } from '../../../shared/session.tsx'
import { SessionList } from '../../../shared/appraisal/assessments/sessions/SessionList.tsx'
import { SessionRoom } from '../../../shared/appraisal/assessments/sessions/SessionRoom.tsx'
import { enableOfflineMode } from '../../core/cases/counter/offlineMode.ts'
import { useUrlState } from '../../ui/urls.ts'

enableOfflineMode()

export function SessionsPage() {
  const t = useT()
  const address = useUrlState()
  const sessionId = address.get('session')
  const organisationId = useSession().post?.organisationId ?? ''
  useOfflineSync()
  return (
    <div className="page stack">
      {sessionId === undefined ? (
        <SessionList organisationId={organisationId} hrefOf={(id) => `/sessions?session=${id}`} />
      ) : (
        <SessionRoom key={sessionId} params={{ organisationId, sessionId }}>
          <Link href="/sessions">{t('sessions.list.all')}</Link>
        </SessionRoom>
      )}
    </div>
  )
}
