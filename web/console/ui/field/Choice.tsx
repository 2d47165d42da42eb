/** A native select for a few options. It opens instantly, supports type-ahead and works with every screen reader. */
import type { Ref, SelectHTMLAttributes } from 'react'
import { type Named, nameIn } from '../../../shared/questions.ts'

type ChoiceProps<Value extends string> = Named<Value> &
  Omit<SelectHTMLAttributes<HTMLSelectElement>, 'value' | 'onChange'> & {
    value: Value | ''
    /** Label of the empty option. Without it, a value is required. */
    none?: string
    onChoose: (value: Value | undefined) => void
    ref?: Ref<HTMLSelectElement>
  }

export function Choice<Value extends string>({ value, none, onChoose, className, ...named }: ChoiceProps<Value>) {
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
          {nameIn<Value>(named, option)}
        </option>
      ))}
    </select>
  )
}
