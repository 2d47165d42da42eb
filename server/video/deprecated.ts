/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `VideoPubSub`. */
export type { VideoPubSub as Intercom } from './video.ts'
