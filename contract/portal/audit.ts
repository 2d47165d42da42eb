/**
 * The audit log for the auditor (审计管理员): who did or read what, in which post and for which purpose, and verification that the log is
 * unaltered.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { type Role, roleNames } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'

const auditors: Partial<Record<Role, readonly ['own']>> = { AUDITOR: ['own'] }

/**
 * Quick filters for auditors, each with its operations. `REFUSED` covers attempts that are logged but had no effect: rejected, awaiting
 * approval, or a search without results.
 */
export const auditKinds = {
  POSTS: {
    zh: '岗位授予、终止与查询',
    en: 'Role grants, terminations and searches',
    operations: ['identity.grantPost', 'identity.endPost', 'identity.findPostsOf'],
  },
  OPENED: {
    zh: '敏感信息查阅',
    en: 'Access to sensitive data',
    operations: ['members.revealIdentity', 'members.revealPhone', 'members.findMember', 'reviews.openPapers', 'incidents.contact.read'],
  },
  EXPORTS: {
    zh: '导出和下载',
    en: 'Exports and downloads',
    operations: [
      'papers.getGatheringLedger',
      'papers.getDutyLedger',
      'papers.getFloatingList',
      'papers.putYearbook',
      'papers.putYearbooksExport',
      'papers.getYearbookFile',
      'exports.getExportFile',
      'audit.exportEntries',
    ],
  },
  ORGANISATIONS: { zh: '党组织调整', en: 'Organisation changes', operations: ['organisations.putChange'] },
  SIGN_INS: {
    zh: '登录和账号安全',
    en: 'Sign-ins and account security',
    operations: [
      'identity.signIn',
      'identity.signOut',
      'identity.revokeSession',
      'identity.setPassword',
      'identity.removePassword',
      'integrations.startLinking',
      'integrations.unlink',
      'identity.prove',
      'identity.verifyFactor',
      'identity.addTotp',
      'identity.addPasskey',
      'identity.addPhoneKey',
      'identity.verifyPhoneKey',
      'identity.changePhoneKeyPin',
      'identity.setPhoneKeyScreenLock',
      'activation.resetPhoneKey',
      'identity.removeFactor',
      'identity.renewRecoveryCodes',
      'identity.resetFactors',
      'identity.suspendAccount',
      'identity.resumeAccount',
      'identity.putSignInPolicy',
    ],
  },
  REFUSED: { zh: '未完成操作（被拒绝、待复核或无结果）', en: 'Incomplete (denied, pending approval or no result)', operations: [] },
} as const
export const auditKindNames = vocabulary(auditKinds)

const filters = {
  /** The actor's full name. */
  person: text(40).optional(),
  /** Full name of the member whose record was accessed. */
  concerned: text(40).optional(),
  /** The audit action, such as `members.getMember`. */
  operation: text(80).optional(),
  kind: z.enum(auditKindNames).optional(),
  /** The role of the actor's post. */
  role: z.enum(roleNames).optional(),
  /** First and last day, Asia/Shanghai. */
  from: Day.optional(),
  until: Day.optional(),
  /** Searches the stated purpose. */
  purpose: text(40).optional(),
  /** Id of the affected record, as shown in an audit entry. */
  subject: Id.optional(),
  /** The entry's six-digit county code. Speeds up a search by `subject`. */
  county: text(6).optional(),
  /** Includes members' actions in their own matters, such as signing in or replying to a notice. */
  members: z.enum(['0', '1']).default('0'),
}

export const AuditRecord = z.object({
  id: Id,
  /** With `id`, gives the entry's position in commit order. */
  transaction: z.string(),
  at: Moment,
  operation: z.string(),
  /** Display name of the action. */
  what: Sentence,
  actorName: z.string(),
  accountId: Id.nullable(),
  role: z.enum(roleNames).nullable(),
  roleName: Sentence.nullable(),
  /** The post's organisation; empty if there was no post. */
  organisationName: z.string(),
  purpose: z.string().nullable(),
  /** Number of rows read or written. */
  rows: z.int(),
})

