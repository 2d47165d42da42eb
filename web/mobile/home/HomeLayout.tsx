import { Suspense, type ReactElement, type ReactNode } from 'react'
import { Link } from 'wouter'
import { useT } from '../../shared/i18n.ts'
import { useOptionalSession } from '../../shared/session.tsx'
import { loadLastArea } from '../public-services/reports/lastArea.ts'
import { SiteFooter, SiteNotice } from '../../shared/siteInfo.tsx'
import { hasBranch } from '../ui/tabSets.ts'
import { Icon } from '../ui/Icon.tsx'
import { Page } from '../ui/Page.tsx'
import { PostSwitcher } from './PostSwitcher.tsx'
import { lazyExtra } from '../../shared/lazyPage.ts'
import './home.css'
import './translations.ts'

const HomeFeed = lazyExtra(async () => (await import('./HomeFeed.tsx')).HomeFeed)

/** The frame of every home page: the coloured header with the search and the four channels, and courses and news at the end. */
export function HomeLayout({ title, aside, children }: { title: string; aside: ReactNode; children: ReactNode }): ReactElement {
  const t = useT()
  const session = useOptionalSession()
  const channels = [
    // For a user without a branch, party affairs are what the branches disclose.
    { name: 'party', href: session !== null && hasBranch(session) ? '/party' : '/news/disclosures' },
    { name: 'government', href: '/items' },
    { name: 'services', href: '/services' },
    { name: 'news', href: '/news' },
  ] as const
  const banner = (
    <>
      {session?.post || session?.me.member ? (
        <PostSwitcher />
      ) : (
        <Link href="/nearby" className="post-line">
          {loadLastArea()?.name || t('homePage.chooseArea')} ›
        </Link>
      )}
      <Link href="/search" className="search-box">
        <Icon name="search" />
        {t('homePage.search')}
      </Link>
      <nav className="home-channels" aria-label={t('homePage.channels')}>
        {channels.map(({ name, href }) => (
          <Link key={name} href={href}>
            <Icon name={name} />
            {t(`homePage.tabs.${name}`)}
          </Link>
        ))}
      </nav>
    </>
  )
  return (
    <Page title={title} aside={aside} banner={banner}>
      <SiteNotice />
      {children}
      <Suspense>
        <HomeFeed />
      </Suspense>
      <SiteFooter />
    </Page>
  )
}
