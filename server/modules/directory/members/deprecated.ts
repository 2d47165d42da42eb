/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter } from '#platform'
import { transferGuardHook } from './transfer.ts'

/** @deprecated Use `transferGuardHook` in `Module.hooks`. */
export const provideUndecided = legacyHookSetter(transferGuardHook)
