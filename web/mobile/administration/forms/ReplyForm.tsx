import { type ReactElement, useState } from 'react'
import { putReply } from '#contract/administration/forms'
import type { Answers } from '#procedures'
import { type ReplyTarget, toRenderedForm } from '../../../shared/administration/forms/forms.ts'
import { ReplyConflict } from '../../../shared/administration/forms/ReplyConflict.tsx'
import { readReplyDraft, type ReplyBase, toReplyDraft } from '../../../shared/administration/forms/replyDraft.ts'
import { AttachmentStoreContext } from '../../../shared/core/cases/useFileUpload.ts'
import { useT } from '../../../shared/i18n.ts'
import { loadDraft, saveDraft } from '../../../shared/offline/drafts.ts'
import { useAction } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { ShortForm } from '../../core/cases/ShortForm.tsx'
import { useRejectedCommand } from '../../portal/sync/useRejectedCommand.ts'
import { useEncryptedValue } from '../../ui/useEncryptedValue.ts'
import { createAttachmentStore } from './attachments.ts'
import './forms.css'

interface ReplyFormProps {
  target: ReplyTarget
  draftName: string
  /** Called once the reply is received or queued. */
  onSent: () => void
  onClose?: () => void
}

/** Writes or corrects a reply through the outbox. A rejected reply comes back with its answers and errors, or with a colleague's changes. */
export function ReplyForm({ target, draftName, onSent, ...rest }: ReplyFormProps): ReactElement {
  const t = useT()
  const { accountId } = useSession().me
  const { id: replyId, formId, version, organisationId, design } = target
  const rejected = useRejectedCommand(putReply, { replyId })
  const { run, busy, problem: sendProblem, reset } = useAction(putReply)
  // A queued correction has no draft any more, but needs its base if it is rejected later.
  const sentBase = useEncryptedValue<ReplyBase>(`reply base ${replyId}`)
  const [initial, setInitial] = useState(() =>
    rejected ? toReplyDraft(rejected.body.answers, { revision: rejected.body.revision ?? 0 }) : toReplyDraft(target.answers, target),
  )
  const draftKey = `case.${draftName}`
  const draft = readReplyDraft((loadDraft(accountId, draftKey) as Answers | null) ?? initial, target)
  const { revision } = draft.base
  const base = draft.base.answers === undefined && sentBase.value?.revision === revision ? sentBase.value : draft.base
  // After a merge, the rejection of the earlier revision no longer applies.
  const problem = sendProblem ?? (rejected && (rejected.body.revision ?? 0) === revision ? rejected.problem : null)
  const hasConflict = problem?.code === 'STALE_VERSION' && revision !== target.revision
  function continueWith(merged: Answers): void {
    saveDraft(accountId, draftKey, merged)
    setInitial(merged)
    reset()
  }
  async function send(answers: Answers, clearDraft: () => void): Promise<void> {
    if (revision > 0) sentBase.keep(base)
    // A device without storage has no draft.
    setInitial(toReplyDraft(answers, base))
    await run({ params: { replyId }, body: { formId, version, organisationId, revision, answers, deviceAt: new Date().toISOString() } })
    clearDraft()
    onSent()
  }
  return (
    <AttachmentStoreContext value={createAttachmentStore(replyId)}>
      {hasConflict && <ReplyConflict target={target} answers={draft.answers} base={base} problem={problem} onMerged={continueWith} />}
      {/* `ShortForm` does not report its changes, so it is locked while the conflict shows its answers. */}
      <fieldset className="designed-form" disabled={hasConflict}>
        <ShortForm
          {...rest}
          key={revision}
          form={toRenderedForm(design)}
          name={draftName}
          act={t('officeForms.submit')}
          before={initial}
          busy={busy}
          problem={hasConflict ? null : problem}
          onSend={(answers, clear) => void send(answers, clear).catch(() => {})}
        />
      </fieldset>
    </AttachmentStoreContext>
  )
}
