import type { ReactNode } from 'react'

interface ScrollRegionProps {
  className: string
  label: string
  children: ReactNode
}

/** A scrollable section. It is focusable, so that arrow keys can scroll it. */
export function ScrollRegion({ className, label, children }: ScrollRegionProps) {
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reachable by keyboard (WCAG 2.1.1)
    <section className={className} aria-label={label} tabIndex={0}>
      {children}
    </section>
  )
}
