/**
 * Membership transfers (组织关系转接), beyond the case operations: pending and stuck transfers, suggested transfers, and signed files
 * exchanged between provinces.
 */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, largePageQuery, line, Sentence } from '../schemas.ts'

export const transferFiles = vocabulary({
  LETTER: { zh: '下载电子签名介绍信', en: 'Download signed letter' },
  RECEIPT: { zh: '下载电子签名回执', en: 'Download signed receipt' },
})

const committeeAccess = {
  may: 'change:organisation',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] },
} as const

export const listTransfers = operation({
  id: 'transfers.listTransfers',
  method: 'GET',
  path: '/organisations/:organisationId/transfers',
  summary: { zh: '查询在途的组织关系转接（滞留的在前）', en: 'List pending transfers, stuck ones first' },
  access: committeeAccess,
  params: idParams('organisationId'),
  query: largePageQuery(200).extend({
    /** Searches the member, both organisations and the current step. One request examines 2,000 transfers; `next` continues. */
    q: line(60).optional(),
    /** Only stuck transfers. The totals ignore both filters. */
    stuck: z.literal('yes').optional(),
  }),
  returns: z.object({
    next: z.string().nullable(),
    items: z.array(
      z.object({
        caseId: Id,
        /** An organisation inside this one at which the case can be opened. */
        at: Id,
        name: z.string(),
        from: z.string(),
        to: z.string(),
        stateWords: Sentence,
        /** The party that must act next. */
        waitsAt: z.string(),
        due: Day.nullable(),
        validUntil: Day.nullable(),
        /** The reason why the transfer is stuck and needs a phone call; null if it proceeds normally. */
        stuck: Sentence.nullable(),
        /** The signed file available for another province: the letter or the receipt. */
        file: z.enum(transferFiles).nullable(),
      }),
    ),
    total: z.int(),
    stuck: z.int(),
  }),
})

export const listProposals = operation({
  id: 'transfers.listProposals',
  method: 'GET',
  path: '/me/transfer-proposals',
  summary: {
    zh: '查询本人及本支部流动党员的转接建议',
    en: "List suggested transfers for me and my branch's floating members",
  },
  access: { self: true },
  returns: z.object({
    items: z.array(
      z.object({
        memberId: Id,
        name: z.string(),
        /** The branch that applies on the member's behalf; null for the caller's own transfer. */
        branchId: Id.nullable(),
        /** A committee, or another province. */
        to: Sentence,
        /** True if the user must fill in `addressee`, because the other province's committees are not on the platform. */
        asksAddressee: z.boolean(),
        why: Sentence,
        /** The request body that opens the case. */
        opening: z.object({ procedure: z.string(), version: z.int(), answers: z.record(z.string(), z.unknown()) }),
      }),
    ),
  }),
})

/** Returns a JWS (ES256) signed with the province's root key. The download is audited because the letter contains the identity number. */
export const getTransferFile = operation({
  id: 'transfers.getTransferFile',
  method: 'GET',
  path: '/organisations/:organisationId/transfers/:caseId/file',
  summary: { zh: '下载发往外地的介绍信或回执（签名文件）', en: 'Download the signed letter or receipt for a place outside the platform' },
  access: committeeAccess,
  params: idParams('organisationId', 'caseId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** A letter opens a case and a receipt closes one. Importing the same file again has no effect. */
export const importTransferFile = operation({
  id: 'transfers.importTransferFile',
  method: 'POST',
  path: '/organisations/:organisationId/transfer-files',
  summary: { zh: '导入外省的介绍信或回执（签名文件）', en: 'Import a signed letter or receipt from another province' },
  access: committeeAccess,
  params: idParams('organisationId'),
  body: z.strictObject({ file: z.string().min(1).max(20_000) }),
  returns: z.object({ caseId: Id }),
  fails: [
    'EXCHANGE_DAMAGED',
    'EXCHANGE_UNKNOWN',
    'EXCHANGE_UNTRUSTED',
    'EXCHANGE_CONTENT',
    'IDENTITY_NUMBER_TAKEN',
    'KIND_NOT_APPLICABLE',
    'NOT_FOUND',
    'WRONG_STATE',
  ],
})

export const apiTag = { name: 'transfers', description: '组织关系转接 / Transfers' }

/** Audit log labels, by event name or operation id. */
export const auditNames = {
  'transfers.listTransfers': { zh: '查看在途转接', en: 'View transfers in progress' },
  'transfers.getTransferFile': { zh: '下载电子签名组织关系介绍信', en: 'Download a signed transfer letter' },
}
