/** The phone app's routes, built from the feature manifests. Only the home page is part of the first visit. */
import { type ReactElement, type ReactNode, Suspense, useEffect, useState } from 'react'
import { Link, Redirect, Route, Switch, useSearchParams } from 'wouter'
import { DemoBanner } from '../shared/DemoBanner.tsx'
import { isKiosk, loadLocal } from '../shared/device.ts'
import { useT } from '../shared/i18n.ts'
import { lazyPage } from '../shared/lazyPage.ts'
import { LocalRules } from '../shared/localRules.ts'
import { OrganisationPostScope, type Post, SessionGate } from '../shared/session.tsx'
import { Loading } from '../shared/states.tsx'
import { Background } from './Background.tsx'
import { features } from './features.ts'
import { Home, VisitorHome } from './home/Home.tsx'
import { Icon } from './ui/Icon.tsx'
import { NotFoundPage } from './ui/NotFoundPage.tsx'
import { SyncStatusBar } from './portal/sync/SyncStatusBar.tsx'
import './mobile.css'

const parameterCount = (path: string): number => path.split(/[:*]/).length - 1

// The first matching route wins, so `/me/devices` must come before `/me/:name`.
const pages = features
  .flatMap((feature) => feature.pages.map((page) => ({ ...page, Component: lazyPage(page.load, feature.translations) })))
  .sort((a, b) => parameterCount(a.path) - parameterCount(b.path))

function toRoute({ path, pattern, back, switchPost, Component }: (typeof pages)[number]): ReactElement {
  const names = path.match(/:\w+/g)?.map((name) => name.slice(1)) ?? []
  return (
    <Route key={path} path={pattern ?? path}>
      {(params: Record<string, string | undefined>) => {
        const props = { back, ...Object.fromEntries(names.map((name) => [name, params[name]])) }
        const content = <Component key={JSON.stringify(props)} {...props} />
        if (!switchPost) return content
        return (
          <OrganisationPostScope organisationId={params['organisationId'] ?? ''}>
            <LocalRules />
            {content}
          </OrganisationPostScope>
        )
      }}
    </Route>
  )
}

/** A user with several posts starts in one that has work on the phone. */
const hasPhoneWork = (post: Post): boolean => post.role === 'BRANCH_SECRETARY' || post.role === 'RECORDER' || post.role === 'GROUP_LEADER'

export function Mobile(): ReactElement {
  // Loading this chunk sends the reports that are queued on the phone, whichever page is open.
  useEffect(() => void (loadLocal('reports') !== null && loadReports().catch(() => {})), [])
  return (
    <Suspense fallback={<Loading />}>
      <Switch>
        {pages.filter((page) => page.public).map(toRoute)}
        <Route component={SignedInRoutes} />
      </Switch>
    </Suspense>
  )
}

const loadReports = (): Promise<unknown> => import('./pages/reports.ts')

/** Any page that needs an account shows the sign-in form at its own address, so the user continues there. */
function VisitorRoutes({ signInPage, hasEnded }: { signInPage: ReactNode; hasEnded: boolean }): ReactElement {
  const t = useT()
  const [searchParams] = useSearchParams()
  const [hasDeclined, setDeclined] = useState(false)
  const mayBrowse = !searchParams.has('activate') && !searchParams.has('sign-in') && (!hasEnded || hasDeclined)
  return (
    <Switch>
      {mayBrowse && <Route path="/" component={VisitorHome} />}
      {mayBrowse && pages.filter((page) => page.visitors).map(toRoute)}
      <Route>
        {!isKiosk && (
          <nav className="to-home" data-tours={searchParams.has('tours')} aria-label={t('homePage.backHome')}>
            <Link href="/" onClick={() => setDeclined(true)}>
              <Icon name="back" />
              {t('homePage.backHome')}
            </Link>
          </nav>
        )}
        {signInPage}
      </Route>
    </Switch>
  )
}

function SignedInRoutes(): ReactElement {
  return (
    <SessionGate
      face="mobile"
      prefers={hasPhoneWork}
      renderVisitor={(signInPage, hasEnded) => <VisitorRoutes signInPage={signInPage} hasEnded={hasEnded} />}
    >
      <DemoBanner />
      <LocalRules />
      {!isKiosk && <SyncStatusBar />}
      <Suspense fallback={<Loading />}>
        <Switch>
          <Route path="/" component={Home} />
          <Route path="/sign-in">
            <Redirect to="/" replace />
          </Route>
          {pages.filter((page) => !page.public).map(toRoute)}
          <Route component={NotFoundPage} />
        </Switch>
      </Suspense>
      {!isKiosk && <Background />}
    </SessionGate>
  )
}
