/** Watermarks every intranet page with the user's name, on screen and in print. */
import { createContext, type ReactNode, useContext, useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { formatTimestamp } from '../../shared/dates.ts'
import { useSession } from '../../shared/session.tsx'
import './watermark.css'

const WatermarkContext = createContext<(change: (marks: readonly string[]) => readonly string[]) => void>(() => {})

/**
 * Wraps all pages. The default watermark is the user's name and the current minute, which is enough to find the access in the audit log.
 */
export function WatermarkProvider({ children }: { children: ReactNode }) {
  const { me } = useSession()
  const [marks, setMarks] = useState<readonly string[]>([])
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 60_000)
    return () => clearInterval(timer)
  }, [])
  const text = marks.at(-1) ?? `${me.name} ${formatTimestamp(now).slice(0, -3)}`
  return (
    <WatermarkContext.Provider value={setMarks}>
      {children}
      {createPortal(
        <div className="watermark" aria-hidden>
          {Array.from({ length: 24 }, (_, n) => (
            <span key={n} data-text={text} />
          ))}
        </div>,
        document.body,
      )}
    </WatermarkContext.Provider>
  )
}

/**
 * Overrides the default watermark while mounted.
 * @param text the watermark that the server sent with the data; it includes the access log number
 */
export function Watermark({ text }: { text: string }) {
  const change = useContext(WatermarkContext)
  useEffect(() => {
    change((marks) => [...marks, text])
    return () => change((marks) => marks.filter((mark) => mark !== text))
  }, [change, text])
  return null
}
