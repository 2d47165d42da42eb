/** Set-up 初始化: the wizard, the display name and logo, and the go-live checklist. */
import type { Words } from './vocabulary.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
