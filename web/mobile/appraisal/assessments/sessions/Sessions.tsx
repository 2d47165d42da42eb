/** Assessment page (考核) for an expert: the list of their sessions, or the room of one session. */
import { holds } from '#contract/roles'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { SessionList } from '../../../../shared/appraisal/assessments/sessions/SessionList.tsx'
import { SessionRoom } from '../../../../shared/appraisal/assessments/sessions/SessionRoom.tsx'
import { Page } from '../../../ui/Page.tsx'

export function Sessions({ sessionId }: { sessionId?: string }) {
  const t = useT()
  const { post } = useSession()
  const organisationId = post !== null && holds(post.role, 'score:assessment', true) ? post.organisationId : undefined
  return (
    <Page title={t(sessionId === undefined ? 'mobile.tabs.assessment' : 'sessions.own.title')} {...(sessionId && { back: '/sessions' })}>
      {organisationId === undefined ? (
        <p className="nothing">{t('sessions.list.notForPost')}</p>
      ) : sessionId === undefined ? (
        <SessionList organisationId={organisationId} hrefOf={(id) => `/sessions/${id}`} />
      ) : (
        <SessionRoom params={{ organisationId, sessionId }} />
      )}
    </Page>
  )
}
