/** Bottom sheets to confirm, cancel, postpone, amend or void a gathering. Each explains the effect before the user commits. */
import { type ReactElement, useState } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { amendGathering, confirmGathering } from '#contract/party-life/record'
import { initialAmendment, useAmendmentForm } from '../../../../shared/party-life/meetings/amendmentForm.ts'
import { CorrectionPreview, isPossible } from '../../../../shared/form/CorrectionPreview.tsx'
import { type ActionWithReason, useActionWithReason } from '../../../../shared/party-life/meetings/useActionWithReason.ts'
import { type Gathering, useGatheringMutation } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useFormValues } from '../../../../shared/questions.ts'
import { FormSheet } from '../../../ui/FormSheet.tsx'
import { DecisionLinks } from '../../../../shared/party-life/decisions/DecisionLinks.tsx'
import { Advice } from './Advice.tsx'
import '../../../../shared/party-life/meetings/sharedTranslations.ts'

interface StepProps {
  gathering: Gathering
  onClose: () => void
}

export function ConfirmRecordSheet({ gathering, onClose }: StepProps) {
  const t = useT()
  const { run, busy, problem } = useGatheringMutation(gathering)
  const [isReturning, setReturning] = useState(false)
  const { recorderName: recorder, version } = gathering
  const invalid = gathering.verdicts.filter(({ valid }) => !valid)
  if (isReturning) return <StepWithReasonSheet what="giveBack" gathering={gathering} onClose={onClose} />
  return (
    <FormSheet
      title={t('mobile.confirm.title')}
      submitLabel={t('mobile.act.confirm')}
      busy={busy}
      problem={problem}
      onSend={() => run(confirmGathering, { body: { version } })}
      onClose={onClose}
    >
      <p className="lead">{t('mobile.confirm.consequence', { recorder })}</p>
      {invalid.length > 0 && (
        <p className="late">{t('mobile.confirm.invalid', { kinds: invalid.map(({ kind }) => t(segmentKinds.words[kind])).join('、') })}</p>
      )}
      <DecisionLinks record={gathering} />
      <Advice gathering={gathering} />
      <button type="button" className="button outline wide" onClick={() => setReturning(true)}>
        {t('shared.calling.giveBack.title', { recorder })}
      </button>
    </FormSheet>
  )
}

/** Cancels or postpones a gathering, or returns or voids its record. The reason is sent to the people affected. */
export function StepWithReasonSheet({ what, gathering, onClose }: StepProps & { what: ActionWithReason }) {
  const { consequence, preview, isSame, send, fields, ...form } = useActionWithReason(gathering, what)
  return (
    <FormSheet
      {...form}
      fields={{ ...fields, reason: { ...fields.reason, lines: 2 } }}
      ready={!isSame && isPossible(preview)}
      onSend={send}
      onClose={onClose}
    >
      <p className="lead">{consequence}</p>
      <CorrectionPreview preview={preview} />
    </FormSheet>
  )
}

/** Amendment form (更正): the field, the member concerned, the new value and the reason. */
export function AmendSheet({ gathering, onClose }: StepProps) {
  const t = useT()
  const answers = useFormValues(() => initialAmendment(gathering))
  const { fields, isSame, preview, body } = useAmendmentForm(gathering, answers)
  const { run, busy, problem } = useGatheringMutation(gathering)
  return (
    <FormSheet
      title={t('mobile.act.amend')}
      answers={answers}
      fields={{ ...fields, reason: { ...fields.reason, lines: 2 } }}
      submitLabel={t('shared.amend.act')}
      ready={!isSame && isPossible(preview)}
      busy={busy}
      problem={problem}
      onSend={() => run(amendGathering, { body }, { amendmentId: answers.value.id })}
      onClose={onClose}
    >
      <p className="lead">{t('shared.amend.consequence')}</p>
      <CorrectionPreview preview={preview} />
    </FormSheet>
  )
}

/** A link, so that it does not compete with the usual steps in the action bar. */
export function VoidRecord({ gathering }: { gathering: Gathering }): ReactElement | null {
  const t = useT()
  const [isOpen, setOpen] = useState(false)
  if (!gathering.may.includes('void')) return null
  return (
    <>
      <button type="button" className="text" aria-haspopup="dialog" onClick={() => setOpen(true)}>
        {t('shared.calling.void.title')}
      </button>
      {isOpen && <StepWithReasonSheet what="void" gathering={gathering} onClose={() => setOpen(false)} />}
    </>
  )
}
