import type { ReactElement } from 'react'
import { returnReply } from '#contract/administration/formFollowUp'
import type { Reply } from '../../../shared/administration/forms/forms.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { Form } from '../../ui/field/Form.tsx'
import { useFormParams } from './officeForm.ts'

/** The publishing office returns a reply that has no approvals. */
export function ReturnForm({ reply: { id, formId, revision }, onClose }: { reply: Reply; onClose: () => void }): ReactElement {
  const t = useT()
  const params = { ...useFormParams(formId), replyId: id }
  const action = useAction(returnReply)
  const draft = useDraft(`return ${id}`, { reason: '' })
  return (
    <Form
      draft={draft}
      fields={{ reason: { type: 'text', label: t('formDesigner.returnReason'), longest: 500, wide: true } }}
      action={action}
      submitLabel={t('formDesigner.confirmReturn')}
      follows={[t('formDesigner.returnEffect')]}
      onSend={({ reason }) => action.run({ params, body: { reason, revision } })}
      onDone={onClose}
      onLeave={onClose}
    />
  )
}
