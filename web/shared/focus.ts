/**
 * Focus management. When a pressed button disappears, keyboard and screen reader users would have to restart at the top of the page. Focus
 * moves to the nearest element that matches this selector instead.
 */
const usable = ':is(a[href], button, summary, [tabindex="0"]):not(:disabled)'

/**
 * Remembers the focused element and its ancestors.
 * @returns a function that restores focus nearby, unless another element has taken it
 */
export function holdPlace(): () => void {
  const way: HTMLElement[] = []
  for (let at = document.activeElement; at instanceof HTMLElement && at !== document.body; at = at.parentElement) way.push(at)
  return () =>
    // Wait until the page has re-rendered and any bottom sheet has closed.
    void setTimeout(() => {
      if (document.activeElement !== document.body) return
      const there = way.filter((element) => element.isConnected)
      const next = there.flatMap((element) => [
        ...(element.matches(usable) ? [element] : []),
        ...element.querySelectorAll<HTMLElement>(usable),
      ])
      next.find((element) => element.getClientRects().length > 0)?.focus({ preventScroll: true })
    })
}

/** How many frames to wait for an error to render: one second, or longer on a slow phone. */
const mostFrames = 60

/** Scrolls the first error into view, because it may be far above the submit button. */
export function showWrong(): void {
  const show = (frames: number) => {
    const wrong = document.querySelector('[aria-invalid="true"], .bad[role="alert"]')
    if (wrong !== null) wrong.scrollIntoView({ block: 'center' })
    else if (frames > 0) requestAnimationFrame(() => show(frames - 1))
  }
  // Skip the first frame, in which the page re-renders.
  requestAnimationFrame(() => requestAnimationFrame(() => show(mostFrames)))
}
