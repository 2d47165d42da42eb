import type { ComponentProps } from 'react'
import type { Answers } from '#procedures'
import { CaseForm } from '../../console/core/cases/CaseForm.tsx'
import type { Edit } from '../../shared/questions.ts'

interface RecordFormProps extends Omit<ComponentProps<typeof CaseForm>, 'name' | 'before' | 'onSend'> {
  /** The answers, and the record's `version`. */
  edit: Edit<Answers>
  onSend: (answers: Answers, version: number | undefined) => void
}

/** Edits a stored record with a procedure's fields. */
export const RecordForm = ({ onSend, ...props }: RecordFormProps) => (
  <CaseForm {...props} name={null} onSend={(answers) => onSend(answers, props.edit.value['version'] as number | undefined)} />
)
