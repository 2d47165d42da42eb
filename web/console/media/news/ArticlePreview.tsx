import type { z } from 'zod'
import type { ArticleContent } from '#contract/media/newsEditing'
import { useT } from '../../../shared/i18n.ts'
import { DocumentView } from '../../../shared/media/document/DocumentView.tsx'
import { type LoadFile, Picture } from '../../../shared/media/document/Picture.tsx'
import './news.css'

type Shown = Pick<z.output<typeof ArticleContent>, 'title' | 'source' | 'correctionNote' | 'coverFileId' | 'document'>

/** An article with everything that readers see of it. */
export function ArticlePreview({ content, loadFile }: { content: Shown; loadFile: LoadFile }) {
  const t = useT()
  const { title, source, correctionNote, coverFileId, document } = content
  return (
    <article className="article-preview">
      {coverFileId !== null && (
        <div className="article-cover">
          <Picture key={coverFileId} fileId={coverFileId} name="" alt={t('newsroom.cover.label')} loadFile={loadFile} />
        </div>
      )}
      <h2>{title || t('newsroom.untitled')}</h2>
      {source !== '' && <p className="quiet">{t('newsroom.sourceLine', { source })}</p>}
      {correctionNote !== '' && <p className="note">{t('newsroom.correctionLine', { note: correctionNote })}</p>}
      <DocumentView document={document} loadFile={loadFile} />
    </article>
  )
}
