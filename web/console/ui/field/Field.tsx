/** A labelled input with an optional hint and error message. */
import { Form } from 'antd'
import { cloneElement, type ReactElement, type ReactNode, useId } from 'react'
import { Link } from 'wouter'
import type { Problem } from '../../../shared/client.ts'
import { useT } from '../../../shared/i18n.ts'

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

/**
 * Shows a request's error messages without duplicates. Omits those whose path starts with an `except` prefix, because their fields show
 * them.
 */
export function FormError({ problem, except = [] }: { problem: Problem | null | undefined; except?: readonly string[] }) {
  const t = useT()
  if (!problem) return null
  const isShownAtField = ({ path }: { path: string }) => except.some((start) => path.startsWith(start))
  const messages = new Set([problem.message, ...problem.fields.filter((field) => !isShownAtField(field)).map((field) => field.message)])
  for (const { message } of problem.fields.filter(isShownAtField)) messages.delete(message)
  if (messages.size === 0) return null
  // Waiting for a second approver is not an error.
  const isWaiting = problem.code === 'AGREEMENT_NEEDED'
  return (
    <div className={isWaiting ? 'handed-in' : 'refusal'} role={isWaiting ? 'status' : 'alert'}>
      {[...messages].map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
      {isWaiting && <Link href="/me/agreements">{t('shared.agreements.see')}</Link>}
    </div>
  )
}
