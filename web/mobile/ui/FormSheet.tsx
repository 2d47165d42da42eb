/** Bottom sheet with a short form. Closes once the server has accepted the submission or it is queued offline. */
import type { ReactNode } from 'react'
import type { Problem } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { type FormState, errorPathsOf, type Questions, type Edit } from '../../shared/questions.ts'
import { Fields } from './form/Fields.tsx'
import { BottomSheet } from './BottomSheet.tsx'
import { ErrorMessage } from './ErrorMessage.tsx'
import { type ConflictLabels, EditConflict } from '../../shared/form/EditConflict.tsx'

interface FormSheetProps<Value> {
  title: string
  submitLabel: string
  /** Styles the button for an action that cannot be undone. */
  danger?: boolean
  ready?: boolean
  busy: boolean
  problem: Problem | null
  fields?: Questions<Value>
  /** Pass the result of `useFormValues` to have a conflict with another user's edit shown and merged. */
  answers?: FormState<Value> | Edit<Value>
  /** Words the values that `children` edit, in such a conflict. */
  conflictLabels?: ConflictLabels<Value>
  /** Error paths of fields in `children`, which display their own errors. */
  errorFields?: readonly string[]
  onSend: () => Promise<unknown>
  onClose: () => void
  /** Rendered above the fields. */
  children?: ReactNode
}

export function FormSheet<Value extends object>(props: FormSheetProps<Value>) {
  const {
    title,
    submitLabel,
    danger = false,
    ready = true,
    busy,
    problem,
    fields = {},
    answers,
    conflictLabels,
    errorFields = [],
    onSend,
    onClose,
    children,
  } = props
  const t = useT()
  // A pending approval is not an error.
  if (problem?.code === 'AGREEMENT_NEEDED') {
    return (
      <BottomSheet title={title} onClose={onClose}>
        <p className="lead" role="status">
          {problem.message}
        </p>
        <button type="button" className="button wide" onClick={onClose}>
          {t('mobile.close')}
        </button>
      </BottomSheet>
    )
  }
  const error = <ErrorMessage problem={problem} except={[...errorFields, ...errorPathsOf(fields)]} />
  return (
    <BottomSheet title={title} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          onSend().then(onClose, () => {})
        }}
        noValidate
      >
        {children}
        {answers && <Fields {...answers} fields={fields} error={(name) => problem?.of(`body.${name}`)} />}
        {answers && 'rebase' in answers ? (
          <EditConflict edit={answers} labels={{ ...fields, ...conflictLabels }} problem={problem}>
            {error}
          </EditConflict>
        ) : (
          error
        )}
        <button type="submit" className={`button wide${danger ? ' danger-fill' : ''}`} disabled={busy || !ready}>
          {submitLabel}
        </button>
      </form>
    </BottomSheet>
  )
}
