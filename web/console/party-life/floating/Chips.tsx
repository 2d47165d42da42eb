/** Filter chips with counts. At most one is selected, and a second click clears it. */
import { StatusBadge, type Tone } from '../../ui/list/StatusBadge.tsx'

interface ChipsProps<Key extends string> {
  label: string
  chosen: Key | undefined
  chips: readonly { key: Key; name: string; count: number; tone: Tone }[]
  onChoose: (key: Key | undefined) => void
}

export function Chips<Key extends string>({ label, chosen, chips, onChoose }: ChipsProps<Key>) {
  const visible = chips.filter(({ key, count }) => count > 0 || key === chosen)
  if (visible.length === 0) return null
  return (
    <div className="chips" role="group" aria-label={label}>
      <span className="quiet" aria-hidden="true">
        {label}
      </span>
      {visible.map(({ key, name, count, tone }) => (
        <button
          key={key}
          type="button"
          className="chip"
          aria-pressed={key === chosen}
          onClick={() => onChoose(key === chosen ? undefined : key)}
        >
          <StatusBadge tone={tone}>
            {name} <b>{count}</b>
          </StatusBadge>
        </button>
      ))}
    </div>
  )
}
