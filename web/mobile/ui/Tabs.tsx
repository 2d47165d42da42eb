/** Bottom tab bar: 今天, 办事, a tab that depends on the active post, and 我. */
import { Link, useLocation } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { useSession } from '../../shared/session.tsx'
import { workTabOf } from './workTab.ts'
import { Icon } from './Icon.tsx'

export function Tabs() {
  const t = useT()
  const [path] = useLocation()
  const workTab = workTabOf(useSession())
  const tabs = [
    { href: '/', icon: 'home', name: 'today' },
    { href: '/services', icon: 'write', name: 'services' },
    ...(workTab === undefined ? [] : [workTab]),
    { href: '/me', icon: 'person', name: 'me' },
  ] as const
  return (
    <nav className="tabs" aria-label={t('mobile.tabs.label')}>
      {tabs.map(({ href, icon, name }) => (
        <Link key={href} href={href} aria-current={path === href ? 'page' : undefined}>
          <Icon name={icon} />
          <span>{t(`mobile.tabs.${name}`)}</span>
        </Link>
      ))}
    </nav>
  )
}
