/** The input of the form renderers, `console/ui/form` and `mobile/ui/form`. */
import type { ReactNode } from 'react'
import { type FormState, type Question, type Questions, fieldErrorMessage } from '../questions.ts'

export interface FieldOption {
  value: string | boolean
  label: string
}

/** Every field type. After you add one, the compiler asks for its case in both renderers. */
export type FieldDefinition =
  | Question<object>
  | ({ label: string; hint?: ReactNode; wide?: boolean } & (
      | { type: 'radios'; options: FieldOption[] }
      | { type: 'checkboxes'; options: FieldOption[] }
      /** Has a fixed height, unlike `text` with `lines`, which grows in the console. */
      | { type: 'textarea'; tall: boolean; maxLength: number }
      /** The browser's date input. `min` and `max` (YYYY-MM-DD) limit the phone's picker. */
      | { type: 'native date'; min: string | undefined; max: string | undefined }
      /** Money is typed in yuan and stored in 分. Invalid input stays a string, for validation to report. */
      | { type: 'number' | 'money' | 'account' }
      /** The caller passes the control to `FormField`. */
      | { type: 'custom' }
    ))

export interface ValueProps {
  value: unknown
  onChange: (value: unknown) => void
}

export interface BoundField<Definition = FieldDefinition> extends ValueProps {
  definition: Definition
  error: string | undefined
}

export interface FieldsProps<Values> extends FormState<Values> {
  /** Field definitions by name. */
  fields: Questions<Values>
  /** Returns the validation error for a field, given its name in the request body. */
  error?: (name: string) => string | undefined
}

/** Pairs each visible field with its value, error and change handler. */
export function bindFields<Values extends object>(form: FieldsProps<Values>): [name: string, field: BoundField<Question<Values>>][] {
  return Object.entries<Question<Values> | false | undefined>(form.fields).flatMap(([name, definition]) => {
    if (!definition) return []
    const value = form.value[name as keyof Values]
    const error = fieldErrorMessage(definition, value ?? '', form.error?.(definition.sentAs ?? name))
    const onChange = (next: unknown): void => form.change({ [name]: next, ...definition.also?.(next as string | null) })
    return [[name, { definition, value, error, onChange }]]
  })
}
