/** The user's assessment schedule (我的考核安排). Lazy-loaded. */
import { listMyAssessing } from '#contract/appraisal/panels'
import { MyAssessmentSchedule } from '../../../../shared/appraisal/assessments/panels/MyAssessmentSchedule.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Page } from '../../../ui/Page.tsx'

export function AssessmentSchedulePage() {
  const t = useT()
  return (
    <Page title={t('mobile.assessing')} back="/">
      <QueryBoundary request={useOperation(listMyAssessing, {})}>{(schedule) => <MyAssessmentSchedule {...schedule} />}</QueryBoundary>
    </Page>
  )
}
