/**
 * Focus management. When a pressed button disappears, keyboard and screen reader users would have to restart at the top of the page. Focus
 * moves to the nearest element that matches this selector instead.
 */
const focusableSelector = ':is(a[href], button, summary, [tabindex="0"]):not(:disabled)'

/**
 * Remembers the focused element and its ancestors.
 * @returns a function that restores focus nearby, unless another element has taken it
 */
export function rememberFocus(): () => void {
  const ancestors: HTMLElement[] = []
  for (let at = document.activeElement; at instanceof HTMLElement && at !== document.body; at = at.parentElement) ancestors.push(at)
  return () =>
    // Wait until the page has re-rendered and any bottom sheet has closed.
    void setTimeout(() => {
      if (document.activeElement !== document.body) return
      const connected = ancestors.filter((element) => element.isConnected)
      const next = connected.flatMap((element) => [
        ...(element.matches(focusableSelector) ? [element] : []),
        ...element.querySelectorAll<HTMLElement>(focusableSelector),
        // If no control is left in the main area, the area itself takes the focus.
        ...(element.matches('main') ? [element] : []),
      ])
      const target = next.find((element) => element.getClientRects().length > 0)
      if (target?.matches('main:not([tabindex])')) target.tabIndex = -1
      target?.focus({ preventScroll: true })
    })
}

/** How many frames to wait for an error to render: one second, or longer on a slow phone. */
const maxFrames = 60

/** Finds the message of a failed submit if it is out of view, or covered by the form's fixed buttons. */
const findHiddenFormError = (): Element | undefined =>
  [...document.querySelectorAll('form [role="alert"]')].find((alert) => {
    const { x, y, width, height } = alert.getBoundingClientRect()
    return width > 0 && !alert.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  })

/** Scrolls the first error into view, because it may be far from the submit button. */
export function scrollToError(): void {
  const show = (frames: number) => {
    const error = document.querySelector('[aria-invalid="true"], .bad[role="alert"]') ?? findHiddenFormError()
    if (error) error.scrollIntoView({ block: 'center' })
    else if (frames > 0) requestAnimationFrame(() => show(frames - 1))
  }
  // Skip the first frame, in which the page re-renders.
  requestAnimationFrame(() => requestAnimationFrame(() => show(maxFrames)))
}