/** Newest first. The top organisation's auditor sees all entries; other auditors see those made in posts of their subtree. */
export const listEntries = operation({
  id: 'audit.listEntries',
  method: 'GET',
  path: '/audit',
  summary: { zh: '查阅审计记录', en: 'List audit entries' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  query: PageQuery.extend(filters),
  returns: page(AuditRecord),
})

/** Returns one entry with its subject and the details of the post's grant. */
export const getEntry = operation({
  id: 'audit.getEntry',
  method: 'GET',
  path: '/audit/entries/:transaction/:entryId',
  summary: { zh: '查看一条审计记录', en: 'Get an audit entry' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  params: z.strictObject({ transaction: text(40), entryId: Id }),
  returns: AuditRecord.extend({
    county: z.string(),
    /** Id of the affected record. Auditors cannot read the record itself. */
    subjectId: Id.nullable(),
    /** The person's name, if the record is about a person. */
    subjectName: z.string().nullable(),
    post: z.object({ from: Day, until: Day.nullable(), grantedByName: z.string().nullable() }).nullable(),
  }),
  fails: ['NOT_FOUND'],
})

/** Maximum rows per file. A larger export would need a second person's approval, so the caller must choose a shorter period. */
export const mostExported = 1000

/** Returns an Excel workbook. Takes the same filters as `listEntries`. */
export const exportEntries = operation({
  id: 'audit.exportEntries',
  method: 'GET',
  path: '/audit/export',
  summary: { zh: '导出审计记录（Excel）', en: 'Export audit entries (Excel)' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  query: z.strictObject(filters),
  returns: z.unknown(),
  fails: ['TOO_MANY_RECORDS', 'BUSY'],
})

export const auditFaults = vocabulary({
  ROW_CHANGED: { zh: '内容被篡改', en: 'Entry altered' },
  ROW_REMOVED: { zh: '记录被删除', en: 'Entry deleted' },
  ROW_CUT_OFF: { zh: '末尾记录缺失', en: 'Latest entries missing' },
  ROW_INSERTED: { zh: '记录被事后插入', en: 'Entry inserted later' },
  JOURNAL_CHANGED: { zh: '见证日志被篡改', en: 'Witness log altered' },
  JOURNAL_REPLACED: { zh: '见证日志被截断或替换', en: 'Witness log truncated or replaced' },
  NOT_WITNESSED: { zh: '超时未见证', en: 'Witnessing overdue' },
  TABLE_CHANGED: { zh: '数据库被篡改', en: 'The database was tampered with' },
})

export const AuditReport = z.object({
  at: Moment,
  /** Rows compared. */
  checked: z.int(),
  /** Only if the check covered the new rows and a part of the older ones: the number of nights in which all older rows are covered. */
  cycleNights: z.int().optional(),
  /** Missing or late rows for which the witness's operator has recorded an explanation. */
  explained: z.int(),
  findings: z.array(
    z.object({
      what: z.enum(auditFaults),
      /** Numbers in the journal; null for rows that are not in it. */
      from: z.int().nullable(),
      to: z.int().nullable(),
      count: z.int(),
      /** At most a hundred. */
      rows: z.array(z.object({ id: Id, transaction: z.string(), at: Moment })),
      /** Unexpected database objects on the audit table, as PostgreSQL describes them. */
      strange: z.array(z.string()).optional(),
    }),
  ),
})

export const AuditWitness = z.object({
  /** `NONE`: no witness is configured. `AWAY`: it is unreachable or is not the configured one, so new rows are not protected. */
  state: z.enum(['NONE', 'AWAY', 'HERE']),
  /** The reason for `AWAY`. */
  why: z.string().nullable(),
  /**
   * The journal's latest checkpoint, signed by the witness and the platform. A printed copy later proves that no earlier entry was changed.
   */
  end: z
    .object({
      number: z.int(),
      hash: z.string(),
      at: Moment,
      signature: z.string(),
      witnessKey: z.string(),
      platformKey: z.string(),
      platformSignature: z.string(),
    })
    .nullable(),
  /** Progress of a running verification. */
  verifying: z.object({ done: z.int(), of: z.int() }).nullable(),
  /** Verification reports, newest first. */
  reports: z.array(AuditReport),
})

export const getWitness = operation({
  id: 'audit.getWitness',
  method: 'GET',
  path: '/audit/witness',
  summary: { zh: '查询审计见证状态和历次核对结果', en: "Get the audit witness's status and verification reports" },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  returns: AuditWitness,
})

/** Starts comparing the whole audit log with the witness's journal. `getWitness` reports the progress. */
export const verifyAudit = operation({
  id: 'audit.verifyAudit',
  method: 'POST',
  path: '/audit/verifications',
  slow: true,
  summary: { zh: '核对全部审计记录', en: 'Verify the whole audit log' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  returns: z.object({ begun: z.literal(true) }),
  fails: ['WITNESS_AWAY'],
})

export const apiTag = { name: 'audit', description: '审计和审计见证 / The audit and its witness' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'platform.keysChanged': { zh: '更换或删除密钥', en: 'Rotate or delete a key' },
}
