/** The phone's standard form: fields as data, errors at their fields, edit conflicts and the submit button. */
import { type ComponentProps, type ReactElement, type ReactNode } from 'react'
import { BaseForm, type BaseFormProps } from '../../../shared/form/BaseForm.tsx'
import { type ConflictLabels, EditConflict } from '../../../shared/form/EditConflict.tsx'
import { type Edit, errorPathsOf, type FormState, type Questions } from '../../../shared/questions.ts'
import { ErrorMessage } from '../ErrorMessage.tsx'
import { Page } from '../Page.tsx'
import { Fields } from './Fields.tsx'

export interface FormContent<Value> {
  fields?: Questions<Value>
  /** Pass the result of `useDraft` or `useFormValues` to have a conflict with another user's edit shown and merged. */
  answers?: FormState<Value> | Edit<Value>
  /** Words the values that `children` edit, in such a conflict. */
  conflictLabels?: ConflictLabels<Value>
  /** Error paths of fields in `children`, which display their own errors. */
  errorFields?: readonly string[]
  /** Rendered above the fields. */
  children?: ReactNode
}

interface CommonProps<Value> extends FormContent<Value>, Pick<BaseFormProps, 'ready' | 'onSend'> {
  action: NonNullable<BaseFormProps['action']>
  /** Rendered above the submit button. */
  note?: ReactNode
  /** Further buttons, or a closing remark. */
  extra?: ReactNode
}

/** Shows an edit conflict, or else the error that no field shows. */
function FormError<Value extends object>(props: CommonProps<Value>): ReactElement {
  const { action, fields = {}, answers, conflictLabels, errorFields = [] } = props
  const message = <ErrorMessage problem={action.problem} except={[...errorFields, ...errorPathsOf(fields)]} />
  if (answers === undefined || !('rebase' in answers)) return message
  return (
    <EditConflict edit={answers} labels={{ ...fields, ...conflictLabels }} problem={action.problem}>
      {message}
    </EditConflict>
  )
}

interface FormProps<Value> extends CommonProps<Value>, Pick<BaseFormProps, 'className' | 'aria-label' | 'ref'> {
  /** False hides the submit button. */
  submitLabel: string | false
  /** The button's classes besides `button`. */
  submitClass?: string
}

/** A form with its submit button below the fields. */
export function Form<Value extends object>(props: FormProps<Value>): ReactElement {
  const { action, ready = true, onSend, fields = {}, answers, submitLabel, submitClass = 'wide', className, ref } = props
  return (
    <BaseForm noValidate ref={ref} className={className} aria-label={props['aria-label']} action={action} ready={ready} onSend={onSend}>
      {props.children}
      {answers && <Fields {...answers} fields={fields} error={(name) => action.problem?.of(`body.${name}`)} />}
      {props.note}
      <FormError {...props} />
      {submitLabel !== false && (
        <button type="submit" className={`button ${submitClass}`} disabled={action.busy || !ready}>
          {submitLabel}
        </button>
      )}
      {props.extra}
    </BaseForm>
  )
}

interface FormPageProps<Value> extends Omit<CommonProps<Value>, 'fields'>, Pick<ComponentProps<typeof Page>, 'title' | 'aside'> {
  /** The form element's ID, which links the footer's button to it. */
  id: string
  back: string
  submitLabel: string
}

/** A long form as a page of its own, with its error and buttons in the fixed footer. `children` lay out the fields. */
export function FormPage<Value extends object>(props: FormPageProps<Value>): ReactElement {
  const { id, title, back, aside, action, ready = true, onSend } = props
  const foot = (
    <>
      <FormError {...props} />
      {props.note}
      <div className="acts">
        {props.extra}
        <button type="submit" form={id} className="button" disabled={action.busy || !ready}>
          {props.submitLabel}
        </button>
      </div>
    </>
  )
  return (
    <Page title={title} back={back} aside={aside} foot={foot}>
      <BaseForm noValidate id={id} action={action} ready={ready} onSend={onSend}>
        {props.children}
      </BaseForm>
    </Page>
  )
}
