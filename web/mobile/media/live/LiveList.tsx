/** 直播: current broadcasts first, then announced ones and replays. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { listBroadcasts } from '#contract/media/live'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import type { Broadcast } from '../../../shared/media/live/broadcast.ts'
import { StandbyPicture } from '../../../shared/media/live/BroadcastScreen.tsx'
import { usePlayerPreload } from '../../../shared/media/player/preload.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useKnownUser } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { loadLastArea } from '../../public-services/reports/lastArea.ts'
import { LoadMore } from '../../ui/LoadMore.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SearchBox, useSearchText } from '../../ui/SearchBox.tsx'
import { StateTag } from './StateTag.tsx'
import '../../ui/feed/feed.css'

/** @param items latest first */
function inViewingOrder(items: readonly Broadcast[]): Broadcast[] {
  const having = (state: Broadcast['state']) => items.filter((item) => item.state === state)
  return [...having('LIVE'), ...having('SCHEDULED').toReversed(), ...having('ENDED')]
}

export function LiveList(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const county = useKnownUser()?.post?.county ?? loadLastArea()?.code.slice(0, 6)
  const q = useSearchText() || undefined
  const request = usePagedOperation(listBroadcasts, { query: { county, q, limit: 30 } }, { refetchInterval: 30_000 })
  const broadcasts = inViewingOrder(request.data?.items ?? [])
  usePlayerPreload(broadcasts.some(({ state }) => state !== 'SCHEDULED'))
  return (
    <Page title={t('live.title')} back="/">
      <SearchBox label={t('live.search')} />
      <QueryBoundary request={request}>
        {() =>
          broadcasts.length === 0 ? (
            <Empty text={t('live.empty')} />
          ) : (
            <ul className="card feed-list">
              {broadcasts.map((broadcast, n) => (
                <li key={broadcast.id}>
                  <Link href={`/live/${broadcast.id}`} className={n === 0 ? 'feed-lead' : 'feed-row'}>
                    <StandbyPicture broadcast={broadcast} />
                    <div>
                      <b>{broadcast.title}</b>
                      <p className="feed-byline">
                        <StateTag broadcast={broadcast} /> <span>{broadcast.organisationName}</span>{' '}
                        <time dateTime={broadcast.startsAt}>{formatDateTime(broadcast.startsAt, language)}</time>
                      </p>
                    </div>
                  </Link>
                </li>
              ))}
            </ul>
          )
        }
      </QueryBoundary>
      <LoadMore request={request} variant="text" />
    </Page>
  )
}
