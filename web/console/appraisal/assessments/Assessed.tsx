import { Link } from 'wouter'
import { AssessedPage } from '../../../shared/appraisal/assessments/assessed/AssessedPage.tsx'
import { useSession } from '../../../shared/session.tsx'
import { useUrlState } from '../../ui/urls.ts'

/** Shows the assessed unit's view of an assessment in the console. */
export function Assessed() {
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  return (
    <div className="page reading">
      <AssessedPage
        organisationId={organisationId}
        sessionId={address.get('session')}
        onChoose={(session) => address.set({ session })}
        renderCase={(caseId, label) => <Link href={`/cases?case=${caseId}`}>{label}</Link>}
      />
    </div>
  )
}
