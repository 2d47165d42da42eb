/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { roomKindsHook } from './room.ts'

/** @deprecated Use `roomKindsHook` in `Module.hooks`. */
export const roomKinds = legacyHookMap(roomKindsHook)
