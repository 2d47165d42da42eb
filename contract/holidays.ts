/** Holidays 节假日: the yearly schedule of days off and make-up working days. */
import type { Words } from './vocabulary.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
