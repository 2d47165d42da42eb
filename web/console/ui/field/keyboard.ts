import { type RefObject, useEffect, useLayoutEffect, useRef } from 'react'
import { flushSync } from 'react-dom'

/**
 * Returns a ref that focuses its element on mount. Use it for a field that the user has just opened.
 * @param when focuses again when this value changes, for a conditionally rendered field
 */
export function useAutoFocus<Element extends { focus(): void }>(when: unknown = true): RefObject<Element | null> {
  const field = useRef<Element>(null)
  // oxlint-disable-next-line react/exhaustive-effect-dependencies -- `when` says that the field has just appeared
  useLayoutEffect(() => field.current?.focus(), [when])
  return field
}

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
