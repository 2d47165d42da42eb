/** 专家席 on the console, and the page on which anybody finds their own part in an assessment. */
import { getDesk, listMyAssessing } from '#contract/panels'
import { Desk, deskMilliseconds } from '../../shared/panels/Desk.tsx'
import { Diary } from '../../shared/panels/Diary.tsx'
import { useT } from '../../shared/panels/words.ts'
import { useOperation } from '../../shared/query.ts'
import { type Chosen, WithAssessment } from '../assessments/Chosen.tsx'
import { Answer } from '../frame/Answer.tsx'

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
  const asked = useOperation(getDesk, { params }, { refetchInterval: deskMilliseconds })
  return <Answer asked={asked}>{(desk) => <Desk params={params} desk={desk} />}</Answer>
}

export const DiaryPage = () => <Answer asked={useOperation(listMyAssessing, {})}>{(mine) => <Diary {...mine} />}</Answer>
