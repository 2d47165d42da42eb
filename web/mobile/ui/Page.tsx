/** Page layout: a header with back button and title, the content, and a footer or tab bar. */
import { useEffect, useRef, type MouseEvent, type ReactNode } from 'react'
import { Link, useLocation } from 'wouter'
import { isKiosk } from '../../shared/device.ts'
import { useT } from '../../shared/i18n.ts'
import { Icon } from './Icon.tsx'
import { Tabs } from './Tabs.tsx'

interface PageProps {
  title: string
  /** Target of the back button if the app has no history, for example after following an external link. Omit it on tab pages. */
  back?: string
  /** Rendered beside the title. */
  aside?: ReactNode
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

export function Page({ title, back, aside, foot, children }: PageProps) {
  const t = useT()
  const [, navigate] = useLocation()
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
    if (historyDepth === 0 && back !== undefined) navigate(back, { replace: true })
    else window.history.back()
  }

  return (
    <div className={`page${foot === undefined ? '' : ' has-foot'}${back === undefined ? ' has-tabs' : ''}`}>
      <header className="bar">
        {back !== undefined && (
          <Link href={back} className="bar-back" aria-label={t('mobile.back')} onClick={goBack}>
            <Icon name="back" />
          </Link>
        )}
        <h1 ref={heading} tabIndex={-1}>
          {title}
        </h1>
        {aside !== undefined && <div>{aside}</div>}
      </header>
      <main>{children}</main>
      {foot !== undefined && <footer className="foot">{foot}</footer>}
      {back === undefined && !isKiosk && <Tabs />}
    </div>
  )
}
