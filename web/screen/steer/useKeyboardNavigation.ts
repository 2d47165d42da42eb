import { useEffect, useEffectEvent } from 'react'
import { isArrowKey, nextBox, type ArrowKey } from './boxes.ts'

/** Elements that arrow keys can focus. Form fields handle arrow keys themselves. */
const focusableSelector = '.board :is(a[href], button:not(:disabled), [tabindex="0"])'
const formFieldSelector = 'select, input, textarea'

/** Enables remote-control navigation: arrow keys move the focus and Esc calls `up`. Enter works natively. */
export function useKeyboardNavigation(up: () => void): void {
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return
    if (event.key === 'Escape') {
      event.preventDefault()
      return up()
    }
    const active = document.activeElement
    if (!isArrowKey(event.key) || active?.matches(formFieldSelector) === true || canScroll(active, event.key)) return
    const next = findNextElement(active, event.key)
    if (next === undefined) return
    event.preventDefault()
    next.focus()
    next.scrollIntoView({ block: 'nearest', inline: 'nearest' })
  })
  useEffect(() => {
    window.addEventListener('keydown', onKey)
    return () => window.removeEventListener('keydown', onKey)
  }, [])
}

/** Returns true if the focused element is a region that can still scroll in this direction. */
function canScroll(active: Element | null, key: ArrowKey): boolean {
  if (active?.getAttribute('tabindex') !== '0') return false
  const { scrollTop, scrollHeight, clientHeight } = active
  return key === 'ArrowUp' ? scrollTop > 0 : key === 'ArrowDown' && scrollTop + clientHeight < scrollHeight - 1
}

function findNextElement(active: Element | null, key: ArrowKey): HTMLElement | undefined {
  const all = [...document.querySelectorAll<HTMLElement>(focusableSelector)].filter(
    (element) => element === active || isVisible(element, active),
  )
  const from = all.findIndex((element) => element === active)
  if (from === -1) return document.querySelector<HTMLElement>('.board [data-way]') ?? all[0]
  const boxes = all.map((element) => element.getBoundingClientRect())
  return all[nextBox(boxes, from, key)]
}

/** Returns true if the element is visible. An item scrolled out of view counts only when the focus is in the same list. */
function isVisible(element: HTMLElement, active: Element | null): boolean {
  const box = element.getBoundingClientRect()
  if (box.width === 0) return false
  const list = element.parentElement?.closest('[tabindex="0"]')
  if (list === null || list === undefined || list.contains(active)) return true
  const listBox = list.getBoundingClientRect()
  return box.bottom > listBox.top + 1 && box.top < listBox.bottom - 1
}
