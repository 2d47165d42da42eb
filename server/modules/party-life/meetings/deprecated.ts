/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter } from '#platform'
import { floatingPeopleHook } from './floatingPeople.ts'

/** @deprecated Use `MeetingScope`. */
export type { MeetingScope as Reach } from './scope.ts'
/** @deprecated Use `floatingPeopleHook` in `Module.hooks`. */
export const provideFloatingPeople = legacyHookSetter(floatingPeopleHook)
