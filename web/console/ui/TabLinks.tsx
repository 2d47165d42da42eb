import { type ReactNode, useRef } from 'react'
import { Link } from 'wouter'

interface TabLinksProps {
  label: string
  /** The tabs stand directly below the page's heading, in a bar of the full width. */
  isBar?: boolean
  links: readonly { key: string; href: string; name: string; current: boolean }[]
  /** Further links or controls, after the tabs. */
  children?: ReactNode
}

/** Renders a row of page links. Arrow keys move between them, as with tabs. */
export function TabLinks({ label, isBar, links, children }: TabLinksProps) {
  const row = useRef<HTMLElement>(null)
  return (
    <nav className={isBar ? 'tabs tab-bar' : 'tabs'} aria-label={label} ref={row}>
      {links.map(({ key, href, name, current }, index) => (
        <Link
          key={key}
          href={href}
          aria-current={current ? 'page' : undefined}
          onKeyDown={(event) => {
            const step = event.key === 'ArrowRight' ? 1 : event.key === 'ArrowLeft' ? -1 : 0
            if (step !== 0) row.current?.querySelectorAll('a')[(index + step + links.length) % links.length]?.focus()
          }}
        >
          {name}
        </Link>
      ))}
      {children}
    </nav>
  )
}
