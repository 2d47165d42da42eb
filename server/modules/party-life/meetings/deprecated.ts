/** The names that these exports had in earlier releases, for code outside this repository. */
/** @deprecated Use `MeetingScope`. */
export type { MeetingScope as Reach } from './scope.ts'
