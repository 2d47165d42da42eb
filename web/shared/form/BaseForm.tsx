/** The `<form>` element under the shared form components, so that every form submits and reports errors alike. */
import { type ComponentProps, type ReactElement, useEffect, useImperativeHandle, useRef } from 'react'
import type { Problem } from '../client.ts'
import { useSaveKey } from './useSaveKey.ts'

export interface BaseFormProps extends Omit<ComponentProps<'form'>, 'action' | 'onSubmit'> {
  /** Nothing is submitted while it is busy. A new problem moves the focus to the first invalid field. */
  action?: { busy: boolean; problem: Problem | null } | undefined
  /** False disables submitting. */
  ready?: boolean | undefined
  /** A rejection is ignored, because `action.problem` reports it. */
  onSend: () => unknown
}

/** Enter, Ctrl-Enter, Ctrl-S and a submit button all call `onSend`. */
export function BaseForm({ action, ready = true, onSend, ref, ...attributes }: BaseFormProps): ReactElement {
  const form = useRef<HTMLFormElement>(null)
  const problem = action?.problem
  useImperativeHandle(ref, () => form.current as HTMLFormElement)
  useSaveKey(form, () => form.current?.requestSubmit())
  useEffect(() => {
    const field = problem ? form.current?.querySelector<HTMLElement>('[aria-invalid="true"]') : undefined
    // A field in a collapsed section cannot take the focus.
    field?.closest('details')?.setAttribute('open', '')
    field?.focus()
  }, [problem])
  return (
    <form
      {...attributes}
      ref={form}
      onSubmit={(event) => {
        event.preventDefault()
        // React passes the event on to a form that contains this one's dialog.
        event.stopPropagation()
        if (ready && action?.busy !== true) Promise.resolve(onSend()).catch(() => {})
      }}
    />
  )
}
