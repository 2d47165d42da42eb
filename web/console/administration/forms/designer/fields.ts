/** Creates the parts of a design. Keys are random and never reused, because totals follow a key through all versions. */
import { designFieldTypes } from '#contract/administration/formDesign'
import type { DesignField } from '#procedures'
import { newId } from '../../../../shared/device.ts'
import { translate } from '../../../../shared/i18n.ts'

export type Option = NonNullable<DesignField['options']>[number]
/** Returns the error at a path below the part being edited, such as `options.0.label`. */
export type ErrorAt = (path: string) => string | undefined

export const maxLabelLength = 100

const newKey = (): string => `f${newId().slice(-10)}`

/** Appends a number if a sibling already has the label. */
function uniqueLabel(label: string, siblings: readonly Option[]): string {
  const taken = new Set(siblings.map((sibling) => sibling.label))
  let candidate = label
  for (let n = 2; taken.has(candidate); n += 1) candidate = `${label.slice(0, maxLabelLength - 2)}${n}`
  return candidate
}

export const createOption = (label: string): Option => ({ key: newKey(), label: label.slice(0, maxLabelLength) })

/** Changes a field's type, and drops the properties that the new type does not have. */
export function withType({ key, label, required, hint, showIf, options }: DesignField, type: DesignField['type']): DesignField {
  const field = { key, label, required, type, ...(hint && { hint }), ...(showIf && { showIf }) }
  if (type === 'TABLE') return { ...field, columns: [createColumn([])] }
  if (type !== 'SINGLE' && type !== 'MULTIPLE') return field
  return { ...field, options: options ?? [1, 2].map((n) => createOption(translate('formDesigner.option', { n }))) }
}

export const createField = (type: DesignField['type'], siblings: readonly DesignField[]): DesignField =>
  withType(
    {
      key: newKey(),
      type,
      label: uniqueLabel(translate(designFieldTypes.words[type]), siblings),
      required: type !== 'PHOTO' && type !== 'FILE',
    },
    type,
  )

export const createColumn = (siblings: readonly DesignField[]): DesignField => ({
  key: newKey(),
  type: 'TEXT',
  required: true,
  label: uniqueLabel(translate('formDesigner.column', { n: siblings.length + 1 }), siblings),
})

export const copyField = (field: DesignField, siblings: readonly DesignField[]): DesignField => ({
  ...field,
  key: newKey(),
  label: uniqueLabel(field.label, siblings),
})
