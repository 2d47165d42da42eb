import { useState } from 'react'
import { useQueryClient } from '@tanstack/react-query'
import { listDuties } from '#contract/party-life/duties'
import { listGatherings } from '#contract/party-life/meetings'
import { getOverview } from '#contract/portal/overview'
import { placeName } from '../../shared/directory/areas/placeName.ts'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../shared/states.tsx'
import { BoardSwitcher } from '../BoardSwitcher.tsx'
import { ScreenFooter } from '../ScreenFooter.tsx'
import { Gatherings } from '../gathering/Gatherings.tsx'
import { monthEnd, thisMonth } from '../gathering/month.ts'
import { useKeyboardNavigation } from '../steer/useKeyboardNavigation.ts'
import { useScreenNavigate } from '../steer/ScreenLink.tsx'
import { ChildTable } from './ChildTable.tsx'
import { Counters } from './Counters.tsx'
import { Duties } from './Duties.tsx'
import { Facts } from './Facts.tsx'
import { type Figure, type Overview, remainderOfMonth } from '../../shared/portal/overview/figures.ts'
import { ScreenHeader } from './ScreenHeader.tsx'
import { NeedsHelpList } from './NeedsHelpList.tsx'
import { ActivityFeed } from './ActivityFeed.tsx'
import { MonthChoice } from './MonthChoice.tsx'
import { isMonthly, type Metric } from './metrics.ts'
import { MetricPanel } from './MetricPanel.tsx'
import { TileLegend } from './TileLegend.tsx'
import { Tile } from './Tile.tsx'
import { maxTiles, TileMap } from './TileMap.tsx'
import { navigateToParent, buildBreadcrumbs } from './breadcrumbs.ts'
import { useActivityFeed } from './useActivityFeed.ts'
import { useLiveUpdates } from './useLiveUpdates.ts'
import { useChangedChildren } from './useChangedChildren.ts'

/** Also poll, so that a stalled event stream does not leave old data on the screen. */
const refetchMilliseconds = 15_000

interface OverviewPageProps {
  post: Post
  organisationId: string
}

/** Live dashboard for an organisation and its descendants: tiles, counters, activity feed and drill-down links. */
export function OverviewPage({ post, organisationId }: OverviewPageProps) {
  const navigate = useScreenNavigate()
  const queries = useQueryClient()
  const [month, setMonth] = useState<string>()
  const [figure, setFigure] = useState<Figure>('duties')
  const [opened, setOpened] = useState<{ at: string; opening: Metric } | null>(null)
  // The detail panel is shown only for the organisation where it was opened.
  const opening = opened?.at === organisationId ? opened.opening : null
  const query = useOperation(
    getOverview,
    { params: { organisationId }, query: month === undefined ? {} : { month } },
    { refetchInterval: refetchMilliseconds },
  )
  const activity = useActivityFeed(organisationId)
  useLiveUpdates(
    organisationId,
    () =>
      Promise.all([
        query.refetch(),
        ...[listGatherings, listDuties].map(({ id }) => queries.refetchQueries({ queryKey: [id], type: 'active' })),
      ]),
    activity.tell,
  )
  const overview = query.data
  const changedIds = useChangedChildren(overview)
  const trail = buildBreadcrumbs(post, organisationId, overview)
  const open = (to: Metric) => {
    setOpened(to === opening ? null : { at: organisationId, opening: to })
    // Member and branch counts exist only for today, so switch to the current month.
    if (!isMonthly(to)) setMonth(undefined)
  }
  useKeyboardNavigation(() => (opening === null ? navigateToParent(trail, navigate) : setOpened(null)))

  return (
    <div className="board">
      <ScreenHeader
        trail={trail}
        freshness={overview ? { at: query.dataUpdatedAt, lagMilliseconds: overview.asOf.lagMilliseconds, broken: query.isError } : null}
      >
        {overview && <MonthChoice month={overview.month} onMonth={setMonth} />}
        <BoardSwitcher post={post} organisationId={organisationId} shown="party" />
      </ScreenHeader>
      {overview === undefined ? (
        <main className="notice">{query.error ? <Failed problem={query.error} retry={() => void query.refetch()} /> : <Loading />}</main>
      ) : (
        <main className="board-main">
          <div className="stage">
            {opening === null ? (
              <ChildOrganisations overview={overview} figure={figure} onFigure={setFigure} moved={changedIds} />
            ) : (
              <MetricPanel key={opening} opening={opening} overview={overview} onClose={() => setOpened(null)} />
            )}
          </div>
          <div className="side">
            <Counters overview={overview} open={opening} onOpen={open} />
            {overview.children.length > 0 && <NeedsHelpList organisationId={organisationId} />}
            {activity.problem ? (
              <Failed problem={activity.problem} retry={() => void activity.list.refetch()} />
            ) : (
              <ActivityFeed key={organisationId} happenings={activity.items} within={overview.shortName} />
            )}
          </div>
          <Facts overview={overview} open={opening} onOpen={open} />
        </main>
      )}
      <ScreenFooter />
    </div>
  )
}

interface ChildOrganisationsProps {
  overview: Overview
  figure: Figure
  onFigure: (figure: Figure) => void
  moved: ReadonlySet<string>
}

/** Shows child organisations as tiles, or as a table if they are many or all branches. For a branch, shows its gatherings and duties. */
function ChildOrganisations({ overview, figure, onFigure, moved }: ChildOrganisationsProps) {
  const t = useT()
  const { children, organisationId, month, name } = overview
  if (children.length === 0 && overview.measures.branches === 0) return <Empty text={t('screen.map.empty')} />
  if (children.length === 0) {
    return (
      <div className="branch" key={organisationId}>
        <Gatherings
          organisationId={organisationId}
          query={{ until: monthEnd(month) }}
          title={t('screen.list.title', { name: placeName(name) })}
        />
        <Duties organisationId={organisationId} query={{ from: `${month}-01`, until: monthEnd(month) }} />
      </div>
    )
  }
  const remainder = remainderOfMonth(overview)
  if (children.length > maxTiles || children.every((child) => child.children === 0))
    return <ChildTable below={children} remainder={remainder} now={month === thisMonth()} moved={moved} />
  return (
    <TileMap
      below={children}
      areaOf={({ kind, areaCode }) => (kind === 'LOCAL_COMMITTEE' ? areaCode : undefined)}
      renderTile={(child, place) => (
        <Tile key={child.organisationId} child={child} place={place} figure={figure} moved={moved.has(child.organisationId)} />
      )}
    >
      <TileLegend remainder={remainder.measures} isRunning={month === thisMonth()} figure={figure} onFigure={onFigure} />
    </TileMap>
  )
}
