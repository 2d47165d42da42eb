/** Voiding a step that an office took by mistake. The case goes on as if the step had not been taken, and its timeline shows both. */
import { z } from 'zod'
import { operation } from '../operation.ts'
import { CorrectionPreview, idParams, line } from '../schemas.ts'
import { Case, handling } from './cases.ts'

export const previewVoidStep = operation({
  id: 'cases.previewVoidStep',
  method: 'GET',
  path: '/organisations/:organisationId/cases/:caseId/steps/:entryId/voiding',
  summary: { zh: '预览撤销办理步骤的影响', en: 'Preview voiding a step of a case' },
  access: handling,
  params: idParams('organisationId', 'caseId', 'entryId'),
  returns: CorrectionPreview,
  fails: ['NOT_FOUND'],
})

export const voidStep = operation({
  id: 'cases.voidStep',
  method: 'PUT',
  path: '/organisations/:organisationId/cases/:caseId/steps/:entryId/voiding',
  summary: { zh: '撤销录错的办理步骤', en: 'Void a step that was taken by mistake' },
  access: handling,
  params: idParams('organisationId', 'caseId', 'entryId'),
  /** The applicant can read the reason. */
  body: z.strictObject({ reason: line(200) }),
  returns: Case,
  fails: ['NOT_FOUND', 'WRONG_STATE', 'SAME_PERSON', 'PROOF_NEEDED', 'AGREEMENT_NEEDED'],
})
