/** SMS 短信: provider settings, test messages and the delivery log. */
import type { Words } from './vocabulary.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
