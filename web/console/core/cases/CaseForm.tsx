/** Renders a procedure's form in the console: all questions on one page, with each error next to its field. */
import { Button } from 'antd'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { validateAnswer, type Answers, getVisibleFields, type CompiledCondition, type Form, pickVisibleAnswers } from '#procedures'
import type { Problem } from '../../../shared/client.ts'
import { type ConflictLabels, EditConflict } from '../../../shared/form/EditConflict.tsx'
import { revealPendingUpload } from '../../../shared/form/pendingUpload.ts'
import { dropRemovedOptions } from '../../../shared/form/removedOptions.ts'
import { scrollToError } from '../../../shared/focus.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { ProcedureField } from './ProcedureField.tsx'
import { toConflictLabels } from '../../../shared/core/cases/caseAnswers.ts'
import type { Edit } from '../../../shared/questions.ts'
import { BaseForm } from '../../../shared/form/BaseForm.tsx'

interface CaseFormProps {
  /** Procedure code. Needed for questions that select an existing record. */
  code?: string | undefined
  form: Form<CompiledCondition>
  /** Key of the draft, which survives a reload. Pass null to store no answers, when the next form is for a different person. */
  name: string | null
  act: string
  busy: boolean
  problem: Problem | null
  onSend: (answers: Answers, clear: () => void) => void
  onClose?: () => void
  /** The organisation whose members can be selected. */
  organisationId?: string | undefined
  /** Initial answers, such as earlier answers that the user is correcting. */
  before?: Answers
  /** Replaces `name` and `before` for a stored record. It holds the record's `version`, so that a colleague's edit is shown and merged. */
  edit?: Edit<Answers>
  /** Words the values that `children` and `last` edit, in such a conflict. */
  conflictLabels?: ConflictLabels<Answers>
  children?: ReactNode
  /** Rendered after the questions. */
  last?: ReactNode
}

export function CaseForm({
  code = '',
  form,
  name,
  act,
  busy,
  problem,
  onSend,
  onClose,
  organisationId,
  before = {},
  edit,
  conflictLabels,
  children,
  last,
}: CaseFormProps) {
  const t = useT()
  const localize = useLocalize()
  const ownDraft = useDraft<Answers>(`case.${name ?? 'new'}`, before, name === null ? Object.keys(form) : [])
  const draft = edit ?? ownDraft
  const answers = dropRemovedOptions(form, draft.value)
  const [submitted, setSubmitted] = useState(false)
  const formRef = useRef<HTMLFormElement>(null)
  // Focus the first field so that the user can start typing.
  useEffect(() => formRef.current?.querySelector<HTMLElement>('input, textarea')?.focus(), [])
  const questions = getVisibleFields(form, answers)
  const faults = new Map(questions.map(([key, field]) => [key, validateAnswer(key, field, answers)]))
  const labels = toConflictLabels(form, localize)
  function submit() {
    if (formRef.current === null || revealPendingUpload(formRef.current)) return
    setSubmitted(true)
    // Stop if a typed name matches no person.
    if (formRef.current.querySelector<HTMLInputElement>('[role=combobox]:invalid')?.reportValidity() === false) return
    if ([...faults.values()].every((fault) => fault === undefined)) {
      onSend(pickVisibleAnswers(form, answers), ownDraft.clear)
    } else scrollToError()
  }
  return (
    <BaseForm ref={formRef} className="member-form" noValidate action={{ busy, problem }} onSend={submit} aria-label={act}>
      {children}
      {questions.map(([key, field]) => {
        const fault = submitted ? faults.get(key) : undefined
        return (
          <ProcedureField
            key={key}
            error={fault === undefined ? problem?.of(`body.answers.${key}`) : localize(fault)}
            code={code}
            name={key}
            organisationId={organisationId}
            field={field}
            value={answers[key]}
            onChange={(value) => draft.change({ [key]: value })}
          />
        )
      })}
      {last}
      <EditConflict edit={draft} labels={{ ...labels, ...conflictLabels }} problem={edit && problem}>
        <FormError problem={problem} except={['body.answers']} />
      </EditConflict>
      <div className="buttons">
        <Button type="primary" htmlType="submit" loading={busy}>
          {act}
        </Button>
        {onClose !== undefined && <Button onClick={onClose}>{t('console.cancel')}</Button>}
      </div>
    </BaseForm>
  )
}
