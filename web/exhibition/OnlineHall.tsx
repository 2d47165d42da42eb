import { type ReactElement, useEffect } from 'react'
import { Link, useLocation, useSearch } from 'wouter'
import { getHall, getHallFile } from '#contract/education/exhibition'
import { buildMediaUrl } from '../shared/buildMediaUrl.ts'
import { buildApiUrl } from '../shared/client.ts'
import { useT } from '../shared/i18n.ts'
import { useOperation } from '../shared/query.ts'
import { Empty, Failed, Loading } from '../shared/states.tsx'
import type { FileUrlOf } from './files.ts'
import { HallView } from './HallView.tsx'
import { Header } from './Header.tsx'

/** A hall on the visitor's own device. With `?draft`, a curator or reviewer who is signed in sees the latest content. */
export function OnlineHall({ hallId, exhibitId }: { hallId: string; exhibitId: string | undefined }): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const isDraft = new URLSearchParams(useSearch()).has('draft')
  const query = isDraft ? { draft: 'true' as const } : {}
  const { data: hall, error, refetch } = useOperation(getHall, { params: { hallId }, query })
  const title = hall?.title
  useEffect(() => void (title !== undefined && (document.title = title)), [title])
  const toList = <Link href="/">{t('halls.all')}</Link>
  if (hall === undefined)
    return (
      <>
        <Header title={t('halls.title')}>{toList}</Header>
        <main>
          {error === null ? (
            <Loading />
          ) : [400, 404].includes(error.status) ? (
            <Empty text={t('halls.closed')} />
          ) : (
            <Failed problem={error} retry={() => void refetch()} />
          )}
        </main>
      </>
    )
  const buildUrl = isDraft ? buildMediaUrl : buildApiUrl
  const urlOf: FileUrlOf = (fileId, size) => buildUrl(getHallFile, { params: { hallId, fileId }, query: { ...query, size } })
  return (
    <HallView
      hall={hall}
      exhibitId={exhibitId}
      urlOf={urlOf}
      onOpen={(id) => navigate(`/${hallId}${id === undefined ? '' : `/${id}`}${isDraft ? '?draft' : ''}`)}
      startLink={toList}
    >
      {hall.hasDraft && <p className="inset wait">{t('halls.preview')}</p>}
      {exhibitId === undefined && hall.venueId !== null && (
        <a className="button" href={`/halls/${hall.venueId}`}>
          {t('halls.book')}
        </a>
      )}
    </HallView>
  )
}
