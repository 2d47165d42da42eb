/** 我的考核安排 on the phone. Fetched when it is first opened. */
import { listMyAssessing } from '#contract/panels'
import { Diary } from '../../shared/panels/Diary.tsx'
import { useT } from '../../shared/panels/words.ts'
import { useOperation } from '../../shared/query.ts'
import { Asked } from '../parts/Asked.tsx'
import { Page } from '../parts/Page.tsx'

export function Assessing() {
  const t = useT()
  return (
    <Page title={t('mobile.assessing')} back="/">
      <Asked asked={useOperation(listMyAssessing, {})}>{(mine) => <Diary {...mine} />}</Asked>
    </Page>
  )
}
