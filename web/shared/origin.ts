/** Whether this page came through a station node, whose address opens inside its station only (docs/adr/0031). */
import { nodeCookie } from '#contract/node'

const behind = (): string | undefined => new RegExp(`(?:^|; )${nodeCookie}=([^;]+)`).exec(document.cookie)?.[1]

/** The platform's own address, for whatever is printed or scanned. */
export const platformOrigin = (): string => decodeURIComponent(behind() ?? location.origin)

export const isAtNode = (): boolean => platformOrigin() !== location.origin
