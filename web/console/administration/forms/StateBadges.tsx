import type { ReactElement } from 'react'
import { formStates, replyStates } from '#contract/administration/forms'
import type { Reply } from '../../../shared/administration/forms/forms.ts'
import { useT } from '../../../shared/i18n.ts'
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'
import type { OfficeForm } from './officeForm.ts'

const formTones: Record<OfficeForm['state'], Tone> = { DRAFT: 'calm', IN_REVIEW: 'wait', OPEN: 'ok', CLOSED: 'calm' }
const replyTones: Record<Reply['state'], Tone> = {
  SUBMITTED: 'ok',
  PENDING: 'wait',
  RETURNED: 'late',
  APPROVED: 'ok',
  REFUSED: 'bad',
  WITHDRAWN: 'calm',
}

export function FormStateBadge({ state }: Pick<OfficeForm, 'state'>): ReactElement {
  const t = useT()
  return <StatusBadge tone={formTones[state]}>{t(formStates.words[state])}</StatusBadge>
}

export function ReplyStateBadge({ state }: Pick<Reply, 'state'>): ReactElement {
  const t = useT()
  return <StatusBadge tone={replyTones[state]}>{t(replyStates.words[state])}</StatusBadge>
}
