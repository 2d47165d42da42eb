/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { auditedApprovalsHook } from './approvals.ts'

/** @deprecated Use `auditedApprovalsHook` in `Module.hooks`. */
export const watchedWishes = legacyHookMap(auditedApprovalsHook)
