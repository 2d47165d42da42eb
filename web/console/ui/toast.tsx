/** Toasts with undo, used instead of confirmation prompts. While a toast is visible, its button or Ctrl-Z undoes the action. */
import { createContext, type ReactNode, useCallback, useContext, useEffect, useMemo, useRef, useState } from 'react'
import { useT } from '../../shared/i18n.ts'

const toastMilliseconds = 8000

interface Toast {
  text: string
  /** Undefined if the action cannot be undone. */
  undo?: (() => void) | undefined
}

const ToastContext = createContext<(text: string, undo?: () => void) => void>(() => {})

/** Returns a function that shows a toast, with an optional undo action. */
export const useToast = () => useContext(ToastContext)

export function ToastProvider({ children }: { children: ReactNode }) {
  const t = useT()
  const [toast, setToast] = useState<Toast | null>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const showToast = useCallback((text: string, undo?: () => void) => {
    clearTimeout(timer.current)
    setToast({ text, undo })
    timer.current = setTimeout(() => setToast(null), toastMilliseconds)
  }, [])
  const runUndo = useMemo(() => {
    const undo = toast?.undo
    if (undo === undefined) return undefined
    return () => {
      undo()
      setToast(null)
    }
  }, [toast])
  useEffect(() => {
    if (runUndo === undefined) return undefined
    const onKey = (event: KeyboardEvent) => {
      const typing = event.target instanceof HTMLElement && event.target.matches('input, textarea, select')
      if (typing || event.key !== 'z' || !(event.ctrlKey || event.metaKey)) return
      event.preventDefault()
      runUndo()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [runUndo])
  return (
    <ToastContext value={showToast}>
      {children}
      <div className="said" role="status">
        {toast && (
          <p>
            <span>{toast.text}</span>
            {runUndo && (
              <button type="button" onClick={runUndo}>
                {t('console.undo')} <kbd>Ctrl Z</kbd>
              </button>
            )}
          </p>
        )}
      </div>
    </ToastContext>
  )
}
