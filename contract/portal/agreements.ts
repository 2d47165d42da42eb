/** Actions that need a second person's approval: granting privileged posts, dissolving organisations, and large exports. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { vocabulary } from '../vocabulary.ts'
import { Done, Id, idParams, Moment, Sentence, text } from '../schemas.ts'

export const agreementStates = vocabulary({
  ASKED: { zh: '等人同意', en: 'waiting' },
  AGREED: { zh: '已同意，请回原处再办一次', en: 'agreed: go back and do it again' },
  DONE: { zh: '已办好', en: 'done' },
  REFUSED: { zh: '没有同意', en: 'refused' },
  WITHDRAWN: { zh: '已撤回', en: 'Taken back' },
})

export const Agreement = z.object({
  id: Id,
  /** That is done once agreed, by its id in the contract. */
  operation: z.string(),
  /** What is asked for. */
  about: Sentence,
  organisationId: Id,
  organisationName: z.string(),
  byName: z.string(),
  state: z.enum(agreementStates),
  /** Agreed to, and whoever asked comes back for a file. */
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
  summary: { zh: '等我同意的事、我提出的事、我办过的事', en: 'What waits for my agreement, what I have asked for and what I have decided' },
  access: { self: true },
  returns: z.object({ others: z.array(Agreement), mine: z.array(Agreement), decided: z.array(Agreement) }),
})

export const decideAgreement = operation({
  id: 'identity.decideAgreement',
  method: 'PUT',
  path: '/me/agreements/:agreementId',
  summary: { zh: '同意或不同意；同意后随即办理', en: 'Agree or refuse; what is agreed to is done at once' },
  access: { self: true, fresh: true },
  params: idParams('agreementId'),
  body: z
    .strictObject({ agreed: z.boolean(), reason: text(200).default('') })
    .refine(({ agreed, reason }) => agreed || reason.trim() !== '', {
      path: ['reason'],
      message: '不同意请写明原因 / say why you refuse',
    }),
  returns: Agreement,
  fails: ['NOT_FOUND', 'PROOF_NEEDED'],
})

export const withdrawAgreement = operation({
  id: 'identity.withdrawAgreement',
  method: 'DELETE',
  path: '/me/agreements/:agreementId',
  summary: { zh: '撤回我提出的、还没有人办的事', en: 'Take back what I asked for and nobody has decided on' },
  access: { self: true },
  params: idParams('agreementId'),
  returns: Done,
  fails: ['NOT_FOUND'],
})
