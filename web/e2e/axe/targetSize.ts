/** A quarter of axe's time goes into the size of targets (WCAG 2.5.8). This skips the elements that cannot violate the rule. */

interface Rule {
  id: string
  matches: (element: Element, ...rest: unknown[]) => boolean
}

export interface TargetSizeFilter {
  /** Call before each run of axe. */
  measureTargets(): void
}

/** Runs in the browser, once axe is loaded. */
export function installTargetSizeFilter(): void {
  const { _audit: audit } = (globalThis as unknown as { axe: { _audit: { rules: Rule[] } } }).axe
  const focusable = 'a, area, audio, button, details, iframe, input, select, summary, textarea, video, [contenteditable], [tabindex]'
  const minPixels = 24
  let boxes = new Map<Element, DOMRect>()

  function isSmallOrCovered(target: Element): boolean {
    const box = boxes.get(target)
    if (box === undefined) return false
    if (box.width < minPixels || box.height < minPixels) return true
    for (const [other, { left, right, top, bottom }] of boxes)
      if (left < box.right && right > box.left && top < box.bottom && bottom > box.top && !other.contains(target)) return true
    return false
  }

  for (const rule of audit.rules.filter(({ id }) => id === 'target-size')) {
    const { matches } = rule
    rule.matches = (element, ...rest) => isSmallOrCovered(element) && matches(element, ...rest)
  }
  const filter: TargetSizeFilter = {
    measureTargets() {
      boxes = new Map([...document.querySelectorAll(focusable)].map((element) => [element, element.getBoundingClientRect()]))
    },
  }
  Object.assign(globalThis, filter)
}
