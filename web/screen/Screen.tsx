/** Routes of the big screen in a command centre or village lobby. Users drill down from their organisation to a single record. */
import { lazy } from 'react'
import { Redirect, Route, Router, Switch } from 'wouter'
import { holds } from '#contract/roles'
import { SessionGate, useSession, type Post } from '../shared/session.tsx'
import { GatheringPage } from './gathering/GatheringPage.tsx'
import { GovernancePage } from './governance/GovernancePage.tsx'
import { NoPost } from './NoPost.tsx'
import { OverviewPage } from './overview/OverviewPage.tsx'
import { useWakeLock } from '../shared/useWakeLock.ts'

const NoticeScreen = lazy(async () => ({ default: (await import('./station/NoticeScreen.tsx')).NoticeScreen }))

const DeskBoard = lazy(async () => ({ default: (await import('./desk/DeskBoard.tsx')).DeskBoard }))

const AnalysesBoard = lazy(async () => ({ default: (await import('./analyses/AnalysesBoard.tsx')).AnalysesBoard }))

const canViewScreen = ({ role }: Post) => holds(role, 'read:governance')

export function Screen() {
  return (
    <Router base="/screen">
      <Switch>
        <Route path="/stations/:stationId">{({ stationId }) => <NoticeScreen stationId={stationId} />}</Route>
        <Route>
          <SessionGate face="screen" prefers={canViewScreen}>
            <Pages />
          </SessionGate>
        </Route>
      </Switch>
    </Router>
  )
}

function Pages() {
  const { post } = useSession()
  useWakeLock()
  if (post === null || !canViewScreen(post)) return <NoPost />
  return (
    <Switch>
      <Route path="/governance" nest>
        <Switch>
          <Route path="/o/:organisationId">{({ organisationId }) => <GovernancePage post={post} organisationId={organisationId} />}</Route>
          <Route>
            <GovernancePage post={post} organisationId={post.organisationId} />
          </Route>
        </Switch>
      </Route>
      <Route path="/analyses">
        <AnalysesBoard post={post} />
      </Route>
      {holds(post.role, 'run:assessment', true) && (
        <Route path="/desk">
          <DeskBoard post={post} />
        </Route>
      )}
      {/* Government offices may not see party activity data. */}
      {!holds(post.role, 'read:overview') && (
        <Route>
          <Redirect to="/governance" replace />
        </Route>
      )}
      <Route path="/">
        <OverviewPage post={post} organisationId={post.organisationId} />
      </Route>
      <Route path="/o/:organisationId">{({ organisationId }) => <OverviewPage post={post} organisationId={organisationId} />}</Route>
      <Route path="/o/:organisationId/g/:gatheringId">
        {({ organisationId, gatheringId }) => <GatheringPage post={post} organisationId={organisationId} gatheringId={gatheringId} />}
      </Route>
      <Route>
        <Redirect to="/" replace />
      </Route>
    </Switch>
  )
}
