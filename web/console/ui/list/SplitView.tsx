/** A list with a detail pane next to it, never over it. Closing the pane (also with Esc) returns the focus to its row. */
import { CloseOutlined } from '@ant-design/icons'
import { type ReactNode, useEffect, useRef } from 'react'
import { useT } from '../../../shared/i18n.ts'

interface SplitViewProps {
  list: ReactNode
  /** Null when the pane is closed. */
  record: { key: string; title: string; body: ReactNode; wide?: boolean } | null
  onClose: () => void
}

export function SplitView({ list, record, onClose }: SplitViewProps) {
  const t = useT()
  const rootRef = useRef<HTMLDivElement>(null)
  const open = record !== null
  const key = record?.key

  // After a link from the Today page (今天) or to the next record, focus the pane, so that keyboard users do not restart at the top of the
  // page.
  useEffect(() => {
    if (key !== undefined && document.activeElement === document.body)
      rootRef.current?.querySelector<HTMLElement>('.beside-record h2')?.focus()
  }, [key])

  function close() {
    onClose()
    requestAnimationFrame(() => rootRef.current?.querySelector<HTMLElement>('tr[tabindex="0"]')?.focus())
  }

  useEffect(() => {
    if (!open) return undefined
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape' || event.defaultPrevented || document.querySelector('dialog[open]')) return
      // Esc in an antd dialog closes only the dialog.
      if ((event.target as Element).closest('[aria-modal]') === null) close()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  })
  return (
    <div className="beside" ref={rootRef} data-open={open ? '' : undefined} data-wide={record?.wide ? '' : undefined}>
      <div className="beside-list">{list}</div>
      {record && (
        <aside className="beside-record" aria-label={record.title} key={record.key}>
          <header>
            <h2 tabIndex={-1}>{record.title}</h2>
            <button type="button" className="icon" aria-label={t('console.close')} onClick={close}>
              <CloseOutlined aria-hidden />
            </button>
          </header>
          <div className="beside-body">{record.body}</div>
        </aside>
      )}
    </div>
  )
}
