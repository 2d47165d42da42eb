/** Public list of news and disclosures (资讯和公开), with filters for kind and column. Needs no sign-in. */
import { useLocation, useSearch } from 'wouter'
import { listShown } from '#contract/core/publicCases'
import { formatDate } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { usePagedOperation } from '../../../../shared/query.ts'
import { Empty } from '../../../../shared/states.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { Chips } from '../../../ui/Chips.tsx'
import { Choice } from '../../../ui/Choice.tsx'
import { Page } from '../../../ui/Page.tsx'
import { LinkList } from '../../../ui/LinkList.tsx'
import { useNews } from './news.ts'

const toOptions = (names: ReadonlyMap<string, string>) => [...names].map(([value, name]) => ({ value, name }))

export function News() {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [, navigate] = useLocation()
  const searchParams = new URLSearchParams(useSearch())
  // Links for members include their county code.
  const county = /^\d{6}$/.exec(searchParams.get('in') ?? '')?.[0]
  const request = useNews(county)
  // The newest items are cached on the device. Older ones are fetched on request.
  const older = usePagedOperation(listShown, { query: { limit: 50, county } }, { enabled: false })
  const all = older.data?.items ?? request.data?.items ?? []
  const hasMore = older.data === undefined ? typeof request.data?.next === 'string' : older.hasNextPage
  const kinds = new Map(all.map(({ procedure, words }) => [procedure, localize(words)]))
  const [kind = ''] = [...kinds.keys()].filter((each) => kinds.size === 1 || each === searchParams.get('kind'))
  const ofKind = all.filter(({ procedure }) => kind === '' || procedure === kind)
  const columns = new Map(kind === '' ? [] : ofKind.map(({ column }) => [column.zh, localize(column)]))
  const chosen = searchParams.getAll('column').filter((column) => columns.has(column))
  /** Stores the filters in the URL, so that they survive a return from an article. Adds no history entry. */
  const setFilters = (next: string, only: readonly string[]) => {
    const query = [...(county === undefined ? [] : [['in', county]]), ['kind', next], ...only.map((column) => ['column', column])]
    navigate(`/news?${new URLSearchParams(query).toString()}`, { replace: true })
  }
  return (
    <Page title={t('mobile.news.title')} back="/">
      <QueryBoundary request={request}>
        {() => (
          <>
            {kinds.size > 1 && (
              <Choice
                label={t('mobile.news.kind')}
                quiet
                value={kind}
                options={[{ value: '', name: t('mobile.news.all') }, ...toOptions(kinds)]}
                onChange={(next) => setFilters(next, [])}
              />
            )}
            {columns.size > 1 && (
              <Chips
                label={t('mobile.news.column')}
                quiet
                chosen={chosen}
                options={toOptions(columns)}
                onChange={(only) => setFilters(kind, only)}
              />
            )}
            {ofKind.length === 0 && <Empty text={t('mobile.news.none')} />}
            <LinkList
              rows={ofKind
                .filter(({ column }) => chosen.length === 0 || chosen.includes(column.zh))
                .map(({ id, name, organisationName, on, words, column }) => ({
                  href: `/news/${id}`,
                  name,
                  note: [localize(kind === '' ? words : column), organisationName, formatDate(on, language)].join(' · '),
                }))}
            />
            {hasMore && (
              <button type="button" className="text more" disabled={older.isFetching} onClick={() => void older.fetchNextPage()}>
                {t('mobile.desk.more')}
              </button>
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}
