import { Button } from 'antd'
import type { ReactNode } from 'react'
import { useFirst } from './first.ts'

interface AskProps {
  /** What is asked about, for who hears the page. */
  label: string
  act: string
  keep: string
  busy: boolean
  onAct: () => void
  onKeep: () => void
  children: ReactNode
}

/** Asks once more before what nobody can take back, and says what follows. The way out has the focus, so that one Enter too many does nothing. */
export function Ask({ label, act, keep, busy, onAct, onKeep, children }: AskProps) {
  const way = useFirst<HTMLButtonElement & HTMLAnchorElement>()
  return (
    <div className="ask card late-edge" role="group" aria-label={label}>
      {children}
      <div className="buttons">
        <Button type="primary" danger loading={busy} onClick={onAct}>
          {act}
        </Button>
        <Button ref={way} onClick={onKeep}>
          {keep}
        </Button>
      </div>
    </div>
  )
}
