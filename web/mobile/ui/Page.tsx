/** Page layout: a header with back button and title, the content, and a footer or tab bar. */
import { useEffect, useRef, type MouseEvent, type ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import { isKiosk } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { useKnownUser } from '../../shared/session.tsx'
import { Icon } from './Icon.tsx'
import { Tabs } from './Tabs.tsx'
import { listTabs } from './tabSets.ts'

interface PageProps {
  title: string
  /** Target of the back button if the app has no history, for example after following an external link. Omit it to keep the tab bar. */
  back?: string
  /** Rendered beside the title. */
  aside?: ReactNode
  /** Rendered in the header, below the title. */
  banner?: ReactNode
  /** Fixed footer for the page's main action. */
  foot?: ReactNode
  children: ReactNode
}

/** The number of navigations that "back" can undo. The router reports them with the events below. */
let historyDepth = 0
window.addEventListener('pushState', () => {
  historyDepth += 1
})
window.addEventListener('popstate', () => {
  historyDepth = Math.max(0, historyDepth - 1)
})

/** The path of the last rendered page. */
let lastPath = window.location.pathname

export function Page({ title, back, aside, banner, foot, children }: PageProps) {
  const t = useT()
  const [path, navigate] = useLocation()
  const tabs = listTabs(useKnownUser())
  // The same page can be a tab for one user and a subpage for another. A form's footer takes the place of the tab bar.
  const isTab = !isKiosk && foot === undefined && tabs.some(({ href }) => href === path)
  const hasTabs = isTab || (!isKiosk && back === undefined)
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    // A remount at the same path (after loading) is not a navigation.
    if (lastPath === window.location.pathname) return
    lastPath = window.location.pathname
    window.scrollTo(0, 0)
    heading.current?.focus({ preventScroll: true })
  }, [])
  useEffect(() => {
    document.title = `${title} · ${t('shared.name')}`
  }, [title, t])

  function goBack(event: MouseEvent) {
    event.preventDefault()
    // Replace the entry page in the history. Otherwise "back" on the parent page would return here in an endless loop.
    if (historyDepth === 0) navigate(back ?? '/', { replace: true })
    else window.history.back()
  }

  return (
    <div className={`page${foot === undefined ? '' : ' has-foot'}${hasTabs ? ' has-tabs' : ''}`}>
      <header className={isTab ? 'bar brand-bar' : 'bar'}>
        {!isTab && (
          <Link href={back ?? '/'} className="bar-back" aria-label={t('mobile.back')} onClick={goBack}>
            <Icon name="back" />
          </Link>
        )}
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {aside !== undefined && <div>{aside}</div>}
        {banner !== undefined && <div className="bar-banner">{banner}</div>}
      </header>
      <main>{children}</main>
      {foot !== undefined && <footer className="foot">{foot}</footer>}
      {hasTabs && <Tabs tabs={tabs} />}
    </div>
  )
}
