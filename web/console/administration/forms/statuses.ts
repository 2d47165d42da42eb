import { formStates, replyStates } from '#contract/administration/forms'
import type { Reply } from '../../../shared/administration/forms/forms.ts'
import { translate } from '../../../shared/i18n.ts'
import type { Tone } from '../../ui/list/StatusBadge.tsx'
import type { Status } from '../../ui/list/renderCell.tsx'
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

export const describeFormState = ({ state }: Pick<OfficeForm, 'state'>): Status => [formTones[state], translate(formStates.words[state])]

export const describeReplyState = ({ state }: Pick<Reply, 'state'>): Status => [replyTones[state], translate(replyStates.words[state])]
