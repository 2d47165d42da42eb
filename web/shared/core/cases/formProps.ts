import type { Answers, CompiledCondition, Form } from '#procedures'
import type { Problem } from '../../client.ts'

/** The props that the phone's `ShortForm` and the console's `CaseForm` both accept. */
export interface FormProps {
  form: Form<CompiledCondition>
  /** Key of the draft, which survives a reload. */
  name: string
  act: string
  before: Answers
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers, clear: () => void) => void
  onClose?: () => void
  /** The organisation whose members can be selected. */
  organisationId?: string
}
