/** The lower part of the home page: courses for members, news, and the local station for residents. */
import type { ReactElement, ReactNode } from 'react'
import { Link } from 'wouter'
import { listAnswering } from '#contract/directory/agencies'
import { listPacks } from '#contract/party-life/study'
import { useT } from '../../shared/i18n.ts'
import { Cover } from '../../shared/illustrations/Cover.tsx'
import { useOperation } from '../../shared/query.ts'
import { useOptionalSession } from '../../shared/session.tsx'
import { toFeedItem } from '../media/news/NewsCover.tsx'
import { useFeed } from '../media/news/useFeed.ts'
import { loadLastArea } from '../public-services/reports/lastArea.ts'
import { hasBranch } from '../ui/tabSets.ts'
import { Feed } from '../ui/feed/Feed.tsx'
import { LinkList } from '../ui/LinkList.tsx'
import { Section } from '../ui/Section.tsx'

export function HomeFeed(): ReactElement {
  const t = useT()
  const session = useOptionalSession()
  const inBranch = session !== null && hasBranch(session)
  const news = useFeed().items?.slice(0, 4) ?? []
  return (
    <>
      {inBranch && <Courses />}
      {news.length > 0 && (
        <Section title={t('homePage.tabs.news')} more="/news">
          <Feed items={news.map((item) => toFeedItem(item))} />
        </Section>
      )}
      {!inBranch && <NearestStation />}
    </>
  )
}

function Courses(): ReactNode {
  const t = useT()
  const packs = useOperation(listPacks, { query: { limit: 2 } }).data?.items ?? []
  if (packs.length === 0) return null
  return (
    <Section title={t('homePage.courses')} more="/study">
      <ul className="home-courses">
        {packs.map(({ id, title }) => (
          <li key={id}>
            <Link href={`/study/${id}`}>
              <Cover title={title} />
              {title}
            </Link>
          </li>
        ))}
      </ul>
    </Section>
  )
}

/** The station of the village that the user last chose. The phone's position is never read. */
function NearestStation(): ReactNode {
  const t = useT()
  const area = loadLastArea()?.code.padEnd(12, '0') ?? ''
  const agencies = useOperation(listAnswering, { query: { area, matter: 'ANY' } }, { enabled: area !== '' }).data?.items
  const station = agencies?.find(({ kind }) => kind === 'STATION' || kind === 'SERVICE_CENTRE')
  if (station === undefined) return null
  return (
    <Section title={t('homePage.station')} more="/agencies">
      <LinkList rows={[{ href: `/stations/${station.id}`, name: station.name, note: station.address }]} />
    </Section>
  )
}
