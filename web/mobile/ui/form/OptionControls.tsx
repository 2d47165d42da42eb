import type { ReactElement, ReactNode } from 'react'
import type { BoundField, FieldOption } from '../../../shared/form/fields.ts'
import { Choice } from '../Choice.tsx'
import { FieldError } from './FieldError.tsx'

type GroupProps = BoundField<{ label: string; hint?: ReactNode; options: FieldOption[] }>

export function Checkbox({ label, checked, onChange }: { label: string; checked: boolean; onChange: (on: boolean) => void }): ReactElement {
  return (
    <label className="tick">
      <input type="checkbox" checked={checked} onChange={({ target }) => onChange(target.checked)} />
      <span>{label}</span>
    </label>
  )
}

/** A card of checkboxes. The value lists the options in the order in which they were ticked. */
export function CheckboxGroup({ definition: { label, hint, options }, value, error, onChange }: GroupProps): ReactElement {
  // A draft may hold an option that the form no longer offers, and that could not be unticked.
  const selected: unknown[] = Array.isArray(value) ? value.filter((each) => options.some((option) => option.value === each)) : []
  return (
    <fieldset className="card question kinds">
      <legend>{label}</legend>
      {options.map((option) => (
        <Checkbox
          key={String(option.value)}
          label={option.label}
          checked={selected.includes(option.value)}
          onChange={(on) => onChange(on ? [...selected, option.value] : selected.filter((other) => other !== option.value))}
        />
      ))}
      <FieldError error={error} />
      {hint !== undefined && <p className="note">{hint}</p>}
    </fieldset>
  )
}

/** Radio buttons whose values may be strings or booleans. */
export function RadioGroup({ definition: { label, hint, options }, value, error, onChange }: GroupProps): ReactElement {
  return (
    <>
      <Choice
        label={label}
        value={String(value)}
        options={options.map((option) => ({ value: String(option.value), name: option.label }))}
        onChange={(key) => onChange(options.find((option) => String(option.value) === key)?.value)}
      />
      <FieldError error={error} />
      {hint !== undefined && <p className="note">{hint}</p>}
    </>
  )
}
