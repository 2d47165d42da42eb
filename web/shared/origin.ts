/** Detects whether a station node served this page. A node's URL works only inside its station (docs/adr/0031). */
import { nodeCookie } from '#contract/node'

const readOriginCookie = (): string | undefined => new RegExp(`(?:^|; )${nodeCookie}=([^;]+)`).exec(document.cookie)?.[1]

/** Returns the central server's origin, for URLs that are printed or scanned. */
export const platformOrigin = (): string => decodeURIComponent(readOriginCookie() ?? location.origin)

export const isServedByStationNode = (): boolean => platformOrigin() !== location.origin
