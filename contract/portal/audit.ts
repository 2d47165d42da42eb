/** The audit as the auditor 审计管理员 reads it: who did or read what, in which post, for which purpose; and whether it still is as it was written. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { type Role, roleNames } from '../roles.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, Moment, page, PageQuery, Sentence, text } from '../schemas.ts'

const auditors: Partial<Record<Role, readonly ['own']>> = { AUDITOR: ['own'] }

/** What an auditor looks for first, and the acts each stands for. `REFUSED`: what was not done and is recorded all the same: refused, waiting for a second person, or a search that found nothing. */
export const auditKinds = {
  POSTS: {
    zh: '授予、结束和查找岗位',
    en: 'Posts granted, ended and looked up',
    operations: ['identity.grantPost', 'identity.endPost', 'identity.findPostsOf'],
  },
  OPENED: {
    zh: '打开个人号码和密封内容',
    en: 'Numbers and sealed texts opened',
    operations: ['members.revealIdentity', 'members.revealPhone', 'members.findMember', 'reviews.openPapers'],
  },
  EXPORTS: {
    zh: '导出和下载',
    en: 'Exports and downloads',
    operations: [
      'papers.getGatheringLedger',
      'papers.getDutyLedger',
      'papers.getFloatingList',
      'papers.putYearbook',
      'papers.getYearbookFile',
      'audit.exportEntries',
    ],
  },
  ORGANISATIONS: { zh: '党组织调整', en: 'Changes of organisations', operations: ['organisations.putChange'] },
  REFUSED: { zh: '没有办成：被拒绝、等人同意或没有结果', en: 'Not done: refused, waiting for agreement, nothing found', operations: [] },
} as const
export const auditKindNames = vocabulary(auditKinds)

const filters = {
  /** Full name of who did it. */
  person: text(40).optional(),
  /** Full name of the member whose record it was done with. */
  concerned: text(40).optional(),
  /** Name of the act, `members.getMember`. */
  operation: text(80).optional(),
  kind: z.enum(auditKindNames).optional(),
  /** The post acted in. */
  role: z.enum(roleNames).optional(),
  /** First and last day, Asia/Shanghai. */
  from: Day.optional(),
  until: Day.optional(),
  /** Words in the purpose. */
  purpose: text(40).optional(),
  /** What it was done to: whose record was read, for example. An auditor finds the id in an entry. */
  subject: Id.optional(),
  /** Six digits, as the entry says it; with it a subject is found at once. */
  county: text(6).optional(),
  /** Also what members did in their own matters: signing in, answering a notice. */
  members: z.enum(['0', '1']).default('0'),
}

export const AuditRecord = z.object({
  id: Id,
  /** Together with `id` where it stands in the order of commits. */
  transaction: z.string(),
  at: Moment,
  operation: z.string(),
  /** What was done, in words. */
  what: Sentence,
  actorName: z.string(),
  accountId: Id.nullable(),
  role: z.enum(roleNames).nullable(),
  roleName: Sentence.nullable(),
  /** Where the post is held; empty without one. */
  organisationName: z.string(),
  purpose: z.string().nullable(),
  /** Rows that came back or were written. */
  rows: z.int(),
})

/** Newest first. An auditor at the top sees everything; one further down what was done in posts of the own subtree. */
export const listEntries = operation({
  id: 'audit.listEntries',
  method: 'GET',
  path: '/audit',
  summary: { zh: '查阅审计记录', en: 'Read the audit' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  query: PageQuery.extend(filters),
  returns: page(AuditRecord),
})

/** One entry in full: also what it was done to, and the post as it was granted. */
export const getEntry = operation({
  id: 'audit.getEntry',
  method: 'GET',
  path: '/audit/entries/:transaction/:entryId',
  summary: { zh: '查看一条审计记录', en: 'Read one entry of the audit' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  params: z.strictObject({ transaction: text(40), entryId: Id }),
  returns: AuditRecord.extend({
    county: z.string(),
    /** What it was done to; an auditor reads no records. */
    subjectId: Id.nullable(),
    /** Whose record it was, where it was a person's. */
    subjectName: z.string().nullable(),
    post: z.object({ from: Day, until: Day.nullable(), grantedByName: z.string().nullable() }).nullable(),
  }),
  fails: ['NOT_FOUND'],
})

/** Maximum rows per file. A larger export would need a second person's approval, so the caller must choose a shorter period. */
export const mostExported = 1000

/** Answers with an Excel workbook of what the same filters list. */
export const exportEntries = operation({
  id: 'audit.exportEntries',
  method: 'GET',
  path: '/audit/export',
  summary: { zh: '导出审计记录（Excel）', en: 'The audit as Excel' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  query: z.strictObject(filters),
  returns: z.unknown(),
  fails: ['TOO_MANY_RECORDS', 'BUSY'],
})

export const auditFaults = vocabulary({
  ROW_CHANGED: { zh: '内容被改动', en: 'Changed' },
  ROW_REMOVED: { zh: '记录被删除', en: 'Removed' },
  ROW_CUT_OFF: { zh: '末尾的记录被截去', en: 'Cut off at the end' },
  ROW_INSERTED: { zh: '事后插入的记录', en: 'Put in afterwards' },
  JOURNAL_CHANGED: { zh: '见证簿被改动', en: 'The journal was changed' },
  JOURNAL_REPLACED: { zh: '见证簿被截短或替换', en: 'The journal was shortened or replaced' },
  NOT_WITNESSED: { zh: '早已写下却未交见证', en: 'Written long ago and not witnessed' },
  TABLE_CHANGED: { zh: '数据库被动过手脚', en: 'The database was tampered with' },
})

export const AuditReport = z.object({
  at: Moment,
  /** Rows compared. */
  checked: z.int(),
  /** Rows that are missing or late and that whoever keeps the witness has explained. */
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
      /** What stands at the table and does not belong there, in PostgreSQL's words. */
      strange: z.array(z.string()).optional(),
    }),
  ),
})

export const AuditWitness = z.object({
  /** `NONE`: no witness is set up. `AWAY`: it cannot be reached or is not the one that was named; nothing is secured meanwhile. */
  state: z.enum(['NONE', 'AWAY', 'HERE']),
  /** Why it is away. */
  why: z.string().nullable(),
  /** Where the journal ends, signed by both sides: kept on paper, it proves later that nothing before it was changed. */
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
  /** How far verifying has come, while it is under way. */
  verifying: z.object({ done: z.int(), of: z.int() }).nullable(),
  /** What verifying found, the newest first. */
  reports: z.array(AuditReport),
})

export const getWitness = operation({
  id: 'audit.getWitness',
  method: 'GET',
  path: '/audit/witness',
  summary: { zh: '审计见证的状态和历次核对', en: 'The state of the witness, and what verifying found' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  returns: AuditWitness,
})

/** Begins to compare the whole audit with the journal of the witness; `getWitness` tells how far it is. */
export const verifyAudit = operation({
  id: 'audit.verifyAudit',
  method: 'POST',
  path: '/audit/verifications',
  summary: { zh: '核对全部审计记录', en: 'Verify the whole audit' },
  access: { may: 'read:audit', within: 'post', expect: auditors },
  returns: z.object({ begun: z.literal(true) }),
  fails: ['WITNESS_AWAY'],
})

export const apiTag = { name: 'audit', description: '审计和审计见证 / The audit and its witness' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'platform.keysChanged': { zh: '更换或删去密钥', en: 'Change or drop a key' },
}
