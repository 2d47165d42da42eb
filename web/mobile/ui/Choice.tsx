/** Single-select chips. They use native radio buttons, so keyboards and screen readers work. */
import { useId } from 'react'

interface ChoiceProps<V extends string> {
  label: string
  /** Shows the label only to screen readers. */
  quiet?: boolean
  value: V
  options: readonly { value: V; name: string }[]
  onChange: (value: V) => void
}

/** True if the label is wider than a third of a phone screen. A Chinese character counts as two letters. */
const isLong = ({ name }: { name: string }) => name.replaceAll(/\p{Script=Han}/gu, '..').length > 10

export function Choice<V extends string>({ label, quiet = false, value, options, onChange }: ChoiceProps<V>) {
  const name = useId()
  return (
    <fieldset className="choice">
      <legend className={quiet ? 'unseen' : undefined}>{label}</legend>
      <div className="choice-row" data-many={options.length <= 4 ? undefined : options.some(isLong) ? 'long' : ''}>
        {options.map((option) => (
          <label key={option.value}>
            <input type="radio" name={name} value={option.value} checked={option.value === value} onChange={() => onChange(option.value)} />
            <span className="chip">{option.name}</span>
          </label>
        ))}
      </div>
    </fieldset>
  )
}
