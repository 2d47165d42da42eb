/** A button and a form for one secret that show their own progress and errors. Their actions must throw only Problems. */
import { type InputHTMLAttributes, type ReactElement, useEffect, useRef, useState } from 'react'
import { InlineField, InlineForm } from '../../../form/InlineForm.tsx'
import { ProblemMessage } from '../../../form/ProblemMessage.tsx'
import { useProofAction } from '../useProofAction.ts'
import './staff.css'

interface ActionButtonProps {
  label: string
  isSecondary?: boolean
  action: () => Promise<unknown>
}

export function ActionButton({ label, isSecondary = false, action }: ActionButtonProps): ReactElement {
  const { run, busy, problem } = useProofAction(action)
  return (
    <>
      <button
        type="button"
        className={isSecondary ? 'button outline' : 'button'}
        disabled={busy}
        onClick={() => void run().catch(() => {})}
      >
        {label}
      </button>
      <ProblemMessage problem={problem} />
    </>
  )
}

const inputs = {
  digits: { inputMode: 'numeric', autoComplete: 'one-time-code', maxLength: 10 },
  pin: { type: 'password', inputMode: 'numeric', autoComplete: 'one-time-code', maxLength: 10 },
  text: { autoComplete: 'off' },
  password: { type: 'password', autoComplete: 'current-password' },
  newPassword: { type: 'password', autoComplete: 'new-password' },
} satisfies Record<string, InputHTMLAttributes<HTMLInputElement>>

interface SecretFormProps {
  kind: keyof typeof inputs
  label: string
  /** Adds a field in which the user repeats the secret. */
  repeatLabel?: string
  initialValue?: string | undefined
  submitLabel: string
  action: (secret: string, repeated: string) => Promise<unknown>
}

export function SecretForm({ kind, label, repeatLabel, initialValue = '', submitLabel, action }: SecretFormProps): ReactElement {
  const input = useRef<HTMLInputElement>(null)
  const [value, setValue] = useState(initialValue)
  const [repeated, setRepeated] = useState('')
  const { run, busy, problem } = useProofAction((secret: string) => action(secret, repeated))
  useEffect(() => input.current?.focus({ preventScroll: true }), [])

  // Apps show a code as "123 456", and Chinese keyboards may type full-width digits.
  const submit = () => run(kind === 'digits' ? value.normalize('NFKC').replaceAll(/\s/g, '') : value).catch(() => input.current?.select())
  return (
    <InlineForm
      className="secret-form"
      noValidate
      submitLabel={submitLabel}
      action={{ busy, problem }}
      ready={value !== ''}
      onSend={submit}
      // The field shows every error, because its name in the request depends on the action.
      renderError={() => null}
    >
      <InlineField
        ref={input}
        label={label}
        autoCapitalize="off"
        spellCheck={false}
        maxLength={200}
        {...inputs[kind]}
        error={problem?.fields[0]?.message ?? problem?.message}
        value={value}
        onChange={setValue}
      />
      {repeatLabel !== undefined && <InlineField label={repeatLabel} {...inputs[kind]} value={repeated} onChange={setRepeated} />}
    </InlineForm>
  )
}
