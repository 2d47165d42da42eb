/** 教育片: the released films of the reader's county, prefecture and province. */
import { type ReactElement, useEffect, useState } from 'react'
import { useSearchParams } from 'wouter'
import type { z } from 'zod'
import { type FilmRow, listFilms } from '#contract/media/playback'
import { translate, useT } from '../../../shared/i18n.ts'
import { usePlayerPreload } from '../../../shared/media/player/preload.ts'
import { formatTimeMark } from '../../../shared/media/player/timeMarks.ts'
import { usePagedOperation } from '../../../shared/query.ts'
import { useKnownUser } from '../../../shared/session.tsx'
import { Empty } from '../../../shared/states.tsx'
import { loadLastArea } from '../../public-services/reports/lastArea.ts'
import { LoadMore } from '../../ui/LoadMore.tsx'
import { Channels } from '../../ui/feed/Channels.tsx'
import { Feed, type FeedItem } from '../../ui/feed/Feed.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { SearchBox, useSearchText } from '../../ui/SearchBox.tsx'

const kinds = ['COURSE', 'FILM', 'CASE'] as const
const searchDelayMilliseconds = 300

const toFeedItem = ({ id, title, organisationName, releasedOn, posterUrl, durationSeconds }: z.output<typeof FilmRow>): FeedItem => ({
  href: `/films/${id}`,
  title,
  source: organisationName,
  date: releasedOn,
  summary: translate('films.duration', { length: formatTimeMark(durationSeconds) }),
  cover: posterUrl === null ? undefined : <img className="illustration" src={posterUrl} alt="" width={640} height={360} loading="lazy" />,
})

export function FilmsPage(): ReactElement {
  const t = useT()
  const user = useKnownUser()
  const county = user?.post?.county ?? user?.me.member?.county ?? loadLastArea()?.code.slice(0, 6)
  const [searchParams, setSearchParams] = useSearchParams()
  const kind = kinds.find((each) => each === searchParams.get('kind'))
  const typed = useSearchText()
  const [q, setQ] = useState(typed)
  useEffect(() => {
    const timer = setTimeout(() => setQ(typed), searchDelayMilliseconds)
    return () => clearTimeout(timer)
  }, [typed])
  const request = usePagedOperation(listFilms, { query: { county, kind, q, limit: 20 } })
  usePlayerPreload((request.data?.items.length ?? 0) > 0)
  return (
    <Page title={t('films.title')} back="/">
      <SearchBox label={t('films.search')} />
      <Channels
        label={t('films.kind')}
        value={kind ?? ''}
        options={[{ value: '', name: t('films.all') }, ...kinds.map((value) => ({ value, name: t(`films.kinds.${value}`) }))]}
        onChange={(next) => setSearchParams({ kind: next, q: typed }, { replace: true })}
      />
      <QueryBoundary request={request}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t(q === '' && kind === undefined ? 'films.empty' : 'films.noMatch')} />
          ) : (
            <Feed lead={q === ''} items={items.map(toFeedItem)} />
          )
        }
      </QueryBoundary>
      <LoadMore request={request} variant="text" />
    </Page>
  )
}
