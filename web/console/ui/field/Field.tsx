/** A labelled input with an optional hint and error message. */
import { Form } from 'antd'
import { cloneElement, type ReactElement, type ReactNode, useId } from 'react'

// The workbench imports it from its own file, so that the console starts without Ant Design's form code.

interface FieldProps {
  label: string
  /** The validation error, if any. */
  error?: string | undefined
  /** Help text that is always visible. */
  hint?: ReactNode
  /** Takes the whole row. */
  wide?: boolean
  /** The child is a group of inputs with its own `aria-label`, so the label is only visual. */
  group?: boolean
  children: ReactElement<{ id?: string; 'aria-invalid'?: boolean; 'aria-describedby'?: string | undefined; status?: string }>
}

export function Field({ label, error, hint, wide, group, children }: FieldProps) {
  const id = useId()
  const described = [error === undefined ? '' : `${id}-wrong`, hint === undefined ? '' : `${id}-hint`].filter(Boolean).join(' ')
  return (
    <div className="field" data-wide={wide ? '' : undefined} data-wrong={error === undefined ? undefined : ''}>
      <Form.Item
        layout="vertical"
        label={label}
        htmlFor={group ? undefined : id}
        validateStatus={error === undefined ? '' : 'error'}
        help={
          error === undefined ? undefined : (
            <p className="wrong" id={`${id}-wrong`} role="alert">
              {error}
            </p>
          )
        }
        extra={
          hint === undefined ? undefined : (
            <p className="hint" id={`${id}-hint`}>
              {hint}
            </p>
          )
        }
      >
        {group
          ? children
          : cloneElement(children, {
              id,
              'aria-invalid': error !== undefined,
              'aria-describedby': described === '' ? undefined : described,
            })}
      </Form.Item>
    </div>
  )
}
