import { type RefObject, useEffect, useRef } from 'react'
import { flushSync } from 'react-dom'

/** Calls `save` on Ctrl-S or Ctrl-Enter inside an element. */
export function useSaveKey(element: RefObject<HTMLElement | null>, save: () => void): void {
  const latest = useRef(save)
  useEffect(() => {
    latest.current = save
  })
  useEffect(() => {
    const form = element.current
    const onKey = (event: KeyboardEvent) => {
      if (!(event.ctrlKey || event.metaKey) || (event.key !== 's' && event.key !== 'Enter')) return
      event.preventDefault()
      // Hide the key from the field, because a select would choose its first option.
      event.stopPropagation()
      // Date and time fields commit their text on blur.
      const { activeElement: field } = document
      if (field instanceof HTMLElement) {
        flushSync(() => field.blur())
        field.focus()
      }
      latest.current()
    }
    form?.addEventListener('keydown', onKey)
    return () => form?.removeEventListener('keydown', onKey)
  }, [element])
}
