import type { ReactElement } from 'react'
import { InlineField } from '../../form/InlineForm.tsx'
import { useT } from '../../i18n.ts'

const inputs = {
  code: { type: 'text', inputMode: 'numeric', autoComplete: 'one-time-code', maxLength: 10 },
  password: { type: 'password', autoComplete: 'current-password', maxLength: 200 },
} as const

interface CredentialFieldProps {
  method: keyof typeof inputs
  value: string
  onChange: (value: string) => void
}

/** The field for an SMS code or the current password. */
export function CredentialField({ method, value, onChange }: CredentialFieldProps): ReactElement {
  const t = useT()
  const label = t(method === 'code' ? 'shared.signIn.code' : 'shared.signIn.password')
  return <InlineField label={label} name={method} {...inputs[method]} value={value} onChange={onChange} />
}
