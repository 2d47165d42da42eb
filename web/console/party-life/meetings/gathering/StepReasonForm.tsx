import { CorrectionPreview, isPossible } from '../../../../shared/form/CorrectionPreview.tsx'
import { type ActionWithReason, useActionWithReason } from '../../../../shared/party-life/meetings/useActionWithReason.ts'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { useToast } from '../../../ui/toast.tsx'
import { Form } from '../../../ui/field/Form.tsx'

interface StepReasonFormProps {
  what: ActionWithReason
  gathering: Gathering
  onDone: () => void
}

/** Postpones or cancels a gathering, or returns or voids its record. The people affected see the reason. */
export function StepReasonForm({ what, gathering, onDone }: StepReasonFormProps) {
  const t = useT()
  const toast = useToast()
  const step = useActionWithReason(gathering, what, `gathering.${what}.${gathering.id}`)
  const { preview, fields, answers } = step
  return (
    <Form
      layout="compact"
      label={step.title}
      draft={answers}
      intro={
        <>
          <p>{step.consequence}</p>
          <CorrectionPreview preview={preview} />
        </>
      }
      fields={{ ...fields, reason: { ...fields.reason, wide: true } }}
      ready={answers.value.reason.trim() !== '' && !step.isSame && isPossible(preview)}
      action={step}
      submitLabel={step.submitLabel}
      leaveLabel={t('console.back')}
      danger={step.danger}
      onSend={step.send}
      onDone={() => {
        toast(t(`console.steps.${what}Done`))
        onDone()
      }}
      onLeave={onDone}
    />
  )
}
