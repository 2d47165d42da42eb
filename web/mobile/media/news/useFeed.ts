import { useSearchParams } from 'wouter'
import { listFeed } from '#contract/media/news'
import type { ReturnsOf } from '#contract/operation'
import { containsWords } from '#search'
import { listCachedAnswers } from '../../../shared/offline/accountStore.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useOptionalSession } from '../../../shared/session.tsx'
import { loadLastArea } from '../../public-services/reports/lastArea.ts'

export type NewsItem = ReturnsOf<typeof listFeed>['items'][number]

/** Returns the county in the address (`?in=`), or else that of the user's post, branch or last chosen village. */
export function useReaderCounty(): string | undefined {
  const session = useOptionalSession()
  const [searchParams] = useSearchParams()
  const chosen = /^\d{6}$/.exec(searchParams.get('in') ?? '')?.[0]
  return chosen ?? session?.post?.county ?? session?.me.member?.county ?? loadLastArea()?.code.slice(0, 6)
}

interface FeedFilter {
  channelId?: string | undefined
  q?: string | undefined
}

/** Filters like the server, except that a search sees only the title and summary. */
function matches({ kind, channel, title, summary }: NewsItem, { channelId, q }: FeedFilter): boolean {
  if (q !== undefined) return containsWords([title, summary], q)
  if (channelId === undefined) return kind === 'article'
  return channelId === 'DISCLOSURE' ? kind === 'disclosure' : channel.id === channelId
}

/** Loads the reader's news page by page. Without a connection, `items` are the matching downloaded items, or undefined if there are none. */
export function useFeed(filter: FeedFilter = {}) {
  const request = usePagedOperation(listFeed, { query: { limit: 20, county: useReaderCounty(), ...filter } })
  const usesCache = !useSync().reached && request.data === undefined
  const cached = usesCache ? listCachedAnswers(listFeed).flatMap(({ items }) => items.filter((item) => matches(item, filter))) : []
  return { request, items: request.data?.items ?? (cached.length > 0 ? cached : undefined) }
}
