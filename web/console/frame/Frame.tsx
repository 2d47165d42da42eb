/** The console's layout: the side menu, the header with the selected organisation, and the page. */
import { Layout } from 'antd'
import { lazy, Suspense, useEffect, useState } from 'react'
import { Redirect, Route, Router, Switch, useLocation, useSearch } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { useSession } from '../../shared/session.tsx'
import { Loading, OfflineBanner } from '../../shared/states.tsx'
import { useRefetchOnNotification } from '../../shared/useRefetchOnNotification.ts'
import { CommandPalette } from '../find/CommandPalette.tsx'
import { SiteFooter, SiteNotice } from '../../shared/siteInfo.tsx'
import { pathTo } from '../ui/urls.ts'
import { findPage, pageAt, pathOf } from '../ui/navigation.ts'
import { AreaRedirect } from './AreaRedirect.tsx'
import { ConsoleHeader } from './ConsoleHeader.tsx'
import { usePermission, usePermittedPages } from '../ui/permissions.ts'
import { StandaloneLayout } from './StandaloneLayout.tsx'
import { SideMenu } from './SideMenu.tsx'
import { OrganisationLayout } from './OrganisationLayout.tsx'
import { useMenu } from '../ui/useMenu.ts'
import './translations.ts'

const Calls = lazy(async () => ({ default: (await import('../core/rooms/Calls.tsx')).Calls }))
const OrganisationTree = lazy(async () => ({
  default: (await import('../directory/organisations/tree/OrganisationTree.tsx')).OrganisationTree,
}))
const RoomPage = lazy(async () => ({ default: (await import('../core/rooms/RoomPage.tsx')).RoomPage }))

const wideScreen = matchMedia('(min-width: 720px)')

/** Checks whether the menu or the tree fits next to the page. The breakpoint matches narrow.css. */
const isWide = () => wideScreen.matches

export function Frame() {
  return (
    <Router base="/console">
      <Shell />
    </Router>
  )
}

const pollMilliseconds = 15_000

function Shell() {
  const t = useT()
  const { me, post } = useSession()
  const may = usePermission()
  const pagesOf = usePermittedPages()
  const [path] = useLocation()
  const [isPaletteOpen, setPaletteOpen] = useState(false)
  const [isMenuOpen, setMenuOpen] = useMenuOpen()
  useDocumentTitle()
  const [tree, setTree] = useState({ open: false, path })
  // On a narrow screen the tree closes after a selection.
  const treeOpen = tree.open && (isWide() || tree.path === path)
  useRefetchOnNotification(1, pollMilliseconds)
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || event.key.toLowerCase() !== 'k') return
      event.preventDefault()
      setPaletteOpen(true)
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [])
  const canReadOrganisations = post !== null && may('read:organisation')
  const scope = useScope(path, post)
  const page = pageAt(path)
  return (
    <Layout className="frame">
      <a className="skip" href="#main">
        {t('console.skip')}
      </a>
      <ConsoleHeader
        menu={{ open: isMenuOpen, onToggle: () => setMenuOpen(!isMenuOpen) }}
        onFind={() => setPaletteOpen(true)}
        scope={canReadOrganisations ? { id: scope, open: treeOpen, onOpen: () => setTree({ open: !treeOpen, path }) } : undefined}
      />
      {!findPage(page)?.worksOffline && <OfflineBanner />}
      <SiteNotice />
      <Layout hasSider className="frame-body">
        {isMenuOpen && (
          <Layout.Sider theme="light" width="var(--rail)" className="frame-menu" role="presentation">
            <SideMenu key={post?.id} scope={scope} onChoose={() => setMenuOpen(isWide())} />
          </Layout.Sider>
        )}
        {canReadOrganisations && treeOpen && (
          <nav className="frame-tree" aria-label={t('console.tree.title')}>
            <Suspense fallback={<Loading />}>
              <OrganisationTree key={post.id} rootId={post.organisationId} selectedId={scope} />
            </Suspense>
          </nav>
        )}
        <main id="main" className="frame-main" tabIndex={-1}>
          <Switch>
            {canReadOrganisations && (
              <Route path="/floating/*?">{({ '*': rest }) => <FloatingRedirect organisationId={post.organisationId} rest={rest} />}</Route>
            )}
            {canReadOrganisations && (
              <Route path="/o/:organisationId/*?">{({ organisationId }) => <OrganisationLayout organisationId={organisationId} />}</Route>
            )}
            {canReadOrganisations && (
              <Route path="/party-overview">
                <Redirect to={pathOf('partyOverview', post.organisationId)} replace />
              </Route>
            )}
            <Route path="/areas/:name">{({ name }) => <AreaRedirect name={name} scope={scope} />}</Route>
            <Route path="/screen" component={ScreenRedirect} />
            <Route path="/incidents/:incidentId">{({ incidentId }) => <Redirect to={`/incidents?incident=${incidentId}`} replace />}</Route>
            <Route path="/rooms/:roomId">
              {({ roomId }) => (
                <Suspense fallback={<Loading />}>
                  <RoomPage roomId={roomId} />
                </Suspense>
              )}
            </Route>
            <Route>{page !== undefined && pagesOf().includes(page) ? <StandaloneLayout page={page} /> : <Redirect to="/" replace />}</Route>
          </Switch>
        </main>
      </Layout>
      {path === '/' && <SiteFooter />}
      <Suspense>{me.zone === 'extranet' && <Calls />}</Suspense>
      {isPaletteOpen && <CommandPalette organisationId={canReadOrganisations ? scope : null} onClose={() => setPaletteOpen(false)} />}
    </Layout>
  )
}

/** The menu is open on a wide screen and closed on a narrow one, until the user toggles it. */
function useMenuOpen(): [boolean, (open: boolean) => void] {
  const [open, setOpen] = useState(isWide)
  useEffect(() => {
    const update = () => setOpen(isWide())
    wideScreen.addEventListener('change', update)
    return () => wideScreen.removeEventListener('change', update)
  }, [])
  return [open, setOpen]
}

function useDocumentTitle(): void {
  const t = useT()
  const { title } = useMenu()
  const text = `${title ? `${t(title)} · ` : ''}${t('shared.name')}`
  useEffect(() => {
    document.title = text
  }, [text])
}

/** The big screen is a separate app outside `/console`. */
function ScreenRedirect() {
  useEffect(() => location.replace(`/screen${location.search}`), [])
  return <Loading />
}

/** Returns the id of the selected organisation. It persists across work areas until the user selects another or switches post. */
function useScope(path: string, post: { id: string; organisationId: string } | null): string {
  const chosen = /^\/o\/([\w-]+)/.exec(path)?.[1]
  const [last, setLast] = useState({ id: chosen, of: post?.id })
  if (chosen !== undefined && (chosen !== last.id || last.of !== post?.id)) setLast({ id: chosen, of: post?.id })
  return chosen ?? (last.of === post?.id ? last.id : undefined) ?? post?.organisationId ?? ''
}

/** Redirects a notification link about floating members to the organisation of the current post. */
function FloatingRedirect({ organisationId, rest }: { organisationId: string; rest: string | undefined }) {
  const search = useSearch()
  return <Redirect to={`${pathTo(organisationId, 'floating')}${rest ? `/${rest}` : ''}${search === '' ? '' : `?${search}`}`} replace />
}
