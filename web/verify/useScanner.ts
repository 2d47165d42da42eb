/** Reads a handheld scanner, which acts as a fast keyboard and ends with Enter. Listens on the whole page, except in text fields. */
import { useEffect, useRef } from 'react'

/** A scanner sends a character every few milliseconds. A longer pause than this starts a new code. */
const pauseMilliseconds = 1000
/** Shorter input cannot be a pass, so it is treated as normal typing. */
const minCodeLength = 20

export function useScanner(onText: (text: string) => void): void {
  const onTextRef = useRef(onText)
  useEffect(() => {
    onTextRef.current = onText
  })
  useEffect(() => {
    let typed = ''
    let last = 0
    function handleKeyDown(event: KeyboardEvent) {
      const isField = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement
      if (isField || event.ctrlKey || event.metaKey || event.altKey) return
      if (event.timeStamp - last > pauseMilliseconds) typed = ''
      last = event.timeStamp
      if (event.key.length === 1) typed += event.key
      else if (event.key === 'Enter' && typed.length >= minCodeLength) {
        // Enter would also press the button that has the focus.
        event.preventDefault()
        onTextRef.current(typed)
        typed = ''
      }
      // A space within a code must not press a button or scroll the page.
      if (event.key === ' ' && typed.length > 1) event.preventDefault()
    }
    window.addEventListener('keydown', handleKeyDown)
    return () => window.removeEventListener('keydown', handleKeyDown)
  }, [])
}
