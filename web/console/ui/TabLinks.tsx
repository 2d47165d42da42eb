import { useRef } from 'react'
import { Link } from 'wouter'

interface TabLinksProps {
  className: string
  label: string
  links: readonly { key: string; href: string; name: string; current: boolean }[]
}

/** Renders a row of page links. Arrow keys move between them, as with tabs. */
export function TabLinks({ className, label, links }: TabLinksProps) {
  const row = useRef<HTMLElement>(null)
  return (
    <nav className={className} aria-label={label} ref={row}>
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
    </nav>
  )
}
