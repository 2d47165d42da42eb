/** The 资讯 tab: one channel for each kind of publication, such as 三务公开, divided into columns. Needs no sign-in. */
import { useLocation, useSearch } from 'wouter'
import { listShown } from '#contract/core/publicCases'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { Empty, Failed, Loading } from '../../../../shared/states.tsx'
import { Channels } from '../../../ui/feed/Channels.tsx'
import { Feed } from '../../../ui/feed/Feed.tsx'
import { Page } from '../../../ui/Page.tsx'
import { toFeedItem, useNews } from './news.ts'
import { useKnownUser } from '../../../../shared/session.tsx'
import { loadLastArea } from '../../../public-services/reports/lastArea.ts'

const toOptions = (names: ReadonlyMap<string, string>) => [...names].map(([value, name]) => ({ value, name }))

export function News() {
  const t = useT()
  const localize = useLocalize()
  const [, navigate] = useLocation()
  const searchParams = new URLSearchParams(useSearch())
  const user = useKnownUser()
  const ownCounty = user?.post?.county ?? user?.me.member?.county ?? loadLastArea()?.code.slice(0, 6)
  const county = /^\d{6}$/.exec(searchParams.get('in') ?? '')?.[0] ?? ownCounty
  const kind = searchParams.get('kind') ?? ''
  const column = searchParams.get('column') ?? ''
  // The newest items are cached on the device, and are shown until the channel has loaded.
  const latest = useNews(county).data?.items ?? []
  const request = usePagedOperation(listShown, { query: { limit: 50, county, procedure: kind === '' ? undefined : kind } })
  const ofKind = (request.data?.items ?? latest).filter(({ procedure }) => kind === '' || procedure === kind)
  const kinds = new Map([
    ['', t('mobile.news.latest')],
    ['article', t('mobile.news.articles')],
    ['disclosure', t('mobile.news.disclosures')],
  ])
  for (const { procedure, words } of [...latest, ...ofKind]) if (!kinds.has(procedure)) kinds.set(procedure, localize(words))
  const columns = new Map(kind === '' ? [] : ofKind.map((item) => [item.column.zh, localize(item.column)]))
  /** Stores the filters in the URL, so that they survive a return from an article. Adds no history entry. */
  const setFilters = (filters: Record<string, string>) =>
    navigate(`/news?${new URLSearchParams({ ...(county === undefined ? {} : { in: county }), ...filters }).toString()}`, { replace: true })
  return (
    <Page title={t(kind === 'disclosure' ? 'mobile.news.disclosures' : 'mobile.news.title')}>
      <Channels label={t('mobile.news.kind')} value={kind} options={toOptions(kinds)} onChange={(next) => setFilters({ kind: next })} />
      {columns.size > 1 && (
        <Channels
          secondary
          label={t('mobile.news.column')}
          value={column}
          options={[{ value: '', name: t('mobile.news.all') }, ...toOptions(columns)]}
          onChange={(next) => setFilters({ kind, column: next })}
        />
      )}
      {ofKind.length === 0 && request.data !== undefined && <Empty text={t('mobile.news.none')} />}
      {ofKind.length === 0 &&
        request.data === undefined &&
        (request.error ? <Failed problem={request.error} retry={() => void request.refetch()} /> : <Loading />)}
      <Feed lead items={ofKind.filter((item) => !columns.has(column) || item.column.zh === column).map(toFeedItem)} />
      {request.hasNextPage && (
        <button type="button" className="text more" disabled={request.isFetching} onClick={() => void request.fetchNextPage()}>
          {t('mobile.desk.more')}
        </button>
      )}
    </Page>
  )
}
