/** The organisation's own articles in every state. */
import { useQuery } from '@tanstack/react-query'
import { PlusOutlined } from '@ant-design/icons'
import { Alert, Button } from 'antd'
import { useState } from 'react'
import { Link, useLocation } from 'wouter'
import { articleStatuses, deleteDraft, getDraft, getDraftFile, listDrafts } from '#contract/media/newsEditing'
import { callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { dateTimeText } from '../../ui/dates.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { ArticlePreview } from './ArticlePreview.tsx'
import { useChannelFilter } from './useChannelFilter.ts'
import { listBackups } from './editor/backups.ts'
import { editorPath } from './paths.ts'

const tones = { DRAFT: 'calm', IN_REVIEW: 'wait', RETURNED: 'late', SCHEDULED: 'accent', PUBLISHED: 'ok', CLOSED: 'calm' } as const

export function DraftList({ organisationId }: { organisationId: string }) {
  const t = useT()
  const [, navigate] = useLocation()
  const filters = useFilters({
    q: { type: 'text', label: t('newsroom.searchTitles') },
    status: { type: 'one of', label: t('newsroom.status'), none: t('newsroom.anyStatus'), options: articleStatuses },
    channelId: useChannelFilter(organisationId),
  })
  const request = useList(listDrafts, { params: { organisationId }, query: filters.chosen })
  return (
    <ListPage
      label={t('newsroom.tab.drafts')}
      filters={filters}
      request={request}
      empty={t(filters.narrowed ? 'newsroom.noMatch' : 'newsroom.noDrafts')}
      idOf={({ id }) => id}
      columns={[
        { key: 'title', title: t('newsroom.field.title'), isBold: true, cell: ({ title }) => title || t('newsroom.untitled') },
        {
          key: 'state',
          title: t('newsroom.status'),
          cell: ({ state }) => t(state),
          tone: ({ status }) => tones[status],
        },
        { key: 'channel', title: t('newsroom.field.channelId'), cell: ({ channel }) => t(channel.name), hideWhenNarrow: true },
        { key: 'editorName', title: t('newsroom.editor'), cell: ({ editorName }) => editorName, hideWhenNarrow: true },
        { key: 'updatedAt', title: t('newsroom.updatedAt'), cell: ({ updatedAt }) => dateTimeText(updatedAt) },
      ]}
      renderActions={() => (
        <Button type="primary" icon={<PlusOutlined aria-hidden />} onClick={() => navigate(editorPath(newId()))}>
          {t('newsroom.create')}
        </Button>
      )}
      panes={{
        draft: (articleId, open) => ({
          title: t('newsroom.article'),
          wide: true,
          body: <DraftPane params={{ organisationId, articleId }} onDeleted={() => open()} />,
        }),
      }}
    >
      <UnsavedDrafts organisationId={organisationId} />
    </ListPage>
  )
}

/** Links to the drafts with changes that only this computer has. */
function UnsavedDrafts({ organisationId }: { organisationId: string }) {
  const t = useT()
  const { accountId } = useSession().me
  const { data = [] } = useQuery({ queryKey: ['articleBackups', accountId], queryFn: () => listBackups(accountId), staleTime: 0 })
  return data
    .filter((backup) => backup.organisationId === organisationId)
    .map(({ articleId, content }) => (
      <Alert
        key={articleId}
        type="warning"
        showIcon
        title={t('newsroom.unsaved', { title: content.title || t('newsroom.untitled') })}
        action={<Link href={editorPath(articleId)}>{t('newsroom.resume')}</Link>}
      />
    ))
}

/** A draft that was never submitted has no case yet. */
function DraftPane({ params, onDeleted }: { params: { organisationId: string; articleId: string }; onDeleted: () => void }) {
  const t = useT()
  const [, navigate] = useLocation()
  const request = useOperation(getDraft, { params }, { staleTime: 0 })
  const deleting = useAction(deleteDraft)
  const [isConfirming, setConfirming] = useState(false)
  if (request.data !== undefined && request.data.revision > 0)
    return <CaseDetailPane organisationId={params.organisationId} caseId={params.articleId} />
  return (
    <QueryBoundary request={request}>
      {({ content }) => (
        <>
          {isConfirming ? (
            <ConfirmPanel
              label={t('newsroom.deleteDraft')}
              submitLabel={t('newsroom.deleteDraft')}
              cancelLabel={t('console.cancel')}
              busy={deleting.busy}
              onConfirm={() => void deleting.run({ params }).then(onDeleted, () => {})}
              onCancel={() => setConfirming(false)}
            >
              <p>{t('newsroom.deleteWarning')}</p>
            </ConfirmPanel>
          ) : (
            <div className="buttons">
              <Button type="primary" onClick={() => navigate(editorPath(params.articleId))}>
                {t('newsroom.resume')}
              </Button>
              <Button onClick={() => setConfirming(true)}>{t('newsroom.deleteDraft')}</Button>
            </div>
          )}
          <FormError problem={deleting.problem} />
          <ArticlePreview
            content={content}
            loadFile={(fileId) => callForFile(getDraftFile, { params: { ...params, fileId }, query: { size: 'medium' } })}
          />
        </>
      )}
    </QueryBoundary>
  )
}
