/** A search field with a result list. Arrow keys highlight a result and Enter selects it. */
import { type KeyboardEvent, type ReactNode, useEffect, useId, useRef, useState } from 'react'
import { useAutoFocus } from '../../../ui/field/keyboard.ts'

export interface PickerResult {
  key: string
  name: string
  note: ReactNode
  take: () => void
}

interface PickerProps {
  label: string
  hint: string
  typed: string
  onType: (typed: string) => void
  found: readonly PickerResult[]
  /** True while results are loading. Enter on an empty list then waits for them. */
  late?: boolean
  /** Text shown when there are no results. */
  none: string
}

export function Picker({ label, hint, typed, onType, found, late = false, none }: PickerProps) {
  const id = useId()
  const field = useAutoFocus<HTMLInputElement>()
  const [activeIndex, setActiveIndex] = useState(0)
  const entered = useRef(false)
  const chosen = Math.min(activeIndex, found.length - 1)
  function take(isEnterPressed: boolean) {
    entered.current = isEnterPressed && late && found.length === 0
    if (isEnterPressed) found[chosen]?.take()
  }
  useEffect(() => take(entered.current))
  function onKey(event: KeyboardEvent) {
    if (event.nativeEvent.isComposing) return
    if (event.key === 'ArrowDown') setActiveIndex(Math.min(chosen + 1, found.length - 1))
    else if (event.key === 'ArrowUp') setActiveIndex(Math.max(chosen - 1, 0))
    else if (event.key === 'Enter') take(true)
    else return
    event.preventDefault()
  }
  return (
    <div className="counter-picker">
      <label htmlFor={id}>{label}</label>
      <input
        ref={field}
        id={id}
        role="combobox"
        autoComplete="off"
        maxLength={60}
        placeholder={hint}
        aria-expanded={found.length > 0}
        aria-controls={`${id}-list`}
        aria-activedescendant={found.length === 0 ? undefined : `${id}-${chosen}`}
        value={typed}
        onKeyDown={onKey}
        onChange={({ target }) => {
          setActiveIndex(0)
          take(false)
          onType(target.value)
        }}
      />
      <div id={`${id}-list`} role="listbox" aria-label={label} hidden={found.length === 0}>
        {found.map(({ key, name, note, take: onClick }, n) => (
          // oxlint-disable-next-line jsx-a11y/click-events-have-key-events, jsx-a11y/interactive-supports-focus -- the input handles the keys
          <div key={key} id={`${id}-${n}`} role="option" aria-selected={n === chosen} onClick={onClick}>
            <b>{name}</b>
            <small>{note}</small>
          </div>
        ))}
      </div>
      {found.length === 0 && !late && <p className="quiet">{none}</p>}
    </div>
  )
}
