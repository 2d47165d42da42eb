import type { ReactElement } from 'react'
import type { BoundField } from '../../../shared/form/fields.ts'
import { Field } from '../field/Field.tsx'
import { FieldControl } from './FieldControl.tsx'

export interface ControlOverride {
  /** Replaces the standard control for the field's type. */
  control?: ReactElement<object> | undefined
  /** The control is a group of inputs with its own `aria-label`. */
  group?: boolean
}

/** Renders one field: label, control, hint and error. */
export function FormField({ error, control, group, ...field }: BoundField & ControlOverride): ReactElement {
  const { definition } = field
  const input = control ?? (definition.type === 'own' ? definition.field : <FieldControl {...field} />)
  // A checkbox contains its label.
  if (definition.type === 'yes/no') return <div data-wide="">{input}</div>
  return (
    <Field label={definition.label} hint={definition.hint} wide={definition.wide} error={error} group={group}>
      {input}
    </Field>
  )
}
