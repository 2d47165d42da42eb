/** Instructions (督办): sending one, and showing it with its reply. */
import { type ReactElement, useState } from 'react'
import type { ActionTarget } from '#contract/command/alarms'
import type { DispatchUnit } from '#contract/command/incidents'
import {
  type Instruction,
  instructionStates,
  putInstruction,
  replyToInstruction,
  withdrawInstruction,
} from '#contract/command/instructions'
import { dayOf, formatDateTime, timeOf } from '../../dates.ts'
import { newId } from '../../device.ts'
import { InlineField, InlineForm } from '../../form/InlineForm.tsx'
import { ProblemMessage } from '../../form/ProblemMessage.tsx'
import { useDraft } from '../../form/draft.ts'
import { useLanguage, useT } from '../../i18n.ts'
import { useAction } from '../../query.ts'
import { Countdown } from './IncidentSummary.tsx'

/** Two hours from now, as the value of a `datetime-local` input in Asia/Shanghai. */
function defaultDeadline(): string {
  const moment = new Date(Date.now() + 2 * 3_600_000)
  return `${dayOf(moment)}T${timeOf(moment.toISOString())}`
}

export function InstructionForm({
  target,
  unit,
  onClose,
}: {
  target: ActionTarget
  unit: DispatchUnit
  onClose: () => void
}): ReactElement {
  const t = useT()
  const action = useAction(putInstruction)
  const [instructionId] = useState(newId)
  const draft = useDraft(`instruction.${target.id}`, { text: '' })
  const { text } = draft.value
  const [deadline, setDeadline] = useState(defaultDeadline)
  const body = { target, unitId: unit.id, text, dueAt: `${deadline.slice(0, 16)}:00+08:00` }
  function close(): void {
    draft.clear()
    onClose()
  }
  return (
    <InlineForm
      className="command-form"
      aria-label={t('incidents.instruction.title')}
      submitLabel={t('incidents.instruction.send')}
      buttonClassName="button small"
      cancel={{ label: t('incidents.cancel'), onClick: close }}
      action={action}
      onSend={() => action.run({ params: { instructionId }, body }).then(close)}
    >
      <InlineField
        label={t('incidents.instruction.text')}
        name="text"
        rows={2}
        required
        takesFocus
        maxLength={1000}
        value={text}
        onChange={(next) => draft.set({ text: next })}
      />
      <InlineField
        label={t('incidents.instruction.dueAt')}
        name="dueAt"
        type="datetime-local"
        required
        value={deadline}
        onChange={setDeadline}
      />
    </InlineForm>
  )
}

function ReplyForm({ instructionId, onClose }: { instructionId: string; onClose: () => void }): ReactElement {
  const t = useT()
  const action = useAction(replyToInstruction)
  const draft = useDraft(`instructionReply.${instructionId}`, { text: '' })
  function close(): void {
    draft.clear()
    onClose()
  }
  return (
    <InlineForm
      className="command-form"
      aria-label={t('incidents.instruction.reply')}
      submitLabel={t('incidents.instruction.sendReply')}
      buttonClassName="button small"
      cancel={{ label: t('incidents.cancel'), onClick: close }}
      action={action}
      onSend={() => action.run({ params: { instructionId }, body: draft.value }).then(close)}
    >
      <InlineField
        label={t('incidents.instruction.replyText')}
        name="text"
        rows={2}
        required
        takesFocus
        maxLength={2000}
        value={draft.value.text}
        onChange={(text) => draft.set({ text })}
      />
    </InlineForm>
  )
}

export function InstructionCard({ instruction }: { instruction: Instruction }): ReactElement {
  const [t, language] = [useT(), useLanguage()]
  const { id, unitName, subject, sender, text, sentAt, dueAt, state, reply, repliedBy, repliedAt, mayReply, mayWithdraw } = instruction
  const withdraw = useAction(withdrawInstruction)
  const [isReplying, setReplying] = useState(false)
  const params = { instructionId: id }
  return (
    <li data-own={mayReply ? '' : undefined}>
      <div className="incident-flags">
        <b>{unitName}</b>
        <span className={`flag ${state === 'OPEN' ? 'wait' : state === 'REPLIED' ? 'ok' : 'quiet'}`}>
          {t(instructionStates.words[state])}
        </span>
        {state === 'OPEN' && <Countdown dueAt={dueAt} />}
      </div>
      <p className="prose">{text}</p>
      <p className="quiet">
        {subject !== unitName && `${subject}　`}
        {sender} {formatDateTime(sentAt, language)}
      </p>
      {repliedAt !== null && (
        <div className="inset">
          <p className="prose">{reply}</p>
          <p className="quiet">
            {repliedBy} {formatDateTime(repliedAt, language)}
          </p>
        </div>
      )}
      {isReplying && <ReplyForm instructionId={id} onClose={() => setReplying(false)} />}
      {!isReplying && (mayReply || mayWithdraw) && (
        <div className="acts">
          {mayReply ? (
            <button type="button" className="button small" onClick={() => setReplying(true)}>
              {t('incidents.instruction.reply')}
            </button>
          ) : (
            <button
              type="button"
              className="button outline small"
              disabled={withdraw.busy}
              onClick={() => void withdraw.run({ params }).catch(() => {})}
            >
              {t('incidents.instruction.withdraw')}
            </button>
          )}
        </div>
      )}
      <ProblemMessage problem={withdraw.problem} />
    </li>
  )
}

export function InstructionList({ instructions }: { instructions: readonly Instruction[] }): ReactElement {
  return (
    <ul className="incident-cards">
      {instructions.map((instruction) => (
        <InstructionCard key={instruction.id} instruction={instruction} />
      ))}
    </ul>
  )
}
