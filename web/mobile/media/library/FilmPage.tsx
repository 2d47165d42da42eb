/** One released film. The server decides whether the reader may see it. */
import type { ReactElement } from 'react'
import { getFilm } from '#contract/media/playback'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { Cover } from '../../../shared/illustrations/Cover.tsx'
import { linkify } from '../../../shared/linkify.tsx'
import { MediaPlayer } from '../../../shared/media/player/Player.tsx'
import { useOperation } from '../../../shared/query.ts'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { Unavailable } from '../../ui/Unavailable.tsx'
import '../../ui/feed/feed.css'

export function FilmPage({ caseId }: { caseId: string }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const request = useOperation(getFilm, { params: { caseId } })
  if (request.error?.code === 'NOT_FOUND')
    return (
      <Page title={t('films.title')} back="/films">
        <Unavailable />
      </Page>
    )
  return (
    <Page title={request.data?.title ?? t('films.title')} back="/films">
      <QueryBoundary request={request}>
        {({ title, kindName, synopsis, organisationName, releasedOn, assetId, source }) => (
          <>
            {assetId === null ? (
              <>
                <Cover title={title} />
                <section className="card">
                  <h2>{t('films.source')}</h2>
                  <p className="prose">{linkify(source)}</p>
                </section>
              </>
            ) : (
              <MediaPlayer assetId={assetId} />
            )}
            <section className="card">
              <h2>{t('films.synopsis')}</h2>
              <p className="prose">{synopsis}</p>
              <p className="feed-byline">
                <span className="tag">{t(kindName)}</span>
                <span>{t('films.publisher', { name: organisationName })}</span>
                <time dateTime={releasedOn}>{formatDate(releasedOn, language)}</time>
              </p>
            </section>
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}
