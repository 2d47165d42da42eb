import type { ReactNode } from 'react'

export type Tone = 'ok' | 'wait' | 'late' | 'bad' | 'calm' | 'accent'

/** Shows a status with text, a shape and a colour, so that it never depends on colour alone. */
export function StatusBadge({ tone, children }: { tone: Tone; children: ReactNode }) {
  return (
    <span className="mark" data-tone={tone}>
      <i aria-hidden="true" />
      {children}
    </span>
  )
}
