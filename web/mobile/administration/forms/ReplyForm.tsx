import type { ReactElement } from 'react'
import { putReply } from '#contract/administration/forms'
import type { Answers } from '#procedures'
import { type ReplyTarget, toRenderedForm } from '../../../shared/administration/forms/forms.ts'
import { AttachmentStoreContext } from '../../../shared/core/cases/useFileUpload.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { ShortForm } from '../../membership/admission/ShortForm.tsx'
import { useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { createAttachmentStore } from './attachments.ts'
import './forms.css'

interface ReplyFormProps {
  target: ReplyTarget
  draftName: string
  /** Called once the reply is received or queued. */
  onSent: () => void
  onClose?: () => void
}

/** Writes or corrects a reply through the outbox. A rejected reply comes back with its answers and errors. */
export function ReplyForm({ target, draftName, onSent, ...rest }: ReplyFormProps): ReactElement {
  const t = useT()
  const { id: replyId, formId, version, organisationId, revision, design } = target
  const rejected = useRejectedCommand(putReply, { replyId })
  const { run, busy, problem } = useAction(putReply)
  async function send(answers: Answers, clearDraft: () => void): Promise<void> {
    await run({ params: { replyId }, body: { formId, version, organisationId, revision, answers, deviceAt: new Date().toISOString() } })
    clearDraft()
    onSent()
  }
  return (
    <AttachmentStoreContext value={createAttachmentStore(replyId)}>
      <div className="designed-form">
        <ShortForm
          {...rest}
          form={toRenderedForm(design)}
          name={draftName}
          act={t('officeForms.submit')}
          before={rejected?.body.answers ?? target.answers}
          busy={busy}
          problem={problem ?? rejected?.problem ?? null}
          onSend={(answers, clear) => void send(answers, clear).catch(() => {})}
        />
      </div>
    </AttachmentStoreContext>
  )
}
