import { getGathering } from '#contract/party-life/meetings'
import { getOverview } from '#contract/portal/overview'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Failed, Loading } from '../../shared/states.tsx'
import { ScreenFooter } from '../ScreenFooter.tsx'
import { ScreenHeader } from '../overview/ScreenHeader.tsx'
import { buildBreadcrumbs } from '../overview/breadcrumbs.ts'
import { useLiveUpdates } from '../overview/useLiveUpdates.ts'
import { useKeyboardNavigation } from '../steer/useKeyboardNavigation.ts'
import { useScreenNavigate } from '../steer/ScreenLink.tsx'
import { Gathering } from './Gathering.tsx'

/** Also poll, so that a stalled event stream does not leave old data on the screen. */
const refetchMilliseconds = 30_000

interface GatheringPageProps {
  post: Post
  organisationId: string
  gatheringId: string
}

/** Live view of one gathering, the last level of the drill-down. Esc returns to its branch. */
export function GatheringPage({ post, organisationId, gatheringId }: GatheringPageProps) {
  const navigate = useScreenNavigate()
  const branch = useOperation(getOverview, { params: { organisationId } })
  const record = useOperation(getGathering, { params: { organisationId, gatheringId } }, { refetchInterval: refetchMilliseconds })
  useLiveUpdates(
    organisationId,
    () => record.refetch(),
    () => {},
  )
  useKeyboardNavigation(() => navigate(`/o/${organisationId}`, gatheringId))
  const trail = buildBreadcrumbs(post, organisationId, branch.data)
  return (
    <div className="board">
      <ScreenHeader
        trail={trail}
        leaf={record.data && { id: gatheringId, name: record.data.title }}
        freshness={record.data ? { at: record.dataUpdatedAt, lagMilliseconds: 0, broken: record.isError } : null}
      />
      {record.data === undefined ? (
        <main className="notice">{record.error ? <Failed problem={record.error} retry={() => void record.refetch()} /> : <Loading />}</main>
      ) : (
        <main className="record" data-testid="record">
          <Gathering record={record.data} />
        </main>
      )}
      <ScreenFooter />
    </div>
  )
}
