import { useEffect, type ComponentProps, type RefObject } from 'react'
import { Link, useLocation } from 'wouter'
import { useHistoryState } from 'wouter/use-browser-location'

/** History state of a navigation. `left` is the ID of the item that the user came from, which gets the focus on the parent page. */
interface NavigationState {
  left: string | null
}

interface ScreenLinkProps extends Omit<ComponentProps<'a'>, 'ref'> {
  to: string
  /** When navigating up: the ID of the item that the user is leaving. */
  left?: string
  /** The ID of the link's target. Focus returns to this link when the user comes back from it. */
  way?: string
}

/** Link within the big screen that tells the next page which element to focus. */
export function ScreenLink({ to, left, way, ...rest }: ScreenLinkProps) {
  return <Link href={to} state={{ left: left ?? null } satisfies NavigationState} data-way={way} {...rest} />
}

/** Returns a function that navigates like `ScreenLink`, for keyboard handlers. */
export function useScreenNavigate(): (to: string, left?: string) => void {
  const [, navigate] = useLocation()
  return (to, left) => navigate(to, { state: { left: left ?? null } satisfies NavigationState })
}

/** After a navigation, once the page is `ready`, focuses the link to the item that the user came from, or else the heading. */
export function useRestoreFocus(heading: RefObject<HTMLElement | null>, ready: boolean): void {
  const state = useHistoryState<NavigationState | null>()
  useEffect(() => {
    if (!ready || state === null || state === undefined) return
    const link = state.left === null ? null : document.querySelector<HTMLElement>(`[data-way="${CSS.escape(state.left)}"]`)
    const to = link ?? heading.current
    to?.focus({ preventScroll: link === null })
  }, [ready, state, heading])
}
