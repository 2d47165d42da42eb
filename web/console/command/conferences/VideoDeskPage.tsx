/** The video desk (通讯录与视频): group calls and, for a post that runs assessments, their sessions. */
import { useLocation } from 'wouter'
import { useT } from '../../../shared/command/conferences/translations.ts'
import { useSession } from '../../../shared/session.tsx'
import { DeskPage } from '../../appraisal/assessments/panels/DeskPage.tsx'
import '../../appraisal/assessments/translations.ts'
import { usePermission } from '../../ui/permissions.ts'
import { TabLinks } from '../../ui/TabLinks.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { GroupCallDesk } from './GroupCallDesk.tsx'
import './videoDesk.css'

export function VideoDeskPage() {
  const t = useT()
  const [path] = useLocation()
  const runsAssessments = usePermission()('run:assessment', useSession().post?.organisationId)
  const showsAssessment = useUrlState().get('view') === 'assessment' && runsAssessments
  const links = [
    { key: 'calls', href: path, name: t('conferences.dispatch'), current: !showsAssessment },
    { key: 'assessment', href: `${path}?view=assessment`, name: t('conferences.assessment'), current: showsAssessment },
  ]
  return (
    <>
      {runsAssessments && <TabLinks isBar label={t('conferences.views')} links={links} />}
      {/* It stays mounted, so that a running call continues. */}
      <GroupCallDesk hidden={showsAssessment} />
      {showsAssessment && <DeskPage />}
    </>
  )
}
