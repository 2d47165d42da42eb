/** The latest news on the home page. */
import { Link } from 'wouter'
import { useT } from '../../../../shared/i18n.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Feed } from '../../../ui/feed/Feed.tsx'
import { toFeedItem, useNews } from './news.ts'

const maxItems = 3

export function NewsCard() {
  const t = useT()
  const { me, post } = useSession()
  const county = post?.county ?? me.member?.county
  const items = useNews(county).data?.items ?? []
  if (items.length === 0) return null
  return (
    <section aria-labelledby="news">
      <h2 id="news">{t('mobile.news.title')}</h2>
      <Feed items={items.slice(0, maxItems).map(toFeedItem)} />
      {items.length > maxItems && (
        <Link href={`/news${county === undefined ? '' : `?in=${county}`}`} className="year-link">
          {t('mobile.news.more')}
        </Link>
      )}
    </section>
  )
}
