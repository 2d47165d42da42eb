import type { ReactNode } from 'react'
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
  /** Replaces the default cover. */
  cover?: ReactNode
  /** A short label before the source, such as 置顶. */
  badge?: string | undefined
  summary?: string | undefined
}

/** Articles or courses with thumbnail, source and date. With `lead`, the first has a large picture. */
export function Feed({ items, lead = false }: { items: readonly FeedItem[]; lead?: boolean }) {
  const language = useLanguage()
  if (items.length === 0) return null
  return (
    <ul className="card feed-list">
      {items.map(({ href, title, source, date, cover, badge, summary }, n) => (
        <li key={href}>
          <Link href={href} className={lead && n === 0 ? 'feed-lead' : 'feed-row'}>
            {cover ?? <Cover title={title} />}
            <div>
              <b>{title}</b>
              {summary !== undefined && <p className="quiet feed-summary">{summary}</p>}
              <p className="feed-byline">
                {badge !== undefined && <span className="feed-badge">{badge}</span>}
                <span>{source}</span> <time dateTime={date}>{formatDate(date, language)}</time>
              </p>
            </div>
          </Link>
        </li>
      ))}
    </ul>
  )
}
