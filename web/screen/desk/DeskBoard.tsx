/** Command centre dashboard of the expert sessions (专家席) for the running assessment, or else the newest one. */
import { listAssessments } from '#contract/appraisal/assessments'
import { getDesk } from '#contract/appraisal/panels'
import { MonitoringDesk, deskPollMilliseconds } from '../../shared/appraisal/assessments/panels/MonitoringDesk.tsx'
import { useT } from '../../shared/appraisal/assessments/panels/translations.ts'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../shared/states.tsx'
import { BoardSwitcher } from '../BoardSwitcher.tsx'
import { ScreenFooter } from '../ScreenFooter.tsx'
import { ScreenHeader } from '../overview/ScreenHeader.tsx'
import './desk.css'

const refetchMilliseconds = 60_000

export function DeskBoard({ post }: { post: Post }) {
  const t = useT()
  const { organisationId, organisationName } = post
  const assessments = useOperation(listAssessments, { params: { organisationId } }, { refetchInterval: refetchMilliseconds })
  const assessment = assessments.data?.items.find(({ state }) => state === 'BEGUN') ?? assessments.data?.items[0]
  const params = { organisationId, assessmentId: assessment?.id ?? '' }
  const request = useOperation(getDesk, { params }, { enabled: assessment !== undefined, refetchInterval: deskPollMilliseconds })
  const problem = request.error ?? assessments.error
  const freshness = request.data ? { at: request.dataUpdatedAt, lagMilliseconds: 0, broken: problem !== null } : null
  const placeholder =
    assessments.data && !assessment ? <Empty text={t('panels.desk.none')} /> : problem ? <Failed problem={problem} /> : <Loading />
  return (
    <div className="board">
      <ScreenHeader trail={[{ id: organisationId, name: assessment?.title ?? organisationName }]} freshness={freshness}>
        <BoardSwitcher post={post} organisationId={organisationId} shown="desk" />
      </ScreenHeader>
      <main className="desk-board">{request.data ? <MonitoringDesk params={params} desk={request.data} /> : placeholder}</main>
      <ScreenFooter hint={false} />
    </div>
  )
}
