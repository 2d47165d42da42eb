import { useId } from 'react'

interface CheckboxChipsProps<Value extends string> {
  label: string
  hint?: string
  error?: string | undefined
  chosen: readonly Value[]
  options: readonly { value: Value; name: string }[]
  onChange: (chosen: Value[]) => void
}

/** Renders a multiple choice as chips. Selected chips are filled. */
export function CheckboxChips<Value extends string>({ label, hint, error, chosen, options, onChange }: CheckboxChipsProps<Value>) {
  const id = useId()
  return (
    <div className="field" data-wide="" role="group" aria-labelledby={id} aria-describedby={hint === undefined ? undefined : `${id}-hint`}>
      <span className="label" id={id}>
        {label}
      </span>
      <span className="kinds chips">
        {options.map(({ value, name }) => (
          <label key={value} className="chip" data-on={chosen.includes(value) ? '' : undefined}>
            <input
              type="checkbox"
              checked={chosen.includes(value)}
              onChange={({ target }) => onChange(target.checked ? [...chosen, value] : chosen.filter((each) => each !== value))}
            />
            {name}
          </label>
        ))}
      </span>
      {hint !== undefined && (
        <p className="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {error !== undefined && (
        <p className="wrong" role="alert">
          {error}
        </p>
      )}
    </div>
  )
}
