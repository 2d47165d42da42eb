/** Toasts with undo, used instead of confirmation prompts. While a toast is visible, its button or Ctrl-Z undoes the action. */
import { createContext, type ReactNode, useCallback, useContext, useEffect, useMemo, useRef, useState } from 'react'
import { useT } from '../../shared/i18n.ts'

const shownMilliseconds = 8000

interface Said {
  text: string
  /** Undefined if the action cannot be undone. */
  undo?: (() => void) | undefined
}

const Saying = createContext<(text: string, undo?: () => void) => void>(() => {})

/** Returns a function that shows a toast, with an optional undo action. */
export const useUndo = () => useContext(Saying)

export function Undoing({ children }: { children: ReactNode }) {
  const t = useT()
  const [said, setSaid] = useState<Said | null>(null)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  const say = useCallback((text: string, undo?: () => void) => {
    clearTimeout(timer.current)
    setSaid({ text, undo })
    timer.current = setTimeout(() => setSaid(null), shownMilliseconds)
  }, [])
  const back = useMemo(() => {
    const undo = said?.undo
    if (undo === undefined) return undefined
    return () => {
      undo()
      setSaid(null)
    }
  }, [said])
  useEffect(() => {
    if (back === undefined) return undefined
    const onKey = (event: KeyboardEvent) => {
      const typing = event.target instanceof HTMLElement && event.target.matches('input, textarea, select')
      if (typing || event.key !== 'z' || !(event.ctrlKey || event.metaKey)) return
      event.preventDefault()
      back()
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [back])
  return (
    <Saying value={say}>
      {children}
      <div className="said" role="status">
        {said && (
          <p>
            <span>{said.text}</span>
            {back && (
              <button type="button" onClick={back}>
                {t('console.undo')} <kbd>Ctrl Z</kbd>
              </button>
            )}
          </p>
        )}
      </div>
    </Saying>
  )
}
