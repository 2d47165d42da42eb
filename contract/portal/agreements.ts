/** Actions that need a second person's approval: granting privileged posts, dissolving organisations, and large exports. */
import { z } from 'zod'
import { IssuedCodes } from '../administration/activation.ts'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, Moment, Sentence, text } from '../schemas.ts'

export const agreementStates = vocabulary({
  ASKED: { zh: '待复核', en: 'Pending approval' },
  AGREED: { zh: '已同意，请返回原页面重新操作', en: 'Approved: repeat the original action' },
  DONE: { zh: '已办结', en: 'Completed' },
  REFUSED: { zh: '已驳回', en: 'Rejected' },
  WITHDRAWN: { zh: '已撤回', en: 'Withdrawn' },
})

export const Agreement = z.object({
  id: Id,
  /** Id of the operation that runs after approval. */
  operation: z.string(),
  /** Description of the request. */
  about: Sentence,
  organisationId: Id,
  organisationName: z.string(),
  byName: z.string(),
  state: z.enum(agreementStates),
  /** True if the request is approved and the requester must return to download a file. */
  fetched: z.boolean(),
  madeAt: Moment,
  goodUntil: Moment,
  decidedByName: z.string(),
  reason: z.string(),
})

export const listAgreements = operation({
  id: 'identity.listAgreements',
  method: 'GET',
  path: '/me/agreements',
  summary: { zh: '查询本人待审批、已发起和已审批的事项', en: 'List the approval requests that await me, that I made and that I decided' },
  access: { self: true },
  returns: z.object({ others: z.array(Agreement), mine: z.array(Agreement), decided: z.array(Agreement) }),
})

export const decideAgreement = operation({
  id: 'identity.decideAgreement',
  method: 'PUT',
  path: '/me/agreements/:agreementId',
  summary: { zh: '审批双人办理事项（同意后立即执行）', en: 'Approve or reject a request; an approved request runs immediately' },
  access: { self: true, fresh: true },
  params: idParams('agreementId'),
  body: z
    .strictObject({ agreed: z.boolean(), reason: text(200).default('') })
    .refine(({ agreed, reason }) => agreed || reason.trim() !== '', {
      path: ['reason'],
      message: '请输入驳回原因 / enter the reason for rejection',
    }),
  /** `activation`: without SMS, the code for a changed mobile number, if the caller may issue it. It is shown this once. */
  returns: Agreement.extend({ activation: IssuedCodes.optional() }),
  fails: ['NOT_FOUND', 'PROOF_NEEDED'],
})

export const withdrawAgreement = operation({
  id: 'identity.withdrawAgreement',
  method: 'DELETE',
  path: '/me/agreements/:agreementId',
  summary: { zh: '撤回本人发起的待审批事项', en: 'Withdraw my pending approval request' },
  access: { self: true },
  params: idParams('agreementId'),
  returns: Done,
  fails: ['NOT_FOUND'],
})
