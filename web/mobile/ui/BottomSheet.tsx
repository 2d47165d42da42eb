/** Modal bottom sheet. Uses the native `<dialog>`, which traps focus and closes on Esc. */
import { useId, useLayoutEffect, useRef, type ReactNode } from 'react'
import { useT } from '../../shared/i18n.ts'
import { Icon } from './Icon.tsx'

interface BottomSheetProps {
  title: string
  onClose: () => void
  children: ReactNode
}

export function BottomSheet({ title, onClose, children }: BottomSheetProps) {
  const t = useT()
  const titleId = useId()
  const dialog = useRef<HTMLDialogElement>(null)
  // Close the dialog before it leaves the DOM, so that the browser returns focus to the opener.
  useLayoutEffect(() => {
    const element = dialog.current
    if (element !== null && !element.open) element.showModal()
    return () => element?.close()
  }, [])
  return (
    <dialog
      ref={dialog}
      className="sheet"
      aria-labelledby={titleId}
      onCancel={(event) => {
        event.preventDefault()
        onClose()
      }}
    >
      <div className="sheet-head">
        <h2 id={titleId}>{title}</h2>
        <button type="button" className="plain" aria-label={t('mobile.close')} onClick={onClose}>
          <Icon name="close" />
        </button>
      </div>
      <div className="sheet-body">{children}</div>
    </dialog>
  )
}
