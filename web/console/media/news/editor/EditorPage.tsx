/** The page on which an article is written, previewed and submitted for review. */
import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Alert, Button, Input, Modal } from 'antd'
import { useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { Link, Redirect, useLocation } from 'wouter'
import { documentText, findExceededLimit } from '#contract/media/document'
import { submitDraft } from '#contract/media/newsEditing'
import { call, type Problem } from '../../../../shared/client.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useAsyncAction } from '../../../../shared/query.ts'
import { useSession } from '../../../../shared/session.tsx'
import { Field } from '../../../ui/field/Field.tsx'
import { FormError } from '../../../ui/field/FormError.tsx'
import { useSaveKey } from '../../../../shared/form/useSaveKey.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { ArticlePreview } from '../ArticlePreview.tsx'
import { draftPath, newsPath } from '../paths.ts'
import { RevisionComparison } from '../RevisionComparison.tsx'
import { ArticleSettings } from './ArticleSettings.tsx'
import { isEditable } from './draftSession.ts'
import './editor.css'
import { type OpenDraft, openDraft } from './openDraft.ts'
import { RichEditor } from './RichEditor.tsx'
import { SaveConflict } from './SaveConflict.tsx'

const statusTones = { saved: 'ok', saving: 'wait', offline: 'late', refused: 'bad', conflict: 'late' } as const

/** @param copyOf the article that a new draft starts from */
export function EditorPage({ organisationId, articleId, copyOf }: OpenDraft['params'] & { copyOf: string | undefined }) {
  const { accountId } = useSession().me
  // Loaded once for each visit: a refetch would replace the session under the user's hands.
  const request = useQuery<OpenDraft, Problem>({
    queryKey: ['openDraft', articleId],
    queryFn: () => openDraft(accountId, { organisationId, articleId }, copyOf),
    staleTime: 'static',
    gcTime: 0,
  })
  return (
    <QueryBoundary request={request}>
      {(draft) =>
        draft.opened === undefined || (draft.opened.organisationId === organisationId && (isEditable(draft.opened) || draft.isRestored)) ? (
          <ArticleEditor key={articleId} {...draft} />
        ) : (
          <Redirect to={draftPath(articleId)} replace />
        )
      }
    </QueryBoundary>
  )
}

function ArticleEditor({ params, opened, isRestored, session, loadFile }: OpenDraft) {
  const t = useT()
  const toast = useToast()
  const queries = useQueryClient()
  const [, navigate] = useLocation()
  const { content, version, status } = useSyncExternalStore(session.subscribe, () => session.snapshot)
  const [dialog, setDialog] = useState<'preview' | 'compare'>()
  const [editorKey, setEditorKey] = useState(0)
  const page = useRef<HTMLDivElement>(null)
  useSaveKey(page, () => void session.save())
  useLeaveWarning(status.state !== 'saved')
  // The lists must show the last save, which may finish after the user has left.
  useEffect(() => () => void session.save().then(() => queries.invalidateQueries()), [session, queries])
  const submitting = useAsyncAction(async (): Promise<void> => {
    if (!(await session.save())) return
    try {
      await call(submitDraft, { params, body: { version: session.snapshot.version } })
    } catch (error) {
      if (!(await session.detectConflict(error as Problem))) throw error
      return
    }
    toast(t('newsroom.submitted'))
    navigate(draftPath(params.articleId))
  })
  const problem = status.state === 'refused' ? status.problem : submitting.problem
  const limit = findExceededLimit(content.document)
  function offerTitle(title: string): boolean {
    if (session.snapshot.content.title.trim() !== '') return false
    session.change({ title })
    return true
  }
  return (
    <div className="page article-editor" ref={page}>
      <div className="toolbar">
        <Link href={newsPath}>{t('newsroom.back')}</Link>
        <span className="quiet">{t('newsroom.characters', { count: documentText(content.document, { isRaw: true }).length })}</span>
        <span role="status">
          {(version > 0 || status.state !== 'saved') && (
            <StatusBadge tone={statusTones[status.state]}>{t(`newsroom.save.${status.state}`)}</StatusBadge>
          )}
        </span>
        <span className="toolbar-end">
          {(opened?.revision ?? 0) > 0 && <Button onClick={() => setDialog('compare')}>{t('newsroom.compare')}</Button>}
          <Button onClick={() => setDialog('preview')}>{t('newsroom.preview')}</Button>
          <Button
            type="primary"
            loading={submitting.busy}
            disabled={(version === 0 && status.state === 'saved') || !['saved', 'saving'].includes(status.state)}
            onClick={() => void submitting.run(undefined).catch(() => {})}
          >
            {t('newsroom.submit')}
          </Button>
        </span>
      </div>
      {opened?.returnReason && <Alert type="warning" showIcon title={t('newsroom.returnReason', { reason: opened.returnReason })} />}
      {isRestored && <Alert type="info" showIcon title={t('newsroom.restored')} />}
      {status.state === 'refused' && status.fileName !== undefined && (
        <Alert type="error" showIcon title={t('newsroom.uploadRefused', { name: status.fileName })} />
      )}
      {status.state === 'conflict' && (
        <SaveConflict session={session} mine={content} theirs={status.theirs} onReplaced={() => setEditorKey(editorKey + 1)} />
      )}
      <FormError problem={problem} except={['body.content.title']} />
      <div className="columns uneven">
        <div className="stack">
          <Field label={t('newsroom.field.title')} error={problem?.of('body.content.title')}>
            <Input size="large" maxLength={120} value={content.title} onChange={({ target }) => session.change({ title: target.value })} />
          </Field>
          {limit && <Alert type="error" showIcon title={t(limit)} />}
          <RichEditor
            key={editorKey}
            organisationId={params.organisationId}
            initial={content.document}
            onChange={(document) => session.change({ document })}
            loadFile={loadFile}
            addFile={(file) => session.addFile(file)}
            offerTitle={offerTitle}
          />
        </div>
        <ArticleSettings {...params} session={session} content={content} opened={opened} loadFile={loadFile} problem={problem} />
      </div>
      {dialog !== undefined && (
        <Modal
          open
          title={t(`newsroom.${dialog}`)}
          width={dialog === 'preview' ? 440 : 800}
          footer={null}
          onCancel={() => setDialog(undefined)}
        >
          {dialog === 'preview' ? (
            // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll the preview
            <div className="phone-preview" tabIndex={0}>
              <ArticlePreview content={content} loadFile={loadFile} />
            </div>
          ) : (
            <RevisionComparison params={params} content={content} newest={opened?.revision ?? 1} />
          )}
        </Modal>
      )}
    </div>
  )
}

/** Asks before the tab closes, because colleagues cannot see changes that only this computer has. */
function useLeaveWarning(hasUnsavedChanges: boolean): void {
  useEffect(() => {
    if (!hasUnsavedChanges) return undefined
    const warn = (event: BeforeUnloadEvent) => event.preventDefault()
    window.addEventListener('beforeunload', warn)
    return () => window.removeEventListener('beforeunload', warn)
  }, [hasUnsavedChanges])
}
