/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { noticeShownHook } from './notice.ts'
import { streamsHook } from './streams.ts'

/** @deprecated Use `noticeShownHook` in `Module.hooks`. */
export const whenShown = legacyHookMap(noticeShownHook)
/** @deprecated Use `streamsHook` in `Module.hooks`. */
export const streams = legacyHookMap(streamsHook)
