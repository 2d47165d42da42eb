/** The names that these exports had in earlier releases, for code outside this repository. */
import { legacyHookMap } from '#platform'
import { auditedApprovalsHook } from './approvals.ts'

/** @deprecated Use `auditedApprovalsHook` in `Module.hooks`. */
export const watchedWishes = legacyHookMap(auditedApprovalsHook)
/** @deprecated Use `registerAuditActions`. */
export { registerAuditActions as addActs } from './auditActions.ts'
/** @deprecated Use `createAccountForPhone`. */
export { createAccountForPhone as openFor } from './phoneNumbers.ts'
/** @deprecated Use `AuditedApprovalHooks`. */
export type { AuditedApprovalHooks as WatchedWish } from './approvals.ts'
