/** Most of axe's time goes into contrast. This skips a text whose styles and backgrounds equal those of a text that has passed. */

type Matches = (element: Element, ...rest: unknown[]) => boolean
type Evaluate = (this: { data(value: { bgColor?: string }): void }, element: Element, ...rest: unknown[]) => boolean | undefined

interface Audit {
  rules: { id: string; matches: Matches }[]
  checks: Record<string, { evaluate: Evaluate }>
}

export interface ContrastCache {
  /** Call before each run of axe. @returns the set of passed keys, to which the run adds */
  beginContrastRun(passed: number[]): Set<number>
}

/** Runs in the browser, once axe is loaded. */
export function installContrastCache(): void {
  const { _audit: audit } = (globalThis as unknown as { axe: { _audit: Audit } }).axe
  let passed = new Set<number>()
  let backgrounds = new Map<Element, number>()
  /** Painted elements outside the flow, which can lie behind a text without being its ancestor. */
  let overlays: { element: Element; box: DOMRect }[] = []

  /** Two 32-bit FNV-1a variants, joined to 52 bits. */
  function hashOf(...parts: (string | number)[]): number {
    const text = parts.join('|')
    let [low, high] = [0x811c9dc5, 0x9e3779b9]
    for (let n = 0; n < text.length; n += 1) {
      low = Math.imul(low ^ text.charCodeAt(n), 0x01000193)
      high = Math.imul(high ^ text.charCodeAt(n), 0x85ebca6b)
    }
    return (high >>> 12) * 2 ** 32 + (low >>> 0)
  }

  function backgroundOf(element: Element | null): number {
    if (element === null) return 0
    let key = backgrounds.get(element)
    if (key === undefined) {
      const { backgroundColor, backgroundImage, opacity, mixBlendMode } = getComputedStyle(element)
      const name = `${element.tagName}.${element.getAttribute('class')}`
      key = hashOf(backgroundOf(element.parentElement), name, backgroundColor, backgroundImage, opacity, mixBlendMode)
      backgrounds.set(element, key)
    }
    return key
  }

  function keyOf(rule: string, text: Element): number {
    const { color, webkitTextFillColor, fontSize, fontWeight, textShadow } = getComputedStyle(text)
    const { left, right, top, bottom } = text.getBoundingClientRect()
    const touching = overlays.filter(({ box }) => box.left < right && box.right > left && box.top < bottom && box.bottom > top)
    const behind = touching.map(({ element }) => backgroundOf(element))
    return hashOf(rule, color, webkitTextFillColor, fontSize, fontWeight, textShadow, backgroundOf(text), ...behind)
  }

  for (const rule of audit.rules) {
    const check = audit.checks[rule.id]
    if (!rule.id.startsWith('color-contrast') || check === undefined) continue
    const [{ matches }, { evaluate }] = [rule, check]
    rule.matches = (element, ...rest) => {
      const hasText = [...element.childNodes].some((node) => node instanceof Text)
      // axe checks only elements with a text of their own, and form fields.
      const needsCheck = hasText ? !passed.has(keyOf(rule.id, element)) : element.matches('input, select, textarea')
      return needsCheck && matches(element, ...rest)
    }
    check.evaluate = function (element, ...rest) {
      const key = keyOf(rule.id, element)
      if (passed.has(key)) return true
      // A hidden text also passes, but has no measured background.
      let isMeasured = false
      const data = (value: { bgColor?: string }): void => {
        isMeasured = value.bgColor !== undefined
        this.data(value)
      }
      const result = evaluate.call({ ...this, data }, element, ...rest)
      if (result === true && isMeasured) passed.add(key)
      return result
    }
  }

  const cache: ContrastCache = {
    beginContrastRun(keys) {
      backgrounds = new Map()
      overlays = [...document.querySelectorAll('body *:not(svg *)')].flatMap((element) => {
        const style = getComputedStyle(element)
        const isOverlay = ['absolute', 'fixed', 'sticky'].includes(style.position) && style.backgroundColor !== 'rgba(0, 0, 0, 0)'
        return isOverlay ? { element, box: element.getBoundingClientRect() } : []
      })
      return (passed = new Set(keys))
    },
  }
  Object.assign(globalThis, cache)
}
