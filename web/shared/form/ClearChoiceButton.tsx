import type { ReactElement } from 'react'
import { useT } from '../i18n.ts'
import type { ProcedureFieldProps } from './procedureField.ts'
import './translations.ts'

/** Empties an optional single choice of a designed form, because a radio button cannot be unticked. */
export function ClearChoiceButton({
  field,
  value,
  onChange,
}: Pick<ProcedureFieldProps, 'field' | 'value' | 'onChange'>): ReactElement | null {
  const t = useT()
  if (!field.designed || !field.optional || field.type !== 'one of' || value === undefined) return null
  return (
    <button type="button" className="text" onClick={() => onChange(undefined)}>
      {t('formFields.clearChoice')}
    </button>
  )
}
