/** The part of an article's case page that shows the submitted revision and how it differs from earlier ones. */
import { Button, Segmented } from 'antd'
import { useState } from 'react'
import { getDraft, getDraftFile, getRevision } from '#contract/media/newsEditing'
import { callForFile } from '../../../shared/client.ts'
import type { CasePanelProps } from '../../../shared/core/cases/casePanels.ts'
import { useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { usePermission } from '../../ui/permissions.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { ArticlePreview } from './ArticlePreview.tsx'
import { RecallForm } from './RecallForm.tsx'
import { RevisionComparison } from './RevisionComparison.tsx'

export function ArticlePanel({ organisationId, caseDetail }: CasePanelProps) {
  const t = useT()
  const [view, setView] = useState<'article' | 'changes'>('article')
  const [isCorrecting, setCorrecting] = useState(false)
  const params = { organisationId, articleId: caseDetail.id }
  const draftRequest = useOperation(getDraft, { params }, { staleTime: 0 })
  const draft = draftRequest.data
  const request = useOperation(getRevision, { params: { ...params, number: draft?.revision ?? 1 } }, { enabled: draft !== undefined })
  const mayEdit = usePermission()('edit:content', organisationId)
  const isCorrectable =
    mayEdit && draft?.organisationId === organisationId && (draft.status === 'PUBLISHED' || draft.status === 'SCHEDULED')
  return (
    <QueryBoundary request={draft === undefined ? { ...draftRequest, data: undefined } : request}>
      {({ number, content }) => (
        <div className="stack">
          <div className="buttons">
            {number > 1 && (
              <Segmented
                aria-label={t('newsroom.compare')}
                value={view}
                options={[
                  { value: 'article', label: t('newsroom.revision', { number }) },
                  { value: 'changes', label: t('newsroom.compare') },
                ]}
                onChange={setView}
              />
            )}
            {isCorrectable && !isCorrecting && <Button onClick={() => setCorrecting(true)}>{t('newsroom.correct.button')}</Button>}
          </div>
          {isCorrecting && <RecallForm params={params} purpose="correct" onClose={() => setCorrecting(false)} />}
          {view === 'changes' ? (
            <RevisionComparison key={number} params={params} content={content} newest={number - 1} />
          ) : (
            <>
              {content.summary !== '' && <p className="inset">{t('newsroom.summaryLine', { summary: content.summary })}</p>}
              <ArticlePreview
                content={content}
                loadFile={(fileId) => callForFile(getDraftFile, { params: { ...params, fileId }, query: { size: 'medium' } })}
              />
            </>
          )}
        </div>
      )}
    </QueryBoundary>
  )
}
