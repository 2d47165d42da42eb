/** The form of native controls, for pages that run in several apps. The sign-in page loads it, so it imports no texts and no library. */
import {
  createContext,
  type InputHTMLAttributes,
  type ReactElement,
  type ReactNode,
  type Ref,
  useContext,
  useId,
  useLayoutEffect,
  useState,
} from 'react'
import type { Problem } from '../client.ts'
import { BaseForm, type BaseFormProps } from './BaseForm.tsx'
import { ProblemMessage } from './ProblemMessage.tsx'
import './inlineForm.css'

interface FormErrors {
  problem: Problem | null
  /** The element that shows the errors that belong to no field. */
  errorId?: string
  setFieldNames?: (update: (names: readonly string[]) => readonly string[]) => void
}

const FormErrorsContext = createContext<FormErrors>({ problem: null })

interface InlineFormProps extends BaseFormProps {
  submitLabel: string
  buttonClassName?: string
  /** Adds a button beside the submit button. */
  cancel?: { label: string; onClick: () => void }
  /** Wraps or replaces the error message, for example with `EditConflict`. */
  renderError?: (message: ReactNode) => ReactNode
  /** Shown below the buttons. */
  footer?: ReactNode
}

/** Renders its fields, the errors that no `InlineField` shows, and the buttons. The class `inline-row` puts one field beside the button. */
export function InlineForm({
  submitLabel,
  buttonClassName = 'button',
  cancel,
  renderError = (message) => message,
  footer,
  children,
  ...form
}: InlineFormProps): ReactElement {
  const errorId = useId()
  const [fieldNames, setFieldNames] = useState<readonly string[]>([])
  const { busy = false, problem = null } = form.action ?? {}
  const submit = (
    <button
      type="submit"
      className={buttonClassName}
      disabled={busy || form.ready === false}
      // The second click of a double click must not confirm a question that the first one raised.
      onClick={(event) => event.detail > 1 && event.preventDefault()}
    >
      {submitLabel}
    </button>
  )
  return (
    <BaseForm {...form}>
      <FormErrorsContext value={{ problem, errorId, setFieldNames }}>{children}</FormErrorsContext>
      <div id={errorId} className="inline-errors">
        {renderError(<ProblemMessage problem={problem} except={fieldNames.map((name) => problem?.of(`body.${name}`))} />)}
      </div>
      {cancel === undefined ? (
        submit
      ) : (
        <div className="acts">
          {submit}
          <button type="button" className={`${buttonClassName} outline`} onClick={cancel.onClick}>
            {cancel.label}
          </button>
        </div>
      )}
      {footer}
    </BaseForm>
  )
}

export interface InlineFieldProps extends Omit<InputHTMLAttributes<HTMLElement>, 'onChange' | 'name'> {
  label: string
  /** Leaves the label to screen readers. */
  hidesLabel?: boolean
  /** The field's path in the request body, such as `answers.reason`. The server's error for that path appears below the field. */
  name?: string | undefined
  /** An error that the page found itself. */
  error?: string | undefined
  /** Makes the field a select. */
  options?: readonly (readonly [value: string, label: string])[] | undefined
  /** Makes the field a text area. */
  rows?: number
  /** Takes the focus when it appears, because the button that led here is gone. */
  takesFocus?: boolean
  ref?: Ref<HTMLInputElement>
  onChange?: ((value: string) => void) | undefined
}

/** A labelled input, select or text area with its error. `className` goes to the element around them. */
export function InlineField(props: InlineFieldProps): ReactElement {
  const { label, hidesLabel, name, error: ownError, options, rows, takesFocus, ref, onChange, className = '', ...attributes } = props
  const id = useId()
  const { problem, errorId, setFieldNames } = useContext(FormErrorsContext)
  useLayoutEffect(() => {
    if (name === undefined) return undefined
    setFieldNames?.((names) => [...names, name])
    return () => setFieldNames?.((names) => names.filter((other) => other !== name))
  }, [name, setFieldNames])
  const error = ownError ?? (name === undefined ? undefined : problem?.of(`body.${name}`))
  const formErrorId = problem?.fields.length === 0 ? errorId : undefined
  const control = {
    id,
    name,
    autoComplete: 'off',
    autoFocus: takesFocus,
    'aria-invalid': error !== undefined,
    'aria-describedby': error === undefined ? formErrorId : `${id}-error`,
    onChange: ({ target }: { target: { value: string } }) => onChange?.(target.value),
    ...attributes,
  }
  return (
    <div className={`inline-field ${className}`}>
      <label htmlFor={id} className={hidesLabel ? 'unseen' : undefined}>
        {label}
      </label>
      {options !== undefined ? (
        <select {...control}>
          {options.map(([value, text]) => (
            <option key={value} value={value}>
              {text}
            </option>
          ))}
        </select>
      ) : rows === undefined ? (
        <input ref={ref} {...control} />
      ) : (
        <textarea rows={rows} {...control} />
      )}
      {error !== undefined && (
        <p id={`${id}-error`} className="bad" role="alert">
          {error}
        </p>
      )}
    </div>
  )
}
