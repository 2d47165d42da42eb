import { Button } from 'antd'
import type { FormEvent } from 'react'
import { CorrectionPreview, isPossible } from '../../../../shared/form/CorrectionPreview.tsx'
import { type ActionWithReason, useActionWithReason } from '../../../../shared/party-life/meetings/useActionWithReason.ts'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'
import { useT } from '../../../../shared/i18n.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { Fields } from '../../../ui/form/Fields.tsx'
import { useToast } from '../../../ui/toast.tsx'
import { EditConflict } from '../../../../shared/form/EditConflict.tsx'

interface StepReasonFormProps {
  what: ActionWithReason
  gathering: Gathering
  onDone: () => void
}

/** Postpones or cancels a gathering, or returns or voids its record. The people affected see the reason. */
export function StepReasonForm({ what, gathering, onDone }: StepReasonFormProps) {
  const t = useT()
  const toast = useToast()
  const { title, consequence, preview, submitLabel, danger, fields, answers, isSame, send, busy, problem } = useActionWithReason(
    gathering,
    what,
  )

  async function submit(event: FormEvent) {
    event.preventDefault()
    await send()
    toast(t(`console.steps.${what}Done`))
    onDone()
  }

  return (
    <form onSubmit={(event) => void submit(event).catch(() => {})} aria-label={title}>
      <p>{consequence}</p>
      <CorrectionPreview preview={preview} />
      <Fields {...answers} fields={fields} error={(name) => problem?.of(`body.${name}`)} />
      <EditConflict edit={answers} labels={fields} problem={problem}>
        <FormError problem={problem} except={['body.']} />
      </EditConflict>
      <div className="buttons">
        <Button
          htmlType="submit"
          type="primary"
          danger={danger}
          loading={busy}
          disabled={answers.value.reason.trim() === '' || isSame || !isPossible(preview)}
        >
          {submitLabel}
        </Button>
        <Button onClick={onDone}>{t('console.back')}</Button>
      </div>
    </form>
  )
}
