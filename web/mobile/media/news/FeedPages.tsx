/** The lists of 资讯: the front page, 三务公开, search results and favourites. */
import type { ReactElement } from 'react'
import { Link, Redirect, useSearchParams } from 'wouter'
import { builtInChannels, disclosureCategories, listChannels, listFavourites } from '#contract/media/news'
import type { Words } from '#contract/vocabulary'
import { isKiosk } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation, usePagedOperation } from '../../../shared/query.ts'
import { useDebounced } from '../../../shared/useDebounced.ts'
import { Channels } from '../../ui/feed/Channels.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { IconGrid, type IconGridItem } from '../../ui/IconGrid.tsx'
import { Page } from '../../ui/Page.tsx'
import { SearchBox, useSearchText } from '../../ui/SearchBox.tsx'
import { NewsList } from './NewsList.tsx'
import { useFeed, useReaderCounty } from './useFeed.ts'
import './news.css'

export function NewsHomePage(): ReactElement {
  const t = useT()
  const [searchParams] = useSearchParams()
  const county = useReaderCounty()
  const channels =
    useOperation(listChannels, { query: { county } }).data?.items ?? builtInChannels.map((id) => ({ id, name: builtInChannels.words[id] }))
  // Earlier releases showed every kind of publication here, chosen by `kind`.
  const kind = searchParams.get('kind') || 'article'
  if (kind !== 'article')
    return <Redirect to={`/news/${kind === 'disclosure' ? 'disclosures' : 'notices'}?${searchParams.toString()}`} replace />

  const place = searchParams.has('in') && county !== undefined ? `?in=${county}` : ''
  const sections: IconGridItem[] = [
    { href: `/news/disclosures${place}`, name: t('reading.disclosures'), icon: 'board', tone: 'service' },
    { href: `/news/notices${place}`, name: t('mobile.news.title'), icon: 'bell', tone: 'service' },
    { href: '/films', name: t('reading.films'), icon: 'computer' },
    { href: '/live', name: t('reading.live'), icon: 'camera' },
  ]
  const favourites = (
    <Link href="/favourites" className="news-favourites" aria-label={t('reading.favourites')}>
      {t('reading.favouritesShort')}
    </Link>
  )
  return (
    <Page title={t('reading.title')} aside={isKiosk ? undefined : favourites}>
      <Link href={`/news/search${place}`} className="search-box">
        <Icon name="search" />
        {t('reading.search')}
      </Link>
      <IconGrid label={t('reading.columns')} items={isKiosk ? sections.slice(0, 2) : sections} />
      <ChannelFeed main={{ name: t('reading.latest') }} channels={channels.filter(({ id }) => id !== 'DISCLOSURE')} layout="lead" />
    </Page>
  )
}

export function DisclosuresPage(): ReactElement {
  const t = useT()
  const categories = disclosureCategories.map((id) => ({ id, name: disclosureCategories.words[id] }))
  return (
    <Page title={t('reading.disclosures')} back="/news">
      <ChannelFeed main={{ id: 'DISCLOSURE', name: t('reading.all') }} channels={categories} />
    </Page>
  )
}

interface ChannelFeedProps {
  /** The first tab. Without an `id`, it lists the articles of all channels. */
  main: { id?: string; name: string }
  channels: { id: string; name: Words }[]
  layout?: 'lead'
}

/** Channel tabs and the chosen channel's items. The choice is kept in the address, so it survives a return from an article. */
function ChannelFeed({ main, channels, ...list }: ChannelFeedProps): ReactElement {
  const t = useT()
  const [searchParams, setSearchParams] = useSearchParams()
  // Earlier releases named the channel in `column`.
  const chosen = searchParams.get('channel') ?? channels.find(({ name }) => name.zh === searchParams.get('column'))?.id ?? ''
  const feed = useFeed({ channelId: chosen || main.id })
  return (
    <>
      <Channels
        label={t('reading.channels')}
        value={chosen}
        options={[{ value: '', name: main.name }, ...channels.map(({ id, name }) => ({ value: id, name: t(name) }))]}
        onChange={(channel) => setSearchParams({ ...Object.fromEntries(searchParams), channel }, { replace: true })}
      />
      <NewsList {...feed} {...list} empty={t('reading.none')} />
    </>
  )
}

export function NewsSearchPage(): ReactElement {
  const t = useT()
  const text = useSearchText()
  const query = useDebounced(text)
  return (
    <Page title={t('reading.search')} back="/news">
      {/* oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just tapped the search bar */}
      <SearchBox label={t('reading.search')} hint={t('reading.searchHint')} autoFocus={text === ''} />
      {query !== '' && <SearchResults query={query} />}
    </Page>
  )
}

function SearchResults({ query }: { query: string }): ReactElement {
  const t = useT()
  return <NewsList {...useFeed({ q: query })} layout="results" empty={t('reading.noResults', { query })} />
}

export function FavouritesPage(): ReactElement {
  const t = useT()
  // The offline snapshot holds the first page of this query.
  const request = usePagedOperation(listFavourites, { query: { limit: 20 } })
  return (
    <Page title={t('reading.favourites')} back="/news">
      <NewsList request={request} items={request.data?.items} empty={t('reading.noFavourites')} />
    </Page>
  )
}
