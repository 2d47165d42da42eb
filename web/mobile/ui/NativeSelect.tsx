/** A native select, for long option lists. */
interface NativeSelectProps<V extends string> {
  id: string
  'aria-invalid': boolean
  'aria-describedby': string | undefined
  /** Label of the empty option (value ''). If omitted, there is no empty option. */
  none?: string
  value: V
  options: readonly { value: V; name: string }[]
  onChange: (value: V) => void
}

export function NativeSelect<V extends string>({ none, options, onChange, ...attributes }: NativeSelectProps<V>) {
  return (
    <select {...attributes} onChange={(event) => onChange(event.target.value as V)}>
      {none !== undefined && <option value="">{none}</option>}
      {options.map(({ value, name }) => (
        <option key={value} value={value}>
          {name}
        </option>
      ))}
    </select>
  )
}
