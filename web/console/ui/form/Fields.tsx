import type { ReactElement } from 'react'
import { bindFields, type FieldsProps } from '../../../shared/form/fields.ts'
import { FormField } from './FormField.tsx'

/** Renders a list of fields. `Form` adds the buttons, the draft and submission. */
export function Fields<Values extends object>(props: FieldsProps<Values>): ReactElement[] {
  return bindFields(props).map(([name, field]) => <FormField key={name} {...field} />)
}
