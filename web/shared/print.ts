/**
 * The only way to print. It marks the part to print and its ancestors; print.css hides everything else and lets the part flow over
 * several sheets. The marks outlast the call, because phones return from `print()` before they lay out the sheets.
 */
import { type RefCallback, useCallback, useRef } from 'react'
import './print.css'

/** The mounted print areas, oldest first. */
let areas: readonly Element[] = []
/** Null for the whole page. */
let selected: Element | null = null

function select(part: Element | null): void {
  selected = part
  for (const element of document.querySelectorAll('[data-print]')) element.removeAttribute('data-print')
  if (part?.isConnected !== true) return
  part.setAttribute('data-print', 'part')
  for (let ancestor = part.parentElement; ancestor !== null; ancestor = ancestor.parentElement)
    ancestor.setAttribute('data-print', 'ancestor')
}

const pollMilliseconds = 100
const maxWaitMilliseconds = 30_000
let timer: ReturnType<typeof setTimeout> | undefined

/**
 * Prints as soon as the part shows no loading placeholder, such as that of a table whose code is still being downloaded.
 * @param origin the wait ends without printing if this element is removed, as by another page or an error
 */
function printPart(part: Element | null, origin: Element | null = part, waited = 0): void {
  clearTimeout(timer)
  if (waited < maxWaitMilliseconds && (part ?? document).querySelector('[data-state="loading"]') !== null) {
    timer = setTimeout(() => {
      if (origin?.isConnected === true) printPart(part, origin, waited + pollMilliseconds)
    }, pollMilliseconds)
    return
  }
  select(part)
  window.print()
}

// A dialog's content is mounted before the dialog joins the document, and a printed pane may have closed since.
window.addEventListener('beforeprint', () => select(selected))

/** Handles a print button. Prints the print area, pane or dialog around the button, or else the page. */
export function printView({ currentTarget: button }: { currentTarget: Element }): void {
  printPart(areas.filter((area) => area.contains(button)).at(-1) ?? button.closest('.beside-body, dialog, [role=dialog]'), button)
}

/**
 * Makes an element print without the rest of the page. Ctrl+P prints it too, until it unmounts or another part is opened or printed.
 * @returns the element's ref, and the handler of its print button, which may be anywhere
 */
export function usePrintArea(): [ref: RefCallback<HTMLElement>, printArea: () => void] {
  const mounted = useRef<HTMLElement>(null)
  const ref = useCallback((area: HTMLElement) => {
    mounted.current = area
    areas = [...areas, area]
    select(area)
    return () => {
      areas = areas.filter((each) => each !== area)
      if (selected === area) select(areas.at(-1) ?? null)
    }
  }, [])
  return [ref, () => printPart(mounted.current)]
}
