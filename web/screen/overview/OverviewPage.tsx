import { useState } from 'react'
import { useQueryClient } from '@tanstack/react-query'
import { listDuties } from '#contract/party-life/duties'
import { listGatherings } from '#contract/party-life/meetings'
import { getOverview } from '#contract/portal/overview'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Empty, Failed, Loading } from '../../shared/states.tsx'
import { Boards } from '../Boards.tsx'
import { Foot } from '../Foot.tsx'
import { Gatherings } from '../gathering/Gatherings.tsx'
import { monthEnd, thisMonth } from '../gathering/month.ts'
import { useSteering } from '../steer/useSteering.ts'
import { useGo } from '../steer/Way.tsx'
import { ChildTable } from './ChildTable.tsx'
import { Counters } from './Counters.tsx'
import { Duties } from './Duties.tsx'
import { Facts } from './Facts.tsx'
import type { Figure, Overview } from './figures.ts'
import { Head } from './Head.tsx'
import { Help } from './Help.tsx'
import { Just } from './Just.tsx'
import { MonthChoice } from './MonthChoice.tsx'
import { isMonthly, type Opening } from './openings.ts'
import { OpeningPanel } from './OpeningPanel.tsx'
import { Shades } from './Shades.tsx'
import { Tile } from './Tile.tsx'
import { mostTiles, TileMap } from './TileMap.tsx'
import { goUp, trailOf } from './trail.ts'
import { useHappenings } from './useHappenings.ts'
import { useLive } from './useLive.ts'
import { useMoved } from './useMoved.ts'

/** Also poll, so that a stalled event stream does not leave old data on the screen. */
const askAgainMilliseconds = 15_000

interface OverviewPageProps {
  post: Post
  organisationId: string
}

/** Live dashboard for an organisation and its descendants: tiles, counters, activity feed and drill-down links. */
export function OverviewPage({ post, organisationId }: OverviewPageProps) {
  const go = useGo()
  const queries = useQueryClient()
  const [month, setMonth] = useState<string>()
  const [figure, setFigure] = useState<Figure>('duties')
  const [opened, setOpened] = useState<{ at: string; opening: Opening } | null>(null)
  // The detail panel is shown only for the organisation where it was opened.
  const opening = opened?.at === organisationId ? opened.opening : null
  const query = useOperation(
    getOverview,
    { params: { organisationId }, query: month === undefined ? {} : { month } },
    { refetchInterval: askAgainMilliseconds },
  )
  const happenings = useHappenings(organisationId)
  useLive(
    organisationId,
    () =>
      Promise.all([
        query.refetch(),
        ...[listGatherings, listDuties].map(({ id }) => queries.refetchQueries({ queryKey: [id], type: 'active' })),
      ]),
    happenings.tell,
  )
  const overview = query.data
  const moved = useMoved(overview)
  const trail = trailOf(post, organisationId, overview)
  const open = (to: Opening) => {
    setOpened(to === opening ? null : { at: organisationId, opening: to })
    // Member and branch counts exist only for today, so switch to the current month.
    if (!isMonthly(to)) setMonth(undefined)
  }
  useSteering(() => (opening === null ? goUp(trail, go) : setOpened(null)))

  return (
    <div className="board">
      <Head
        trail={trail}
        freshness={overview ? { at: query.dataUpdatedAt, lagMilliseconds: overview.asOf.lagMilliseconds, broken: query.isError } : null}
      >
        {overview && <MonthChoice month={overview.month} onMonth={setMonth} />}
        <Boards post={post} organisationId={organisationId} shown="party" />
      </Head>
      {overview === undefined ? (
        <main className="notice">{query.error ? <Failed problem={query.error} retry={() => void query.refetch()} /> : <Loading />}</main>
      ) : (
        <main className="board-main">
          <div className="stage">
            {opening === null ? (
              <Below overview={overview} figure={figure} onFigure={setFigure} moved={moved} />
            ) : (
              <OpeningPanel key={opening} opening={opening} overview={overview} onClose={() => setOpened(null)} />
            )}
          </div>
          <div className="side">
            <Counters overview={overview} open={opening} onOpen={open} />
            {overview.children.length > 0 && <Help organisationId={organisationId} />}
            {happenings.problem ? (
              <Failed problem={happenings.problem} retry={() => void happenings.list.refetch()} />
            ) : (
              <Just key={organisationId} happenings={happenings.items} within={overview.shortName} />
            )}
          </div>
          <Facts overview={overview} open={opening} onOpen={open} />
        </main>
      )}
      <Foot />
    </div>
  )
}

interface BelowProps {
  overview: Overview
  figure: Figure
  onFigure: (figure: Figure) => void
  moved: ReadonlySet<string>
}

/** Shows child organisations as tiles, or as a table if they are many or all branches. For a branch, shows its gatherings and duties. */
function Below({ overview, figure, onFigure, moved }: BelowProps) {
  const t = useT()
  const { children, organisationId, month, name } = overview
  if (children.length === 0 && overview.measures.branches === 0) return <Empty text={t('screen.map.empty')} />
  if (children.length === 0) {
    return (
      <div className="branch" key={organisationId}>
        <Gatherings organisationId={organisationId} query={{ until: monthEnd(month) }} title={t('screen.list.title', { name })} />
        <Duties organisationId={organisationId} query={{ from: `${month}-01`, until: monthEnd(month) }} />
      </div>
    )
  }
  if (children.length > mostTiles || children.every((child) => child.children === 0))
    return <ChildTable below={children} now={month === thisMonth()} moved={moved} />
  return (
    <TileMap
      below={children}
      areaOf={({ kind, areaCode }) => (kind === 'LOCAL_COMMITTEE' ? areaCode : undefined)}
      renderTile={(child, place) => (
        <Tile key={child.organisationId} child={child} place={place} figure={figure} moved={moved.has(child.organisationId)} />
      )}
    >
      <Shades figure={figure} onFigure={onFigure} />
    </TileMap>
  )
}
