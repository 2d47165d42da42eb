/** The experts' desk (专家席), and the page that lists the user's own assessment assignments. */
import { getDesk, listMyAssessing } from '#contract/appraisal/panels'
import { MonitoringDesk, deskPollMilliseconds } from '../../../../shared/appraisal/assessments/panels/MonitoringDesk.tsx'
import { MyAssessmentSchedule } from '../../../../shared/appraisal/assessments/panels/MyAssessmentSchedule.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useOperation } from '../../../../shared/query.ts'
import { type SelectedAssessment, WithAssessment } from '../WithAssessment.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'

export function DeskPage() {
  const t = useT()
  const toScreen = (
    <a className="link toolbar-end" href="/screen/desk" target="_blank" rel="noreferrer">
      {t('panels.desk.onScreen')}
    </a>
  )
  return <WithAssessment tools={toScreen}>{({ params }) => <LiveDesk params={params} />}</WithAssessment>
}

function LiveDesk({ params }: Pick<SelectedAssessment, 'params'>) {
  const request = useOperation(getDesk, { params }, { refetchInterval: deskPollMilliseconds })
  return <QueryBoundary request={request}>{(desk) => <MonitoringDesk params={params} desk={desk} />}</QueryBoundary>
}

export const DiaryPage = () => (
  <QueryBoundary request={useOperation(listMyAssessing, {})}>{(assignments) => <MyAssessmentSchedule {...assignments} />}</QueryBoundary>
)
