/** The user's assessment schedule (我的考核安排). Lazy-loaded. */
import { listMyAssessing } from '#contract/appraisal/panels'
import { Diary } from '../../../../shared/appraisal/assessments/panels/Diary.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useOperation } from '../../../../shared/query.ts'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Page } from '../../../ui/Page.tsx'

export function Assessing() {
  const t = useT()
  return (
    <Page title={t('mobile.assessing')} back="/">
      <QueryBoundary asked={useOperation(listMyAssessing, {})}>{(mine) => <Diary {...mine} />}</QueryBoundary>
    </Page>
  )
}
