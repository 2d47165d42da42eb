/**
 * Focus movement for the Enter key. Each question is one stop (`data-stop`), even with several inputs. Enter skips prefilled questions
 * (`data-known`), but Tab reaches them.
 */

const focusable = 'input, select, textarea, button'

function focusIn(stop: Element | null | undefined): void {
  const target = stop?.matches(focusable) === true ? stop : (stop?.querySelector('input:checked') ?? stop?.querySelector(focusable))
  if (target instanceof HTMLElement) target.focus()
}

/** Focuses the first stop that is not prefilled. With `from`, it starts after the stop that contains that element. */
export function focusNextStop(form: HTMLFormElement | null, from?: Element | null): void {
  const stops = [...(form?.querySelectorAll('[data-stop]') ?? [])]
  const currentIndex = from ? stops.findIndex((stop) => stop.contains(from)) : -1
  focusIn(stops.slice(currentIndex + 1).find((stop) => stop.closest('[data-known]') === null))
}

export const focusFirstError = (form: HTMLFormElement | null): void => focusIn(form?.querySelector('[data-wrong]'))
