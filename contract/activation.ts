/** Activation codes 激活码: printed one-time codes for the first sign-in without SMS. */
import type { Words } from './vocabulary.ts'

/** Names of this feature's events and audited reads, as the audit log shows them. */
export const auditNames: Record<string, Words> = {}
