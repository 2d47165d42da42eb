import { getArticle, getArticleFile } from '#contract/media/news'
import { callForFile } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { ArticlePreview } from './ArticlePreview.tsx'
import { CopyField } from './CopyField.tsx'

/** A published article as readers get it, with its share link if it is public. */
export function PublishedArticle({ articleId }: { articleId: string }) {
  const t = useT()
  const request = useOperation(getArticle, { params: { articleId } })
  return (
    <QueryBoundary request={request}>
      {(article) => (
        <>
          {article.shareUrl !== null && <CopyField label={t('newsroom.shareLink')} address={article.shareUrl} />}
          <ArticlePreview
            content={article}
            loadFile={(fileId) => callForFile(getArticleFile, { params: { articleId, fileId }, query: { size: 'medium' } })}
          />
        </>
      )}
    </QueryBoundary>
  )
}
