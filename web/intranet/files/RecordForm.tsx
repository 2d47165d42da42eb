/** Edits a stored record with a procedure's fields. Unlike `CaseForm`, it shows and merges a colleague's edit of the same record. */
import { Button } from 'antd'
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import {
  type Answers,
  type CompiledCondition,
  type Field,
  type Form,
  getVisibleFields,
  pickVisibleAnswers,
  validateAnswer,
} from '#procedures'
import { ProcedureField } from '../../console/core/cases/ProcedureField.tsx'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { useSaveKey } from '../../console/ui/field/keyboard.ts'
import type { Problem } from '../../shared/client.ts'
import { formatCaseAnswer } from '../../shared/core/cases/caseAnswers.ts'
import { scrollToError } from '../../shared/focus.ts'
import { type ConflictLabels, EditConflict } from '../../shared/form/EditConflict.tsx'
import { dropRemovedOptions } from '../../shared/form/removedOptions.ts'
import { useLocalize, useT } from '../../shared/i18n.ts'
import type { Edit } from '../../shared/questions.ts'

interface RecordFormProps {
  form: Form<CompiledCondition>
  /** The answers, and the record's `version`. */
  edit: Edit<Answers>
  /** Words the values that `children` and `last` edit. */
  conflictLabels?: ConflictLabels<Answers>
  act: string
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers, version: number | undefined) => void
  onClose?: () => void
  children?: ReactNode
  /** Rendered after the questions. */
  last?: ReactNode
}

export function RecordForm({ form, edit, conflictLabels, act, busy, problem, onSend, onClose, children, last }: RecordFormProps) {
  const t = useT()
  const localize = useLocalize()
  const answers = dropRemovedOptions(form, edit.value)
  const [submitted, setSubmitted] = useState(false)
  const formRef = useRef<HTMLFormElement>(null)
  useEffect(() => formRef.current?.querySelector<HTMLElement>('input, textarea')?.focus(), [])
  useSaveKey(formRef, () => busy || formRef.current?.requestSubmit())
  const questions = getVisibleFields(form, answers).map(([key, field]) => ({ key, field, fault: validateAnswer(key, field, answers) }))
  const labelOf = (field: Field<CompiledCondition>) => ({
    label: localize(field.words),
    format: (value: unknown) => ((value ?? '') === '' ? '' : formatCaseAnswer(field, value, localize)),
  })
  const labels = Object.fromEntries(Object.entries(form).map(([key, field]) => [key, labelOf(field)]))

  function submit(event: FormEvent) {
    event.preventDefault()
    setSubmitted(true)
    // Stop if a typed name matches no record.
    if (formRef.current?.querySelector<HTMLInputElement>('[role=combobox]:invalid')?.reportValidity() === false) return
    if (questions.some(({ fault }) => fault !== undefined)) scrollToError()
    else onSend(pickVisibleAnswers(form, answers), edit.value['version'] as number | undefined)
  }

  return (
    <form ref={formRef} className="member-form" noValidate onSubmit={submit} aria-label={act}>
      {children}
      {questions.map(({ key, field, fault }) => (
        <ProcedureField
          key={key}
          error={submitted && fault !== undefined ? localize(fault) : problem?.of(`body.answers.${key}`)}
          code=""
          name={key}
          organisationId={undefined}
          field={field}
          value={answers[key]}
          onChange={(value) => edit.change({ [key]: value })}
        />
      ))}
      {last}
      <EditConflict edit={edit} labels={{ ...labels, ...conflictLabels }} problem={problem}>
        <FormError problem={problem} except={['body.answers']} />
      </EditConflict>
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={busy}>
          {act}
        </Button>
        {onClose !== undefined && <Button onClick={onClose}>{t('console.cancel')}</Button>}
      </div>
    </form>
  )
}
