/** Year-end assessment page (年终考核) for the person responsible for an assessed unit. Lazy-loaded. */
import { Link, useLocation, useParams } from 'wouter'
import { AssessedPage } from '../../../../shared/appraisal/assessments/assessed/AssessedPage.tsx'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { postHasPermission } from '../../../party-life/meetings/meeting/gathering.ts'
import { Page } from '../../../ui/Page.tsx'

export function UnitAssessment() {
  const t = useT()
  const { post } = useSession()
  const { sessionId } = useParams<{ sessionId?: string }>()
  const [, navigate] = useLocation()
  return (
    <Page title={t('mobile.assessed')} back="/">
      {post !== null && postHasPermission(post, 'answer:assessment', post.organisationId) ? (
        <AssessedPage
          organisationId={post.organisationId}
          sessionId={sessionId}
          onChoose={(id) => navigate(`/assessed/${id}`, { replace: true })}
          renderCase={(caseId, label, step) => (
            <Link href={`/cases/${caseId}?of=${post.organisationId}${step ? `&step=${step}` : ''}`}>{label}</Link>
          )}
        />
      ) : (
        <p className="nothing">{t('schemes.standing.notForPost')}</p>
      )}
    </Page>
  )
}
