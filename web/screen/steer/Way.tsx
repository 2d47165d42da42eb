import { useEffect, type ComponentProps, type RefObject } from 'react'
import { Link, useLocation } from 'wouter'
import { useHistoryState } from 'wouter/use-browser-location'

/** History state of a navigation. `left` is the ID of the item that the user came from, which gets the focus on the parent page. */
interface Step {
  left: string | null
}

interface WayProps extends Omit<ComponentProps<'a'>, 'ref'> {
  to: string
  /** When navigating up: the ID of the item that the user is leaving. */
  left?: string
  /** The ID of the link's target. Focus returns to this link when the user comes back from it. */
  way?: string
}

/** Link within the big screen that tells the next page which element to focus. */
export function Way({ to, left, way, ...rest }: WayProps) {
  return <Link href={to} state={{ left: left ?? null } satisfies Step} data-way={way} {...rest} />
}

/** Returns a function that navigates like `Way`, for keyboard handlers. */
export function useGo(): (to: string, left?: string) => void {
  const [, navigate] = useLocation()
  return (to, left) => navigate(to, { state: { left: left ?? null } satisfies Step })
}

/** After a navigation, once the page is `ready`, focuses the link to the item that the user came from, or else the heading. */
export function useArrival(heading: RefObject<HTMLElement | null>, ready: boolean): void {
  const step = useHistoryState<Step | null>()
  useEffect(() => {
    if (!ready || step === null || step === undefined) return
    const part = step.left === null ? null : document.querySelector<HTMLElement>(`[data-way="${CSS.escape(step.left)}"]`)
    const to = part ?? heading.current
    to?.focus({ preventScroll: part === null })
  }, [ready, step, heading])
}
