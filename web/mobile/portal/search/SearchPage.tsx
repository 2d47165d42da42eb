/** One search over functions, services, news and courses. */
import type { ReactElement } from 'react'
import { Link } from 'wouter'
import { listShown } from '#contract/core/publicCases'
import { listFeed } from '#contract/media/news'
import { listPacks } from '#contract/party-life/study'
import { listItems } from '#contract/public-services/services'
import { buildSearchKeys, searchByKeys } from '#procedures'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useOptionalSession } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import '../../core/cases/translations.ts'
import { useReaderCounty } from '../../media/news/useFeed.ts'
import { LinkList } from '../../ui/LinkList.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SearchBox, useSearchText } from '../../ui/SearchBox.tsx'
import { Section } from '../../ui/Section.tsx'
import { useItemRow } from '../../public-services/services/FoundItems.tsx'
import { useDebounced } from '../../../shared/useDebounced.ts'
import { useServiceRows } from '../../public-services/services/useServiceRows.ts'

/** Notices, films and courses are matched on the phone, among this many of the latest. */
const latestCount = 200
const serviceCount = 6
const newsCount = 5

export function SearchPage(): ReactElement {
  const t = useT()
  const session = useOptionalSession()
  const query = useSearchText()
  const suggestions = t(session?.me.member ? 'appSearch.forMembers' : 'appSearch.forResidents').split(',')
  return (
    <Page title={t('appSearch.title')} back="/">
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just tapped the search bar */}
      <SearchBox label={t('homePage.search')} autoFocus={query === ''} />
      {query === '' ? (
        <Section title={t('appSearch.suggested')}>
          <div className="categories">
            {suggestions.map((text) => (
              <Link key={text} href={`/search?q=${encodeURIComponent(text)}`} replace>
                {text}
              </Link>
            ))}
          </div>
        </Section>
      ) : (
        <Results query={query.replaceAll(/[?!,？！，。]/g, ' ').trim() || query} />
      )}
    </Page>
  )
}

function Results({ query }: { query: string }): ReactElement {
  const t = useT()
  const session = useOptionalSession()
  const toRow = useItemRow()
  const { findFunctions, findServices } = useServiceRows()
  const county = useReaderCounty()
  const q = useDebounced(query)
  const items = useOperation(listItems, { query: { q, limit: serviceCount } })
  const news = useOperation(listFeed, { query: { county, q, limit: newsCount } })
  const notices = useOperation(listShown, { query: { county, except: 'article,disclosure', limit: latestCount } })
  const packs = useOperation(listPacks, { query: { limit: latestCount } }, { enabled: session !== null })
  const match = (rows: { href: string; name: string; note: string }[] = []) =>
    searchByKeys(rows, query, ({ name, note }) => buildSearchKeys({ zh: name, en: '' }, { zh: note, en: '' }))
  const matchPublished = (filter: (item: { procedure: string }) => boolean) =>
    match(
      notices.data?.items.filter(filter).map(({ id, name, organisationName }) => ({ href: `/news/${id}`, name, note: organisationName })),
    )
  const services = new Map([...findServices(query), ...(items.data?.items.map(toRow) ?? [])].map((row) => [row.href, row]))
  const groups = [
    { title: t('appSearch.functions'), rows: findFunctions(query) },
    {
      title: t('homePage.tabs.services'),
      rows: [...services.values()].slice(0, serviceCount),
      more: services.size >= serviceCount ? `/services?q=${encodeURIComponent(query)}` : undefined,
    },
    {
      title: t('appSearch.courses'),
      rows: [
        ...match(packs.data?.items.map(({ id, title, summary }) => ({ href: `/study/${id}`, name: title, note: summary }))),
        ...matchPublished(({ procedure }) => procedure === 'film'),
      ],
    },
    {
      title: t('homePage.tabs.news'),
      rows: news.data?.items.map(({ id, title, summary }) => ({ href: `/news/${id}`, name: title, note: summary })) ?? [],
      more: news.data?.next ? `/news/search?q=${encodeURIComponent(query)}` : undefined,
    },
    { title: t('mobile.news.title'), rows: matchPublished(({ procedure }) => procedure !== 'film') },
  ].filter(({ rows }) => rows.length > 0)
  const pending = [items, news, notices, packs].find(({ isLoading, error }) => isLoading || error !== null)
  return (
    <>
      {groups.map(({ title, rows, more }) => (
        <Section key={title} title={title} more={more}>
          <LinkList rows={rows} />
        </Section>
      ))}
      {pending && <QueryBoundary<unknown> request={pending}>{() => null}</QueryBoundary>}
      {!pending && groups.length === 0 && <Empty text={t('appSearch.none', { query })} />}
      {session === null && <LinkList rows={[{ href: '/sign-in', name: t('appSearch.signIn') }]} />}
    </>
  )
}
