/** Writes, shows, corrects and withdraws a reply in the console. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { useLocation } from 'wouter'
import { getMyForm, getReply, putReply, withdrawReply } from '#contract/administration/forms'
import type { Answers } from '#procedures'
import { FormIntro } from '../../../shared/administration/forms/FormIntro.tsx'
import {
  createReplyTarget,
  documentExtensions,
  type FillableForm,
  fillPath,
  type ReplyTarget,
  toCorrectionTarget,
  toRenderedForm,
} from '../../../shared/administration/forms/forms.ts'
import { ReplyConflict } from '../../../shared/administration/forms/ReplyConflict.tsx'
import { readReplyDraft, toReplyDraft } from '../../../shared/administration/forms/replyDraft.ts'
import { ReplyAnswers, ReplyStatus } from '../../../shared/administration/forms/ReplyView.tsx'
import { UpgradeNote } from '../../../shared/administration/forms/UpgradeNote.tsx'
import { type AttachmentStore, AttachmentStoreContext, uploadAttachment } from '../../../shared/core/cases/useFileUpload.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { CaseForm } from '../../core/cases/CaseForm.tsx'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { newIdFor, useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useToday } from '../../ui/field/today.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { ReturnForm } from './ReturnForm.tsx'

const attachmentStore: AttachmentStore = { accept: `image/*,${documentExtensions}`, save: (file) => uploadAttachment(file, 'office') }

function ReplyForm({ target, onSent, ...rest }: { target: ReplyTarget; onSent: () => void; onClose?: () => void }): ReactElement {
  const t = useT()
  const { id: replyId, formId, version, organisationId, design } = target
  const { run, busy, problem, reset } = useAction(putReply)
  const draft = useDraft(`case.${replyId}`, toReplyDraft(target.answers, target))
  const { answers: typed, base } = readReplyDraft(draft.value, target)
  const hasConflict = problem?.code === 'STALE_VERSION' && base.revision !== target.revision
  function continueWith(merged: Answers): void {
    draft.set(merged)
    reset()
  }
  async function send(answers: Answers): Promise<void> {
    await run({ params: { replyId }, body: { formId, version, organisationId, revision: base.revision, answers } })
    draft.clear()
    onSent()
  }
  return (
    <AttachmentStoreContext value={attachmentStore}>
      <CaseForm
        {...rest}
        form={toRenderedForm(design)}
        name={replyId}
        act={t('officeForms.submit')}
        edit={draft}
        busy={busy}
        problem={hasConflict ? null : problem}
        last={hasConflict && <ReplyConflict target={target} answers={typed} base={base} problem={problem} onMerged={continueWith} />}
        onSend={(answers) => void send(answers).catch(() => {})}
      />
    </AttachmentStoreContext>
  )
}

export function FillPane({ formId, organisationId }: { formId: string; organisationId: string | undefined }): ReactElement {
  const t = useT()
  const today = useToday()
  const [, navigate] = useLocation()
  const request = useOperation(getMyForm, { params: { formId }, query: { organisationId } })
  const [replyId] = useState(() => newIdFor(`reply ${formId} ${organisationId}`))
  function renderBody(form: FillableForm): ReactElement {
    if (form.replyId !== null && !form.design.repeatable) return <ReplyPane replyId={form.replyId} />
    if (!form.isOpen) return <Empty text={t('officeForms.closed')} />
    // The phone app, which also runs on a desktop, remembers the surveys that the user has answered.
    if (form.design.anonymous)
      return (
        <Button type="primary" href={fillPath(form)} target="_blank">
          {t('formDesigner.openSurvey')}
        </Button>
      )
    return <ReplyForm target={createReplyTarget(form, replyId, today)} onSent={() => navigate(`/forms?view=sent&reply=${replyId}`)} />
  }
  return (
    <QueryBoundary request={request}>
      {(form) => (
        <>
          <FormIntro form={form} />
          {renderBody(form)}
        </>
      )}
    </QueryBoundary>
  )
}

export function ReplyPane({ replyId, isPublisher = false }: { replyId: string; isPublisher?: boolean }): ReactElement {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const params = { replyId }
  const request = useOperation(getReply, { params })
  const withdrawing = useAction(withdrawReply)
  const [mode, setMode] = useState<'reading' | 'editing' | 'withdrawing' | 'returning'>('reading')
  const finish = (): void => setMode('reading')
  return (
    <QueryBoundary request={request}>
      {(reply) => (
        <div ref={areaRef} className="stack">
          <h3>{reply.title}</h3>
          <ReplyStatus reply={reply} />
          {mode === 'editing' && <UpgradeNote reply={reply} />}
          {mode === 'editing' ? (
            <ReplyForm target={toCorrectionTarget(reply)} onSent={finish} onClose={finish} />
          ) : (
            <ReplyAnswers design={reply.design} answers={reply.answers} replyId={replyId} />
          )}
          {mode === 'reading' && (
            <div className="buttons">
              {reply.mayEdit && <Button onClick={() => setMode('editing')}>{t('officeForms.correct')}</Button>}
              {reply.mayWithdraw && <Button onClick={() => setMode('withdrawing')}>{t('officeForms.withdraw')}</Button>}
              {isPublisher && reply.state === 'SUBMITTED' && (
                <Button onClick={() => setMode('returning')}>{t('formDesigner.returnReply')}</Button>
              )}
              <Button onClick={printArea}>{t('formDesigner.printReply')}</Button>
            </div>
          )}
          {mode === 'returning' && <ReturnForm reply={reply} onClose={finish} />}
          {mode === 'withdrawing' && (
            <ConfirmPanel
              label={t('officeForms.withdraw')}
              submitLabel={t('officeForms.confirmWithdraw')}
              cancelLabel={t('console.cancel')}
              busy={withdrawing.busy}
              onConfirm={() => void withdrawing.run({ params }).then(finish, () => {})}
              onCancel={finish}
            >
              <p>{t('officeForms.withdrawEffect')}</p>
              <FormError problem={withdrawing.problem} />
            </ConfirmPanel>
          )}
        </div>
      )}
    </QueryBoundary>
  )
}
