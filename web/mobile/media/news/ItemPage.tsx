import { type ReactElement, useEffect } from 'react'
import { Link, Redirect } from 'wouter'
import { getShown } from '#contract/core/publicCases'
import { getArticle } from '#contract/media/news'
import type { ReturnsOf } from '#contract/operation'
import { formatDate } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { DocumentView } from '../../../shared/media/document/DocumentView.tsx'
import { useOperation } from '../../../shared/query.ts'
import { Failed, Loading } from '../../../shared/states.tsx'
import { PublishedCasePage } from '../../core/cases/news/PublishedCasePage.tsx'
import { Page } from '../../ui/Page.tsx'
import { Unavailable } from '../../ui/Unavailable.tsx'
import { ArticleActions, useTextSize } from './ArticleActions.tsx'
import { loadFile } from './pictures.ts'
import './news.css'

/** `/news/:id` is the address of articles, disclosures and all other published cases. */
export function ItemPage({ id }: { id: string }): ReactElement {
  const t = useT()
  const article = useOperation(getArticle, { params: { articleId: id } })
  // A failed refetch keeps its old data, which must not be shown after a withdrawal.
  const isMissing = article.error?.code === 'NOT_FOUND'
  const isOther = isMissing || (article.data === undefined && (article.failureCount > 0 || article.errorUpdateCount > 0))
  const other = useOperation(getShown, { params: { caseId: id } }, { enabled: isOther })
  const isGone = isOther && other.error?.code === 'NOT_FOUND'
  if (!isOther && article.data) return <ArticlePage article={article.data} />
  if (isOther && !isGone && other.data)
    return other.data.procedure === 'film' ? <Redirect to={`/films/${id}`} replace /> : <PublishedCasePage item={other.data} />
  return (
    <Page title={t('reading.detail')} back="/news">
      {isGone ? (
        <Unavailable>
          <Link href="/news" className="button outline">
            {t('reading.more')}
          </Link>
        </Unavailable>
      ) : other.error ? (
        <Failed problem={other.error} retry={() => void Promise.all([article.refetch(), other.refetch()])} />
      ) : (
        <Loading />
      )}
    </Page>
  )
}

function ArticlePage({ article }: { article: ReturnsOf<typeof getArticle> }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const [size, setSize] = useTextSize()
  const { id, title, channel, organisationName, publishedAt, isPublic, correctionNote, source } = article
  // The header has no room for a headline, but bookmarks and screen readers need it.
  useEffect(() => {
    document.title = `${title} · ${t('shared.name')}`
  }, [title, t])
  return (
    <Page title={t('reading.detail')} back="/news" foot={<ArticleActions article={article} size={size} onSize={setSize} />}>
      <div className="card news-article" data-size={size}>
        <h2>{title}</h2>
        <p className="feed-byline">
          <span className="tag">{t(channel.name)}</span>
          {!isPublic && <span className="tag">{t('reading.membersOnly')}</span>}
          <span>{organisationName}</span>
          <time dateTime={publishedAt}>{formatDate(publishedAt, language)}</time>
        </p>
        {correctionNote !== '' && (
          <div className="inset wait-edge" role="note">
            <b>{t('reading.correction')}</b>
            <p className="prose">{correctionNote}</p>
          </div>
        )}
        <DocumentView document={article.document} loadFile={(fileId) => loadFile({ articleId: id, fileId, size: 'medium' })} />
        {source !== '' && <p className="quiet prose">{t('reading.reprinted', { source })}</p>}
      </div>
    </Page>
  )
}
