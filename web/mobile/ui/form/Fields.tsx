import type { ReactElement, ReactNode } from 'react'
import { bindFields, type FieldsProps } from '../../../shared/form/fields.ts'
import { FormField } from './FormField.tsx'

/** Renders a list of fields. Adjacent `short` fields share a row. */
export function Fields<Values extends object>(props: FieldsProps<Values>): ReactNode {
  const rows: { isShort: boolean; fields: ReactElement[] }[] = []
  for (const [name, field] of bindFields(props)) {
    const isShort = field.definition.short === true
    const element = <FormField key={name} {...field} />
    const lastRow = rows.at(-1)
    if (isShort && lastRow?.isShort === true) lastRow.fields.push(element)
    else rows.push({ isShort, fields: [element] })
  }
  return rows.map(({ isShort, fields }) =>
    isShort ? (
      <div key={fields[0]?.key} className={fields.length === 3 ? 'triple' : 'pair'}>
        {fields}
      </div>
    ) : (
      fields
    ),
  )
}
