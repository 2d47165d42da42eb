import { type RefObject, useLayoutEffect, useRef } from 'react'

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
