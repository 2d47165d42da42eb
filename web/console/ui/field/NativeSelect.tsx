/** A native select for a few options. It opens instantly, supports type-ahead and works with every screen reader. */
import type { Ref, SelectHTMLAttributes } from 'react'
import { type LabelledOptions, optionLabel } from '../../../shared/questions.ts'

type NativeSelectProps<Value extends string> = LabelledOptions<Value> &
  Omit<SelectHTMLAttributes<HTMLSelectElement>, 'value' | 'onChange'> & {
    value: Value | ''
    /** Label of the empty option. Without it, a value is required. */
    none?: string
    onChoose: (value: Value | undefined) => void
    ref?: Ref<HTMLSelectElement>
  }

export function NativeSelect<Value extends string>({ value, none, onChoose, className, ...named }: NativeSelectProps<Value>) {
  const { options, nameOf: _named, ...rest } = named
  return (
    <select
      className={`choice ${className ?? ''}`}
      value={value}
      data-chosen={value === '' ? undefined : ''}
      onChange={(event) => onChoose(options.find((option) => option === event.target.value))}
      {...rest}
    >
      {none !== undefined && <option value="">{none}</option>}
      {options.map((option) => (
        <option key={option} value={option}>
          {optionLabel<Value>(named, option)}
        </option>
      ))}
    </select>
  )
}
