import { type ReactElement, useState } from 'react'
import { Link, Redirect } from 'wouter'
import { getReply, listMyForms, withdrawReply } from '#contract/administration/forms'
import { fillPath, type Reply, toCorrectionTarget } from '../../../shared/administration/forms/forms.ts'
import { ReplyAnswers, ReplyStatus } from '../../../shared/administration/forms/ReplyView.tsx'
import { UpgradeNote } from '../../../shared/administration/forms/UpgradeNote.tsx'
import { useT } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { Loading } from '../../../shared/states.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useStoredOperation } from '../../ui/useStoredOperation.ts'
import { isReplyTo, type UnsentReply, useUnsentReplies } from './localReplies.ts'
import { ReplyForm } from './ReplyForm.tsx'

/** One of the user's replies: still on the phone, or received. */
export function ReplyPage({ replyId }: { replyId: string }): ReactElement {
  const { open } = useSync()
  const unsent = useUnsentReplies().find(({ id }) => id === replyId)
  if (!open) return <Loading />
  if (unsent?.state === 'queued') return <QueuedReply reply={unsent} />
  if (unsent?.revision === 0)
    return <Redirect to={fillPath({ id: unsent.formId, organisationId: unsent.organisationId ?? null })} replace />
  return <ReceivedReply replyId={replyId} rejected={unsent} />
}

function QueuedReply({ reply }: { reply: UnsentReply }): ReactElement {
  const t = useT()
  const form = useOperation(listMyForms, {}).data?.items.find((each) => isReplyTo(reply, each))
  return (
    <Page title={form?.design.title ?? t('officeForms.reply')} back="/forms">
      <p className="card wait-edge lead" role="status">
        {t('officeForms.queued')}
      </p>
      {form?.version === reply.version && <ReplyAnswers design={form.design} answers={reply.answers} />}
      <Link href="/forms" className="button outline wide">
        {t('officeForms.toList')}
      </Link>
    </Page>
  )
}

/** @param rejected the user's correction that the server has refused */
function ReceivedReply({ replyId, rejected }: { replyId: string; rejected: UnsentReply | undefined }): ReactElement {
  const t = useT()
  const request = useStoredOperation(getReply, { params: { replyId } })
  const [isEditing, setEditing] = useState(rejected !== undefined)
  const stopEditing = (): void => setEditing(false)
  return (
    <Page title={request.data?.title ?? t('officeForms.reply')} back="/forms?view=sent">
      <QueryBoundary request={request}>
        {(reply) => (
          <>
            <ReplyStatus reply={reply} />
            {rejected?.version === reply.version && !reply.mayEdit && (
              <>
                <p className="card wait-edge" role="alert">
                  {t('officeForms.correctionNotSent')}
                </p>
                <ReplyAnswers design={reply.design} answers={rejected.answers} replyId={replyId} />
                <h2>{t('officeForms.storedReply')}</h2>
              </>
            )}
            {isEditing && <UpgradeNote reply={reply} />}
            {isEditing && reply.mayEdit ? (
              <ReplyForm target={toCorrectionTarget(reply)} draftName={replyId} onSent={stopEditing} onClose={stopEditing} />
            ) : (
              <>
                <ReplyAnswers design={reply.design} answers={reply.answers} replyId={replyId} />
                {reply.mayEdit && (
                  <button
                    type="button"
                    className={reply.state === 'RETURNED' ? 'button wide' : 'button outline wide'}
                    onClick={() => setEditing(true)}
                  >
                    {t('officeForms.correct')}
                  </button>
                )}
                {reply.mayWithdraw && <WithdrawButton reply={reply} />}
              </>
            )}
          </>
        )}
      </QueryBoundary>
    </Page>
  )
}

function WithdrawButton({ reply }: { reply: Reply }): ReactElement {
  const t = useT()
  const { run, busy, problem } = useAction(withdrawReply)
  const [isConfirming, setConfirming] = useState(false)
  return (
    <>
      <button type="button" className="button outline danger wide" onClick={() => setConfirming(true)}>
        {t('officeForms.withdraw')}
      </button>
      {isConfirming && (
        <ConfirmSheet
          title={t('officeForms.withdraw')}
          submitLabel={t('officeForms.confirmWithdraw')}
          back={t('formFields.cancel')}
          busy={busy}
          problem={problem}
          onConfirm={() => void run({ params: { replyId: reply.id } }).catch(() => {})}
          onClose={() => setConfirming(false)}
        >
          <p>{t('officeForms.withdrawEffect')}</p>
        </ConfirmSheet>
      )}
    </>
  )
}
