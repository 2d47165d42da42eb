import { Link } from 'wouter'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage } from '../../../shared/i18n.ts'
import { Cover } from '../../../shared/illustrations/Cover.tsx'
import './feed.css'

export interface FeedItem {
  href: string
  title: string
  source: string
  /** `YYYY-MM-DD` or a timestamp. */
  date: string
}

/** Articles or courses with thumbnail, source and date. With `lead`, the first has a large picture. */
export function Feed({ items, lead = false }: { items: readonly FeedItem[]; lead?: boolean }) {
  const language = useLanguage()
  if (items.length === 0) return null
  return (
    <ul className="card feed-list">
      {items.map(({ href, title, source, date }, n) => (
        <li key={href}>
          <Link href={href} className={lead && n === 0 ? 'feed-lead' : 'feed-row'}>
            <Cover title={title} />
            <div>
              <b>{title}</b>
              <p className="feed-byline">
                <span>{source}</span> <time dateTime={date}>{formatDate(date, language)}</time>
              </p>
            </div>
          </Link>
        </li>
      ))}
    </ul>
  )
}
