/** One of a few, by the platform's own select: opens at once, takes the first letters typed, works with every reader. */
import type { Ref, SelectHTMLAttributes } from 'react'
import { type Named, nameIn } from '../../../shared/questions.ts'

type ChoiceProps<Value extends string> = Named<Value> &
  Omit<SelectHTMLAttributes<HTMLSelectElement>, 'value' | 'onChange'> & {
    value: Value | ''
    /** What stands for “none chosen”; without it one must be chosen. */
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
