import { Button } from 'antd'
import type { ReactNode } from 'react'
import { useAutoFocus } from './keyboard.ts'

interface ConfirmPanelProps {
  /** Accessible name for screen readers. */
  label: string
  submitLabel: string
  cancelLabel: string
  busy: boolean
  onConfirm: () => void
  onCancel: () => void
  children: ReactNode
}

/** Confirms an irreversible action and explains its effects. The cancel button has the focus, so an extra Enter does no harm. */
export function ConfirmPanel({ label, submitLabel, cancelLabel, busy, onConfirm, onCancel, children }: ConfirmPanelProps) {
  const cancelRef = useAutoFocus<HTMLButtonElement & HTMLAnchorElement>()
  return (
    <div className="ask card late-edge" role="group" aria-label={label}>
      {children}
      <div className="buttons">
        <Button type="primary" danger loading={busy} onClick={onConfirm}>
          {submitLabel}
        </Button>
        <Button ref={cancelRef} onClick={onCancel}>
          {cancelLabel}
        </Button>
      </div>
    </div>
  )
}
