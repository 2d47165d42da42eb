import type { ReactElement } from 'react'
import { getDraft, getDraftFile, getRevision } from '#contract/media/newsEditing'
import { callForFile } from '../../../shared/client.ts'
import type { CasePanelProps } from '../../../shared/core/cases/casePanels.ts'
import { DocumentView } from '../../../shared/media/document/DocumentView.tsx'
import { Picture } from '../../../shared/media/document/Picture.tsx'
import { useOperation } from '../../../shared/query.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import './news.css'

/** Shows a reviewer the submitted revision with its cover, summary and pictures. */
export function ArticlePanel({ organisationId, caseDetail }: CasePanelProps): ReactElement {
  const params = { organisationId, articleId: caseDetail.id }
  const draft = useOperation(getDraft, { params }, { staleTime: 0 })
  const number = draft.data?.revision
  const revision = useOperation(getRevision, { params: { ...params, number: number ?? 1 } }, { enabled: number !== undefined })
  const loadFile = (fileId: string) => callForFile(getDraftFile, { params: { ...params, fileId }, query: { size: 'medium' } })
  return (
    <QueryBoundary request={number === undefined ? { ...draft, data: undefined } : revision}>
      {({ content: { title, summary, coverFileId, document } }) => (
        <section className="card news-article">
          <h2>{title}</h2>
          {coverFileId !== null && (
            <div className="rich-text">
              <Picture key={coverFileId} fileId={coverFileId} name={title} loadFile={loadFile} />
            </div>
          )}
          {summary !== '' && <p className="inset">{summary}</p>}
          <DocumentView document={document} loadFile={loadFile} />
        </section>
      )}
    </QueryBoundary>
  )
}
