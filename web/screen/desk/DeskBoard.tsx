/** Command centre dashboard of the expert sessions (专家席) for the running assessment, or else the newest one. */
import { listAssessments } from '#contract/appraisal/assessments'
import { getDesk } from '#contract/appraisal/panels'
import { Desk, deskMilliseconds } from '../../shared/appraisal/assessments/panels/Desk.tsx'
import { useT } from '../../shared/appraisal/assessments/panels/translations.ts'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../shared/states.tsx'
import { Boards } from '../Boards.tsx'
import { Foot } from '../Foot.tsx'
import { Head } from '../overview/Head.tsx'
import './desk.css'

const lookMilliseconds = 60_000

export function DeskBoard({ post }: { post: Post }) {
  const t = useT()
  const { organisationId, organisationName } = post
  const held = useOperation(listAssessments, { params: { organisationId } }, { refetchInterval: lookMilliseconds })
  const assessment = held.data?.items.find(({ state }) => state === 'BEGUN') ?? held.data?.items[0]
  const params = { organisationId, assessmentId: assessment?.id ?? '' }
  const request = useOperation(getDesk, { params }, { enabled: assessment !== undefined, refetchInterval: deskMilliseconds })
  const problem = request.error ?? held.error
  const freshness = request.data ? { at: request.dataUpdatedAt, lagMilliseconds: 0, broken: problem !== null } : null
  const waiting = held.data && !assessment ? <Empty text={t('panels.desk.none')} /> : problem ? <Failed problem={problem} /> : <Loading />
  return (
    <div className="board">
      <Head trail={[{ id: organisationId, name: assessment?.title ?? organisationName }]} freshness={freshness}>
        <Boards post={post} organisationId={organisationId} shown="desk" />
      </Head>
      <main className="desk-board">{request.data ? <Desk params={params} desk={request.data} /> : waiting}</main>
      <Foot hint={false} />
    </div>
  )
}
