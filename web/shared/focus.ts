/**
 * One's place on the page. When a button is gone after it was pressed, the focus would fall to nowhere, and whoever uses keys or hears the page would
 * begin again at the top: it goes to what now stands in its place.
 */
const usable = ':is(a[href], button, summary, [tabindex="0"]):not(:disabled)'

/** Remembers where the focus is. @returns goes on there, when nothing else has taken the focus since */
export function holdPlace(): () => void {
  const way: HTMLElement[] = []
  for (let at = document.activeElement; at instanceof HTMLElement && at !== document.body; at = at.parentElement) way.push(at)
  return () =>
    // After the page has been drawn anew, and a sheet closed.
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

/** For so long what is wrong may still be drawn: a second, and longer on a slow phone. */
const mostFrames = 60

/** Brings what is wrong into sight: it may stand far above the button that was pressed. */
export function showWrong(): void {
  const show = (frames: number) => {
    const wrong = document.querySelector('[aria-invalid="true"], .bad[role="alert"]')
    if (wrong !== null) wrong.scrollIntoView({ block: 'center' })
    else if (frames > 0) requestAnimationFrame(() => show(frames - 1))
  }
  // In the first frame the page is drawn anew.
  requestAnimationFrame(() => requestAnimationFrame(() => show(mostFrames)))
}
