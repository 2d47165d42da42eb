/** Enter moves on. Every question is one stop (`data-stop`), however many boxes it has; what was said before (`data-known`) is passed, and reached by Tab. */

const focusable = 'input, select, textarea, button'

function focusIn(stop: Element | null | undefined): void {
  const own = stop?.matches(focusable) === true ? stop : (stop?.querySelector('input:checked') ?? stop?.querySelector(focusable))
  if (own instanceof HTMLElement) own.focus()
}

/** To the first stop of a form that is still to be answered, or to the first after the one that holds `from`. */
export function moveOn(form: HTMLFormElement | null, from?: Element | null): void {
  const stops = [...(form?.querySelectorAll('[data-stop]') ?? [])]
  const here = from ? stops.findIndex((stop) => stop.contains(from)) : -1
  focusIn(stops.slice(here + 1).find((stop) => stop.closest('[data-known]') === null))
}

export const toWrong = (form: HTMLFormElement | null): void => focusIn(form?.querySelector('[data-wrong]'))
