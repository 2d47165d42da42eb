/** The experts' desk (专家席), and the page that lists the user's own assessment assignments. */
import { getDesk, listMyAssessing } from '#contract/appraisal/panels'
import { Desk, deskMilliseconds } from '../../../../shared/appraisal/assessments/panels/Desk.tsx'
import { Diary } from '../../../../shared/appraisal/assessments/panels/Diary.tsx'
import { useT } from '../../../../shared/appraisal/assessments/panels/translations.ts'
import { useOperation } from '../../../../shared/query.ts'
import { type Chosen, WithAssessment } from '../Chosen.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'

export function DeskPage() {
  const t = useT()
  const toScreen = (
    <a className="link toolbar-end" href="/screen/desk" target="_blank" rel="noreferrer">
      {t('panels.desk.onScreen')}
    </a>
  )
  return <WithAssessment tools={toScreen}>{({ params }) => <Now params={params} />}</WithAssessment>
}

function Now({ params }: Pick<Chosen, 'params'>) {
  const request = useOperation(getDesk, { params }, { refetchInterval: deskMilliseconds })
  return <QueryBoundary asked={request}>{(desk) => <Desk params={params} desk={desk} />}</QueryBoundary>
}

export const DiaryPage = () => <QueryBoundary asked={useOperation(listMyAssessing, {})}>{(mine) => <Diary {...mine} />}</QueryBoundary>
