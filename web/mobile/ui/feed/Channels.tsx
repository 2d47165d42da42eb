import { useEffect, useRef } from 'react'
import './feed.css'

interface ChannelsProps {
  label: string
  value: string
  options: readonly { value: string; name: string }[]
  onChange: (value: string) => void
  /** Draws the row as a second level, below another row. */
  secondary?: boolean
}

/** A row of channels that scrolls sideways. */
export function Channels({ label, value, options, onChange, secondary = false }: ChannelsProps) {
  const selected = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    selected.current?.scrollIntoView({ block: 'nearest', inline: 'center' })
    // oxlint-disable-next-line react/exhaustive-effect-dependencies -- the ref moves to another button when the value changes
  }, [value])
  return (
    <div className={secondary ? 'feed-columns' : 'feed-channels'} role="group" aria-label={label}>
      {options.map((option) => (
        <button
          key={option.value}
          ref={option.value === value ? selected : null}
          type="button"
          aria-pressed={option.value === value}
          onClick={() => onChange(option.value)}
        >
          {option.name}
        </button>
      ))}
    </div>
  )
}
