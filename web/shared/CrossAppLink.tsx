/** A link to a server-provided path, such as in a notification. If this app has no such page, the link loads the other app. */
import type { ReactNode } from 'react'
import { Link } from 'wouter'

export interface CrossAppLinkProps {
  href: string
  className?: string
  onClick?: () => void
  children: ReactNode
}

/** @param path the matching route in this app, or null if there is none */
export function CrossAppLink({ path, href, children, ...link }: CrossAppLinkProps & { path: string | null }) {
  return path === null ? (
    <a href={href} {...link}>
      {children}
    </a>
  ) : (
    <Link href={path} {...link}>
      {children}
    </Link>
  )
}
