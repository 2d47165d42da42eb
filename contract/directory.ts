/** Agency directory 机构管理: the top administrators add and rename agencies. */
import type { Words } from './vocabulary.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
