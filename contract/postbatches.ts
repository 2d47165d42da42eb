/** Post batches 批量授岗: many posts proposed at once and approved by a second person. */
import type { Words } from './vocabulary.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
