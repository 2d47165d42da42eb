/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookSetter } from '#platform'
import { registerSyncHook } from './syncRegister.ts'

/** @deprecated Use `registerSyncHook` in `Module.hooks`. */
export const provideRegisterSync = legacyHookSetter(registerSyncHook)
