import type { ReactElement } from 'react'
import type { CentreOf } from '#contract/command/boardCentres'
import { getArticleFile } from '#contract/media/news'
import { buildApiUrl } from '../../../shared/client.ts'
import { dayOf, formatMonthDay } from '../../../shared/dates.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { PagedPanel } from './PagedPanel.tsx'

/** The covers of public news, which load without a session. */
export function ActivityPhotos({ photos }: Pick<CentreOf<'party'>, 'photos'>): ReactElement {
  const t = useT()
  const language = useLanguage()
  return (
    <PagedPanel className="cover-panel" title={t('boards.photos.title')} note={t('boards.photos.note')} items={photos} pageSize={3}>
      {(shown) => (
        <ul>
          {shown.map(({ articleId, fileId, title, organisationName, publishedAt }) => (
            <li key={articleId}>
              <img src={buildApiUrl(getArticleFile, { params: { articleId, fileId }, query: { size: 'medium' } })} alt="" />
              <strong>{title}</strong>
              <p>
                <span>{placeName(organisationName, 'short')}</span> {formatMonthDay(dayOf(new Date(publishedAt)), language)}
              </p>
            </li>
          ))}
        </ul>
      )}
    </PagedPanel>
  )
}
