import type { ReactElement } from 'react'
import { Link, useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import type { Tab } from './tabSets.ts'
import { Icon } from './Icon.tsx'

/** The bottom tab bar. */
export function Tabs({ tabs }: { tabs: readonly Tab[] }): ReactElement {
  const t = useT()
  const [path] = useLocation()
  return (
    <nav className="tabs" aria-label={t('mobile.tabs.label')}>
      {tabs.map(({ href, name }) => (
        <Link key={href} href={href} aria-current={path === href ? 'page' : undefined}>
          <Icon name={name} />
          <span>{t(`homePage.tabs.${name}`)}</span>
        </Link>
      ))}
    </nav>
  )
}
