/** Confirmation sheet for an irreversible action. `children` explains the effect; `submitLabel` and `back` label the buttons. */
import type { ReactNode } from 'react'
import type { Problem } from '../../shared/client.ts'
import { BottomSheet } from './BottomSheet.tsx'
import { ErrorMessage } from './ErrorMessage.tsx'

interface ConfirmSheetProps {
  title: string
  submitLabel: string
  back: string
  busy: boolean
  problem: Problem | null
  onConfirm: () => void
  onClose: () => void
  children: ReactNode
}

export function ConfirmSheet({ title, submitLabel, back, busy, problem, onConfirm, onClose, children }: ConfirmSheetProps) {
  return (
    <BottomSheet title={title} onClose={onClose}>
      {children}
      <ErrorMessage problem={problem} />
      <div className="sheet-acts">
        <button type="button" className="button wide" disabled={busy} onClick={onConfirm}>
          {submitLabel}
        </button>
        <button type="button" className="button outline wide" onClick={onClose}>
          {back}
        </button>
      </div>
    </BottomSheet>
  )
}
