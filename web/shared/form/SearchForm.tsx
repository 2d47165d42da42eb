import type { ReactElement } from 'react'
import { BaseForm, type BaseFormProps } from './BaseForm.tsx'

/** A form that only looks something up. It stores nothing, so it needs neither a draft nor conflict handling. */
export function SearchForm(props: BaseFormProps): ReactElement {
  return <BaseForm role="search" {...props} />
}
