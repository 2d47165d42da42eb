/** Every page of the intranet bears the name of whoever looks at it, on the screen and on paper. */
import { createContext, type ReactNode, useContext, useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { showExactly } from '../../shared/dates.ts'
import { useSession } from '../../shared/session.tsx'
import './watermark.css'

const Marks = createContext<(change: (marks: readonly string[]) => readonly string[]) => void>(() => {})

/** Around all pages. With the name and the minute, a look is found in the audit. */
export function Watermarked({ children }: { children: ReactNode }) {
  const { me } = useSession()
  const [marks, setMarks] = useState<readonly string[]>([])
  const [now, setNow] = useState(Date.now)
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 60_000)
    return () => clearInterval(timer)
  }, [])
  const text = marks.at(-1) ?? `${me.name} ${showExactly(now).slice(0, -3)}`
  return (
    <Marks.Provider value={setMarks}>
      {children}
      {createPortal(
        <div className="watermark" aria-hidden>
          {Array.from({ length: 24 }, (_, n) => (
            <span key={n} data-text={text} />
          ))}
        </div>,
        document.body,
      )}
    </Marks.Provider>
  )
}

/** While it is there, the watermark is this one. @param text as the server gave it with what is shown, with the number of the look */
export function Watermark({ text }: { text: string }) {
  const change = useContext(Marks)
  useEffect(() => {
    change((marks) => [...marks, text])
    return () => change((marks) => marks.filter((mark) => mark !== text))
  }, [change, text])
  return null
}
