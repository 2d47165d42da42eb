/** Multi-select chips. They use native checkboxes, so keyboards and screen readers work. */
interface ChipsProps<V extends string | number> {
  label: string
  /** Shows the label only to screen readers, for use in a card that has its own heading. */
  quiet?: boolean
  hint?: string
  /** The error message for this field. */
  error?: string | undefined
  chosen: readonly V[]
  options: readonly { value: V; name: string }[]
  /** Receives the selected values in the order of selection. */
  onChange: (chosen: V[]) => void
}

export function Chips<V extends string | number>({ label, quiet = false, hint, error, chosen, options, onChange }: ChipsProps<V>) {
  return (
    <fieldset className={quiet ? undefined : 'card kinds'}>
      <legend className={quiet ? 'unseen' : undefined}>{label}</legend>
      {hint !== undefined && <p className="note">{hint}</p>}
      <div className="chips">
        {options.map(({ value, name }) => (
          <label key={value}>
            <input
              type="checkbox"
              checked={chosen.includes(value)}
              onChange={(event) => onChange(event.target.checked ? [...chosen, value] : chosen.filter((each) => each !== value))}
            />
            <span className="chip">{name}</span>
          </label>
        ))}
      </div>
      {error !== undefined && (
        <p className="note bad" role="alert">
          {error}
        </p>
      )}
    </fieldset>
  )
}
