/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { noticeShownHook } from './notice.ts'
import { streamsHook } from './streams.ts'

/** @deprecated Use `noticeShownHook` in `Module.hooks`. */
export const whenShown = legacyHookMap(noticeShownHook)
/** @deprecated Use `streamsHook` in `Module.hooks`. */
export const streams = legacyHookMap(streamsHook)
/** @deprecated Use `activeNotices`. */
export { activeNotices as standingNotices } from './notice.ts'
/** @deprecated Use `releaseNotice`. */
export { releaseNotice as release } from './notice.ts'
/** @deprecated Use `findPublicationPeriod`. */
export { findPublicationPeriod as shownSince } from './notice.ts'
/** @deprecated Use `sendToOtherZone`. */
export { sendToOtherZone as send } from './streams.ts'
/** @deprecated Use `applyItemsJob`. */
export { applyItemsJob as enterItems } from './inbound.ts'
