/** 组织关系转接 beside its cases: what is on its way and stuck, what is proposed, and the signed files between provinces. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Day, Id, idParams, Sentence } from '../schemas.ts'

export const transferFiles = vocabulary({
  LETTER: { zh: '下载给对方的签名介绍信', en: 'Download the signed letter' },
  RECEIPT: { zh: '下载给对方的签名回执', en: 'Download the signed receipt' },
})

const ofCommittees = {
  may: 'change:organisation',
  within: 'organisationId',
  expect: { ORG_DEPARTMENT: ['own', 'child'], COMMITTEE_ADMIN: ['own', 'child'] },
} as const

export const listTransfers = operation({
  id: 'transfers.listTransfers',
  method: 'GET',
  path: '/organisations/:organisationId/transfers',
  summary: { zh: '在途的组织关系转接，卡住的排在前面', en: 'Transfers on their way; those that are stuck first' },
  access: ofCommittees,
  params: idParams('organisationId'),
  returns: z.object({
    /** The first 200. */
    items: z.array(
      z.object({
        caseId: Id,
        /** An organisation inside this one at which the case can be opened. */
        at: Id,
        name: z.string(),
        from: z.string(),
        to: z.string(),
        stateWords: Sentence,
        /** Whose turn it is. */
        waitsAt: z.string(),
        due: Day.nullable(),
        validUntil: Day.nullable(),
        /** Why somebody should ring; null while it goes its way. */
        stuck: Sentence.nullable(),
        /** A signed file for another province can be had: the letter, or the receipt. */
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
    zh: '建议转接的流动党员：本人，以及本支部的',
    en: 'Floating members who are proposed a transfer: oneself, and those of one’s branch',
  },
  access: { self: true },
  returns: z.object({
    items: z.array(
      z.object({
        memberId: Id,
        name: z.string(),
        /** The branch that asks for them; null for oneself. */
        branchId: Id.nullable(),
        /** A committee, or another province. */
        to: Sentence,
        /** The committee of another province is not known here: it is to be answered as `addressee`. */
        asksAddressee: z.boolean(),
        why: Sentence,
        /** What opens the case. */
        opening: z.object({ procedure: z.string(), version: z.int(), answers: z.record(z.string(), z.unknown()) }),
      }),
    ),
  }),
})

/** JWS (ES256) by the root key of the province. The letter holds the identity number, so it is on record who took it. */
export const getTransferFile = operation({
  id: 'transfers.getTransferFile',
  method: 'GET',
  path: '/organisations/:organisationId/transfers/:caseId/file',
  summary: { zh: '给外省的介绍信或回执（签名文件）', en: 'The letter or the receipt for another province, as a signed file' },
  access: ofCommittees,
  params: idParams('organisationId', 'caseId'),
  returns: z.unknown(),
  fails: ['NOT_FOUND', 'WRONG_STATE'],
})

/** A letter opens a case, a receipt ends one; the same file twice does so once. */
export const importTransferFile = operation({
  id: 'transfers.importTransferFile',
  method: 'POST',
  path: '/organisations/:organisationId/transfer-files',
  summary: { zh: '导入外省的介绍信或回执（签名文件）', en: 'Take in a signed letter or receipt of another province' },
  access: ofCommittees,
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
  'transfers.listTransfers': { zh: '查看在途转接', en: 'Read the transfers under way' },
  'transfers.getTransferFile': { zh: '下载签名的组织关系介绍信', en: 'Took a signed letter of introduction' },
}
